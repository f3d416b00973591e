# Three nodes on one machine, each in a container with a volume of its own. In the root directory of
# the unpacked archive:
#
#   docker compose -f docker/compose.yaml up --build -d
#
# The first user is `nextval`; one node prints its password to the log, once:
#
#   docker compose -f docker/compose.yaml logs | grep password
#
# From this machine: jdbc:nextval://localhost:7650,localhost:7660,localhost:7670/public
# PostgreSQL clients use the ports 7654, 7664 and 7674, and HTTP clients 7652, 7662 and 7672.
# From a container in the same network: jdbc:nextval://n1,n2,n3/public?tls=disable
#
# NEXTVAL_INSECURE lets the nodes communicate without mutual TLS, so any container in their network
# can act as a node. Attach only fully trusted containers to it. Clients must still log in.
# docs/operate/tls.md explains how to create certificates; mount them and set
# NEXTVAL_TLS_CERT, NEXTVAL_TLS_KEY and NEXTVAL_TLS_CA instead of NEXTVAL_INSECURE.
#
# Compose names the project and its volumes after this file's directory, which is `docker`. If another
# project on this machine has that name, pass `-p NAME` to every command, from the first one on. This
# file sets no name, because an existing installation would lose its volumes and start an empty cluster.
x-node: &node
  image: nextval/nextval:0.9.0
  pull_policy: never
  restart: unless-stopped
  # The image has its own health check, which passes once every group has a leader.
  read_only: true
  tmpfs: /tmp
  cap_drop:
    - ALL

x-settings: &settings
  NEXTVAL_PEERS: n1=n1:7651,n2=n2:7651,n3=n3:7651
  NEXTVAL_INSECURE: "true"
  NEXTVAL_POSTGRES: 0.0.0.0:5432
  # Without a memory limit, each node would take up to half of the machine's memory.
  NEXTVAL_JAVA_OPTS: -Xmx512m

services:
  n1:
    <<: *node
    # The other services use this image. Docker can refuse to build one tag several times at once.
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        BASE_IMAGE: ${BASE_IMAGE:-eclipse-temurin:25-jre}
    hostname: n1
    environment:
      <<: *settings
      NEXTVAL_ID: n1
    ports:
      - "127.0.0.1:${NEXTVAL_PORT_1:-7650}:7650"
      - "127.0.0.1:${NEXTVAL_HTTP_PORT_1:-7652}:7652"
      - "127.0.0.1:${NEXTVAL_POSTGRES_PORT_1:-7654}:5432"
    volumes:
      - n1:/var/lib/nextval
  n2:
    <<: *node
    hostname: n2
    environment:
      <<: *settings
      NEXTVAL_ID: n2
    ports:
      - "127.0.0.1:${NEXTVAL_PORT_2:-7660}:7650"
      - "127.0.0.1:${NEXTVAL_HTTP_PORT_2:-7662}:7652"
      - "127.0.0.1:${NEXTVAL_POSTGRES_PORT_2:-7664}:5432"
    volumes:
      - n2:/var/lib/nextval
  n3:
    <<: *node
    hostname: n3
    environment:
      <<: *settings
      NEXTVAL_ID: n3
    ports:
      - "127.0.0.1:${NEXTVAL_PORT_3:-7670}:7650"
      - "127.0.0.1:${NEXTVAL_HTTP_PORT_3:-7672}:7652"
      - "127.0.0.1:${NEXTVAL_POSTGRES_PORT_3:-7674}:5432"
    volumes:
      - n3:/var/lib/nextval

volumes:
  n1:
  n2:
  n3:
