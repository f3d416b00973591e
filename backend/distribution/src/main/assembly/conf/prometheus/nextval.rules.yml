# Alerts for Nextval clusters. Copy this file to the Prometheus server and list it under
# rule_files. Each cluster is one job, with "nextval" in its name. The jobs "nextval-number"
# and "nextval-ranges" are for the copies of `nextval number` and `nextval ranges --watch`.
#
# severity: critical = numbers are unavailable, or soon will be; warning = investigate today.
# A rolling restart, an election or an idle cluster fires no alert.
groups:
  - name: nextval
    rules:
      - alert: NextvalDown
        expr: max by (job) (up{job=~".*nextval.*", job!~"nextval-(number|ranges)"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No node of {{ $labels.job }} answers
          description: >-
            No client can get numbers, unless only Prometheus has lost its connection. Start at least a
            majority of the nodes. `journalctl -u nextval` shows why a node exited. If a majority is
            permanently lost, see docs/incidents/lost-quorum.md.

      - alert: NextvalNoLeader
        expr: >-
          max by (job, group) (nextval_group_has_leader) == 0
          unless max by (job, group) (nextval_group_slots) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Group {{ $labels.group }} of {{ $labels.job }} has no leader
          description: >-
            The group's sequences are unavailable. Usually at least half of the nodes are down or cannot
            reach each other's Raft port (7651); `nextval status` shows which. If a majority is
            permanently lost, see docs/incidents/lost-quorum.md.

      # Long enough for a reboot.
      - alert: NextvalNodeDown
        expr: up{job=~".*nextval.*", job!~"nextval-(number|ranges)"} == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.instance }} of {{ $labels.job }} does not answer
          description: >-
            The cluster now tolerates fewer failures. Start the node; `journalctl -u nextval` shows why
            it exited. If its disk is lost, see docs/incidents/disk.md. If the node
            is running, Prometheus cannot reach its HTTP port; the Targets page of Prometheus shows why.

      # Only for a node that Prometheus can scrape; otherwise the alert above fires.
      - alert: NextvalMemberCutOff
        expr: min by (job, node) (nextval_member_up) == 0 and on (job, node) nextval_node_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.node }} of {{ $labels.job }} is running but its peers cannot reach it
          description: >-
            The node does not replicate new numbers, as if it were down. Check that the Raft port (7651)
            is open in both directions between it and the other nodes. The nodes' logs show refused
            connections.
            See docs/incidents/README.md#other-symptoms.

      - alert: NextvalDiverged
        expr: max by (job, kind) (nextval_consistency_problems{kind=~"replicas_differ|two_leaders"}) > 0
        labels:
          severity: critical
        annotations:
          summary: The nodes of {{ $labels.job }} disagree ({{ $labels.kind }})
          description: >-
            Numbers may be issued twice. Stop the applications and keep all data directories.
            `nextval status` names the group and the nodes. See docs/incidents/consistency.md.

      # Only while some node has a leader for each group; otherwise NextvalNoLeader fires.
      - alert: NextvalGroupUnreachable
        expr: >-
          nextval_consistency_problems{kind="group_unreachable"} > 0
          unless on (job) (max by (job, group) (nextval_group_has_leader) == 0
          unless max by (job, group) (nextval_group_slots) == 0)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.instance }} of {{ $labels.job }} cannot reach a group
          description: >-
            Calls through this node may time out. `nextval status` and the node's log name the group and
            the reason. See docs/incidents/consistency.md.

      - alert: NextvalWrongNode
        expr: max by (job) (nextval_consistency_problems{kind="wrong_node"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: A node of {{ $labels.job }} answers at the Raft address of another
          description: >-
            The node that owns the address counts as down. `nextval status` names both. Either move one of
            the two nodes, or remove the owner if it is gone for good.
            See docs/incidents/consistency.md#wrong_node.

      - alert: NextvalSequenceDamaged
        expr: max by (job) (nextval_damaged_sequences) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: A sequence of {{ $labels.job }} is damaged, and refuses draws
          description: >-
            All other sequences keep serving. `nextval status` names the sequence and the statement that
            repairs it. See docs/incidents/damaged-sequence.md.

      # Long enough for NTP to set the clock after a reboot.
      - alert: NextvalClockWrong
        expr: nextval_clock_offset_seconds != 0
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: The clock of {{ $labels.instance }} is off by {{ $value | humanizeDuration }}
          description: >-
            Synchronize the clock with NTP. Unless a majority of the nodes agrees on the time, draws that
            need today's date wait, and a single node issues wrong dates. See docs/incidents/clock.md.

      - alert: NextvalManyLeaderChanges
        expr: max by (job, group) (increase(nextval_leader_changes_total[15m])) > 10
        labels:
          severity: warning
        annotations:
          summary: >-
            Group {{ $labels.group }} of {{ $labels.job }} had {{ $value | printf "%.0f" }} leader
            changes in 15 minutes
          description: >-
            Each leader change can delay calls for seconds. Check for a node that restarts repeatedly,
            slow disks, paused virtual machines and packet loss.
            See docs/incidents/README.md#other-symptoms.

      # One slow fsync must not fire this alert, although an idle node has few fsyncs.
      - alert: NextvalSlowFsync
        expr: >-
          histogram_quantile(0.9, sum by (job, instance, le)
          (rate(nextval_fsync_duration_seconds_bucket[5m]))) > 0.1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} is slow
          description: >-
            One fsync in ten takes {{ $value | humanizeDuration }} or longer, and numbers are returned
            only after an fsync. Check what else uses the disk; `iostat -x 1` shows its load. Nextval
            needs a local SSD or a volume with provisioned IOPS.
            See docs/incidents/disk.md#disk-faults.

      # High enough for nodes on different continents.
      - alert: NextvalSlowCommit
        expr: >-
          histogram_quantile(0.9, sum by (job, group, le)
          (rate(nextval_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Commits in group {{ $labels.group }} of {{ $labels.job }} are slow
          description: >-
            One commit in ten takes {{ $value | humanizeDuration }} or longer. Check the disks of the
            voters, the network between them and the leader's CPU.
            See docs/incidents/README.md#other-symptoms.

      - alert: NextvalOverloaded
        expr: sum by (job, instance) (rate(nextval_calls_total{outcome="overloaded"}[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.instance }} is overloaded
          description: >-
            The node rejects {{ $value | printf "%.2f" }} calls per second because it is overloaded. Use
            CACHE for sequences that need no strict order, and check whether one application causes most
            of the load.
            See docs/incidents/README.md#other-symptoms.

      # The threshold tolerates an application that tries to create its sequences at every start.
      - alert: NextvalCallsRefused
        expr: >-
          sum by (job) (rate(nextval_calls_total{outcome="refused"}[10m]))
          / sum by (job) (rate(nextval_calls_total[10m])) > 0.01
          and sum by (job) (increase(nextval_calls_total{outcome="refused"}[10m])) > 20
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.job }} are refused"
          description: >-
            An application gets errors, for example because a sequence is exhausted or was dropped, or
            because a privilege is missing. The application's log has the error.
            See docs/reference/sqlstates.md.

      - alert: NextvalDiskFilling
        expr: nextval_disk_free_bytes < 0.1 * nextval_disk_size_bytes < 20e9
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left
          description: >-
            A node exits when its disk is full. The size of its own files is bounded, so usually
            something else fills the disk; `du -x` shows what.
            See docs/incidents/disk.md#disk-faults.

      - alert: NextvalDiskFilling
        expr: nextval_disk_free_bytes < 0.02 * nextval_disk_size_bytes < 2e9
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B left
          description: >-
            The node exits when its disk is full, and the cluster is unavailable once it has lost its
            quorum. Free disk space now; `du -x` shows what uses it. Do not delete anything in the
            node's data directory.
            See docs/incidents/disk.md#disk-faults.

      - alert: NextvalMemoryFilling
        expr: max by (job, limit) (nextval_memory_used_ratio) >= 0.8
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }} uses {{ $value | humanizePercentage }} of its memory limit on
            {{ $labels.limit }}
          description: >-
            At the limit, the cluster refuses whatever would grow its state. Largest consumers:
            {{ range printf "sort_desc(topk(3, max by (kind) (nextval_memory_used_bytes{job=%q}) > 0))" $labels.job | query -}}
            {{ .Labels.kind }} {{ .Value | humanize1024 }}B; {{ end -}}
            {{ range printf "sort_desc(topk(3, max by (schema, sequence) (nextval_sequence_memory_bytes{job=%q})))" $labels.job | query -}}
            sequence {{ .Labels.schema }}.{{ .Labels.sequence }} {{ .Value | humanize1024 }}B; {{ end -}}
            `nextval status` shows how to free memory.
            See docs/incidents/memory.md.

      # Once it fires, the alert lasts until 210 days are left, so that it does not flap.
      - alert: NextvalCapacityEnds
        expr: |
          min by (job) (nextval_capacity_days_left) < 180
          or (
            min by (job) (nextval_capacity_days_left) < 210
            and on (job) ALERTS{alertname="NextvalCapacityEnds", alertstate="firing"}
          )
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: >-
            {{ $labels.job }} {{ if eq $value 0.0 }}refuses draws{{ else }}will refuse draws in
            {{ printf "%.0f" $value }} days{{ end }}, because of its memory budget or a quota
          description: >-
            {{ range printf "min by (statement) (nextval_sequence_capacity_days_left{job=%q, statement!=''})" $labels.job | query -}}
            Consider: {{ .Labels.statement }}; {{ end -}}
            `nextval status` names the limit, and says whether the nodes need a larger heap.
            See docs/incidents/memory.md#months-ahead.

      # Lower this threshold for short-lived certificates, which are renewed closer to their expiry.
      - alert: NextvalCertificateExpires
        expr: nextval_certificate_expiry_timestamp_seconds - time() < 10 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: A certificate in the chain of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: >-
            `nextval status` says whether it is the node's certificate or a CA's. Replace the files; the
            node reloads them without a restart. If you have already replaced them, the node's log shows
            why it cannot use them.
            See docs/operate/tls.md#renewing.

      - alert: NextvalCertificateExpires
        expr: nextval_certificate_expiry_timestamp_seconds - time() < 86400
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: A certificate in the chain of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}
          description: >-
            Clients and other nodes reject an expired certificate. `nextval status` says whether it is
            the node's or a CA's. Replace the files; the node reloads them without a restart.
            See docs/operate/tls.md#renewing.

      # Applications settle a number within seconds, and Hibernate catches up within a minute.
      - alert: NextvalOldOpenNumbers
        expr: max by (job, schema, sequence) (nextval_sequence_oldest_open_seconds) > 3600
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: >-
            Sequence {{ $labels.schema }}.{{ $labels.sequence }} of {{ $labels.job }} has had an open number for
            {{ $value | humanizeDuration }}
          description: >-
            An application drew a number, and has neither settled nor voided it. `nextval audit --documents`
            shows whether its document exists. Repeat the request, or void the number.
            See docs/operate/audit.md.

      # The condition on the used range keeps a single bulk load from firing this alert.
      - alert: NextvalSequenceEnds
        expr: >-
          min by (job, schema, sequence) (nextval_sequence_end_seconds) < 30 * 86400
          and max by (job, schema, sequence) (nextval_sequence_used_ratio) > 0.5
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Sequence {{ $labels.schema }}.{{ $labels.sequence }} of {{ $labels.job }} will be exhausted in
            {{ $value | humanizeDuration }}
          description: >-
            The estimate uses the rate of the last day. Calls to an exhausted sequence fail. Raise the
            limit with `ALTER SEQUENCE … MAXVALUE …`, and check that the column that stores the numbers
            can hold larger values.
            See docs/incidents/README.md#other-symptoms.

      - alert: NextvalSequenceEnds
        expr: >-
          min by (job, schema, sequence) (nextval_sequence_end_seconds) < 2 * 86400
          and max by (job, schema, sequence) (nextval_sequence_used_ratio) > 0.5
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: >-
            Sequence {{ $labels.schema }}.{{ $labels.sequence }} of {{ $labels.job }} will be exhausted in
            {{ $value | humanizeDuration }}
          description: >-
            Calls to an exhausted sequence fail. Raise the limit with `ALTER SEQUENCE … MAXVALUE …`, and
            check that the column that stores the numbers can hold larger values.
            See docs/incidents/README.md#other-symptoms.

  # The ranges of `nextval ranges --watch`.
  - name: nextval-ranges
    rules:
      - alert: NextvalRangesDown
        expr: |
          max by (job) (up{job="nextval-ranges"}) == 0
          or time() - max by (job) (nextval_ranges_round_timestamp_seconds) > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No process of {{ $labels.job }} moves the ranges
          description: >-
            Inserts fail when a range ends, and no other alert can warn of that. Start
            `nextval ranges --apply --watch`. See docs/reference/ranges.md#the-service.

      - alert: NextvalRangesStuck
        expr: max by (job) (nextval_ranges_problems) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The service of {{ $labels.job }} cannot read or move a range
          description: >-
            Its log names the cause, such as a long transaction, a database or the cluster. Inserts
            continue until the range ends. See docs/reference/ranges.md#refusals.

      # A range is moved when half of it is left.
      - alert: NextvalRangeLow
        expr: min by (job, database, sequence) (nextval_ranges_ids_left / nextval_ranges_ids) < 0.25
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: >-
            {{ $labels.sequence }} in {{ $labels.database }} has {{ $value | humanizePercentage }}
            of its range left
          description: >-
            Inserts fail at the end of the range. Remove the cause that the service's log names.
            See docs/reference/ranges.md#refusals.

      # A bulk load can end a range within seconds, and the next round has then moved it.
      - alert: NextvalRangeEnded
        expr: time() - max by (job) (max_over_time(nextval_ranges_exhausted_timestamp_seconds[1h])) < 3600
        labels:
          severity: critical
        annotations:
          summary: The service of {{ $labels.job }} has found a range at its end
          description: >-
            Inserts may have failed. The log names the sequence. Before a bulk load, ask for its ids
            with `--reserve`. See docs/develop/ranges.md#3-keep-the-ranges-filled.

      - alert: NextvalRangedIdsEnd
        expr: max by (job, sequence) (nextval_ranges_used_ratio) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The ranges of {{ $labels.sequence }} have taken {{ $value | humanizePercentage }} of its ids
          description: >-
            Widen the columns, their foreign keys and the sequences to bigint in all databases.
            See docs/reference/ranges.md#sizes.

      # The rule remembers the report, because a restarted service does not repeat it.
      - alert: NextvalRangedIdsRepeated
        expr: time() - max by (job) (max_over_time(nextval_ranges_repair_timestamp_seconds[1d])) < 86400
        labels:
          severity: critical
        annotations:
          summary: The service of {{ $labels.job }} has found ids that may be in two databases
          description: >-
            A table or a copy had traffic before it had a range. The log names the ids; compare
            their rows. See docs/reference/ranges.md#repeated-ids.

  # Numbering after the commit, by `nextval number` or by the driver in an application. The driver's
  # meters add up all tables of a JVM, so they have no labels for database, table and sequence.
  - name: nextval-numbering
    rules:
      # A process that is gone has no metrics, so this rule remembers the tables of the last day.
      - alert: NextvalNumberingDown
        expr: |
          (
            group by (job, database, table, sequence) (last_over_time(nextval_numbering_up[1d]))
            unless on (job, database, table, sequence) nextval_numbering_up == 1
          )
          or on (job) max by (job) (up{job="nextval-number"}) == 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: No process of {{ $labels.job }} numbers {{ or $labels.table "its documents" }}
          description: >-
            New documents wait without a number. Start the process if it is gone; otherwise its log
            has the cause. If you have stopped this numbering for good, silence the alert for a day.
            See docs/operate/number-service.md#alerts.

      # Held and refused rows grow old too, and have their own alerts.
      - alert: NextvalNumberingBehind
        expr: |
          max by (job, database, table, sequence) (
            nextval_documents_oldest_seconds > 60
            and nextval_documents_waiting > nextval_documents_held + nextval_documents_refused
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: >-
            A row of {{ or $labels.table $labels.job }} has waited {{ $value | humanizeDuration }} for its number
          description: >-
            The numbering is slower than the commits, a long transaction locks the row, or the
            sequence's quota is full. The log of the numbering says which.
            See docs/operate/number-service.md#alerts.

      - alert: NextvalDocumentsHeld
        expr: max by (job, database, table, sequence) (nextval_documents_held) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The numbering holds {{ $value }} of the rows of {{ or $labels.table $labels.job }}
          description: >-
            A held row may have had a number before, and gets none until you decide. The log names each
            row. See docs/incidents/held-documents.md.

      - alert: NextvalDocumentsRefused
        expr: max by (job, database, table, sequence) (nextval_documents_refused) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: The numbering refuses {{ $value }} of the rows of {{ or $labels.table $labels.job }}
          description: >-
            A refused row gets its number once you correct it. The log names each row and the cause.
            See docs/reference/after-commit.md#refused-rows.

      - alert: NextvalDocumentsMissing
        expr: max by (job, database, table, sequence) (nextval_documents_missing) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: No row of {{ or $labels.table $labels.job }} has {{ $value }} of its open numbers
          description: >-
            Each such number is a gap until you restore its row or void it. The log names each number.
            See docs/incidents/held-documents.md#a-number-that-stays-open.

      # The metric has the duration, so the rule needs no delay that a new cause would restart.
      - alert: NextvalReadersStalled
        expr: |
          max by (job, database, table, sequence, cause) (
            nextval_stall_number and nextval_stall_seconds > 60
          )
        labels:
          severity: critical
        annotations:
          summary: >-
            The readers of {{ $labels.sequence }} wait at the number {{ $value | printf "%.0f" }}:
            {{ $labels.cause }} in {{ $labels.table }}
          description: >-
            No reader of the event log advances while this number is open. The log of the numbering
            has the row, the error and the remedy. See docs/incidents/event-log.md#stalls.
