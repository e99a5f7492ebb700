# Alerts of a Bourse exchange. Severity "page" needs action now, "ticket" within a day. The runbooks are in docs/operate/runbooks.md.
groups:
  - name: bourse
    rules:
      - alert: BourseProcessDown
        expr: up{job="bourse"} == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} does not respond'
          description: 'Read the log of the role on that host. If the host is lost, replace it. Runbook: Replace a host.'
      - alert: BourseNoLeader
        expr: sum(bourse_member_leader) == 0 or absent(bourse_member_leader)
        for: 10s
        labels: {severity: page}
        annotations:
          summary: 'The cluster has no leader, so trading has stopped'
          description: 'A majority of the members must run and reach each other. Runbook: Lost quorum.'
      - alert: BourseMemberNeedsRepair
        expr: bourse_member_needs_repair == 1
        for: 0s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} has found its data damaged'
          description: 'Repair it before another member fails. Runbook: Damaged member.'
      - alert: BourseHistoryConflict
        expr: bourse_member_conflict == 1
        for: 0s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} has committed entries that the leader lacks'
          description: 'Acknowledged commands are at stake. Stop the gateways, and delete nothing. Runbook: Conflicting histories.'
      - alert: BourseManyElections
        expr: max(bourse_member_term) - max(max_over_time(bourse_member_term[10m] offset 10m)) > 3
        for: 0s
        labels: {severity: ticket}
        annotations:
          summary: 'More than three elections within ten minutes'
          description: 'Look for packet loss and overloaded hosts. Otherwise raise leader-timeout on all members.'
      - alert: BourseMemberBehind
        expr: scalar(max(bourse_member_log_position)) - bourse_member_log_position > 67108864
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} lacks more than 64 MB of the log'
          description: 'Check its network and disk. It catches up by itself.'
      - alert: BourseMemberPaused
        expr: increase(bourse_member_pauses_seconds_count[10m]) - ignoring(le) increase(bourse_member_pauses_seconds_bucket{le="0.25"}[10m]) > 0.5
        for: 0s
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has paused for more than 250 ms in a {{ $labels.cause }}'
          description: 'Search its log for "paused for", which names the commands or the collection. Check the load and the heap of its host.'
      - alert: BourseSnapshotLate
        expr: bourse_member_snapshot_due_seconds > 900
        for: 0s
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has not completed a snapshot within 15 minutes'
          description: 'Its log is not purged meanwhile. Search its log for "snapshot", and check the memory, processors and disk of its host.'
      - alert: BourseGatewayDisconnected
        expr: bourse_gateway_connected == 0
        for: 10s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} has no session with the cluster'
          description: 'If there is a leader, check the network and the key of this gateway.'
      - alert: BourseStoreDown
        expr: bourse_store_up == 0
        for: 30s
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.instance }} cannot read {{ $labels.store }}'
          description: 'Trading continues without history or market data. Runbook: Loss of a store.'
      - alert: BourseProjectionBehind
        expr: (max by (instance) (bourse_event_sequence{source="members"}) > 0) - on (instance) group_right () bourse_event_sequence{source!="members"} > 10000
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.source }} is more than 10,000 events behind'
          description: 'Trading continues, but history or market data are stale. Runbook: Slow consumer.'
      - alert: BourseProjectionAhead
        expr: bourse_event_sequence{source!="members"} - on (instance) group_left () (max by (instance) (bourse_event_sequence{source="members"}) > 0) > 0 or bourse_event_undone > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: '{{ $labels.source }} has events that the members lack'
          description: 'Stop the gateways. If only the members were restored, complete that restore. Otherwise they have lost commands. Runbook: Conflicting histories.'
      - alert: BourseDiskLow
        expr: disk_free_bytes{role="member"} / disk_total_bytes{role="member"} < 0.2
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'Less than 20 % of the disk is free on {{ $labels.instance }}'
          description: 'Below 5 % on a majority of the members, new orders are rejected. Runbook: Full disk.'
      - alert: BourseHeapLow
        expr: jvm_gc_live_data_size_bytes{job="bourse"} / jvm_gc_max_data_size_bytes > 0.7
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'Live data fill more than 70 % of the heap for long-lived objects on {{ $labels.instance }}'
          description: 'The role exits when its heap is full, and all members would do so together. Raise the heap, and restart them one by one.'
      - alert: BourseMemberMemoryShort
        expr: bourse_member_memory_short == 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has too little free memory for its snapshot writer'
          description: 'It pauses for each snapshot. Give its host or container twice the heap, and 2 GB more.'
      - alert: BourseVacuumBlocked
        expr: bourse_database_snapshot_age > 500000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'A reader or a replica has kept PostgreSQL from removing old rows for 500,000 transactions'
          description: 'History grows faster meanwhile. Runbook: Vacuum or replica behind.'
      - alert: BourseWraparoundNear
        expr: bourse_database_unfrozen_age > 500000000
        for: 5m
        labels: {severity: page}
        annotations:
          summary: 'PostgreSQL has used a quarter of its transaction ids since it last froze its oldest rows'
          description: 'It stops writing when they run out. Runbook: Vacuum or replica behind.'
      - alert: BourseReplicaBehind
        expr: bourse_database_slot_bytes > 10000000000
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: 'PostgreSQL keeps more than 10 GB of its log for a replication slot'
          description: 'Its disk fills up meanwhile. Runbook: Vacuum or replica behind.'
      - alert: BourseUserMemoryLow
        expr: 'max(bourse_counter{what="memory: users"}) / max(bourse_counter{what="memory: limit of users"}) > 0.6'
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'Users hold more than 60 % of the memory that the members allow them'
          description: 'At two thirds, users who hold much are rejected. Raise the heap of the members, and then the limit accounts.'
      - alert: BoursePaymentMemoryHigh
        expr: 'max(bourse_counter{what="memory: payments"}) > 0.5 * max(bourse_counter{what="memory: limit of payments"})'
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The ids and references of past payments take more than half of the memory that the members allow them'
          description: 'At the limit, transfers are rejected. Raise the heap of the members, and then the limit transfer_ids.'
      - alert: BourseProposalWaits
        expr: max(bourse_counter{what="proposals waiting"}) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: 'An operator has proposed to loosen a control or to reset a password'
          description: 'Read GET /api/v1/admin/proposals now, because one operator can loosen a control after 24 hours.'
      - alert: BourseRequestsFail
        expr: sum by (instance) (rate(bourse_http_requests_seconds_count{status=~"5.."}[1m])) > 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'More than one request per second fails at {{ $labels.instance }}'
          description: 'The metric bourse_http_refusals_total has the error codes.'
      - alert: BourseOrdersSlow
        expr: >
          histogram_quantile(0.99, sum by (le) (rate(bourse_commands_seconds_bucket[1m]))) > 0.25 or
          histogram_quantile(0.99, sum by (le) (rate(bourse_http_requests_seconds_bucket{path="/api/v1/order",method="POST"}[1m]))) > 0.25
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: 'The 99th percentile of order latency is above 250 ms'
          description: 'Check CPU load, disk latency of the members, and packet loss.'
      - alert: BoursePacketsLost
        expr: rate(bourse_aeron_nak_messages_sent_total[1m]) > 100
        for: 2m
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} requests more than 100 retransmissions per second'
          description: 'Check the network. Raise net.core.rmem_max and net.core.wmem_max to 4 MB.'
      - alert: BourseRefusals
        expr: increase(bourse_counter{what=~"sessions rejected.*|requests refused.*"}[5m]) > 0 or increase(bourse_control_refusals_total[5m]) > 0
        for: 0s
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has rejected a key or a request'
          description: 'A process has a wrong key, or an intruder has reached the network of the members.'
      - alert: BourseStoresDiffer
        expr: bourse_reconcile_differences > 0
        for: 0s
        labels: {severity: page}
        annotations:
          summary: 'PostgreSQL or Redis differs from the engine'
          description: 'Rebuild the store that differs. Runbook: Reconcile.'
      - alert: BourseNotReconciled
        expr: time() - bourse_reconcile_timestamp_seconds > 2 * 3600 or absent(bourse_reconcile_timestamp_seconds)
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: 'No reconciliation has completed for three hours, or none ever'
          description: 'Run bourse check stores on that host to see why. Runbook: Reconcile.'
      - alert: BourseBackupOld
        expr: >-
          time() - max(bourse_backup_timestamp_seconds or bourse_counter{what="backup: completed at"}) > 24 * 3600
          or absent(bourse_backup_timestamp_seconds or bourse_counter{what="backup: completed at"})
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: 'No backup has completed for 25 hours, or none ever'
          description: 'Run bourse cluster backup to see why. Runbook: Restore a backup.'
      - alert: BourseBackupDamaged
        expr: 'max(bourse_backup_faults or bourse_counter{what="backup: faults"}) > 0'
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: 'The last verification has found backups that cannot be restored'
          description: 'Take a backup, which repairs what it can, and run bourse check backups. Runbook: Restore a backup.'
      - alert: BourseBackupUnverified
        expr: 'time() - max(bourse_backup_verified_timestamp_seconds or bourse_counter{what="backup: verified at"}) > 8 * 24 * 3600'
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: 'The backups were not verified for eight days, or never'
          description: 'Run bourse check backups to see why. Runbook: Restore a backup.'
      - alert: BourseWithdrawalUnreported
        expr: max(bourse_gateway_unreported_withdrawal_seconds > 600)
        for: 1m
        labels: {severity: page}
        annotations:
          summary: 'The wallet service has not confirmed a withdrawal that is more than ten minutes old'
          description: 'The logs of the gateways have the reason. Runbook: Stuck withdrawal.'
      - alert: BourseErrorsLogged
        # increase() misses errors that a process logs before its first scrape.
        expr: >
          increase(logback_events_total{level="error"}[5m]) > 0 or
          logback_events_total{level="error"} > 0 and on (instance) process_uptime_seconds < 300
        for: 0s
        labels: {severity: ticket}
        annotations:
          summary: '{{ $labels.instance }} has logged errors'
          description: 'Read the log of the role on that host.'
