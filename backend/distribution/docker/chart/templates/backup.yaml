{{- if .Values.backup.enabled -}}
{{- $user := .Values.backup.asSuperuser | ternary "nextval" "backup" -}}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: nextval-backup
  {{- include "nextval.namespace" . }}
  annotations:
    # The dumps outlast `helm uninstall`.
    helm.sh/resource-policy: keep
spec:
  accessModes:
    - ReadWriteOnce
  {{- with .Values.backup.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.storage.size }}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: nextval-backup
  {{- include "nextval.namespace" . }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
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
          {{- include "nextval.podSettings" . | nindent 10 }}
          containers:
            - name: backup
              image: {{ .Values.image }}
              command:
                - /opt/nextval/bin/nextval-backup
                - /var/lib/nextval
              env:
                - name: NEXTVAL_URL
                  value: jdbc:nextval://nextval/public?user={{ $user }}&tlsRootCert=/etc/nextval/ca.crt
                - name: NEXTVAL_BACKUP_PASSWORD_FILE
                  value: /etc/{{ .Values.backup.asSuperuser | ternary "nextval" "nextval-backup" }}/password
                # The latest dumps, and the last one of each day and month. If the volume is
                # full, the job deletes some of them early.
                - name: NEXTVAL_BACKUP_KEEP
                  value: {{ int .Values.backup.keep | quote }}
                - name: NEXTVAL_BACKUP_KEEP_DAILY
                  value: {{ int .Values.backup.keepDaily | quote }}
                - name: NEXTVAL_BACKUP_KEEP_MONTHLY
                  value: {{ int .Values.backup.keepMonthly | quote }}
              resources:
                {{- toYaml .Values.backup.resources | nindent 16 }}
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
                {{- if not .Values.backup.asSuperuser }}
                - name: login
                  mountPath: /etc/nextval-backup
                  readOnly: true
                {{- end }}
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: dumps
              persistentVolumeClaim:
                claimName: nextval-backup
            # Without the nodes' private key.
            - name: secret
              secret:
                secretName: {{ quote .Values.existingSecret }}
                defaultMode: 288 # 0440
                items:
                  {{- if .Values.backup.asSuperuser }}
                  - key: password
                    path: password
                  {{- end }}
                  - key: ca.crt
                    path: ca.crt
            {{- if not .Values.backup.asSuperuser }}
            - name: login
              secret:
                secretName: {{ quote .Values.backup.existingSecret }}
                defaultMode: 288 # 0440
            {{- end }}
            - name: tmp
              emptyDir: {}
{{- end }}
