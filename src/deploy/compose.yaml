# PostgreSQL, two nodes, and nginx, at http://localhost:8080:
#   POSTGRES_PASSWORD=... docker compose --file src/deploy/compose.yaml up --build --detach
# The database keeps the password of its first start. Settings belong in .env, next to this file; Git ignores it.
# For one node with HTTPS and backups, use single-node/compose.yaml instead.

name: interview

x-node: &node
  image: interview
  pull_policy: never
  env_file:
    - path: .env
      required: false
  environment:
    Database__Provider: PostgreSQL
    ConnectionStrings__Interview: Host=database;Database=interview;Username=interview
    PGPASSWORD: ${POSTGRES_PASSWORD:?choose one}
    Database__BackupFolder: /data
    Metrics__Token: ${METRICS_TOKEN:-${Metrics__Token:-}}
    # Only nginx reaches the nodes, so they may trust what it says about the client.
    ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
  volumes:
    - backups:/data
  depends_on:
    database:
      condition: service_healthy
  stop_grace_period: 45s
  restart: unless-stopped

services:
  database:
    image: postgres:16
    environment:
      POSTGRES_USER: interview
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?choose one}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      test: [CMD, pg_isready, --username=interview, --host=127.0.0.1]
      interval: 5s
    restart: unless-stopped

  # Only one node builds the image for both: two builds at the same time can't write the same image.
  node-1:
    <<: *node
    build: ../..
    hostname: node-1
    networks:
      default:
        ipv4_address: 10.80.80.11

  node-2:
    <<: *node
    hostname: node-2
    networks:
      default:
        ipv4_address: 10.80.80.12

  nginx:
    image: nginx:stable
    environment:
      # The IP address or CIDR range of a load balancer. The default matches no client, as nginx has no Unix socket.
      TRUSTED_PROXY: "${TRUSTED_PROXY:-unix:}"
    ports:
      # Docker publishes a port past the host's firewall. For a load balancer, set the address that it connects to.
      - "${BIND_ADDRESS:-127.0.0.1}:8080:80"
    volumes:
      - ./nginx.conf:/etc/nginx/conf.d/default.conf:ro
      - ./trusted-proxy.conf.template:/etc/nginx/templates/trusted-proxy.conf.template:ro
    # nginx doesn't start if it can't look up a node, and a stopped container has no name or address of its own.
    extra_hosts:
      - node-1:10.80.80.11
      - node-2:10.80.80.12
    depends_on:
      - node-1
      - node-2
    restart: unless-stopped

networks:
  default:
    ipam:
      config:
        - subnet: 10.80.80.0/24

volumes:
  backups:
  database:
