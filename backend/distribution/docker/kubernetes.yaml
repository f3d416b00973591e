# Three nodes, each with its own volume, for an installation without Helm. Before you apply this file,
# set `image`, and set `replicas` to the number of your nodes. See docs/operate/containers.md.
#
# Generated from the Helm chart in docker/chart.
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
apiVersion: v1
kind: Service
metadata:
  name: nextval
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
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: nextval
  labels:
    app: nextval
spec:
  serviceName: nextval-nodes
  replicas: 3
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
                matchLabels:
                  app: nextval
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: nextval
      containers:
        - name: nextval
          image: nextval/nextval:0.10.0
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
            - name: CREATE_UNTIL
              valueFrom:
                configMapKeyRef:
                  key: until
                  name: nextval-creation
                  optional: true
            - name: CREATE_PEERS
              valueFrom:
                configMapKeyRef:
                  key: peers
                  name: nextval-creation
                  optional: true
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
            - name: NEXTVAL_JOIN
              value: nextval-0.$(NODES):7651,nextval-1.$(NODES):7651,nextval-2.$(NODES):7651
            - name: NEXTVAL_POSTGRES
              value: 0.0.0.0:5432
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
            limits:
              memory: 1536Mi
            requests:
              cpu: "1"
              memory: 1Gi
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
            secretName: "nextval"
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
