# Copy env.example to .env, fill it in, and run "docker compose up --detach".
name: bookpost

services:
  bookpost:
    image: bookpost:latest
    build: .
    pull_policy: never
    env_file: .env
    environment:
      BOOKPOST_DB_URL: jdbc:postgresql://postgres/bookpost
      BOOKPOST_DB_USER: bookpost
    ports: ["127.0.0.1:${HOST_PORT:-8080}:8080"]
    volumes: ["bookpost:/var/lib/bookpost"] # Holds the generated secret key.
    depends_on:
      postgres: { condition: service_healthy }
    restart: unless-stopped
    stop_grace_period: 90s
    read_only: true
    tmpfs: ["/tmp:exec"] # Kafka's compression libraries unpack native code there.
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  postgres:
    image: postgres:17-alpine
    environment:
      POSTGRES_USER: bookpost
      POSTGRES_PASSWORD: ${BOOKPOST_DB_PASSWORD:?Set BOOKPOST_DB_PASSWORD in .env}
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=bookpost]
      interval: 2s
      retries: 60
    restart: unless-stopped

volumes:
  bookpost:
  postgres:
