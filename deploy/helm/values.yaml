# The image of deploy/container, in your registry
image: registry.example.com/snapkeep:2.2.0
# Such as [{name: registry-login}]
imagePullSecrets: []

# 2: one pod is active, and the other one takes over if it fails. This needs SNAPKEEP_DATABASE_URL (docs/postgresql.md) and
# SNAPKEEP_SECRET in secretName, and storage with ReadWriteMany.
instances: 1

# Variables of docs/settings.md. They override those in secretName, except for this default address.
settings:
  CONSUL_HTTP_ADDR: http://consul-server.consul:8500

# The name of a secret with variables such as SNAPKEEP_SECRET. A pod only reads them at its start.
secretName: ""

# The name of a secret whose keys become files in /run/secrets/snapkeep, such as for CONSUL_HTTP_TOKEN_FILE
secretFilesName: ""

# The config map or the secret with Consul's CA certificate, and its key. Only that key is mounted. Consul's own chart has it
# under tls.crt. The secret must be in Snapkeep's namespace.
consulCa:
  configMapName: ""
  secretName: ""
  key: ca.crt

# Clusters, schedules, retention, drills, destinations and channels: the content of a settings file (deploy/settings.json)
settingsFile: {}

# Also sets SNAPKEEP_BASE_URL and SNAPKEEP_TRUSTED_PROXIES. Pods that reach Snapkeep directly can then choose their address in the
# audit log: set SNAPKEEP_PROXY_ADDRESSES, or use a network policy. For a gateway, leave the host empty, set these variables, and
# route to the service.
ingress:
  host: ""
  className: ""
  tlsSecretName: ""
  # Your controller has to allow bodies of any size, no buffering, and 30 minutes for a response (docs/install.md).
  annotations: {}
  # Adds the annotations of ingress-nginx for that. Other controllers ignore them.
  nginxAnnotations: true

# Restores the latest backup from a destination if there is no database. Arguments of `snapkeep backup --restore`, such as
# ["s3://acme-consul/snapkeep/", "--recovery-key", "/run/secrets/snapkeep/recovery-key"]. Add "--rehearsal" for a test.
# The restore gets settings, secretName and secretFilesName, too: put the keys of the bucket and AWS_ENDPOINT_URL there.
# Only for SQLite, so several instances ignore it. If Snapkeep was running in another Kubernetes cluster, turn that off first.
restoreFrom: []

storage:
  # A claim of your own, instead of the one that the chart creates. The access mode of a claim can't change, so to go from one
  # instance to two, copy the data to a claim with ReadWriteMany while Snapkeep is stopped.
  existingClaim: ""
  # Default: ReadWriteOnce for one instance, ReadWriteMany for more
  accessMode: ""
  size: 20Gi
  className: ""

resources:
  requests:
    cpu: 100m
    memory: 256Mi
  limits:
    # A restore drill runs a Consul server in this container: see docs/production.md.
    memory: 2Gi

serviceAccount:
  # An account of your own. With create, the default is the name of the release.
  name: ""
  create: false
  # With create, such as for a role of AWS or an identity of Azure
  annotations: {}
  # Snapkeep doesn't call Kubernetes, but Vault's injected agent signs in with this token.
  automount: false

# Any UID works. Set runAsUser, runAsGroup and fsGroup together. On OpenShift, which assigns the IDs, set them to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  seccompProfile:
    type: RuntimeDefault

podAnnotations: {}
podLabels: {}
nodeSelector: {}
tolerations: []
affinity: {}

# For a folder destination or renewed credentials. The restore of restoreFrom mounts them, too.
extraVolumes: []
extraVolumeMounts: []
