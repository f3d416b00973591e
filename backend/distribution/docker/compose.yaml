# Three nodes on one machine, each in a container with a volume of its own. In the root directory of
# the unpacked archive:
#
#   docker compose -f docker/compose.yaml up --build -d
#
# The first user is `nextval`. This command prints the password with which a new cluster creates it:
#
#   docker compose -f docker/compose.yaml exec n1 cat /etc/nextval/password
#
# From this machine: jdbc:nextval://localhost:7650,localhost:7660,localhost:7670/public
# PostgreSQL clients use the ports 7654, 7664 and 7674, and HTTP clients 7652, 7662 and 7672.
# From a container in the same network: jdbc:nextval://n1,n2,n3/public?tls=disable
#
# The nodes accept each other by a certificate that only they can read, so no other container can act
# as a node. Clients log in without TLS, which NEXTVAL_INSECURE allows for HTTP too.
#
# Compose names the project and its volumes after this file's directory, which is `docker`. If another
# project on this machine has that name, pass `-p NAME` to every command, from the first one on. This
# file sets no name, because an existing installation would lose its volumes and start an empty cluster.
x-container: &container
  image: nextval/nextval:0.10.0
  pull_policy: never
  read_only: true
  tmpfs: /tmp
  cap_drop:
    - ALL

# The image has its own health check, which passes once every group has a leader.
x-node: &node
  <<: *container
  restart: unless-stopped
  depends_on:
    credentials:
      condition: service_completed_successfully

x-settings: &settings
  NEXTVAL_PEERS: n1=n1:7651,n2=n2:7651,n3=n3:7651
  NEXTVAL_SUPERUSER_PASSWORD_FILE: /etc/nextval/password
  NEXTVAL_TLS_CERT: /etc/nextval/node.pem
  NEXTVAL_TLS_KEY: /etc/nextval/node.key
  NEXTVAL_TLS_CA: /etc/nextval/ca.pem
  NEXTVAL_TLS: "off"
  NEXTVAL_INSECURE: "true"
  NEXTVAL_POSTGRES: 0.0.0.0:5432
  # Without a memory limit, each node would take up to half of the machine's memory.
  NEXTVAL_JAVA_OPTS: -Xmx512m

services:
  # Creates the password and the nodes' certificate at the first start, and exits.
  credentials:
    <<: *container
    # The other services use this image. Docker can refuse to build one tag several times at once.
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        BASE_IMAGE: ${BASE_IMAGE:-eclipse-temurin:25-jre}
    command:
      - /bin/sh
      - -ec
      - |
        umask 077
        [ -s password ] || openssl rand -hex 24 > password
        [ ! -s node.pem ] || exit 0
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 \
            -subj "/CN=Nextval CA" -keyout ca.key -out ca.pem
        openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=nextval node" \
            -addext "subjectAltName=DNS:n1,DNS:n2,DNS:n3" -keyout node.key -out node.csr
        openssl x509 -req -in node.csr -CA ca.pem -CAkey ca.key -days 36500 -copy_extensions copy -out node.new
        rm ca.key node.csr
        mv node.new node.pem
    healthcheck:
      disable: true
    network_mode: none
    # At this path, a new volume belongs to the image's user.
    volumes:
      - credentials:/var/lib/nextval
  n1:
    <<: *node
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
      - credentials:/etc/nextval:ro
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
      - credentials:/etc/nextval:ro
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
      - credentials:/etc/nextval:ro

volumes:
  credentials:
  n1:
  n2:
  n3:
