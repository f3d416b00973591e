{{/* Without the value, an object goes to the namespace of the release, or of kubectl's context. */}}
{{- define "nextval.namespace" }}
{{- with .Values.namespace }}
  namespace: {{ quote . }}
{{- end }}
{{- end }}

{{/* A forgotten value of `nodes` must not stop members of the cluster, and so cost the quorum. */}}
{{- define "nextval.refuseToDropNodes" }}
{{- $namespace := .Values.namespace | default .Release.Namespace }}
{{- $running := lookup "apps/v1" "StatefulSet" $namespace "nextval" | dig "spec" "replicas" 0 }}
{{- range untilStep (int .Values.nodes) (int $running) 1 }}
{{- $pod := printf "nextval-%d" . }}
{{- range lookup "v1" "Pod" $namespace $pod | dig "status" "conditions" list }}
{{- if and (eq .type "Ready") (eq .status "True") }}
{{- fail (printf "nodes is %d, but %s still serves; set nodes to %d, or remove that node from the cluster first" (int $.Values.nodes) $pod (int $running)) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{- define "nextval.clusterDomain" }}
{{- .Values.clusterDomain | default "cluster.local" }}
{{- end }}

{{/* Any value as a quoted string. */}}
{{- define "nextval.text" }}
{{- kindIs "string" . | ternary . (toJson .) | quote }}
{{- end }}

{{/* Where, and as which user, every pod of the chart runs. */}}
{{- define "nextval.podSettings" -}}
securityContext:
  runAsNonRoot: true
  {{- if ne (toString .Values.userId) "auto" }}
  {{- $id := .Values.userId | default 10001 | int64 }}
  runAsUser: {{ $id }}
  runAsGroup: {{ $id }}
  fsGroup: {{ $id }}
  {{- end }}
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- with .Values.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- with .Values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The nodes' environment variables, before the value `env` overrides them. */}}
{{- define "nextval.variables" -}}
- name: CREATE_UNTIL
  valueFrom:
    configMapKeyRef: {name: nextval-creation, key: until, optional: true}
- name: CREATE_PEERS
  valueFrom:
    configMapKeyRef: {name: nextval-creation, key: peers, optional: true}
- name: NAMESPACE
  valueFrom:
    fieldRef:
      fieldPath: metadata.namespace
- name: NEXTVAL_ID
  valueFrom:
    fieldRef:
      fieldPath: metadata.name
- name: NODES
  value: nextval-nodes.$(NAMESPACE).svc.{{ include "nextval.clusterDomain" . }}
- name: NEXTVAL_ADVERTISE
  value: $(NEXTVAL_ID).$(NODES)
- name: NEXTVAL_RAFT
  value: $(NEXTVAL_ID).$(NODES):7651
# The same for any number of nodes, so that adding a node restarts no other.
- name: NEXTVAL_JOIN
  value: nextval-0.$(NODES):7651,nextval-1.$(NODES):7651,nextval-2.$(NODES):7651
- name: NEXTVAL_POSTGRES
  value: 0.0.0.0:5432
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
{{- if .Values.zones.fromPodLabel }}
- name: NEXTVAL_ZONE
  valueFrom:
    fieldRef:
      fieldPath: metadata.labels['topology.kubernetes.io/zone']
{{- end }}
{{- if and .Values.backup.enabled (not .Values.backup.asSuperuser) }}
- name: NEXTVAL_DUMP_USER
  value: backup
{{- end }}
{{- end }}
