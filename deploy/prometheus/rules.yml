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
      - alert: ConsulSnapshotOverdue
        # One rule for all schedules, each with its own interval.
        expr: time() - snapkeep_snapshot_last_success_timestamp_seconds > 1.25 * snapkeep_schedule_expected_interval_seconds
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.datacenter }} in {{ $labels.cluster }} has had no good snapshot for {{ $value | humanizeDuration }}.'
      - alert: ConsulNotRecoverable
        expr: snapkeep_recoverable == 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: '{{ $labels.datacenter }} in {{ $labels.cluster }} has no leader or no recent good snapshot, or has lost many records.'
      - alert: ConsulSnapshotFailing
        expr: snapkeep_snapshot_last_attempt_success == 0
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: The latest snapshot of {{ $labels.datacenter }} in {{ $labels.cluster }} failed.
      - alert: ConsulRestoreUnproven
        expr: time() - snapkeep_restore_last_proven_timestamp_seconds > 35 * 86400
        labels: { severity: warning }
        annotations:
          summary: No restore or drill of {{ $labels.datacenter }} in {{ $labels.cluster }} has succeeded for {{ $value | humanizeDuration }}.
      - alert: SnapkeepDiskFillingUp
        expr: snapkeep_store_free_bytes < 0.1 * snapkeep_store_disk_bytes
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: 'Snapkeep has {{ $value | humanize1024 }}B left for archives.'
