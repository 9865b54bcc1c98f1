# For a Prometheus on the province's server. From another machine, use the name of the HTTPS
# proxy as the target, and add `scheme: https`.
global:
  scrape_interval: 1m
  evaluation_interval: 1m
rule_files: [alerts.yml]
scrape_configs:
  - job_name: vungxa
    authorization:
      credentials_file: token
    static_configs:
      - targets: ["127.0.0.1:8700"]
