# Argo CD renders the chart without access to the cluster, so `lookup` cannot see the pods that a
# lower `nodes` would drop. This job asks them before each sync.
apiVersion: batch/v1
kind: Job
metadata:
  name: nextval-guard
  {{- include "nextval.namespace" . }}
  annotations:
    argocd.argoproj.io/hook: PreSync
    argocd.argoproj.io/hook-delete-policy: BeforeHookCreation
    # Keeps Helm itself from installing the job.
    helm.sh/hook: test
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 600
  template:
    metadata:
      labels:
        app: nextval-guard
    spec:
      restartPolicy: Never
      enableServiceLinks: false
      automountServiceAccountToken: false
      {{- include "nextval.podSettings" . | nindent 6 }}
      containers:
        - name: guard
          image: {{ .Values.image }}
          command:
            - /bin/sh
            - -c
            - |
              for i in {{ untilStep (int .Values.nodes) (add .Values.nodes 16 | int) 1 | join " " }}; do
                if NEXTVAL_HTTP=nextval-$i.$NODES:7652 timeout 10 /opt/nextval/bin/healthcheck /health/ready >/dev/null 2>&1; then
                  echo "nodes is {{ int .Values.nodes }}, but nextval-$i still serves; raise nodes, or remove that node from the cluster first"
                  exit 1
                fi
              done
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NODES
              value: nextval-nodes.$(NAMESPACE).svc.{{ include "nextval.clusterDomain" . }}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 64Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
