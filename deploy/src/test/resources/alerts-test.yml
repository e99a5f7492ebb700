# Checks the thresholds and durations of the alerts with promtool. ThreeHostsSystemTest causes most faults of bourse-alerts.yml.
rule_files: [../../package/monitoring/bourse-alerts.yml, ../../package/monitoring/optional-alerts.yml]
evaluation_interval: 10s
tests:
  - name: everything is wrong
    interval: 10s
    input_series:
      - {series: 'up{job="bourse",instance="b:9401"}', values: '0x90'}
      - {series: 'bourse_event_sequence{job="bourse",instance="a:9402",role="gateway",source="members"}', values: '20000+10x90'}
      - {series: 'bourse_event_sequence{job="bourse",instance="a:9402",role="gateway",source="persistence"}', values: '5000x90'}
      - {series: 'bourse_event_sequence{job="bourse",instance="a:9402",role="gateway",source="market-data"}', values: '90000x90'}
      - {series: 'bourse_member_log_position{instance="a:9401"}', values: '100000000x90'}
      - {series: 'bourse_member_log_position{instance="b:9401"}', values: '1000x90'}
      - {series: 'bourse_member_leader{instance="a:9401"}', values: '0x90'}
      - {series: 'bourse_member_term{instance="a:9401"}', values: '0+1x90'}
      - {series: 'bourse_member_needs_repair{instance="a:9401"}', values: '1x90'}
      - {series: 'bourse_member_conflict{instance="c:9401"}', values: '1x90'}
      - {series: 'bourse_gateway_connected{instance="a:9402"}', values: '0x90'}
      - {series: 'disk_free_bytes{instance="a:9401",role="member",path="/var/lib/bourse"}', values: '10x90'}
      - {series: 'disk_total_bytes{instance="a:9401",role="member",path="/var/lib/bourse"}', values: '100x90'}
      - {series: 'bourse_http_requests_seconds_count{instance="a:9402",path="/api/v1/order",method="POST",status="503"}', values: '0+100x90'}
      - {series: 'bourse_http_requests_seconds_bucket{instance="a:9402",path="/api/v1/order",method="POST",status="503",le="0.25"}', values: '0+1x90'}
      - {series: 'bourse_http_requests_seconds_bucket{instance="a:9402",path="/api/v1/order",method="POST",status="503",le="1"}', values: '0+100x90'}
      - {series: 'bourse_http_requests_seconds_bucket{instance="a:9402",path="/api/v1/order",method="POST",status="503",le="+Inf"}', values: '0+100x90'}
      - {series: 'bourse_aeron_nak_messages_sent_total{instance="a:9401"}', values: '0+5000x90'}
      - {series: 'bourse_counter{instance="a:9401",what="sessions rejected: ingress"}', values: '0+1x90'}
      - {series: 'jvm_gc_live_data_size_bytes{job="bourse",instance="a:9402",role="gateway"}', values: '71x90'}
      - {series: 'jvm_gc_max_data_size_bytes{job="bourse",instance="a:9402",role="gateway"}', values: '100x90'}
      - {series: 'bourse_member_memory_short{instance="a:9401"}', values: '1x90'}
      - {series: 'bourse_database_snapshot_age{instance="a:9403"}', values: '500001x90'}
      - {series: 'bourse_database_unfrozen_age{instance="a:9403"}', values: '500000001x90'}
      - {series: 'bourse_database_slot_bytes{instance="a:9403"}', values: '10000000001x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: users"}', values: '61x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: limit of users"}', values: '100x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: payments"}', values: '51x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: limit of payments"}', values: '100x90'}
      - {series: 'bourse_counter{instance="a:9401",what="proposals waiting"}', values: '1x90'}
      - {series: 'logback_events_total{instance="a:9401",level="error"}', values: '0+1x90'}
      - {series: 'bourse_gateway_unsent_mail_seconds{instance="a:9402"}', values: '0+10x90'}
      - {series: 'bourse_store_up{instance="a:9402",store="redis"}', values: '0x90'}
      - {series: 'bourse_standby_behind_seconds{instance="s:9406"}', values: '0+10x90'}
      - {series: 'bourse_standby_stops_total{instance="s:9406"}', values: '1x90'}
      - {series: 'bourse_reconcile_differences{instance="a:9100"}', values: '2x90'}
      - {series: 'bourse_counter{instance="a:9401",what="backup: faults"}', values: '1x90'}
      - {series: 'bourse_gateway_unreported_withdrawal_seconds{instance="a:9402"}', values: '0+10x90'}
      - {series: 'bourse_wallet_problems{instance="w:9405",network="ETH"}', values: '1x90'}
      - {series: 'bourse_wallet_difference{instance="w:9405",network="ETH",asset="ETH"}', values: '-0.000001x90'}
    promql_expr_test:
      - expr: count(count by (alertname) (ALERTS{alertstate="firing"}))
        eval_time: 12m
        exp_samples: [{labels: '{}', value: 32}]
  - name: a reconciliation is old, and there has never been a backup
    interval: 1m
    input_series:
      - {series: 'bourse_reconcile_timestamp_seconds{instance="a:9100"}', values: '0x200'}
    promql_expr_test:
      - {expr: &jobs 'count(ALERTS{alertname=~"BourseBackupOld|BourseNotReconciled",alertstate="firing"})', eval_time: 59m, exp_samples: []}
      - {expr: *jobs, eval_time: 61m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: *jobs, eval_time: 182m, exp_samples: [{labels: '{}', value: 2}]}
  - name: the members know of a recent backup, and the last verification is nine days old
    interval: 1m
    input_series:
      - {series: 'bourse_counter{instance="a:9401",what="backup: completed at"}', values: '1x70'}
      - {series: 'bourse_counter{instance="a:9401",what="backup: verified at"}', values: '-777600x70'}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname=~"BourseBackup.*",alertstate="firing"})
        eval_time: 65m
        exp_samples: [{labels: '{alertname="BourseBackupUnverified"}', value: 1}]
  - name: a wallet service fails for a quarter of an hour, and later receives a withdrawal that waited a day for approvals
    interval: 10s
    input_series:
      - {series: 'bourse_gateway_unreported_withdrawal_seconds{instance="a:9402"}', values: '0+10x90 0x29 86400 0x20'}
      - {series: 'bourse_gateway_unreported_withdrawal_seconds{instance="b:9402"}', values: '0+10x90 0x50'}
    promql_expr_test:
      - {expr: &unreported 'count(ALERTS{alertname="BourseWithdrawalUnreported",alertstate="firing"})', eval_time: 10m, exp_samples: []}
      - {expr: *unreported, eval_time: 12m, exp_samples: [{labels: '{}', value: 1}]}
      - {expr: *unreported, eval_time: 16m, exp_samples: []}
      - {expr: *unreported, eval_time: 20m10s, exp_samples: []}
  - name: one member has short pauses and quick snapshots, and another has one long pause and a snapshot that does not end
    interval: 1m
    input_series:
      - {series: 'bourse_member_pauses_seconds_count{instance="a:9401",cause="collection"}', values: '0+7x30'}
      - {series: 'bourse_member_pauses_seconds_bucket{instance="a:9401",cause="collection",le="0.25"}', values: '0+7x30'}
      - {series: 'bourse_member_snapshot_due_seconds{instance="a:9401"}', values: '0+60x5 0x25'}
      - {series: 'bourse_member_pauses_seconds_count{instance="b:9401",cause="command"}', values: '0x2 1x28'}
      - {series: 'bourse_member_pauses_seconds_bucket{instance="b:9401",cause="command",le="0.25"}', values: '0x30'}
      - {series: 'bourse_member_snapshot_due_seconds{instance="b:9401"}', values: '0+60x30'}
    promql_expr_test:
      - expr: &pauses count by (alertname, instance) (ALERTS{alertname=~"BourseMemberPaused|BourseSnapshotLate",alertstate="firing"})
        eval_time: 5m
        exp_samples: [{labels: '{alertname="BourseMemberPaused",instance="b:9401"}', value: 1}]
      - {expr: *pauses, eval_time: 14m, exp_samples: []}
      - {expr: *pauses, eval_time: 17m, exp_samples: [{labels: '{alertname="BourseSnapshotLate",instance="b:9401"}', value: 1}]}
  - name: all is well
    interval: 10s
    input_series:
      - {series: 'up{job="bourse",instance="a:9401"}', values: '1x90'}
      - {series: 'bourse_event_sequence{job="bourse",instance="a:9402",role="gateway",source="members"}', values: '20000+10x90'}
      - {series: 'bourse_event_sequence{job="bourse",instance="a:9402",role="gateway",source="persistence"}', values: '19990+10x90'}
      - {series: 'bourse_event_sequence{job="bourse",instance="a:9402",role="gateway",source="market-data"}', values: '20000+10x90'}
      - {series: 'bourse_member_log_position{instance="a:9401"}', values: '0+1000x90'}
      - {series: 'bourse_member_log_position{instance="b:9401"}', values: '0+999x90'}
      - {series: 'bourse_member_leader{instance="a:9401"}', values: '1x90'}
      - {series: 'bourse_member_leader{instance="b:9401"}', values: '0x90'}
      - {series: 'bourse_member_term{instance="a:9401"}', values: '9x90'}
      # A member reports term 0 while it starts.
      - {series: 'bourse_member_term{instance="b:9401"}', values: '9x40 0 9x49'}
      - {series: 'bourse_gateway_connected{instance="a:9402"}', values: '1x90'}
      - {series: 'disk_free_bytes{instance="a:9401",role="member"}', values: '50x90'}
      - {series: 'disk_total_bytes{instance="a:9401",role="member"}', values: '100x90'}
      - {series: 'bourse_http_requests_seconds_count{instance="a:9402",path="/api/v1/order",method="POST",status="200"}', values: '0+1000x90'}
      - {series: 'bourse_http_requests_seconds_bucket{instance="a:9402",path="/api/v1/order",method="POST",status="200",le="0.005"}', values: '0+1000x90'}
      - {series: 'bourse_http_requests_seconds_bucket{instance="a:9402",path="/api/v1/order",method="POST",status="200",le="0.25"}', values: '0+1000x90'}
      - {series: 'bourse_http_requests_seconds_bucket{instance="a:9402",path="/api/v1/order",method="POST",status="200",le="+Inf"}', values: '0+1000x90'}
      - {series: 'bourse_aeron_nak_messages_sent_total{instance="a:9401"}', values: '0+1x90'}
      - {series: 'bourse_counter{instance="a:9401",what="sessions rejected: ingress"}', values: '3x90'}
      - {series: 'jvm_gc_live_data_size_bytes{job="bourse",instance="a:9401",role="member"}', values: '69x90'}
      - {series: 'jvm_gc_max_data_size_bytes{job="bourse",instance="a:9401",role="member"}', values: '100x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: users"}', values: '59x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: limit of users"}', values: '100x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: payments"}', values: '49x90'}
      - {series: 'bourse_counter{instance="a:9401",what="memory: limit of payments"}', values: '100x90'}
      - {series: 'bourse_counter{instance="a:9401",what="proposals waiting"}', values: '0x90'}
      - {series: 'logback_events_total{instance="a:9401",level="error"}', values: '1x90'}
      - {series: 'bourse_reconcile_differences{instance="a:9100"}', values: '0x90'}
      - {series: 'bourse_wallet_problems{instance="w:9405",network="ETH"}', values: '0x60 1x20 0x9'}
      - {series: 'bourse_wallet_difference{instance="w:9405",network="ETH",asset="ETH"}', values: '0x45 5x30 0x14'}
      - {series: 'bourse_reconcile_timestamp_seconds{instance="a:9100"}', values: '0x90'}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 12m
        exp_samples: []
  - name: one perpetual is in trouble, and another is only waiting for its feeder
    interval: 10s
    input_series:
      - {series: 'bourse_perpetual_stale{market="A"}', values: '1x90'}
      - {series: 'bourse_perpetual_stale{market="B"}', values: '1x90'}
      - {series: 'bourse_perpetual_positions{market="A"}', values: '2x90'}
      - {series: 'bourse_perpetual_positions{market="B"}', values: '0x90'}
      - {series: 'bourse_perpetual_deficit{market="A"}', values: '1x90'}
      - {series: 'bourse_perpetual_deficit{market="B"}', values: '0x90'}
      - {series: 'bourse_perpetual_unsafe', values: '1x90'}
      - {series: 'bourse_index_source_up{market="A",source="1"}', values: '0x90'}
    promql_expr_test:
      - expr: count by (alertname, market) (ALERTS{alertstate="firing",alertname=~"Bourse(Index|Fund|Liquidations).*"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="BourseIndexStale",market="A"}', value: 1}
          - {labels: '{alertname="BourseIndexSourceDown",market="A"}', value: 1}
          - {labels: '{alertname="BourseFundInDeficit",market="A"}', value: 1}
          - {labels: '{alertname="BourseLiquidationsWait"}', value: 1}
