# One of three etcd members, which hold Patroni's leader lock: etcd --config-file etcd.yml
# Anyone who can reach etcd controls PostgreSQL. On a network, add client-transport-security and peer-transport-security.
name: ${name}
data-dir: ${folder}/data

listen-client-urls: http://${etcd}
advertise-client-urls: http://${etcd}
listen-peer-urls: http://${etcd_peer}
initial-advertise-peer-urls: http://${etcd_peer}

initial-cluster: node1=http://${etcd_peer1},node2=http://${etcd_peer2},node3=http://${etcd_peer3}
initial-cluster-token: tekil
initial-cluster-state: new

# Patroni uses the JSON gateway, which is off by default with a configuration file.
enable-grpc-gateway: true
auto-compaction-mode: periodic
auto-compaction-retention: 1h
logger: zap
