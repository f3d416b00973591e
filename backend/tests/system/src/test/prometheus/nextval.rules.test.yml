# promtool test rules: when each alert of conf/prometheus/nextval.rules.yml fires, and when not.
# Values are written as start+step x times, _ for none.
rule_files: [../../../../../distribution/src/main/assembly/conf/prometheus/nextval.rules.yml]
evaluation_interval: 15s

tests:
  - name: nothing fires while a cluster idles
    interval: 1m
    input_series:
      - {series: 'up{job="nextval", instance="db1"}', values: '1x200'}
      - {series: 'up{job="nextval", instance="db2"}', values: '1x200'}
      - {series: 'nextval_node_info{job="nextval", instance="db1", node="n1"}', values: '1x200'}
      - {series: 'nextval_node_info{job="nextval", instance="db2", node="n2"}', values: '1x200'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="1"}', values: '1x200'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db2", group="1"}', values: '1x200'}
      - {series: 'nextval_member_up{job="nextval", instance="db1", group="1", node="n2"}', values: '1x200'}
      - {series: 'nextval_leader_changes_total{job="nextval", instance="db1", group="1"}', values: '1x200'}
      - {series: 'nextval_calls_total{job="nextval", instance="db1", kind="sql", outcome="ok"}', values: '0x200'}
      - {series: 'nextval_calls_total{job="nextval", instance="db1", kind="sql", outcome="refused"}', values: '3x200'}
      - {series: 'nextval_calls_total{job="nextval", instance="db1", kind="sql", outcome="overloaded"}', values: '0x200'}
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db1", le="0.1"}', values: '5x200'}
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db1", le="+Inf"}', values: '9x200'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="1", le="0.5"}', values: '5x200'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="1", le="+Inf"}', values: '9x200'}
      - {series: 'nextval_disk_free_bytes{job="nextval", instance="db1"}', values: '5e9x200'}
      - {series: 'nextval_disk_size_bytes{job="nextval", instance="db1"}', values: '10e9x200'}
    promql_expr_test:
      - {eval_time: 3h, expr: 'count_over_time(ALERTS[3h])', exp_samples: []}

  - name: nothing fires while three nodes are upgraded one after the other
    interval: 15s
    input_series:
      - {series: 'up{job="nextval", instance="db1"}', values: '1x10 0x8 1x100'}
      - {series: 'up{job="nextval", instance="db2"}', values: '1x22 0x8 1x88'}
      - {series: 'up{job="nextval", instance="db3"}', values: '1x34 0x8 1x76'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="1"}', values: '1x10 _x8 0 1x11 0 1x11 0 1x76'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db2", group="1"}', values: '1x10 0 1x10 _x8 0 1x11 0 1x76'}
      - {series: 'nextval_member_up{job="nextval", instance="db2", group="1", node="n1"}', values: '1x10 0x9 1x3'}
      - {series: 'nextval_member_up{job="nextval", instance="db3", group="1", node="n2"}', values: '_x22 0x9 1x3'}
      - {series: 'nextval_node_info{job="nextval", instance="db1", node="n1"}', values: '1x10 _x8 1x100'}
      - {series: 'nextval_leader_changes_total{job="nextval", instance="db1", group="1"}', values: '0x10 _x8 1 2x10 3 4x10 5 6x76'}
      - {series: 'nextval_leader_changes_total{job="nextval", instance="db3", group="1"}', values: '5x10 6 7x10 8 9x10 _x8 1 2x76'}
    promql_expr_test:
      - {eval_time: 30m, expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', exp_samples: []}

  - name: a node is down, then all are
    interval: 15s
    input_series:
      - {series: 'up{job="nextval", instance="db1"}', values: '1x79 0x20'}
      - {series: 'up{job="nextval", instance="db2"}', values: '1 0x98'}
      - {series: 'up{job="mysql", instance="db9"}', values: '0x99'}
    promql_expr_test:
      - {eval_time: 10m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 11m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalNodeDown", alertstate="firing", severity="warning", job="nextval", instance="db2"}'
            value: 1
      - eval_time: 23m
        expr: ALERTS{alertstate="firing", severity="critical"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalDown", alertstate="firing", severity="critical", job="nextval"}'
            value: 1

  - name: two of three nodes are down, so the third hears of no leader
    interval: 15s
    input_series:
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="0"}', values: '1x19 0x40'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="1"}', values: '1x19 0x40'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db2", group="1"}', values: '1x19 stale'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="2"}', values: '0x60'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db4", group="2"}', values: '1x60'}
      - {series: 'nextval_group_slots{job="nextval", instance="db1", group="1"}', values: '2048x60'}
      # No sequence depends on a group without slots.
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="3"}', values: '0x60'}
      - {series: 'nextval_group_slots{job="nextval", instance="db1", group="3"}', values: '0x60'}
    promql_expr_test:
      - {eval_time: 6m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 10m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalNoLeader", alertstate="firing", severity="critical", job="nextval", group="0"}'
            value: 1
          - labels: 'ALERTS{alertname="NextvalNoLeader", alertstate="firing", severity="critical", job="nextval", group="1"}'
            value: 1

  - name: the leaders do not hear a node that runs, whoever leads; another node is down
    interval: 15s
    input_series:
      - {series: 'nextval_member_up{job="nextval", instance="db1", group="1", node="n2"}', values: '0x30 _x50'}
      - {series: 'nextval_member_up{job="nextval", instance="db3", group="1", node="n2"}', values: '_x30 0x50'}
      - {series: 'nextval_member_up{job="nextval", instance="db1", group="1", node="n4"}', values: '0x80'}
      - {series: 'nextval_node_info{job="nextval", instance="db2", node="n2"}', values: '1x80'}
    promql_expr_test:
      - {eval_time: 9m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 12m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalMemberCutOff", alertstate="firing", severity="warning", job="nextval", node="n2"}'
            value: 1

  - name: a leader is lost each minute
    interval: 15s
    input_series:
      - {series: 'nextval_leader_changes_total{job="nextval", instance="db1", group="1"}', values: '0 0 0 0 1 1 1 1 2 2 2 2 3 3 3 3 4 4 4 4 5 5 5 5 6 6 6 6 7 7 7 7 8 8 8 8 9 9 9 9 10 10 10 10 11 11 11 11 12 12 12 12 13 13 13 13 14 14 14 14'}
      - {series: 'nextval_leader_changes_total{job="nextval", instance="db1", group="2"}', values: '4x60'}
    promql_expr_test:
      - {eval_time: 8m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 14m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalManyLeaderChanges", alertstate="firing", severity="warning", job="nextval", group="1"}'
            value: 1

  - name: one disk is slow, another had one slow write
    interval: 15s
    input_series:
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db1", le="0.1"}', values: '0+80x120'}
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db1", le="0.25"}', values: '0+100x120'}
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db1", le="+Inf"}', values: '0+100x120'}
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db2", le="0.1"}', values: '7x120'}
      - {series: 'nextval_fsync_duration_seconds_bucket{job="nextval", instance="db2", le="+Inf"}', values: '7x40 8x80'}
    promql_expr_test:
      - {eval_time: 14m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalSlowFsync", alertstate="firing", severity="warning", job="nextval", instance="db1"}'
            value: 1

  - name: commits of a group take long, those of another as long as the network between continents
    interval: 15s
    input_series:
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="1", le="0.5"}', values: '0+1x120'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="1", le="1"}', values: '0+9x120'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="1", le="+Inf"}', values: '0+9x120'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="2", le="0.25"}', values: '0x120'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="2", le="0.5"}', values: '0+9x120'}
      - {series: 'nextval_commit_duration_seconds_bucket{job="nextval", instance="db1", group="2", le="+Inf"}', values: '0+9x120'}
    promql_expr_test:
      - {eval_time: 14m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 20m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalSlowCommit", alertstate="firing", severity="warning", job="nextval", group="1"}'
            value: 1

  - name: more calls come than can be served, after a short rush at another node
    interval: 15s
    input_series:
      - {series: 'nextval_calls_total{job="nextval", instance="db1", kind="next", outcome="overloaded"}', values: '0x20 0+5x60'}
      - {series: 'nextval_calls_total{job="nextval", instance="db2", kind="next", outcome="overloaded"}', values: '0x4 900x80'}
    promql_expr_test:
      - {eval_time: 14m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 18m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalOverloaded", alertstate="firing", severity="warning", job="nextval", instance="db1"}'
            value: 1

  - name: a program gets errors all the time; those of another cluster are few
    interval: 15s
    input_series:
      - {series: 'nextval_calls_total{job="nextval", instance="db1", kind="next", outcome="ok"}', values: '0+100x200'}
      - {series: 'nextval_calls_total{job="nextval", instance="db1", kind="next", outcome="refused"}', values: '0x40 0+5x160'}
      - {series: 'nextval_calls_total{job="nextval-test", instance="t1", kind="sql", outcome="ok"}', values: '0+100x200'}
      - {series: 'nextval_calls_total{job="nextval-test", instance="t1", kind="sql", outcome="refused"}', values: '0x40 15x160'}
    promql_expr_test:
      - {eval_time: 19m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 30m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalCallsRefused", alertstate="firing", severity="warning", job="nextval"}'
            value: 1

  - name: a disk fills; a large one has less than a tenth left, which is much
    interval: 1m
    input_series:
      - {series: 'nextval_disk_free_bytes{job="nextval", instance="db1"}', values: '2e9-2e7x100'}
      - {series: 'nextval_disk_size_bytes{job="nextval", instance="db1"}', values: '10e9x100'}
      - {series: 'nextval_disk_free_bytes{job="nextval", instance="db2"}', values: '90e9x100'}
      - {series: 'nextval_disk_size_bytes{job="nextval", instance="db2"}', values: '1e12x100'}
    promql_expr_test:
      - {eval_time: 58m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 65m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalDiskFilling", alertstate="firing", severity="warning", job="nextval", instance="db1"}'
            value: 1
      - eval_time: 95m
        expr: ALERTS{alertstate="firing", severity="critical"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalDiskFilling", alertstate="firing", severity="critical", job="nextval", instance="db1"}'
            value: 1

  # The clock of these tests begins at 0.
  - name: certificates end, of 45 days, of 10 and of one; the first is renewed with a third left
    interval: 1m
    input_series:
      - {series: 'nextval_certificate_expiry_timestamp_seconds{job="nextval", instance="db1"}', values: '1296000x200'}
      - {series: 'nextval_certificate_expiry_timestamp_seconds{job="nextval", instance="db2"}', values: '867600x200'}
      - {series: 'nextval_certificate_expiry_timestamp_seconds{job="nextval", instance="db3"}', values: '90000x200'}
    promql_expr_test:
      - {eval_time: 59m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 2h
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalCertificateExpires", alertstate="firing", severity="warning", job="nextval", instance="db3"}'
            value: 1
          - labels: 'ALERTS{alertname="NextvalCertificateExpires", alertstate="firing", severity="critical", job="nextval", instance="db3"}'
            value: 1
      - eval_time: 130m
        expr: ALERTS{alertstate="firing", severity="warning", instance="db2"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalCertificateExpires", alertstate="firing", severity="warning", job="nextval", instance="db2"}'
            value: 1

  - name: a sequence ends soon, whoever leads its group; another was filled on one day
    interval: 1m
    input_series:
      - {series: 'nextval_sequence_end_seconds{job="nextval", instance="db1", schema="public", sequence="orders"}', values: '864000x40 _x160'}
      - {series: 'nextval_sequence_end_seconds{job="nextval", instance="db2", schema="public", sequence="orders"}', values: '_x40 864000x60 86400x100'}
      - {series: 'nextval_sequence_used_ratio{job="nextval", instance="db1", schema="public", sequence="orders"}', values: '0.9x40 _x160'}
      - {series: 'nextval_sequence_used_ratio{job="nextval", instance="db2", schema="public", sequence="orders"}', values: '_x40 0.9x160'}
      - {series: 'nextval_sequence_end_seconds{job="nextval", instance="db1", schema="public", sequence="filled"}', values: '864000x200'}
      - {series: 'nextval_sequence_used_ratio{job="nextval", instance="db1", schema="public", sequence="filled"}', values: '0.1x200'}
    promql_expr_test:
      - {eval_time: 59m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 61m
        expr: ALERTS{alertstate="firing"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalSequenceEnds", alertstate="firing", severity="warning", job="nextval", schema="public", sequence="orders"}'
            value: 1
      - eval_time: 120m
        expr: ALERTS{alertstate="firing", severity="critical"}
        exp_samples:
          - labels: 'ALERTS{alertname="NextvalSequenceEnds", alertstate="firing", severity="critical", job="nextval", schema="public", sequence="orders"}'
            value: 1

  - name: memory is reported once for a cluster from 80 % on, with its largest consumers
    interval: 1m
    input_series:
      - {series: 'nextval_memory_used_ratio{job="nextval", instance="db1", limit="data"}', values: '0.79x10 0.85x10'}
      - {series: 'nextval_memory_used_ratio{job="nextval", instance="db2", limit="data"}', values: '0.79x10 0.84x10'}
      - {series: 'nextval_memory_used_bytes{job="nextval", instance="db1", kind="keys"}', values: '1048576x30'}
      - {series: 'nextval_memory_used_bytes{job="nextval", instance="db1", kind="accounts"}', values: '3145728x30'}
      - {series: 'nextval_sequence_memory_bytes{job="nextval", instance="db1", schema="public", sequence="invoices"}', values: '4194304x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: NextvalMemoryFilling, exp_alerts: []}
      - eval_time: 13m
        alertname: NextvalMemoryFilling
        exp_alerts:
          - exp_labels: {job: nextval, limit: data, severity: warning}
            exp_annotations:
              summary: nextval uses 85% of its memory limit on data
              description: >-
                At the limit, the cluster refuses whatever would grow its state. Largest consumers:
                accounts 3MiB; keys 1MiB; sequence public.invoices 4MiB; `nextval status` shows how to free memory.
                See docs/incidents/memory.md.

  - name: the end of the capacity is reported 180 days ahead with its remedy, and does not flap
    interval: 1m
    input_series:
      - {series: 'nextval_capacity_days_left{job="nextval", instance="db1"}', values: '185x10 179x10 185x10 0x10 900x10'}
      - series: 'nextval_sequence_capacity_days_left{job="nextval", instance="db1", schema="public", sequence="inv", statement="ALTER SEQUENCE public.inv SUMMARIZE AFTER ''400 days''"}'
        values: '179x50'
    alert_rule_test:
      - {eval_time: 10m, alertname: NextvalCapacityEnds, exp_alerts: []}
      - eval_time: 30m
        alertname: NextvalCapacityEnds
        exp_alerts:
          - exp_labels: {job: nextval, severity: warning}
            exp_annotations:
              summary: nextval will refuse draws in 185 days, because of its memory budget or a quota
              description: &remedy >-
                Consider: ALTER SEQUENCE public.inv SUMMARIZE AFTER '400 days';
                `nextval status` names the limit, and says whether the nodes need a larger heap.
                See docs/incidents/memory.md#months-ahead.
      - eval_time: 40m
        alertname: NextvalCapacityEnds
        exp_alerts:
          - exp_labels: {job: nextval, severity: warning}
            exp_annotations:
              summary: nextval refuses draws, because of its memory budget or a quota
              description: *remedy
      - {eval_time: 50m, alertname: NextvalCapacityEnds, exp_alerts: []}

  - name: replicas differ, a sequence is damaged, a node is at the address of another, and a node cannot reach a group
    interval: 15s
    input_series:
      - {series: 'nextval_consistency_problems{job="nextval", instance="db1", kind="replicas_differ"}', values: '0x3 1x60'}
      - {series: 'nextval_consistency_problems{job="nextval", instance="db1", kind="two_leaders"}', values: '0x63'}
      - {series: 'nextval_consistency_problems{job="nextval", instance="db1", kind="wrong_node"}', values: '1x63'}
      - {series: 'nextval_consistency_problems{job="nextval", instance="db2", kind="group_unreachable"}', values: '1x63'}
      - {series: 'nextval_group_has_leader{job="nextval", instance="db1", group="1"}', values: '1x31 0x32'}
      - {series: 'nextval_damaged_sequences{job="nextval", instance="db1", group="1"}', values: '1x63'}
    promql_expr_test:
      - {eval_time: 45s, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 6m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalDiverged"}', value: 1}
          - {labels: '{alertname="NextvalGroupUnreachable"}', value: 1}
          - {labels: '{alertname="NextvalSequenceDamaged"}', value: 1}
          - {labels: '{alertname="NextvalWrongNode"}', value: 1}
      - {eval_time: 9m, expr: 'ALERTS{alertname="NextvalGroupUnreachable"}', exp_samples: []}

  - name: one clock is right, one is set soon after a reboot, and one stays behind
    interval: 15s
    input_series:
      - {series: 'nextval_clock_offset_seconds{job="nextval", instance="db1"}', values: '0x40'}
      - {series: 'nextval_clock_offset_seconds{job="nextval", instance="db2"}', values: '3600x4 0x35'}
      - {series: 'nextval_clock_offset_seconds{job="nextval", instance="db3"}', values: '-90x40'}
    promql_expr_test:
      - {eval_time: 90s, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 3m
        expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalClockWrong", instance="db3"}', value: 1}

  - name: one sequence always has a young open number, and another keeps one for good
    interval: 1m
    input_series:
      - {series: 'nextval_sequence_oldest_open_seconds{job="nextval", instance="db1", schema="public", sequence="busy"}', values: '5x80'}
      - {series: 'nextval_sequence_oldest_open_seconds{job="nextval", instance="db1", schema="public", sequence="inv"}', values: '0+60x80'}
    promql_expr_test:
      - {eval_time: 65m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 75m
        expr: count by (alertname, sequence) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalOldOpenNumbers", sequence="inv"}', value: 1}

  - name: one copy of nextval number is gone, and the other restarts
    interval: 1m
    input_series:
      - {series: 'up{job="nextval-number", instance="a"}', values: '1x4 0x40'}
      - {series: 'up{job="nextval-number", instance="b"}', values: '1x9 0x2 1x32'}
      - {series: 'nextval_numbering_up{job="nextval-number", instance="a", table="invoice"}', values: '1x4 stale'}
      - {series: 'nextval_numbering_up{job="nextval-number", instance="b", table="invoice"}', values: '1x9 stale _x2 0 1x31'}
      - {series: 'up{job="other", instance="c"}', values: '0x45'}
    promql_expr_test:
      - {eval_time: 13m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - {eval_time: 16m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - {eval_time: 40m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}

  - name: one table fails in both copies, and later both copies are gone
    interval: 1m
    input_series:
      - {series: 'up{job="nextval-number", instance="a"}', values: '1x19 0x20'}
      - {series: 'up{job="nextval-number", instance="b"}', values: '1x19 0x20'}
      - {series: 'nextval_numbering_up{job="nextval-number", instance="a", table="invoice"}', values: '1x4 0x14 stale'}
      - {series: 'nextval_numbering_up{job="nextval-number", instance="b", table="invoice"}', values: '1x4 0x14 stale'}
      - {series: 'nextval_numbering_up{job="nextval-number", instance="a", table="refund"}', values: '1x19 stale'}
    promql_expr_test:
      - {eval_time: 9m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 11m
        expr: count by (alertname, job, table) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalNumberingDown", job="nextval-number", table="invoice"}', value: 1}
      - eval_time: 35m
        expr: count by (alertname, job, table) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalNumberingDown", job="nextval-number", table="invoice"}', value: 1}
          - {labels: '{alertname="NextvalNumberingDown", job="nextval-number", table="refund"}', value: 1}

  - name: nextval number has never started
    interval: 1m
    input_series:
      - {series: 'up{job="nextval-number", instance="a"}', values: '0x20'}
    promql_expr_test:
      - eval_time: 15m
        expr: count by (alertname, job, table) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalNumberingDown", job="nextval-number"}', value: 1}

  - name: an application that has numbered leaves the list of targets
    interval: 1m
    input_series:
      - {series: 'nextval_numbering_up{job="shop", instance="a"}', values: '1x4 stale'}
    promql_expr_test:
      - {eval_time: 9m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 3h
        expr: count by (alertname, job, table) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalNumberingDown", job="shop"}', value: 1}

  - name: a billing run ends in time, and an application falls behind
    interval: 1m
    input_series:
      - {series: 'nextval_documents_oldest_seconds{job="nextval-number", instance="a", table="invoice"}', values: '0+60x4 0x15'}
      - {series: 'nextval_documents_waiting{job="nextval-number", instance="a", table="invoice"}', values: '9000x4 0x15'}
      - {series: 'nextval_documents_held{job="nextval-number", instance="a", table="invoice"}', values: '0x20'}
      - {series: 'nextval_documents_refused{job="nextval-number", instance="a", table="invoice"}', values: '0x20'}
      - {series: 'nextval_documents_missing{job="nextval-number", instance="a", table="invoice"}', values: '0x20'}
      - {series: 'nextval_documents_oldest_seconds{job="shop", instance="a"}', values: '0+60x20'}
      - {series: 'nextval_documents_waiting{job="shop", instance="a"}', values: '34x20'}
      - {series: 'nextval_documents_held{job="shop", instance="a"}', values: '0x20'}
      - {series: 'nextval_documents_refused{job="shop", instance="a"}', values: '0x20'}
      - {series: 'nextval_documents_missing{job="shop", instance="a"}', values: '0x20'}
    promql_expr_test:
      - {eval_time: 6m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 8m
        expr: count by (alertname, job, table) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalNumberingBehind", job="shop"}', value: 1}

  - name: rows are held, refused and missing, which is no delay
    interval: 1m
    input_series:
      - {series: 'nextval_documents_oldest_seconds{job="nextval-number", instance="a", table="invoice"}', values: '0+60x20'}
      - {series: 'nextval_documents_waiting{job="nextval-number", instance="a", table="invoice"}', values: '3x20'}
      - {series: 'nextval_documents_held{job="nextval-number", instance="a", table="invoice"}', values: '1x20'}
      - {series: 'nextval_documents_refused{job="nextval-number", instance="a", table="invoice"}', values: '2x20'}
      - {series: 'nextval_documents_missing{job="nextval-number", instance="a", table="invoice"}', values: '0x20'}
      - {series: 'nextval_documents_oldest_seconds{job="shop", instance="a"}', values: '0x20'}
      - {series: 'nextval_documents_waiting{job="shop", instance="a"}', values: '0x20'}
      - {series: 'nextval_documents_held{job="shop", instance="a"}', values: '0x20'}
      - {series: 'nextval_documents_refused{job="shop", instance="a"}', values: '0x20'}
      - {series: 'nextval_documents_missing{job="shop", instance="a"}', values: '1x20'}
    promql_expr_test:
      - {eval_time: 4m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 15m
        expr: count by (alertname, job, table) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalDocumentsHeld", job="nextval-number", table="invoice"}', value: 1}
          - {labels: '{alertname="NextvalDocumentsRefused", job="nextval-number", table="invoice"}', value: 1}
          - {labels: '{alertname="NextvalDocumentsMissing", job="shop"}', value: 1}

  - name: the readers of one event log wait briefly, and those of another for good
    interval: 1m
    input_series:
      - {series: 'nextval_stall_number{job="nextval-number", instance="a", sequence="brief", cause="locked"}', values: '7x5'}
      - {series: 'nextval_stall_seconds{job="nextval-number", instance="a", sequence="brief", cause="locked"}', values: '20x5'}
      - {series: 'nextval_stall_number{job="nextval-number", instance="a", sequence="events", cause="no_row"}', values: '258x5'}
      - {series: 'nextval_stall_seconds{job="nextval-number", instance="a", sequence="events", cause="no_row"}', values: '10+60x5'}
    promql_expr_test:
      - {eval_time: 0m, expr: 'ALERTS{alertstate="firing"}', exp_samples: []}
      - eval_time: 2m
        expr: count by (alertname, sequence, cause) (ALERTS{alertstate="firing"})
        exp_samples:
          - {labels: '{alertname="NextvalReadersStalled", sequence="events", cause="no_row"}', value: 1}
