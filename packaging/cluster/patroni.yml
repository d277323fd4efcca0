# One of three PostgreSQL nodes: patroni patroni.yml. Debian's service reads /etc/patroni/config.yml.
scope: tekil
name: ${name}

etcd3:
  hosts: ${etcd1},${etcd2},${etcd3}

restapi:
  listen: ${patroni}
  connect_address: ${patroni}
  authentication:
    username: patroni
    password: "${patroni_password}"

# Read once, by the first node. Change these later with patronictl edit-config.
bootstrap:
  dcs:
    # A commit returns only after a standby has it on disk, and only that standby can be promoted.
    synchronous_mode: true
    # Without a standby, commits wait. The third node takes over that duty when one node is lost.
    synchronous_mode_strict: true
    # A dead leader is replaced after ttl seconds, which must be at least loop_wait + 2 * retry_timeout.
    ttl: 20
    loop_wait: 2
    retry_timeout: 8
    # If only PostgreSQL crashes, Patroni keeps the lock and restarts it. It fails over after this many seconds, by default 300.
    primary_start_timeout: 10
    postgresql:
      use_pg_rewind: true
      parameters:
        max_connections: 100
        synchronous_commit: "on"
        wal_log_hints: "on"
        # A node that stays down must not fill the leader's disk.
        max_slot_wal_keep_size: 10GB
  initdb:
    - encoding: UTF8
    - locale: C.UTF-8
    - data-checksums

postgresql:
  listen: ${postgres}
  connect_address: ${postgres}
  bin_dir: ${postgres_programs}
  data_dir: ${folder}/data
  pgpass: ${folder}/pgpass
  parameters:
    unix_socket_directories: ""
  # On a network, configure TLS and use hostssl.
  pg_hba:
    - host all all ${network} scram-sha-256
    - host replication replicator ${network} scram-sha-256
  authentication:
    superuser:
      username: postgres
      password: "${postgres_password}"
    replication:
      username: replicator
      password: "${replicator_password}"

# On real machines, use "required": the watchdog resets a leader whose Patroni hangs.
watchdog:
  mode: "off"
