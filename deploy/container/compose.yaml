# Snapkeep with a Consul server, to try it:
#
#   rm -f deploy/container/snapkeep-*.tgz
#   npm pack --pack-destination deploy/container
#   docker compose --file deploy/container/compose.yaml up --build
#   docker compose --file deploy/container/compose.yaml exec snapkeep cat /data/setup-token
services:
  snapkeep:
    build:
      context: .
      dockerfile: Containerfile
    environment:
      CONSUL_HTTP_ADDR: http://consul:8500
    ports:
      - "127.0.0.1:8680:8680"
    volumes:
      - snapkeep:/data
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    stop_grace_period: 90s
    restart: unless-stopped
    depends_on:
      - consul
  consul:
    image: docker.io/hashicorp/consul:2.1
    command: agent -server -bootstrap-expect=1 -client=0.0.0.0 -ui
    volumes:
      - consul:/consul/data
    restart: unless-stopped
volumes:
  snapkeep:
  consul:
