# An hourly, compressed dump of the cluster of kubernetes.yaml, on a volume of its own. See docs/operate/backup.md.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: nextval-backup
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 10Gi
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nextval-backup
spec:
  schedule: "0 * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 1800
  jobTemplate:
    spec:
      backoffLimit: 2
      # A dump that hangs must not block the next one.
      activeDeadlineSeconds: 3000
      template:
        metadata:
          # Not `app: nextval`: the services and the disruption budget would count this pod.
          labels:
            app: nextval-backup
        spec:
          restartPolicy: Never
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
          containers:
            - name: backup
              image: nextval/nextval:0.9.0
              command:
                - /opt/nextval/bin/nextval-backup
                - /var/lib/nextval
              env:
                - name: NEXTVAL_URL
                  value: jdbc:nextval://nextval/public?user=nextval&tlsRootCert=/etc/nextval/ca.crt
                - name: NEXTVAL_BACKUP_PASSWORD_FILE
                  value: /etc/nextval/password
                # The latest dumps, and the last one of each day and month. If the volume is
                # full, the job deletes some of them early.
                - name: NEXTVAL_BACKUP_KEEP
                  value: "48"
                - name: NEXTVAL_BACKUP_KEEP_DAILY
                  value: "31"
                - name: NEXTVAL_BACKUP_KEEP_MONTHLY
                  value: "120"
              resources:
                requests:
                  cpu: 250m
                  memory: 512Mi
                limits:
                  memory: 1Gi
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop:
                    - ALL
              volumeMounts:
                - name: dumps
                  mountPath: /var/lib/nextval
                - name: secret
                  mountPath: /etc/nextval
                  readOnly: true
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: dumps
              persistentVolumeClaim:
                claimName: nextval-backup
            # Without the nodes' private key.
            - name: secret
              secret:
                secretName: nextval
                defaultMode: 288 # 0440
                items:
                  - key: password
                    path: password
                  - key: ca.crt
                    path: ca.crt
            - name: tmp
              emptyDir: {}
