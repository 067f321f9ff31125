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
{{- if .Values.consulCa.configMapName }}
{{- $_ := set $given "CONSUL_CACERT" "/etc/consul-ca/ca.crt" }}
{{- end }}
{{- if .Values.settingsFile }}
{{- $_ := set $given "SNAPKEEP_SETTINGS" "/etc/snapkeep/settings.json" }}
{{- end }}
{{- $settings := merge (deepCopy .Values.settings) $given -}}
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
      labels: *labels
      {{- with .Values.settingsFile }}
      annotations:
        # Restarts Snapkeep when the file changes, because it reads the file only at its start.
        snapkeep/settings: {{ toJson . | sha256sum }}
      {{- end }}
    spec:
      terminationGracePeriodSeconds: 90
      automountServiceAccountToken: false
      # Their variables would look like settings: SNAPKEEP_PORT=tcp://…
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        seccompProfile:
          type: RuntimeDefault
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
          command: [sh, -c, 'test -e /data/snapkeep.db || exec snapkeep backup --restore "$@"', restore]
          args: {{ toJson . }}
          env:
            {{- range $name, $value := $settings }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
          {{- with $.Values.secretName }}
          envFrom:
            - secretRef:
                name: {{ . }}
          {{- end }}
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
            {{- if $.Values.secretFilesName }}
            - name: secrets
              mountPath: /run/secrets/snapkeep
              readOnly: true
            {{- end }}
      {{- end }}
      containers:
        - name: snapkeep
          image: {{ .Values.image | quote }}
          env:
            {{- range $name, $value := $settings }}
            - name: {{ $name }}
              value: {{ $value | quote }}
            {{- end }}
            {{- if $urlInSecret }}
            # Without this key, the pod doesn't start. The chart can't check a secret that is created later.
            - name: SNAPKEEP_DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: {{ .Values.secretName }}
                  key: SNAPKEEP_DATABASE_URL
            {{- end }}
          {{- with .Values.secretName }}
          envFrom:
            - secretRef:
                name: {{ . }}
          {{- end }}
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
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          resources: {{ toJson .Values.resources }}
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
            {{- if .Values.consulCa.configMapName }}
            - name: consul-ca
              mountPath: /etc/consul-ca
              readOnly: true
            {{- end }}
            {{- if .Values.settingsFile }}
            - name: settings
              mountPath: /etc/snapkeep
              readOnly: true
            {{- end }}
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
        {{- end }}
        {{- end }}
        {{- if .Values.settingsFile }}
        - name: settings
          configMap:
            name: {{ .Release.Name }}-settings
        {{- end }}
