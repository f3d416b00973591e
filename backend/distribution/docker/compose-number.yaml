# Two copies of `nextval number`; see docs/operate/number-service.md. In the root directory of the
# unpacked archive, create the directory numbering, with files that only the user 10001 can read:
#
#   numbering/invoice.table       the table file
#   numbering/shop.password       the database's password, which the table file names
#   numbering/cluster.password    the password of the cluster's user `numbering`
#
# Then set NEXTVAL_URL to the cluster's URL, and run:
#
#   docker compose -f docker/compose-number.yaml up --build -d
#
# The metrics need no login, so only the container itself reaches them. For a Prometheus in its
# network, set NUMBER_HTTP=0.0.0.0:7653.
name: nextval-number

services:
  number:
    image: nextval/nextval:0.10.0
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        BASE_IMAGE: ${BASE_IMAGE:-eclipse-temurin:25-jre}
    command:
      - number
      - --user=numbering
      - --password-file=/etc/nextval/cluster.password
      - --table-file=/etc/nextval/invoice.table
      - --http=${NUMBER_HTTP:-127.0.0.1:7653}
    environment:
      NEXTVAL_URL: ${NEXTVAL_URL:?set NEXTVAL_URL to the URL of the cluster}
    volumes:
      - ../numbering:/etc/nextval:ro
    deploy:
      replicas: 2
    healthcheck:
      test: ["CMD", "env", "NEXTVAL_HTTP=${NUMBER_HTTP:-127.0.0.1:7653}", "healthcheck", "/health/ready"]
    restart: unless-stopped
    # After SIGTERM, the command completes its work for 10 seconds at most.
    stop_grace_period: 30s
    read_only: true
    tmpfs: /tmp
    cap_drop:
      - ALL
