# Scrapes the hosts of docs/operate/install.md. Replace the addresses with your own.
global:
  scrape_interval: 10s
  evaluation_interval: 10s
rule_files:
  - bourse-alerts.yml
  - optional-alerts.yml
scrape_configs:
  - job_name: bourse
    static_configs:
      - targets: ['10.0.0.11:9401', '10.0.0.12:9401', '10.0.0.13:9401']   # members
      - targets: ['10.0.0.11:9402', '10.0.0.12:9402', '10.0.0.13:9402']   # gateways
      - targets: ['10.0.0.11:9403', '10.0.0.12:9403']                     # persistence
      - targets: ['10.0.0.11:9404', '10.0.0.12:9404']                     # market-data
  # The node exporter of the host that runs bourse check stores and bourse cluster backup with --metrics-file.
  - job_name: node
    static_configs:
      - targets: ['10.0.0.11:9100']
