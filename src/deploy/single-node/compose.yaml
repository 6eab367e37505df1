# A complete installation: one node with SQLite, HTTPS, and daily backups. Your settings belong in .env.
# The steps are in content/docs/operating.md.

name: interview-single-node

services:
  app:
    build: ../../..
    hostname: app
    env_file: .env
    environment:
      Site__Address: https://${SITE_HOST:?set it in .env}
      Backups__Folder: /backups
      Database__BackupFolder: /backups
      # Only the proxy reaches the app, so the app can trust its headers.
      ASPNETCORE_FORWARDEDHEADERS_ENABLED: "true"
    volumes:
      - data:/data
      # A host folder survives "docker compose down --volumes". If Docker created it, only root could write there.
      - type: bind
        source: ${BACKUP_FOLDER:-/var/backups/interview}
        target: /backups
        bind:
          create_host_path: false
    stop_grace_period: 45s
    restart: unless-stopped
    logging:
      driver: local # Unlike the default driver, it rotates its files.

  proxy:
    image: caddy:2
    environment:
      SITE_HOST: ${SITE_HOST:?set it in .env}
      CADDY_TLS: ${CADDY_TLS:-}
    ports:
      - "80:80"
      - "443:443"
      - "443:443/udp"
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - ./certs:/certs:ro
      - caddy:/data
    restart: unless-stopped
    logging:
      driver: local

volumes:
  caddy:
  data:
