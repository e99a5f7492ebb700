{{- if .Values.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  labels: {{ toJson .Values.podMonitor.labels }}
spec:
  selector: {matchLabels: {app.kubernetes.io/name: bourse, app.kubernetes.io/instance: {{ quote .Release.Name }}}}
  # The alerts expect the job "bourse".
  jobLabel: app.kubernetes.io/name
  podMetricsEndpoints: [{port: metrics, interval: 10s}, {port: metrics-md, interval: 10s}]
{{- end }}
