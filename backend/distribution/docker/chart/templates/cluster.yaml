{{- include "nextval.refuseToDropNodes" . -}}
apiVersion: v1
kind: Service
metadata:
  name: nextval
  {{- include "nextval.namespace" . }}
  labels:
    app: nextval
spec:
  selector:
    app: nextval
  ports:
    - name: clients
      port: 7650
    - name: postgres
      port: 5432
      # By name, so that a pod of an older template, which lacks the port, gets no connections.
      targetPort: postgres
    - name: http
      port: 7652
---
# Headless service for the pods' DNS names. Nodes must resolve each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: nextval-nodes
  {{- include "nextval.namespace" . }}
  labels:
    app: nextval
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: nextval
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
  {{- include "nextval.namespace" . }}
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
  {{- include "nextval.namespace" . }}
  labels:
    app: nextval
spec:
  serviceName: nextval-nodes
  replicas: {{ .Values.nodes }}
  # No node is ready without a quorum, so the first start, and a start after all pods were down,
  # need all pods at once.
  podManagementPolicy: Parallel
  # With Parallel, a RollingUpdate deletes a pod even while another is down, and ignores the
  # PodDisruptionBudget. The script docker/rollout evicts the pods instead.
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app: nextval
  template:
    metadata:
      labels:
        app: nextval
    spec:
      # A node transfers its leaderships and exits within 8 seconds of SIGTERM.
      terminationGracePeriodSeconds: 20
      enableServiceLinks: false
      automountServiceAccountToken: false
      {{- include "nextval.podSettings" . | nindent 6 }}
      # One node per machine: a machine that fails must take only one voter with it.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: nextval
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: {{ .Values.zones.whenUnsatisfiable }}
          labelSelector:
            matchLabels:
              app: nextval
      containers:
        - name: nextval
          image: {{ .Values.image }}
          # A node with an empty volume joins, except while docker/create-cluster allows a new
          # cluster. The permission expires, in case that script is killed before it withdraws it.
          command:
            - /bin/sh
            - -c
            - |
              if [ -n "${CREATE_UNTIL:-}" ] && [ "$(date +%s)" -lt "$CREATE_UNTIL" ]; then
                export NEXTVAL_PEERS="$CREATE_PEERS" NEXTVAL_JOIN=
              fi
              exec /opt/nextval/bin/nextval server
          env:
            {{- /* A variable of `env` takes the place of the chart's, so that references to it resolve. */}}
            {{- $added := deepCopy (.Values.env | default dict) }}
            {{- range include "nextval.variables" . | fromYamlArray }}
            - name: {{ .name }}
              {{- if hasKey $added .name }}
              value: {{ include "nextval.text" (get $added .name) }}
              {{- $_ := unset $added .name }}
              {{- else }}
              {{- omit . "name" | toYaml | nindent 14 }}
              {{- end }}
            {{- end }}
            {{- range $name, $value := $added }}
            - name: {{ $name }}
              value: {{ include "nextval.text" $value }}
            {{- end }}
          ports:
            - name: clients
              containerPort: 7650
            - name: nodes
              containerPort: 7651
            - name: health
              containerPort: 7652
            - name: postgres
              containerPort: 5432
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
            {{- toYaml .Values.resources | nindent 12 }}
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
            secretName: {{ quote .Values.existingSecret }}
            defaultMode: 288 # 0440
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
