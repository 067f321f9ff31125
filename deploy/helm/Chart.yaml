apiVersion: v2
name: snapkeep
description: A console for Consul snapshots
type: application
version: 2.0.0
appVersion: 2.0.0
