# An exchange on one machine with a container for each part. In the unpacked archive that ./bourse package makes:
#   docker compose --file containers/compose.yaml up --build
# The exchange is at http://127.0.0.1:8080, and Grafana at http://127.0.0.1:3000. This shows the password of its user admin:
#   docker compose --file containers/compose.yaml exec grafana cat /var/lib/grafana/admin-password
# It needs Docker Compose 2.23.1 or later.
name: bourse

x-role: &role
  image: bourse:0.13.0
  build: {context: .., dockerfile: containers/Containerfile}
  restart: unless-stopped
  stop_grace_period: 60s
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  tmpfs: [/tmp]
  shm_size: 1gb
  depends_on:
    configuration: {condition: service_completed_successfully}
    postgres: {condition: service_healthy}
    redis: {condition: service_started}

services:
  # Creates the configuration and the keys at the first start. Each container is a host, and their network never leaves this
  # machine. The gateway gets a copy of its own folder, so it cannot read the password of the database's owner.
  configuration:
    <<: *role
    depends_on: []
    restart: 'no'
    volumes: ['configuration:/etc/bourse', 'gateway:/var/lib/bourse']
    entrypoint: [/bin/bash, -euc]
    command:
      - |
        umask 077
        if [ ! -e /etc/bourse/hosts ]; then
          od -An -N16 -tx8 /dev/urandom | tr -d ' ' > /etc/bourse/postgres-password
          od -An -N16 -tx8 /dev/urandom | tr -d ' ' > /etc/bourse/redis-password
          bourse cluster init --members member-0,member-1,member-2 --gateways gateway --consumers persistence,market-data \
            --postgres-url jdbc:postgresql://postgres:5432/bourse --postgres-password-file /etc/bourse/postgres-password \
            --redis-url redis://redis:6379 --redis-password-file /etc/bourse/redis-password --heap 1g --out /etc/bourse/hosts \
            --unsafe-no-tunnel --unsafe-plain-text --unsafe-no-backups
        fi
        rm -rf /var/lib/bourse/hosts
        mkdir /var/lib/bourse/hosts
        cp -r /etc/bourse/hosts/gateway /var/lib/bourse/hosts

  member-0:
    <<: *role
    command: [run, member, --config, /etc/bourse/hosts/member-0/bourse.conf]
    volumes: ['configuration:/etc/bourse:ro', 'member-0:/var/lib/bourse']
  member-1:
    <<: *role
    command: [run, member, --config, /etc/bourse/hosts/member-1/bourse.conf]
    volumes: ['configuration:/etc/bourse:ro', 'member-1:/var/lib/bourse']
  member-2:
    <<: *role
    command: [run, member, --config, /etc/bourse/hosts/member-2/bourse.conf]
    volumes: ['configuration:/etc/bourse:ro', 'member-2:/var/lib/bourse']
  persistence:
    <<: *role
    command: [run, persistence, --config, /etc/bourse/hosts/persistence/bourse.conf]
    volumes: ['configuration:/etc/bourse:ro']
  market-data:
    <<: *role
    command: [run, market-data, --config, /etc/bourse/hosts/market-data/bourse.conf]
    volumes: ['configuration:/etc/bourse:ro']
  gateway:
    <<: *role
    command: [run, gateway, --config, /etc/bourse/hosts/gateway/bourse.conf]
    volumes: ['gateway:/etc/bourse:ro']
    ports: ['127.0.0.1:8080:8080']
    # It covers the highest value of drain-seconds.
    stop_grace_period: 270s

  postgres:
    image: postgres:18
    restart: unless-stopped
    environment: {POSTGRES_USER: bourse, POSTGRES_DB: bourse, POSTGRES_PASSWORD_FILE: /etc/bourse/postgres-password}
    depends_on: {configuration: {condition: service_completed_successfully}}
    healthcheck: {test: [CMD, pg_isready, --host=127.0.0.1, --username=bourse], interval: 5s, start_period: 60s}
    volumes: ['configuration:/etc/bourse:ro', 'postgres:/var/lib/postgresql']
  redis:
    image: redis:8.8
    restart: unless-stopped
    user: '10001'
    depends_on: {configuration: {condition: service_completed_successfully}}
    command: [sh, -c, 'exec redis-server --save "" --dir /tmp --requirepass "$$(cat /etc/bourse/redis-password)"']
    volumes: ['configuration:/etc/bourse:ro']
  prometheus:
    image: prom/prometheus:v3.5.0
    restart: unless-stopped
    configs: [{source: prometheus, target: /etc/prometheus/prometheus.yml}]
    volumes: ['../monitoring/bourse-alerts.yml:/etc/prometheus/bourse-alerts.yml:ro', 'prometheus:/prometheus']
  grafana:
    image: grafana/grafana:12.1.0
    restart: unless-stopped
    ports: ['127.0.0.1:3000:3000']
    environment: {GF_SECURITY_ADMIN_PASSWORD__FILE: /var/lib/grafana/admin-password}
    # Grafana reads the password when it creates its database.
    entrypoint: [/bin/bash, -euc]
    command:
      - |
        [ -s /var/lib/grafana/admin-password ] || (umask 077; head -c 18 /dev/urandom | base64 > /var/lib/grafana/admin-password)
        exec /run.sh
    configs:
      - {source: grafana-datasource, target: /etc/grafana/provisioning/datasources/bourse.yaml}
      - {source: grafana-dashboards, target: /etc/grafana/provisioning/dashboards/bourse.yaml}
    volumes: ['../monitoring/bourse-dashboard.json:/var/lib/grafana/dashboards/bourse.json:ro', 'grafana:/var/lib/grafana']

configs:
  prometheus:
    content: |
      global: {scrape_interval: 10s, evaluation_interval: 10s}
      rule_files: [bourse-alerts.yml]
      scrape_configs:
        - job_name: bourse
          static_configs:
            - targets: ['member-0:9401', 'member-1:9401', 'member-2:9401', 'gateway:9402', 'persistence:9403', 'market-data:9404']
  grafana-datasource:
    content: |
      apiVersion: 1
      datasources: [{name: Prometheus, type: prometheus, url: 'http://prometheus:9090', isDefault: true}]
  grafana-dashboards:
    content: |
      apiVersion: 1
      providers: [{name: Bourse, options: {path: /var/lib/grafana/dashboards}}]

volumes:
  configuration:
  gateway:
  member-0:
  member-1:
  member-2:
  postgres:
  prometheus:
  grafana:
