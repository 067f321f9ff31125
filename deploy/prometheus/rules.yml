# Alert rules for Snapkeep's metrics. Snapkeep sends alerts itself, but only these also work when it is down.
groups:
  - name: snapkeep
    rules:
      - alert: SnapkeepDown
        expr: up{job="snapkeep"} == 0 or absent(snapkeep_build_info)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: A Snapkeep instance is down, or none is active. Without an active one, no snapshots are taken.
      # The other rules repeat Snapkeep's alerts with their label `severity`. Snapkeep has waited already, so they don't.
      - alert: ConsulSnapshotOverdue
        expr: >-
          snapkeep_condition{severity!="notice", condition="overdue"}
          unless snapkeep_condition_silenced
        annotations:
          summary: '{{ $labels.datacenter }} in {{ $labels.cluster }} has no recent good snapshot.'
      - alert: ConsulNotRecoverable
        expr: >-
          snapkeep_condition{severity!="notice", condition=~"no-snapshot|no-leader|unreachable|removal"}
          unless snapkeep_condition_silenced
        annotations:
          summary: '{{ $labels.datacenter }} in {{ $labels.cluster }} has an outage or no good snapshot, or has lost many records.'
      - alert: ConsulSnapshotFailing
        expr: >-
          snapkeep_condition{severity!="notice", condition="failing"}
          unless snapkeep_condition_silenced
        annotations:
          summary: 'The latest snapshot of {{ $labels.datacenter }} in {{ $labels.cluster }} has failed, or is stale, corrupt or unloadable.'
      - alert: ConsulRestoreUnproven
        expr: >-
          snapkeep_condition{severity!="notice", condition="proof"}
          unless snapkeep_condition_silenced
        annotations:
          summary: 'No recent restore or drill of {{ $labels.datacenter }} in {{ $labels.cluster }} has succeeded.'
      - alert: SnapkeepDiskFillingUp
        expr: >-
          snapkeep_condition{severity!="notice", condition="store"}
          unless snapkeep_condition_silenced
        annotations:
          summary: 'The archive disk of Snapkeep is almost full, full or missing.'
      # All other alerts, also those of later versions.
      - alert: SnapkeepAlert
        expr: >-
          snapkeep_condition{severity!="notice", condition!~"overdue|no-snapshot|no-leader|unreachable|removal|failing|proof|store"}
          unless snapkeep_condition_silenced
        annotations:
          summary: 'Snapkeep has the alert "{{ $labels.condition }}". Its Alerts page says what helps.'
