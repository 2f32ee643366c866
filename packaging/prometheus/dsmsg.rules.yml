# SPDX-License-Identifier: GPL-3.0-or-later
#
# Alerts for dsmsg clusters that Prometheus scrapes at /metrics of every node, under one job a cluster.
#
# Alertmanager routes by labels, so an alert keeps those of its targets, such as namespace or team: aggregate with `without`, not `by`.
# Targets may differ in more than instance and pod. So a condition on the whole cluster is joined to them with `on (job)`.
groups:
  - name: dsmsg
    rules:
      # The nodes judge the cluster and its work. The alerts on this only show their list, which is that of dsmsg status and the monitor.
      # A scrape during an election misses the leader's concerns, and must not end their alerts.
      - record: dsmsg:concern
        expr: max without (instance, pod) (dsmsg_concern or max_over_time(dsmsg_concern[30s]))
      - alert: DsmsgNoLeader
        expr: >-
          (group without (instance, pod) (dsmsg_raft_serving) unless on (job) dsmsg_raft_serving == 1)
          or (group without (instance, pod) (up{job=~"dsmsg.*"}) unless on (job) up{job=~"dsmsg.*"} == 1)
        for: 10s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has no leader that accepts messages"
          description: "Nothing is acknowledged. /status of any node says why in `explain`."
      # A target that service discovery no longer lists has no `up`, so the rule looks back.
      - alert: DsmsgClusterGone
        expr: group without (instance, pod) (last_over_time(up{job=~"dsmsg.*"}[1d])) unless on (job) up{job=~"dsmsg.*"}
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus no longer finds any node of {{ $labels.job }}"
          description: "Check its pods and its service. The alert ends after a day; silence it if you have removed or renamed the cluster."
      - alert: DsmsgNodeDown
        expr: up{job=~"dsmsg.*"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "The cluster works as long as a majority of the voters does. One more failure may stop it."
      - alert: DsmsgNoQuorum
        expr: max without (severity, kind, name) (dsmsg:concern{kind="no_quorum"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has too few voters that can store messages"
          description: "Nothing is acknowledged. dsmsg status names the missing voters."
      - alert: DsmsgRedundancyLost
        expr: max without (severity, name) (dsmsg:concern{kind=~"no_redundancy|low_redundancy"})
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} survives fewer failures than it should: {{ $labels.kind }}"
          description: "Do not restart any node now. dsmsg status names the voters that do not work."
      - alert: DsmsgMemberCutOff
        expr: max without (severity) (dsmsg:concern{kind=~"silent_member|no_leader|removed_node"})
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} takes no part in {{ $labels.job }}: {{ $labels.kind }}"
          description: "The node is down, cut off or removed, although it may answer clients. dsmsg status says why."
      - alert: DsmsgNodeDamaged
        expr: max without (severity, kind) (dsmsg:concern{kind="damaged_node"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }} of {{ $labels.job }} is damaged"
          description: "The node keeps its data and waits. dsmsg status says why."
      - alert: DsmsgClustersDiffer
        expr: >-
          max without (severity, kind, name) (dsmsg:concern{kind="other_cluster"})
          or (group without (instance, pod, cluster_id) (dsmsg_cluster_info)
            and on (job) count by (job) (group by (job, cluster_id) (dsmsg_cluster_info)) > 1)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the nodes of {{ $labels.job }} belong to different clusters"
          description: "Each cluster has only a part of the messages. A node that starts empty, without peers or join, forms a new one."
      - alert: DsmsgSettingsDiffer
        expr: max without (severity) (dsmsg:concern{kind=~"differing_mode|differing_quorum"})
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.name }} has settings that differ from its peers: {{ $labels.kind }}"
          description: "Give all nodes the same replication-mode and quorum."
      - alert: DsmsgNearLimit
        expr: max without (severity, kind, name) (label_replace(dsmsg:concern{kind="near_limit"}, "limit", "$1", "name", "(.*)"))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the limit {{ $labels.limit }} of {{ $labels.job }} is {{ $value }} % full"
          description: "At the limit, clients are refused. dsmsg status names the remedy."
      - alert: DsmsgRoomRefuses
        expr: max without (severity, kind, name) (dsmsg:concern{kind="full_room"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the room of {{ $labels.job }} is full, and senders are refused"
          description: "dsmsg status shows what fills the room, and the command that frees it."
      - alert: DsmsgRoomAtRisk
        expr: max without (severity) (dsmsg:concern{kind=~"held_room|ids_in_room|small_disk"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the room of {{ $labels.job }} needs attention: {{ $labels.kind }} {{ $labels.name }}"
          description: "One consumer's backlog or old ids fill much of the room, or a disk is too small. dsmsg status names the remedy."
      - alert: DsmsgFollowerBehind
        expr: max without (instance, pod) (dsmsg_peer_lag_entries) > 10000
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} entries behind"
          description: "The follower is not catching up. Check its disk and its link to the leader."
      - alert: DsmsgSnapshotFails
        expr: dsmsg_snapshot_failures >= 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot install a snapshot"
          description: "The node cannot catch up. dsmsg status says why, and what to do."
      - alert: DsmsgDiskNearlyFull
        expr: dsmsg_disk_free_bytes < 4 * dsmsg_disk_reserve_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is short of disk space"
          description: "Below its reserve, a node refuses messages. dsmsg status shows what uses the space."
      - alert: DsmsgDiskFillsUp
        expr: dsmsg_disk_full_in_seconds < 86400
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full in {{ $value | humanizeDuration }}"
          description: "dsmsg status shows what uses the space, and the remedy."
      - alert: DsmsgStorageFailed
        expr: dsmsg_storage_failed == 1
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} stopped writing"
          description: "Its disk failed. Until it restarts on a working disk, the node serves only reads and is in no quorum."
      - alert: DsmsgNodeStalled
        expr: max without (severity, kind, name) (dsmsg_concern{kind="stalled_node"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has stopped applying entries"
          description: "The node is not ready. dsmsg status names the cause."
      - alert: DsmsgSlowDisk
        expr: histogram_quantile(0.99, rate(dsmsg_fsync_seconds_bucket[5m])) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} takes {{ $value | humanizeDuration }} for a group commit (p99)"
          description: "Every acknowledgement waits for a majority of such commits."
      - alert: DsmsgElections
        expr: >-
          group without (instance, pod) (last_over_time(dsmsg_raft_elections_won_total[15m]))
            * on (job) group_left () sum by (job) (increase(dsmsg_raft_elections_won_total[15m])) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} elected {{ $value | printf `%.0f` }} leaders within 15 minutes"
          description: "Links or disks are too slow for the election timeout, or a node keeps restarting."
      - alert: DsmsgClocksApart
        expr: max without (instance, pod) (dsmsg_clock_bound_seconds) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "cluster time of {{ $labels.job }} is only accurate to {{ $value | humanizeDuration }}"
          description: "Send-time order may be wrong by that much. Check the links and clocks with dsmsg time."
      - alert: DsmsgConsumerBehind
        expr: max without (severity, kind, name) (label_replace(dsmsg:concern{kind="inbox_behind"}, "recipient", "$1", "name", "(?s)(.*)"))
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the inbox of {{ $labels.recipient }} is {{ $value }} messages behind"
          description: "Its consumer is slow or gone."
      - alert: DsmsgDeadMessages
        expr: max without (severity, kind, name) (label_replace(dsmsg:concern{kind="dead_jobs"}, "queue", "$1", "name", "(?s)(.*)"))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "dead jobs in the queue {{ $labels.queue }} of {{ $labels.job }}: {{ $value }}"
          description: "The jobs failed too often. dsmsg queue show NAME --dead says why; revive or purge them."
      - alert: DsmsgJobsWaitLong
        expr: >-
          max without (instance, pod) (dsmsg_queue_oldest_age_seconds)
            and on (job, queue) label_replace(dsmsg:concern{kind="old_jobs"}, "queue", "$1", "name", "(?s)(.*)")
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the oldest job of {{ $labels.queue }} has been due for {{ $value | humanizeDuration }}"
          description: "There are too few workers, or one job blocks its key. See dsmsg queue show NAME."
      - alert: DsmsgHookRefuses
        expr: >-
          sum without (instance, pod, outcome) (dsmsg_hook_requests_total{outcome="refused"}) > 0
            and on (job, hook) label_replace(dsmsg:concern{kind="refusing_hook"}, "hook", "$1", "name", "(.*)")
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the hook {{ $labels.hook }} refuses events; refused since the start of the nodes: {{ $value }}"
          description: "Its source may use a different secret. dsmsg hook list shows the last refusal."
      - alert: DsmsgBridgeFails
        expr: max without (severity, kind, name) (label_replace(dsmsg:concern{kind="stuck_bridge"}, "bridge", "$1", "name", "(?s)(.*)"))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the bridge {{ $labels.bridge }} of {{ $labels.job }} does not work"
          description: "The bridge is silent, or cannot reach the other side. dsmsg bridges list says why."
      - alert: DsmsgBridgeLoses
        expr: max without (severity, kind, name) (label_replace(dsmsg:concern{kind="lost_messages"}, "bridge", "$1", "name", "(?s)(.*)"))
        labels: {severity: critical}
        annotations:
          summary: "the bridge {{ $labels.bridge }} of {{ $labels.job }} has missed {{ $value }} messages"
          description: "dsmsg status says which. The alert ends with dsmsg bridges accept-loss NAME."
      - alert: DsmsgWorkNeedsAttention
        expr: >-
          max without (severity) (dsmsg:concern{severity!="note",
            kind!~"inbox_behind|dead_jobs|old_jobs|refusing_hook|stuck_bridge|set_aside|lost_messages|stopped_backups",
            kind!~"no_quorum|no_leader|damaged_node|failed_storage|stalled_node|other_cluster|no_redundancy|low_redundancy|silent_member",
            kind!~"removed_node|differing_mode|differing_quorum|filling_disk|near_limit|full_room|held_room|ids_in_room|small_disk"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the work of {{ $labels.job }} needs attention: {{ $labels.kind }} {{ $labels.name }}"
          description: "This alert covers all other concerns about queues, endpoints and MQTT clients. dsmsg status explains it, and names the remedy."
      # For Kafka the gauge never falls, so this asks for a rise. The second half is for a bridge that is younger than an hour.
      - alert: DsmsgBridgeSetsAside
        expr: >-
          max without (instance, pod) (dsmsg_bridge_set_aside_messages) and on (job, bridge) (
            max by (job, bridge) (dsmsg_bridge_set_aside_messages)
              > min_over_time((max by (job, bridge) (dsmsg_bridge_set_aside_messages))[1h:1m])
            or (max by (job, bridge) (dsmsg_bridge_set_aside_messages) > 0
              unless on (job, bridge) last_over_time(dsmsg_bridge_set_aside_messages[1d] offset 1h)))
        labels: {severity: warning}
        annotations:
          summary: "the bridge {{ $labels.bridge }} of {{ $labels.job }} has set messages aside within the last hour, {{ $value }} in all"
          description: "The messages were refused and not forwarded. dsmsg-bridge --set-aside FILE lists them."
      - alert: DsmsgTurnedAway
        expr: sum without (instance, pod) (rate(dsmsg_rejections_total[5m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} refuses clients: {{ $labels.limit }}"
          description: "A limit is reached. Compare dsmsg_usage with dsmsg_limit."
      # The node decides when an end is near, because that depends on the whole lifetime.
      - alert: DsmsgExpiresSoon
        expr: min without (instance, pod) ((dsmsg_expiry_timestamp_seconds - time()) and dsmsg_expiry_warning == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the {{ $labels.kind }} of {{ $labels.job }} needs attention; time left: {{ $value | humanizeDuration }}"
          description: "It expires soon, has a problem, or its renewal is not in use. dsmsg status says which, and on which nodes."
      - alert: DsmsgBackupsStopped
        expr: max without (severity, kind, name) (dsmsg:concern{kind="stopped_backups"})
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the backups of {{ $labels.job }} have stopped"
          description: "Find out why the scheduled backup fails. dsmsg status says when the last one was made, and how to end this alert."
      - alert: DsmsgFaultsInjected
        expr: dsmsg_faults_active > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has injected faults"
          description: "The faults heal by themselves. To heal them now, use DELETE /faults."
