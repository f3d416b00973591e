# PostgreSQL, one node and the numbering of a table `invoice`, for a developer's laptop.
#
# NOT FOR PRODUCTION: nothing asks for a password or uses TLS, and there are no replicas or backups.
# Only this machine can reach the ports. In the root directory of the unpacked archive:
#
#   docker compose -f docker/compose-laptop.yaml up --build -d
#   psql -h 127.0.0.1 -U postgres shop -c "INSERT INTO invoice (customer) VALUES ('Ada')"
#   psql -h 127.0.0.1 -U postgres shop -c "SELECT id, customer, code FROM invoice"
#
# The database: jdbc:postgresql://127.0.0.1:5432/shop?user=postgres   (POSTGRES_PORT changes the port)
# The node:     jdbc:nextval://127.0.0.1:7650/public                  (NEXTVAL_PORT_1)
#               psql -h 127.0.0.1 -p 7654 nextval                     (NEXTVAL_POSTGRES_PORT_1)
#               http://127.0.0.1:7652                                 (NEXTVAL_HTTP_PORT_1)
#
# `down --volumes` deletes the invoices and their counters together.
name: nextval-laptop

x-nextval: &nextval
  image: nextval/nextval:0.10.0
  pull_policy: never
  read_only: true
  tmpfs: /tmp
  cap_drop:
    - ALL

x-client: &client
  NEXTVAL_URL: jdbc:nextval://node/public?tls=disable

services:
  postgres:
    image: ${POSTGRES_IMAGE:-postgres:17}
    environment:
      POSTGRES_DB: shop
      POSTGRES_HOST_AUTH_METHOD: trust
    ports:
      - "127.0.0.1:${POSTGRES_PORT:-5432}:5432"
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      # Over TCP, because the server that creates the database listens only on a socket file.
      test: ["CMD", "pg_isready", "--host=127.0.0.1", "--username=postgres"]
      interval: 2s
      retries: 60

  node:
    <<: *nextval
    # The other services use this image. Docker can refuse to build one tag several times at once.
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        BASE_IMAGE: ${BASE_IMAGE:-eclipse-temurin:25-jre}
    hostname: node
    environment:
      NEXTVAL_AUTH: trust
      NEXTVAL_INSECURE: "true"
      NEXTVAL_POSTGRES: 0.0.0.0:5432
      NEXTVAL_JAVA_OPTS: -Xmx512m
    ports:
      - "127.0.0.1:${NEXTVAL_PORT_1:-7650}:7650"
      - "127.0.0.1:${NEXTVAL_HTTP_PORT_1:-7652}:7652"
      - "127.0.0.1:${NEXTVAL_POSTGRES_PORT_1:-7654}:5432"
    volumes:
      - node:/var/lib/nextval

  # Creates the table, and exits.
  table:
    image: ${POSTGRES_IMAGE:-postgres:17}
    command:
      - psql
      - --host=postgres
      - --username=postgres
      - --dbname=shop
      - --command
      - |
        CREATE TABLE IF NOT EXISTS invoice (
            id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            nextval_key uuid NOT NULL DEFAULT gen_random_uuid() UNIQUE,
            customer    text NOT NULL,
            issued_on   date NOT NULL DEFAULT current_date,
            code        text
        )
    depends_on:
      postgres:
        condition: service_healthy

  # Creates the sequence, the guard trigger and the indexes, and exits.
  attach:
    <<: *nextval
    command:
      - attach
      - --apply
      - --sequence-options=PER YEAR FORMAT 'INV-{YYYY}-{N}'
      - --database=jdbc:postgresql://postgres/shop
      - --database-user=postgres
      - --table=invoices=invoice
      - --key-column=nextval_key
      - --number-column=code
      - --date-column=issued_on
    environment: *client
    healthcheck:
      disable: true
    depends_on:
      node:
        condition: service_healthy
      table:
        condition: service_completed_successfully

  number:
    <<: *nextval
    command:
      - number
      - --http=127.0.0.1:7653
      - --database=jdbc:postgresql://postgres/shop
      - --database-user=postgres
      - --table=invoices=invoice
      - --key-column=nextval_key
      - --number-column=code
      - --date-column=issued_on
    environment: *client
    healthcheck:
      test: ["CMD", "env", "NEXTVAL_HTTP=127.0.0.1:7653", "healthcheck", "/health/ready"]
    # After SIGTERM, the command completes its work for 10 seconds at most.
    stop_grace_period: 30s
    depends_on:
      attach:
        condition: service_completed_successfully

volumes:
  postgres:
  node:
