apiVersion: v2
name: snapkeep
description: A console for Consul snapshots
type: application
version: 1.10.0
appVersion: 1.10.0
