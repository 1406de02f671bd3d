# Three FoundationDB processes, each a coordinator, with every key on two of them. See docs/getting-started.md.
# All on one machine: for trying out. In production each process has a machine of its own.
# Do not change the coordinators with fdbcli, because a restart would undo the change.
x-fdb: &fdb
  image: foundationdb/foundationdb:${FDB_VERSION:-7.3.79}
  restart: unless-stopped

x-environment: &environment
  # The addresses are fixed because coordinators are found by address, also after a restart.
  FDB_CLUSTER_FILE_CONTENTS: "rollcall:rollcall@172.30.73.11:4500,172.30.73.12:4500,172.30.73.13:4500"

services:
  fdb1:
    <<: *fdb
    hostname: fdb1
    environment:
      <<: *environment
    networks:
      fdb: {ipv4_address: 172.30.73.11}
    volumes: ["fdb1:/var/fdb/data"]

  fdb2:
    <<: *fdb
    hostname: fdb2
    environment:
      <<: *environment
    networks:
      fdb: {ipv4_address: 172.30.73.12}
    volumes: ["fdb2:/var/fdb/data"]

  fdb3:
    <<: *fdb
    hostname: fdb3
    environment:
      <<: *environment
    networks:
      fdb: {ipv4_address: 172.30.73.13}
    volumes: ["fdb3:/var/fdb/data"]

  # Creates the database once. Where there is one it changes nothing: "new" is refused then.
  # "docker compose run --rm configure" starts the servers, and returns when the database is available. "up -d" does not
  # wait for that, and "up --wait" treats the exit of this service as a failure.
  configure:
    <<: *fdb
    restart: "no"
    depends_on: [fdb1, fdb2, fdb3]
    networks: [fdb]
    environment:
      <<: *environment
    entrypoint: ["/bin/bash", "-c"]
    command:
      - |
        echo "$$FDB_CLUSTER_FILE_CONTENTS" > /tmp/fdb.cluster
        for attempt in 1 2 3 4 5 6; do
          fdbcli -C /tmp/fdb.cluster --timeout 10 --exec "configure new double ssd"
          fdbcli -C /tmp/fdb.cluster --timeout 10 --exec "status minimal" | grep -q "is available" && exit 0
          sleep 5
        done
        exit 1

networks:
  fdb:
    ipam:
      config: [{subnet: 172.30.73.0/24}]

volumes:
  fdb1:
  fdb2:
  fdb3:
