# The server judges each office by its own contract, so these rules need no thresholds for offices.
groups:
  - name: vungxa
    rules:
      - alert: VungxaDown
        expr: up{job="vungxa"} == 0
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "Máy chủ tỉnh không trả lời"}
      - alert: VungxaServerDisk
        expr: vungxa_server_disk_used_ratio >= 0.9
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "Đĩa của máy chủ tỉnh sắp đầy"}
      - alert: VungxaServerNeedsAttention
        expr: vungxa_server_needs{kind!="disk"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "Máy chủ tỉnh cần xử lý: {{ $labels.kind }}"}
      - alert: VungxaOfficeNeedsAHand
        expr: vungxa_office_needs > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.name }} cần xử lý: {{ $labels.kind }}"}
      # One alert for a whole valley, and none for what somebody has announced.
      - alert: VungxaOutage
        expr: vungxa_outage_offices > 0
        for: 10m
        labels: {severity: info}
        annotations: {summary: "{{ $value }} xã cùng im: {{ $labels.cause }} {{ $labels.name }}"}
      - alert: VungxaAlarmsUndelivered
        expr: vungxa_alarm_channel_failing == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Không gửi được cảnh báo qua {{ $labels.channel }}"}
