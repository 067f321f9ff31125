apiVersion: v2
name: snapkeep
# Installed and upgraded against a Kubernetes API server, but its pods have not yet run in a cluster.
description: A console for Consul snapshots
type: application
version: 1.0.0
appVersion: 1.0.0
