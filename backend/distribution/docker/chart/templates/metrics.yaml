{{- if .Values.metrics.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  # The job is named NAMESPACE/nextval. The alerting rules need "nextval" in that name.
  name: nextval
  {{- include "nextval.namespace" . }}
  {{- with .Values.metrics.labels }}
  labels:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  selector:
    matchLabels:
      app: nextval
  podMetricsEndpoints:
    - port: health
      path: /metrics
      scheme: https
      interval: {{ .Values.metrics.interval }}
      tlsConfig:
        # Prometheus connects to the pod's address, which the certificate does not name.
        serverName: nextval
        ca:
          secret: {name: {{ quote .Values.existingSecret }}, key: ca.crt}
      basicAuth:
        username: {name: {{ quote .Values.metrics.existingSecret }}, key: username}
        password: {name: {{ quote .Values.metrics.existingSecret }}, key: password}
{{- end }}
