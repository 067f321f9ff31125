apiVersion: v2
name: snapkeep
description: A console for Consul snapshots
type: application
version: 2.2.0
appVersion: 2.2.0
