{{- with .Values.ingress }}
{{- if .host }}
{{- $annotations := deepCopy (.annotations | default dict) }}
{{- $prefix := "nginx.ingress.kubernetes.io/proxy-" }}
{{- /* Released values rely on these, whatever the class is called. Other controllers ignore them. */}}
{{- if ne (toString .nginxAnnotations) "false" }}
{{- range $name, $value := dict "body-size" "0" "buffering" "off" "request-buffering" "off" "read-timeout" "1800" "send-timeout" "1800" }}
{{- $annotations = merge $annotations (dict (print $prefix $name) $value) }}
{{- end }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $.Release.Name }}
  annotations: {{ toJson $annotations }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  tls:
    - hosts: [{{ .host }}]
      {{- with .tlsSecretName }}
      secretName: {{ . }}
      {{- end }}
  rules:
    - host: {{ .host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ $.Release.Name }}
                port:
                  name: http
{{- end }}
{{- end }}
