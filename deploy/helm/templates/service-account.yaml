{{- with .Values.serviceAccount }}
{{- if .create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ .name | default $.Release.Name | quote }}
  annotations:
    {{- range $name, $value := .annotations }}
    {{ quote $name }}: {{ include "snapkeep.text" $value }}
    {{- end }}
{{- end }}
{{- end }}
