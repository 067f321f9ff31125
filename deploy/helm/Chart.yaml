apiVersion: v2
name: snapkeep
# Its pods have not yet run in a cluster.
description: A console for Consul snapshots
type: application
version: 1.4.0
appVersion: 1.4.0
