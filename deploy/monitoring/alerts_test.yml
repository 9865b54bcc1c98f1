rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="vungxa"}', values: 0x20}
      - {series: vungxa_server_disk_used_ratio, values: 0.95x20}
      - {series: 'vungxa_server_needs{kind="damage"}', values: 1x20}
      - {series: 'vungxa_server_needs{kind="disk"}', values: 1x20}
      - {series: 'vungxa_office_needs{kind="disk"}', values: 1x20}
      - {series: 'vungxa_outage_offices{cause="power"}', values: 9x20}
      - {series: 'vungxa_silence_offices{cause="notice"}', values: 4x20}
      - {series: 'vungxa_alarm_channel_failing{channel="mail"}', values: 1x20}
      - {series: 'vungxa_alarm_channel_failing{channel="webhook"}', values: 0x20}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 5m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="VungxaDown"}', value: 1}
          - {labels: '{alertname="VungxaServerDisk"}', value: 1}
          - {labels: '{alertname="VungxaOfficeNeedsAHand"}', value: 1}
          - {labels: '{alertname="VungxaOutage"}', value: 1}
          - {labels: '{alertname="VungxaAlarmsUndelivered"}', value: 1}
          - {labels: '{alertname="VungxaServerNeedsAttention"}', value: 1}
