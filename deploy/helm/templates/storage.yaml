{{- $several := gt (int .Values.instances) 1 }}
{{- $name := .Values.storage.existingClaim | default .Release.Name }}
{{- $modes := list (.Values.storage.accessMode | default (ternary "ReadWriteMany" "ReadWriteOnce" $several)) }}
{{- /* The access modes of a claim can't change. */}}
{{- with lookup "v1" "PersistentVolumeClaim" .Release.Namespace $name }}
{{- $modes = .spec.accessModes }}
{{- end }}
{{- if and $several (not (has "ReadWriteMany" $modes)) }}
{{- fail (printf "Several instances need a claim with ReadWriteMany, and %s is not one. Stop Snapkeep, copy its data to such a claim, and set storage.existingClaim." $name) }}
{{- end }}
{{- if not .Values.storage.existingClaim }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ .Release.Name }}
  annotations:
    # The archives outlive an uninstall.
    helm.sh/resource-policy: keep
spec:
  accessModes: {{ toJson $modes }}
  {{- with .Values.storage.className }}
  storageClassName: {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.storage.size }}
{{- end }}
