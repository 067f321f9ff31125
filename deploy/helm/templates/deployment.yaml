{{- $several := gt (int .Values.instances) 1 }}
{{- $urlInSecret := and $several (not (or .Values.settings.SNAPKEEP_DATABASE_URL .Values.settings.SNAPKEEP_DATABASE_URL_FILE)) }}
{{- if $urlInSecret }}
{{- $secret := and .Values.secretName (lookup "v1" "Secret" .Release.Namespace .Values.secretName) | default dict }}
{{- $keys := $secret.data | default dict }}
{{- if hasKey $keys "SNAPKEEP_DATABASE_URL_FILE" }}
{{- $urlInSecret = false }}
{{- else if or (not .Values.secretName) (and $secret (not (hasKey $keys "SNAPKEEP_DATABASE_URL"))) }}
{{- fail "Several instances need PostgreSQL. Put SNAPKEEP_DATABASE_URL into the secret of secretName." }}
{{- end }}
{{- end }}
{{- $given := dict }}
{{- with .Values.ingress.host }}
{{- $_ := set $given "SNAPKEEP_BASE_URL" (printf "https://%s" .) }}
{{- $_ := set $given "SNAPKEEP_TRUSTED_PROXIES" "1" }}
{{- end }}
{{- if and .Values.consulCa.configMapName .Values.consulCa.secretName }}
{{- fail "Set either consulCa.configMapName or consulCa.secretName." }}
{{- end }}
{{- if or .Values.consulCa.configMapName .Values.consulCa.secretName }}
{{- $_ := set $given "CONSUL_CACERT" "/etc/consul-ca/ca.crt" }}
{{- end }}
{{- if .Values.settingsFile }}
{{- $_ := set $given "SNAPKEEP_SETTINGS" "/etc/snapkeep/settings.json" }}
{{- end }}
{{- $settings := merge (deepCopy .Values.settings) $given }}
{{- if include "snapkeep.defaultAddress" . }}
{{- $_ := unset $settings "CONSUL_HTTP_ADDR" }}
{{- end }}
{{- $account := .Values.serviceAccount | default dict -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  labels: &labels
    app.kubernetes.io/name: snapkeep
    app.kubernetes.io/instance: {{ .Release.Name }}
spec:
  replicas: {{ .Values.instances }}
  strategy:
    {{- if $several }}
    type: RollingUpdate
    # A pod that can't use its database replaces no working one.
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
    {{- else }}
    # Only one process can use the data folder, so the old one has to end first.
    type: Recreate
    {{- end }}
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels:
        app.kubernetes.io/name: snapkeep
        app.kubernetes.io/instance: {{ .Release.Name }}
        {{- range $name, $value := omit (.Values.podLabels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/instance" }}
        {{ quote $name }}: {{ include "snapkeep.text" $value }}
        {{- end }}
      {{- if or .Values.settingsFile .Values.podAnnotations }}
      annotations:
        {{- range $name, $value := .Values.podAnnotations }}
        {{ quote $name }}: {{ include "snapkeep.text" $value }}
        {{- end }}
        {{- with .Values.settingsFile }}
        # Restarts Snapkeep when the file changes, because it reads the file only at its start.
        snapkeep/settings: {{ toJson . | sha256sum }}
        {{- end }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: 90
      {{- if or $account.name $account.create }}
      serviceAccountName: {{ $account.name | default .Release.Name | quote }}
      {{- end }}
      automountServiceAccountToken: {{ $account.automount | default false }}
      {{- range $name, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "affinity" }}
      {{- with $value }}
      {{ $name }}: {{ toJson . }}
      {{- end }}
      {{- end }}
      # Their variables would look like settings: SNAPKEEP_PORT=tcp://…
      enableServiceLinks: false
      securityContext: {{ include "snapkeep.podSecurityContext" . }}
      {{- if $several }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: *labels
      {{- end }}
      {{- with and (not $several) .Values.restoreFrom }}
      initContainers:
        - name: restore
          image: {{ $.Values.image | quote }}
          command: [sh, -c, 'test -e "$SNAPKEEP_DATA/snapkeep.db" || exec snapkeep backup --restore "$@"', restore]
          args: {{ toJson . }}
          env:
            {{- range $name, $value := $settings }}
            - name: {{ $name }}
              value: {{ include "snapkeep.text" $value }}
            {{- end }}
          {{- include "snapkeep.container" $ | nindent 10 }}
      {{- end }}
      containers:
        - name: snapkeep
          image: {{ .Values.image | quote }}
          env:
            {{- range $name, $value := $settings }}
            - name: {{ $name }}
              value: {{ include "snapkeep.text" $value }}
            {{- end }}
            {{- if $urlInSecret }}
            # Without this key, the pod doesn't start. The chart can't check a secret that is created later.
            - name: SNAPKEEP_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.secretName }}
                  key: SNAPKEEP_DATABASE_URL
            {{- end }}
          {{- include "snapkeep.container" $ | nindent 10 }}
          ports:
            - name: http
              containerPort: 8680
          # The first start of a new version migrates the database.
          startupProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 5
            timeoutSeconds: 15
            failureThreshold: 240
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
            periodSeconds: 30
            timeoutSeconds: 15
          # Fails without a usable database, but not if the disk is full: you then need the pages to free up space.
          readinessProbe:
            httpGet:
              path: /readyz?pages
              port: http
            periodSeconds: 5
            timeoutSeconds: 15
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: {{ .Values.storage.existingClaim | default .Release.Name }}
        - name: tmp
          emptyDir: {}
        {{- with .Values.secretFilesName }}
        - name: secrets
          secret:
            secretName: {{ . }}
            defaultMode: 0440
        {{- end }}
        {{- with .Values.consulCa }}
        {{- if .configMapName }}
        - name: consul-ca
          configMap:
            name: {{ .configMapName }}
            items:
              - key: {{ .key }}
                path: ca.crt
        {{- else if .secretName }}
        - name: consul-ca
          secret:
            secretName: {{ .secretName }}
            items:
              - key: {{ .key }}
                path: ca.crt
        {{- end }}
        {{- end }}
        {{- if .Values.settingsFile }}
        - name: settings
          configMap:
            name: {{ .Release.Name }}-settings
        {{- end }}
        {{- range .Values.extraVolumes }}
        - {{ toJson . }}
        {{- end }}
