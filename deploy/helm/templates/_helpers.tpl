{{- /* A value as a quoted text. With quote alone, 1800000 would become 1.8e+06. */}}
{{- define "snapkeep.text" }}
{{- ternary (toJson .) . (kindIs "float64" .) | quote }}
{{- end }}

{{- /* Consul's address if it is the default. Its value shows that, because copied and reused values contain it, too. */}}
{{- define "snapkeep.defaultAddress" }}
{{- $address := toString .Values.settings.CONSUL_HTTP_ADDR }}
{{- if eq $address "http://consul-server.consul:8500" }}{{ $address }}{{ end }}
{{- end }}

{{- /* With --reuse-values, a release of an older chart lacks this value, or has only the fields that were just set. */}}
{{- define "snapkeep.podSecurityContext" }}
{{- $context := dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault") }}
{{- range $name, $value := .Values.podSecurityContext | default (dict "runAsUser" 1000 "runAsGroup" 1000 "fsGroup" 1000) }}
{{- $_ := set $context $name $value }}
{{- end }}
{{- toJson $context }}
{{- end }}

{{- /* What the containers of Snapkeep and of its restore have in common. */}}
{{- define "snapkeep.container" -}}
# A later source overrides an earlier one, so the secret's token goes to the secret's address.
envFrom:
  {{- if include "snapkeep.defaultAddress" . }}
  - configMapRef:
      name: {{ .Release.Name }}-defaults
  {{- end }}
  {{- with .Values.secretName }}
  - secretRef:
      name: {{ . }}
  {{- end }}
resources: {{ toJson .Values.resources }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
volumeMounts:
  - name: data
    mountPath: /data
  - name: tmp
    mountPath: /tmp
  {{- if .Values.secretFilesName }}
  - name: secrets
    mountPath: /run/secrets/snapkeep
    readOnly: true
  {{- end }}
  {{- if or .Values.consulCa.configMapName .Values.consulCa.secretName }}
  - name: consul-ca
    mountPath: /etc/consul-ca
    readOnly: true
  {{- end }}
  {{- if .Values.settingsFile }}
  - name: settings
    mountPath: /etc/snapkeep
    readOnly: true
  {{- end }}
  {{- range .Values.extraVolumeMounts }}
  - {{ toJson . }}
  {{- end }}
{{- end }}
