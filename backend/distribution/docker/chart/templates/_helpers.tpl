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
