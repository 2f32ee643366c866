# SPDX-License-Identifier: GPL-3.0-or-later
#
# Three nodes on this machine, to try dsmsg. In the root of the tree:
#
#   docker compose -f packaging/container/compose.yaml up
#
# They answer at http://127.0.0.1:8000, 8001 and 8002, and nobody else reaches them. Their messages are in volumes, which `down` keeps
# and `down --volumes` removes.
name: dsmsg

x-image: &image
  image: dsmsg
  pull_policy: never # n1 builds it, before any container is made
  read_only: true

x-names: &names
  DSMSG_JOIN: http://n1:8000,http://n2:8000,http://n3:8000 # they form a cluster only if all are empty
  DSMSG_ALLOW_ANONYMOUS: "on" # only this machine reaches the ports below. Remove it before you publish them at another address
  DSMSG_ROOM: auto/3 # the three volumes share one disk
  DSMSG_NODES: http://n1:8000,n2:8000,n3:8000 # for `docker compose exec n1 dsmsg status`

services:
  n1:
    <<: *image
    build:
      context: ../..
      dockerfile: packaging/container/Containerfile
    environment: { <<: *names, DSMSG_ID: n1, DSMSG_ADVERTISE: "http://n1:8000" }
    ports: ["127.0.0.1:8000:8000"]
    volumes: ["n1:/var/lib/dsmsg"]
  n2:
    <<: *image
    environment: { <<: *names, DSMSG_ID: n2, DSMSG_ADVERTISE: "http://n2:8000" }
    ports: ["127.0.0.1:8001:8000"]
    volumes: ["n2:/var/lib/dsmsg"]
  n3:
    <<: *image
    environment: { <<: *names, DSMSG_ID: n3, DSMSG_ADVERTISE: "http://n3:8000" }
    ports: ["127.0.0.1:8002:8000"]
    volumes: ["n3:/var/lib/dsmsg"]

  # Ends when it has said where the nodes are.
  ready:
    <<: *image
    environment: *names
    depends_on: [n1, n2, n3]
    command:
      - sh
      - -c
      - |
        dsmsg status --all --wait 60 || exit
        echo 'The nodes answer at http://127.0.0.1:8000, 8001 and 8002. Try, in another terminal:'
        echo
        echo "  curl -s -d '{\"recipient\":\"bob\",\"payload\":\"Hello\"}' http://127.0.0.1:8000/send"
        echo "  curl -s http://127.0.0.1:8002/messages"

volumes: { n1: , n2: , n3: }
