# Govern behind Caddy, which gets the certificate for HTTPS. The settings go into a file .env beside this one:
#   GOVERN_ADDRESS=govern.example.org
# Then: docker compose up -d && docker compose logs -f govern
name: govern

services:
  govern:
    build: .
    restart: unless-stopped
    init: true
    # An email on its way may take half a minute.
    stop_grace_period: 45s
    environment:
      GOVERN_ORIGIN: https://${GOVERN_ADDRESS:?write GOVERN_ADDRESS=govern.example.org into the file .env}
      GOVERN_PROXIES: "1"
      GOVERN_DATABASE_URL: ${GOVERN_DATABASE_URL:-}
      GOVERN_SECOND_STEP: ${GOVERN_SECOND_STEP:-}
      GOVERN_MAIL_URL: ${GOVERN_MAIL_URL:-}
      GOVERN_MAIL_FROM: ${GOVERN_MAIL_FROM:-}
      GOVERN_SECRET_KEY: ${GOVERN_SECRET_KEY:-}
      GOVERN_AUDIT_KEY: ${GOVERN_AUDIT_KEY:-}
      GOVERN_SIGNING_KEY: ${GOVERN_SIGNING_KEY:-}
      # In .env these two are paths on the server. Govern gets the places where they are mounted.
      GOVERN_BACKUPS: ${GOVERN_BACKUPS:+/backups}
      GOVERN_MAIL_CA_FILE: ${GOVERN_MAIL_CA_FILE:+/mail-ca.pem}
    volumes:
      - data:/data
      # Compose has no optional mount, so /dev/null stands in.
      - ${GOVERN_BACKUPS:-/dev/null}:/backups
      - ${GOVERN_MAIL_CA_FILE:-/dev/null}:/mail-ca.pem:ro
    # For a mail relay on the server. Docker on Linux does not know this name by itself.
    extra_hosts: ["host.docker.internal:host-gateway"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    depends_on:
      postgresql:
        condition: service_healthy
        required: false

  caddy:
    image: caddy:2
    restart: unless-stopped
    command: caddy reverse-proxy --from ${GOVERN_ADDRESS} --to govern:8000
    ports: ["80:80", "443:443"]
    volumes:
      - certificates:/data

  # Only with COMPOSE_PROFILES=postgresql. Its version is that of the client in the Dockerfile, which makes the backups.
  postgresql:
    profiles: [postgresql]
    # The tag names the system, because another one may sort text differently and so spoil the indexes.
    image: postgres:15-trixie
    restart: unless-stopped
    # Otherwise its log repeats every row that it refuses, and that may be a ballot.
    command: postgres -c log_error_verbosity=terse
    environment:
      POSTGRES_USER: govern
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:-}
    healthcheck:
      test: pg_isready --host 127.0.0.1 --username govern
      interval: 5s
      start_period: 1m
    volumes:
      - postgresql:/var/lib/postgresql/data

volumes:
  data:
  certificates:
  postgresql:
