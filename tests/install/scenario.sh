#!/usr/bin/env bash
# The phases that tests/install/run runs inside the clean root: scenario.sh PHASE.
set -euxo pipefail
cd ~
# shellcheck source=tests/install/follow.bash
source /opt/follow.bash
page=/opt/deployment.md
workspace=/home/user/.local/share/tekil
major=$(dpkg-query -W -f='${Version}' postgresql 2>/dev/null | grep -oE '^[0-9]+' || true)

as_user() { runuser -u user -- env --chdir=/home/user "$@"; }

# eventually COMMAND…: tries for two minutes.
eventually() {
  local end=$((SECONDS + 120))
  until "$@"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 1
  done
}

# pay URL KEY INVOICE: the payment completes, and its retry is a replay.
pay() {
  local request=(curl -sSi "$1/payments" -H "Authorization: Bearer $2" -H 'Content-Type: application/json'
    -H "Idempotency-Key: order-$3" -d "{ \"invoiceId\": $3, \"amount\": 1000.00, \"currency\": \"TRY\" }")
  [[ $(as_user "${request[@]}") = *'"status":"Completed"'* && $(as_user "${request[@]}") = *'Idempotent-Replayed: true'* ]]
}

# The demo's bank declines some payments, so each try has its own invoice.
pay_in_demo() {
  [ -s $workspace/demo-merchants ] && pay http://127.0.0.1:8080 "$(awk '$1 == "shop" { print $NF }' $workspace/demo-merchants)" "$(date +%s)"
}

sql() { runuser -u postgres -- psql -XAt -d tekil -c "$1"; }

install_server() {
  useradd --create-home user
  apt-get update
  apt-get install -y --no-install-recommends ./tekil-server_*.deb
  tekild --version
  [[ $(dpkg-query -W) != *@(libqt6gui|libx11|postgresql-[0-9])* ]]
  [ "$(systemctl is-enabled tekild)" = disabled ]
  [[ $(as_user tekild run --demo 2>&1) = *'install the package postgresql'* ]]
  cp /usr/share/doc/tekil-server/docs/{deployment,backups,restore,upgrades}.md /opt
  apt-get purge -y tekil-server
  follow Install
  page=/opt/backups.md follow 'One server'
}

engine_demo() {
  as_user tekild run --demo &
  eventually pay_in_demo
  pkill --exact tekild
  wait $!
  as_user tekild verify
}

install_console() {
  apt-get install -y --no-install-recommends ./tekil_*.deb xvfb xauth x11-utils x11-apps netpbm
}

console_demo() {
  as_user Xvfb :1 -screen 0 1280x800x24 &
  export DISPLAY=:1
  eventually as_user xwininfo -root
  as_user tekil --demo &
  eventually pay_in_demo
  # The console is signed in only if Qt found its PostgreSQL driver.
  eventually pgrep --full 'postgres: operations1 '
  sleep 15 # for the charts in the screenshot
  [[ $(as_user xwininfo -root -tree) = *'("tekil" "tekil")'* ]]
  as_user sh -c 'xwd -root | xwdtopnm | pnmtopng >console.png'
  pkill --exact tekil
  wait $!
  as_user tekild verify
}

# A workspace made with Debian 12's PostgreSQL opens while that is installed. Once it is removed, the command in the
# error message upgrades the workspace, and a stored response is still replayed.
debian12_workspace() {
  local workspace="/home/user/old shop" advice
  local engine=(tekild run --workspace "$workspace" --listen 127.0.0.1:18080 --admin-listen 127.0.0.1:0)
  local request=(curl -sSf http://127.0.0.1:18080/payments -H 'Content-Type: application/json' -H 'Idempotency-Key: old'
    -d '{ "invoiceId": 1, "amount": 10.00, "currency": "TRY" }')
  admin() { as_user tekild --json --workspace "$workspace" admin "$@"; }
  stop() { pkill --exact tekild && wait $!; }
  apt-get install -y --no-install-recommends sudo
  echo 'user ALL=(root) NOPASSWD: /usr/share/tekil-server/install-postgres' >/etc/sudoers.d/user
  /usr/share/tekil-server/install-postgres 15
  [ ! -e /etc/postgresql/15/main ] # no system server of the old version

  as_user tekil-bank --listen 127.0.0.1:18090 &
  as_user TEKIL_PG_BIN=/usr/lib/postgresql/15/bin "${engine[@]}" &
  eventually curl -s http://127.0.0.1:18080
  account=$(admin account open --currency TRY | jq .accountId)
  admin account credit --account "$account" --amount 99 --id "$(cat /proc/sys/kernel/random/uuid)"
  admin provider add --name bank --url http://127.0.0.1:18090 --capability inquiry
  request+=(-H "Authorization: Bearer $(admin merchant add --name shop --default-account "$account" --provider bank | jq -r .apiKey)")
  eventually "${request[@]}" -o first
  [ "$(jq -r .status first)" = Completed ]
  stop
  [ "$(as_user tekild --json --workspace "$workspace" workspace status | jq .postgresMajor)" = 15 ]
  as_user tekild verify --workspace "$workspace"

  apt-get purge -y --autoremove postgresql-15
  advice=$(as_user "${engine[@]}" 2>&1 || true)
  as_user sh -c "${advice##*run: }"
  apt-get purge -y --autoremove postgresql-15
  as_user "${engine[@]}" &
  eventually "${request[@]}" -o replay
  cmp first replay
  stop
  [ "$(as_user tekild --json --workspace "$workspace" workspace status | jq .postgresMajor)" = "$major" ]
  as_user tekild verify --workspace "$workspace"
}

certificate() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost \
    -CA ca.crt -CAkey ca.key -keyout "$1.key" -out "$1.crt"
}

serves_certificate() {
  [ "$(openssl s_client -connect localhost:8443 </dev/null 2>/dev/null | openssl x509)" = "$(cat "$1")" ]
}

deployment() {
  trap 'tail -n 15 /var/log/tekild.log' EXIT
  ln -s /opt/systemctl /usr/local/bin
  openssl req -x509 -newkey rsa:2048 -nodes -subj '/CN=Test CA' -keyout ca.key -out ca.crt
  certificate api
  certificate db
  pg_ctlcluster "$major" main start

  follow 'Create the database'
  follow 'Create the keys'
  follow 'Start the engine'
  follow 'Take a first payment'
  [ "$(sql 'select count(*) from tekil.payment')" = 1 ]
  follow 'Add operators'
  local engine
  engine=$(pgrep --exact tekild)
  systemctl reload tekild
  eventually pay http://127.0.0.1:8080 "$KEY" 2
  [ "$(pgrep --exact tekild)" = "$engine" ]

  follow 'TLS for merchants'
  follow 'TLS to PostgreSQL'
  export CURL_CA_BUNDLE=/etc/tekil/db-ca.crt
  eventually pay https://localhost:8443 "$KEY" 3
  certificate renewed
  cat renewed.crt >/etc/tekil/tls.crt
  cat renewed.key >/etc/tekil/tls.key
  systemctl reload tekild
  eventually serves_certificate renewed.crt

  page=/opt/backups.md follow 'Take a dump'
  systemctl stop tekild
  pg_dropcluster --stop "$major" main
  pg_createcluster "$major" main
  follow 'TLS to PostgreSQL' # the new cluster has no certificate yet
  page=/opt/restore.md follow 'From a dump'
  eventually pay https://localhost:8443 "$KEY" 3
  page=/opt/upgrades.md follow 'With stopped engines'
  eventually pay https://localhost:8443 "$KEY" 4
  [ "$(sql 'select count(*) from tekil.payment')" = 4 ]
  [ "$(curl -s http://127.0.0.1:8090/ledger/counts | jq .booked)" = 4 ]
  # For the payments of the next phase.
  # shellcheck disable=SC2153 # the page sets it
  admin account credit --account "$ACCOUNT" --amount 1000.00 --id "$(cat /proc/sys/kernel/random/uuid)"
  echo "$KEY" >api-key
  systemctl stop tekild
  pg_ctlcluster "$major" main stop
}

# The drill leaves a later payment in place, and the restore removes it.
backups() {
  local page=/opt/backups.md ended
  trap 'tail -n 15 /var/log/tekild.log /var/log/postgresql/*.log' EXIT
  export CURL_CA_BUNDLE=/etc/tekil/db-ca.crt
  pg_ctlcluster "$major" main start
  tekil-bank --listen 127.0.0.1:8090 &
  systemctl start tekild
  follow 'Configure archiving'
  ended=$(date +%s)
  follow Schedule
  systemd-analyze verify --recursive-errors=no tekil-backup-{full,diff}.timer tekil-backup@full.service tekil-drill.{timer,service}
  eventually pay https://localhost:8443 "$(cat api-key)" 5
  # pgBackRest compares a target with the end of a backup in whole seconds.
  eventually eval "[ \$(date +%s) -gt $ended ]"
  # shellcheck disable=SC2034 # the page's commands read it
  TARGET=$(sql 'select now()')
  pay https://localhost:8443 "$(cat api-key)" 6
  runuser -u postgres -- pgbackrest --stanza=tekil check
  follow 'The drill'
  [ "$(sql 'select count(*) from tekil.payment')" = 6 ]
  page=/opt/restore.md follow 'To a point in time'
  [ "$(sql 'select count(*) from tekil.payment')" = 5 ]
  eventually pay https://localhost:8443 "$(cat api-key)" 5
  systemctl stop tekild
  pg_ctlcluster "$major" main stop
}

purge() {
  find /etc/tekil /var/lib/tekil-server /var/lib/postgresql $workspace -type f ! -name tekild.toml -exec md5sum {} + >sums
  apt-mark auto postgresql "postgresql-$major"
  apt-get purge -y --autoremove tekil tekil-server
  [[ ! -e /usr/bin/tekild && ! -e /usr/bin/tekil && ! -e /etc/tekil/tekild.toml ]]
  md5sum --check --quiet sums
  [ "$(stat -c %U /var/lib/tekil-server/audit.key)" = tekil ]
  pg_ctlcluster "$major" main start
  [ "$(sql 'select count(*) from tekil.payment')" = 5 ]
}

mount -t tmpfs tmpfs /dev/shm
ip link show up | grep -q LOOPBACK || ip link set lo up
"$1"
