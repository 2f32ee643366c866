# SPDX-License-Identifier: GPL-3.0-or-later
#
# For `promtool test rules`: when alerts fire.
rule_files: [../../packaging/prometheus/dsmsg.rules.yml]
tests:
  # A number that stays, as it does for Kafka, must not keep DsmsgBridgeSetsAside firing.
  - interval: 1m
    input_series:
      # Rises after two hours.
      - { series: 'dsmsg_bridge_set_aside_messages{job="dsmsg", instance="n1", bridge="rises"}', values: 3x119 4x120 }
      # Begins after two hours, and has set a message aside before the first scrape.
      - { series: 'dsmsg_bridge_set_aside_messages{job="dsmsg", instance="n1", bridge="new"}', values: _x120 1x120 }
      # Is cleared after 100 minutes, and then gets fewer than it had.
      - { series: 'dsmsg_bridge_set_aside_messages{job="dsmsg", instance="n1", bridge="cleared"}', values: 5x99 0x19 1x120 }
      # Stays, while one node catches up with it.
      - { series: 'dsmsg_bridge_set_aside_messages{job="dsmsg", instance="n1", bridge="stays"}', values: 7x240 }
      - { series: 'dsmsg_bridge_set_aside_messages{job="dsmsg", instance="n2", bridge="stays"}', values: _x110 0x9 7x120 }
    promql_expr_test:
      - { eval_time: 115m, expr: ALERTS, exp_samples: [] }
      - eval_time: 170m
        expr: count by (bridge) (ALERTS{alertname="DsmsgBridgeSetsAside", alertstate="firing", severity="warning"})
        exp_samples:
          - { labels: '{bridge="rises"}', value: 1 }
          - { labels: '{bridge="new"}', value: 1 }
          - { labels: '{bridge="cleared"}', value: 1 }
      - { eval_time: 185m, expr: ALERTS, exp_samples: [] }
  - interval: 1m
    input_series:
      # Ends in three weeks, and is renewed after half an hour.
      - { series: 'dsmsg_expiry_timestamp_seconds{job="dsmsg", instance="n1", kind="certificate"}', values: 1815000x29 34000000x30 }
      - { series: 'dsmsg_expiry_warning{job="dsmsg", instance="n1", kind="certificate"}', values: 1x29 0x30 }
      # Ends within a day, but is short-lived by design.
      - { series: 'dsmsg_expiry_timestamp_seconds{job="dsmsg", instance="n2", kind="certificate"}', values: 80000x60 }
      - { series: 'dsmsg_expiry_warning{job="dsmsg", instance="n2", kind="certificate"}', values: 0x60 }
    alert_rule_test:
      - eval_time: 10m
        alertname: DsmsgExpiresSoon
        exp_alerts:
          - exp_labels: { job: dsmsg, kind: certificate, severity: warning }
            exp_annotations:
              summary: "the certificate of dsmsg needs attention; time left: 21d 0h 0m 0s"
              description: "It expires soon, has a problem, or its renewal is not in use. dsmsg status says which, and on which nodes."
      - { eval_time: 35m, alertname: DsmsgExpiresSoon, exp_alerts: [] }
  - interval: 1m
    input_series:
      # The backups have stopped. Another node leads after 20 minutes, and a backup succeeds after 40.
      - series: 'dsmsg_concern{job="dsmsg", namespace="shop", instance="n1", kind="stopped_backups", severity="warning"}'
        values: 1x19 stale
      - series: 'dsmsg_concern{job="dsmsg", namespace="shop", instance="n2", kind="stopped_backups", severity="warning"}'
        values: _x20 1x19 stale
      # This cluster has had one backup, by hand, three days ago.
      - { series: 'dsmsg_backup_timestamp_seconds{job="dsmsg-laptop", instance="n1"}', values: -259200x50 }
    promql_expr_test:
      - eval_time: 21m
        expr: ALERTS
        exp_samples:
          - labels: 'ALERTS{alertname="DsmsgBackupsStopped", alertstate="firing", job="dsmsg", namespace="shop", severity="warning"}'
            value: 1
      - { eval_time: 45m, expr: ALERTS, exp_samples: [] }
  - interval: 1m
    input_series:
      # Fills for half an hour, until a rule ends the growth.
      - { series: 'dsmsg_disk_full_in_seconds{instance="n1"}', values: 7200x29 stale }
      # A burst, and a disk that lasts for a week.
      - { series: 'dsmsg_disk_full_in_seconds{instance="n2"}', values: 600000x10 3600x5 600000x40 }
    alert_rule_test:
      - eval_time: 20m
        alertname: DsmsgDiskFillsUp
        exp_alerts:
          - exp_labels: { instance: n1, severity: warning }
            exp_annotations:
              summary: "The disk of n1 is full in 2h 0m 0s"
              description: "dsmsg status shows what uses the space, and the remedy."
      - { eval_time: 35m, alertname: DsmsgDiskFillsUp, exp_alerts: [] }
  - interval: 1m
    input_series:
      - { series: 'dsmsg_concern{job="dsmsg", kind="held_room", severity="warning", name="mail"}', values: 95x10 }
      - { series: 'dsmsg_concern{job="dsmsg", kind="full_room", severity="critical"}', values: 1x10 }
    promql_expr_test:
      - eval_time: 10m
        expr: count by (alertname) (ALERTS{alertstate="firing"})
        exp_samples:
          - { labels: '{alertname="DsmsgRoomAtRisk"}', value: 1 }
          - { labels: '{alertname="DsmsgRoomRefuses"}', value: 1 }
  # Every alert keeps the labels of its targets. One about the whole cluster is the same whichever node reports it.
  - interval: 1m
    input_series:
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="no_quorum", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="no_redundancy", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="silent_member", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="damaged_node", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="other_cluster", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="differing_mode", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="near_limit", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="full_room", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="held_room", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="inbox_behind", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="dead_jobs", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="old_jobs", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="refusing_hook", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="stuck_bridge", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="lost_messages", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="no_worker", name="a"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="stopped_backups", name="a"}', values: 1x20 }
      - { series: 'up{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 0x20 }
      - { series: 'dsmsg_peer_lag_entries{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", peer="n1"}', values: 20000x20 }
      - { series: 'dsmsg_snapshot_failures{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 2x20 }
      - { series: 'dsmsg_disk_free_bytes{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 1x20 }
      - { series: 'dsmsg_disk_reserve_bytes{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 1x20 }
      - { series: 'dsmsg_disk_full_in_seconds{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 1x20 }
      - { series: 'dsmsg_storage_failed{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 1x20 }
      - { series: 'dsmsg_fsync_seconds_bucket{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", le="1"}', values: 0+1x20 }
      - { series: 'dsmsg_fsync_seconds_bucket{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", le="+Inf"}', values: 0+1x20 }
      - { series: 'dsmsg_raft_elections_won_total{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 0+1x20 }
      - { series: 'dsmsg_clock_bound_seconds{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 1x20 }
      - { series: 'dsmsg_queue_oldest_age_seconds{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", queue="a"}', values: 1x20 }
      - { series: 'dsmsg_hook_requests_total{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", hook="a", outcome="refused"}', values: 9x20 }
      - { series: 'dsmsg_bridge_set_aside_messages{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", bridge="a"}', values: 1x20 }
      - { series: 'dsmsg_rejections_total{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", limit="a"}', values: 0+1x20 }
      - { series: 'dsmsg_expiry_timestamp_seconds{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="ca"}', values: 9000x20 }
      - { series: 'dsmsg_expiry_warning{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="ca"}', values: 1x20 }
      - { series: 'dsmsg_concern{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0", kind="stopped_backups"}', values: 1x20 }
      - { series: 'dsmsg_faults_active{job="dsmsg", namespace="shop", team="pay", instance="n0", pod="n0"}', values: 1x20 }
    promql_expr_test:
      - eval_time: 20m
        expr: count by (job, namespace, team) (group by (job, namespace, team, alertname) (ALERTS{alertstate="firing"}))
        exp_samples: [{ labels: '{job="dsmsg", namespace="shop", team="pay"}', value: 31 }]
      - eval_time: 20m
        expr: count by (alertname) (ALERTS{instance!=""} or ALERTS{pod!=""})
        exp_samples:
          - { labels: '{alertname="DsmsgNodeDown"}', value: 1 }
          - { labels: '{alertname="DsmsgSnapshotFails"}', value: 1 }
          - { labels: '{alertname="DsmsgDiskNearlyFull"}', value: 1 }
          - { labels: '{alertname="DsmsgDiskFillsUp"}', value: 1 }
          - { labels: '{alertname="DsmsgStorageFailed"}', value: 1 }
          - { labels: '{alertname="DsmsgSlowDisk"}', value: 1 }
          - { labels: '{alertname="DsmsgFaultsInjected"}', value: 1 }
  # A label in which the nodes differ does not split the cluster. Zone b has no leader, and then no node.
  - interval: 1m
    input_series:
      - { series: 'up{job="dsmsg", instance="n0", zone="a"}', values: 1x20 }
      - { series: 'up{job="dsmsg", instance="n1", zone="b"}', values: 1x5 0x5 stale }
      - { series: 'dsmsg_raft_serving{job="dsmsg", instance="n0", zone="a"}', values: 1x20 }
      - { series: 'dsmsg_raft_serving{job="dsmsg", instance="n1", zone="b"}', values: 0x5 stale }
      # Only together are the elections too many, and the cluster ids two.
      - { series: 'dsmsg_raft_elections_won_total{job="other", instance="n0", zone="a"}', values: 0x5 2x14 }
      - { series: 'dsmsg_raft_elections_won_total{job="other", instance="n1", zone="b"}', values: 0x5 2x14 }
      - { series: 'dsmsg_cluster_info{job="other", instance="n0", zone="a", cluster_id="1"}', values: 1x20 }
      - { series: 'dsmsg_cluster_info{job="other", instance="n1", zone="b", cluster_id="2"}', values: 1x20 }
    promql_expr_test:
      - eval_time: 20m
        expr: count by (alertname) (last_over_time(ALERTS{job="dsmsg"}[20m]))
        exp_samples: [{ labels: '{alertname="DsmsgNodeDown"}', value: 2 }] # pending, then firing
      - eval_time: 10m
        expr: count by (alertname) (ALERTS{job="other", alertstate="firing", zone!=""})
        exp_samples:
          - { labels: '{alertname="DsmsgElections"}', value: 2 }
          - { labels: '{alertname="DsmsgClustersDiffer"}', value: 2 }
  # All targets of one cluster vanish from service discovery for an hour, while another cluster stays.
  - interval: 1m
    input_series:
      - { series: 'up{job="dsmsg/shop", namespace="shop", instance="n0", pod="n0"}', values: 1x9 stale _x59 1x10 }
      - { series: 'up{job="dsmsg/shop", namespace="shop", instance="n1", pod="n1"}', values: 1x9 stale }
      - { series: 'up{job="dsmsg/mail", namespace="mail", instance="n0", pod="n0"}', values: 1x80 }
    promql_expr_test:
      - { eval_time: 9m, expr: ALERTS, exp_samples: [] }
      - eval_time: 12m
        expr: ALERTS
        exp_samples: &gone
          - { labels: 'ALERTS{alertname="DsmsgClusterGone", alertstate="firing", severity="critical", job="dsmsg/shop", namespace="shop"}', value: 1 }
      - { eval_time: 69m, expr: ALERTS, exp_samples: *gone }
      - { eval_time: 71m, expr: ALERTS, exp_samples: [] }
