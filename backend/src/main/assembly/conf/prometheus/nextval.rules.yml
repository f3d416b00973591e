# Alerts for Nextval clusters. Copy this file to the machine of Prometheus and name it under
# rule_files. Each cluster is one job, with "nextval" in its name.
#
# severity: critical = numbers cannot be had, or soon not; warning = look at it today.
# A restart of one node after the other, an election and an idle cluster raise none of them.
groups:
  - name: nextval
    rules:
      - alert: NextvalDown
        expr: max by (job) (up{job=~".*nextval.*"}) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No node of {{ $labels.job }} answers
          description: >-
            Nobody gets numbers, unless only Prometheus is cut off. Start the nodes: a majority must
            run. `journalctl -u nextval` says why one has ended. If a majority is lost for good, see
            docs/recovery.md.

      - alert: NextvalNoLeader
        expr: max by (job, group) (nextval_group_has_leader) == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Group {{ $labels.group }} of {{ $labels.job }} has no leader
          description: >-
            Nobody gets numbers of its sequences. Most often half of the nodes or more are down, or
            cannot reach each other's Raft port (7651). `nextval status` says which. If a majority
            is lost for good, see docs/recovery.md.

      # Long enough for a machine that starts anew.
      - alert: NextvalNodeDown
        expr: up{job=~".*nextval.*"} == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.instance }} of {{ $labels.job }} does not answer
          description: >-
            The others go on, with fewer to spare. Start it; `journalctl -u nextval` says why it has
            ended. If its disk is lost, see "Replace a lost disk" in docs/operating.md. If it runs,
            Prometheus cannot reach its HTTP port; its page of targets says why.

      # The node answers Prometheus: one that does not is the alert above.
      - alert: NextvalMemberCutOff
        expr: min by (job, node) (nextval_member_up) == 0 and on (job, node) nextval_node_info
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.node }} of {{ $labels.job }} runs, but the others do not hear it
          description: >-
            It keeps no copy of new numbers, as if it were down. Is its Raft port (7651) open to the
            other nodes, and theirs to it? Its log and theirs say what is refused.

      - alert: NextvalManyLeaderChanges
        expr: max by (job, group) (increase(nextval_leader_changes_total[15m])) > 10
        labels:
          severity: warning
        annotations:
          summary: >-
            Group {{ $labels.group }} of {{ $labels.job }} had {{ $value | printf "%.0f" }} changes of
            its leader in 15 minutes
          description: >-
            Callers wait for seconds at each. Look for a node that is started again and again, for
            slow disks, for pauses of virtual machines, and for a network that loses packets.

      # One slow write does not make it: an idle node has few.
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
            One write in ten takes {{ $value | humanizeDuration }} or longer, and each number waits
            for a write. Who else uses the disk? `iostat -x 1` shows how busy it is. Nextval wants a
            local SSD, or a volume with guaranteed writes.

      # High enough for nodes on different continents.
      - alert: NextvalSlowCommit
        expr: >-
          histogram_quantile(0.9, sum by (job, group, le)
          (rate(nextval_commit_duration_seconds_bucket[5m]))) > 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Numbers of group {{ $labels.group }} of {{ $labels.job }} take long
          description: >-
            One commit in ten takes {{ $value | humanizeDuration }} or longer. It waits for the disks
            of a majority, the network between them and the leader's processor: see which of them is
            slow.

      - alert: NextvalOverloaded
        expr: sum by (job, instance) (rate(nextval_calls_total{outcome="overloaded"}[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: Node {{ $labels.instance }} turns calls away
          description: >-
            It gets more than it can serve: {{ $value | printf "%.2f" }} calls a second too many.
            Sequences that need no strict order get faster with CACHE. Does one program ask far more
            than the others?

      # More than a program that makes its sequences at each start, and much less than all.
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
            Some program does not get what it asks for: a sequence is used up or gone, or a right is
            missing. Its own log has the error.

      - alert: NextvalDiskFilling
        expr: nextval_disk_free_bytes < 0.1 * nextval_disk_size_bytes < 20e9
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: The disk of {{ $labels.instance }} has {{ $value | humanize1024 }}B left
          description: >-
            A node whose disk is full ends. Its own files keep to a limit, so most often something
            else fills it: `du -x` says what.

      - alert: NextvalDiskFilling
        expr: nextval_disk_free_bytes < 0.02 * nextval_disk_size_bytes < 2e9
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: The disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B left
          description: >-
            The node ends when nothing is left, and no more numbers are to be had when a majority has
            ended. Make room now: `du -x` says what takes it. Delete nothing in the node's data directory.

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
            `nextval status` says how to make room.

      # Certificates that live for days are renewed later than this: lower it for them.
      - alert: NextvalCertificateExpires
        expr: nextval_certificate_expiry_timestamp_seconds - time() < 10 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}
          description: >-
            Put a new one in place of the files of tls_cert and tls_key: the node takes it without a
            restart. If there is a new one already, the node's log says why it cannot be used.

      - alert: NextvalCertificateExpires
        expr: nextval_certificate_expiry_timestamp_seconds - time() < 86400
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: The certificate of {{ $labels.instance }} ends in {{ $value | humanizeDuration }}
          description: >-
            Then clients and other nodes refuse to talk to it. Put a new one in place of the files of
            tls_cert and tls_key: the node takes it without a restart.

      # A day on which a table was filled does not make it: most of the sequence is left then.
      - alert: NextvalSequenceEnds
        expr: >-
          min by (job, schema, sequence) (nextval_sequence_end_seconds) < 30 * 86400
          and max by (job, schema, sequence) (nextval_sequence_used_ratio) > 0.5
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: >-
            Sequence {{ $labels.schema }}.{{ $labels.sequence }} of {{ $labels.job }} is used up in
            {{ $value | humanizeDuration }}
          description: >-
            That is when its last number is drawn if it goes on as in the last day. Then callers get
            an error. `ALTER SEQUENCE … MAXVALUE …` raises its end; the column that gets its numbers
            must have room for larger ones.

      - alert: NextvalSequenceEnds
        expr: >-
          min by (job, schema, sequence) (nextval_sequence_end_seconds) < 2 * 86400
          and max by (job, schema, sequence) (nextval_sequence_used_ratio) > 0.5
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: >-
            Sequence {{ $labels.schema }}.{{ $labels.sequence }} of {{ $labels.job }} is used up in
            {{ $value | humanizeDuration }}
          description: >-
            Then callers get an error. `ALTER SEQUENCE … MAXVALUE …` raises its end; the column that
            gets its numbers must have room for larger ones.
