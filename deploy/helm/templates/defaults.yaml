{{- with include "snapkeep.defaultAddress" . }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $.Release.Name }}-defaults
data:
  CONSUL_HTTP_ADDR: {{ quote . }}
{{- end }}
