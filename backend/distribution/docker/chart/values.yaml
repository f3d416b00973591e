# The objects have fixed names, so a namespace holds one cluster. No value creates the cluster:
# Helm would repeat it in upgrades and rollbacks. docker/create-cluster does that.

# The image, built from docker/Dockerfile, and the names of the secrets for its registry.
image: nextval/nextval:0.10.0
imagePullSecrets: []

# The namespace of the objects, if it is not that of the release.
namespace: ""

# The number of nodes. Each needs a machine of its own.
nodes: 3

resources:
  requests:
    cpu: "1"
    memory: 1Gi
  limits:
    memory: 1536Mi

# The volume of each node. Kubernetes refuses to change these values after the installation.
storage:
  # Kubernetes refuses a later change of this value. To enlarge a volume, raise
  # spec.resources.requests.storage in its claim, if its storage class allows that.
  size: 10Gi
  # If empty, the default storage class applies.
  className: ""

# The secret with the nodes' certificate (tls.crt), its key (tls.key), the CA certificate (ca.crt)
# and the first superuser's password (password).
existingSecret: nextval

# Environment variables of the nodes, as in {NEXTVAL_JAVA_OPTS: -Xmx1g}. They override the chart's own.
env: {}

# The user and group id of all pods. With `auto`, the platform assigns them, as OpenShift requires.
userId: 10001

# The DNS domain of the Kubernetes cluster. The nodes' certificate must name it.
clusterDomain: cluster.local

# The machines on which all pods may run, as in a pod's specification.
nodeSelector: {}
tolerations: []

zones:
  # ScheduleAnyway spreads the pods evenly over the zones if it can. With DoNotSchedule, a pod that
  # would make them uneven stays Pending.
  whenUnsatisfiable: ScheduleAnyway
  # Takes each node's setting `zone` from its pod's label topology.kubernetes.io/zone, which
  # Kubernetes sets if the feature PodTopologyLabelsAdmission is on. A node refuses to start if the
  # label is not a valid value of that setting.
  fromPodLabel: false

# A CronJob that writes dumps to a volume of its own. See docs/operate/backup.md.
backup:
  enabled: false
  schedule: "0 * * * *"
  # The secret with the password (password) of the user `backup`, which may only read.
  existingSecret: nextval-backup
  # Logs in as the superuser instead, with the password in the nodes' secret.
  asSuperuser: false
  # How many of the latest dumps to keep, and for how many days and months the last dump of each.
  keep: 48
  keepDaily: 31
  keepMonthly: 120
  storage:
    size: 10Gi
    className: ""
  resources:
    requests:
      cpu: 250m
      memory: 512Mi
    limits:
      memory: 1Gi

# A PodMonitor, with which the Prometheus Operator scrapes each node.
metrics:
  enabled: false
  # The secret with the name (username) and password (password) of a member of pg_monitor.
  existingSecret: nextval-metrics
  interval: 15s
  # The labels by which your Prometheus selects PodMonitors.
  labels: {}
