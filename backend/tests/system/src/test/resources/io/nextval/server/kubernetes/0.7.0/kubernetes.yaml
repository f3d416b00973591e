# Three nodes in a Kubernetes cluster, each with its own volume. docs/operate/containers.md explains how to
# start and scale the cluster and how to replace a node. Build the image from the Dockerfile here.
#
# The secret `nextval` has the nodes' certificate (for *.nextval-nodes.default.svc.cluster.local and
# `nextval`), its key, the CA certificate, and the first user's password.
#
# Applications in the cluster connect to jdbc:nextval://nextval/public.
apiVersion: v1
kind: Service
metadata:
  name: nextval
  labels: &labels
    app: nextval
spec:
  selector: *labels
  ports:
    - name: clients
      port: 7650
---
# Headless service for the pods' DNS names. Nodes must resolve each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: nextval-nodes
  labels: &labels
    app: nextval
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: *labels
  ports:
    - name: clients
      port: 7650
    - name: nodes
      port: 7651
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: nextval
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: nextval
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nextval
  labels: &labels
    app: nextval
spec:
  serviceName: nextval-nodes
  replicas: 3
  # No node is ready without a quorum, so the first start, and a start after all pods were down,
  # need all pods at once.
  podManagementPolicy: Parallel
  # With Parallel, a RollingUpdate deletes a pod even while another is down, and ignores the
  # PodDisruptionBudget. The script `rollout` beside this file evicts the pods instead.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      # A node transfers its leaderships and exits within 8 seconds of SIGTERM.
      terminationGracePeriodSeconds: 20
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      # One node per machine: a machine that fails must take only one voter with it.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: *labels
      containers:
        - name: nextval
          image: nextval/nextval:0.9.0
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NEXTVAL_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NODES
              value: nextval-nodes.$(NAMESPACE).svc.cluster.local
            - name: NEXTVAL_ADVERTISE
              value: $(NEXTVAL_ID).$(NODES)
            - name: NEXTVAL_RAFT
              value: $(NEXTVAL_ID).$(NODES):7651
            - name: NEXTVAL_PEERS
              value: "nextval-0=nextval-0.$(NODES):7651,\
                nextval-1=nextval-1.$(NODES):7651,\
                nextval-2=nextval-2.$(NODES):7651"
            # Use a subdirectory: the root of the volume is not owned by the node alone.
            - name: NEXTVAL_DATA
              value: /var/lib/nextval/data
            - name: NEXTVAL_SUPERUSER_PASSWORD_FILE
              value: /etc/nextval/password
            - name: NEXTVAL_TLS_CERT
              value: /etc/nextval/tls.crt
            - name: NEXTVAL_TLS_KEY
              value: /etc/nextval/tls.key
            - name: NEXTVAL_TLS_CA
              value: /etc/nextval/ca.crt
          ports:
            - name: clients
              containerPort: 7650
            - name: nodes
              containerPort: 7651
            - name: health
              containerPort: 7652
          readinessProbe:
            httpGet:
              path: /health/ready
              port: health
            periodSeconds: 5
            timeoutSeconds: 3
          livenessProbe:
            httpGet:
              path: /health/live
              port: health
            initialDelaySeconds: 30
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              memory: 1536Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /var/lib/nextval
            - name: secret
              mountPath: /etc/nextval
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: secret
          secret:
            secretName: nextval
            defaultMode: 288 # 0440
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
