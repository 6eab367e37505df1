# Fetches the metrics of two nodes, and checks the rules in alerts.yaml. Both the rules and the dashboard in
# grafana.json look for the job "interview".

rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: interview
    scrape_interval: 15s
    authorization:
      credentials_file: interview-token # has the value of Metrics:Token
    # Each node by itself: the proxy would send every request to the same one.
    static_configs:
      - targets: [node-1:8080, node-2:8080]
