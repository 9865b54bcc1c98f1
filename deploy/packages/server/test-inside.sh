#!/bin/bash
# What test.sh runs inside the fresh system, for the server's package.
set -euo pipefail
data=/var/lib/vungxa name=vungxa.example.org password='a long password for the test'
site=https://$name
as() { runuser -u vungxa -- "$@"; }
pid() { systemctl show --property MainPID --value vungxa; }
say() { echo "ok: $*"; }
trap 'echo "failed at line $LINENO"; cat /test/answer; journalctl --no-pager --unit "vungxa*" | tail -n 20' ERR
touch /test/answer

# eventually COMMAND...: repeats a command until it succeeds, for up to 30 seconds.
eventually() {
  for _ in $(seq 150); do
    if "$@" >/dev/null 2>&1; then return; fi
    sleep 0.2
  done
  return 1
}

# browse WHO ARGUMENT...: curl, as an officer's browser on another PC. It checks the certificate.
browse() {
  touch "/test/$1.header"
  curl --silent --show-error --cacert /etc/ssl/vungxa/fullchain.pem --resolve $name:443:127.0.0.1 \
    --cookie "/test/$1.jar" --cookie-jar "/test/$1.jar" --header "@/test/$1.header" "${@:2}"
}

# call WHO METHOD PATH [JSON]: prints the status of a call of the API, and keeps its answer in /test/answer.
call() {
  browse "$1" --request "$2" ${4:+--json "$4"} --output /test/answer --write-out '%{http_code}' "$site/api/v0$3"
}
answer() { jq --exit-status --raw-output "$1" /test/answer; }
is() { [ "$(call nobody GET /setup)" = 200 ] && answer "$1" >/dev/null; }

# sign_in WHO LINK: the link must name the public address, and the cookie must be for HTTPS only.
sign_in() {
  [[ $2 == "$site/#code="* ]]
  [ "$(call "$1" POST /session "{\"code\": \"${2#*=}\"}")" = 200 ]
  echo "X-Vungxa-Session: $(answer .secret)" >"/test/$1.header"
  awk '/vungxa_/ { secure = $4 == "TRUE" } END { exit !secure }' "/test/$1.jar"
}

dpkg --install /test/after/*.deb >/test/dpkg 2>&1
grep -q 'There is no province here yet' /test/dpkg
[ "$(systemctl is-active vungxa)" = inactive ]
[ -z "$(systemd-analyze verify vungxa.service vungxa-postgres.service 2>&1)" ]
systemd-analyze security --threshold=20 vungxa.service | tail -n 1
say "installed, with a valid and hardened unit; it says how a province is founded, and waits"

dpkg --purge vungxa-server >/dev/null
dpkg --install /test/before/*.deb >/dev/null
printf '%s\n' "$password" 'a long passphrase of the key' |
  as vungxa province new --practice --dir $data --province 'Tuyên Quang' \
    --admin 'Trần Văn Thử' --password-stdin >/dev/null
sed -i "1a \"proxy\": \"$name\"," $data/node.json
systemctl start vungxa
dpkg --install /test/after/*.deb >/dev/null 2>&1
dpkg --purge vungxa >/dev/null
eventually as vungxa signin --dir $data
[ "$(vungxa version)" != 'vungxa 0.0.0-1' ]
[ "$(systemctl is-enabled vungxa)" = enabled ]
[ "$(stat -c %U "/proc/$(pid)")" = vungxa ]
say "it takes over a province that ran from the box's package, and starts with the machine"

mkdir /etc/ssl/vungxa
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=$name -addext subjectAltName=DNS:$name \
  -keyout /etc/ssl/vungxa/key.pem -out /etc/ssl/vungxa/fullchain.pem 2>/dev/null
cp /usr/share/vungxa/nginx.conf /etc/nginx/conf.d/vungxa.conf
systemctl restart nginx
browse nobody "$site/" | grep '<script' >/dev/null
sign_in admin "$(as vungxa signin --dir $data --json | jq --raw-output .sign_in)"
say "nginx serves the page from the example as it is; the sign-in link names it, and the cookie is Secure"

browse admin --no-buffer --max-time 60 "$site/api/v0/events" >/test/events 2>/dev/null &
eventually grep ': open' /test/events
[[ "$(call admin POST /office/officers '{"name": "Lê Thị Xem", "roles": ["tinh-xem"]}')" == 20? ]]
sign_in head "$(answer .link)"
eventually grep 'event: change' /test/events
say "a colleague signs in by the link that the page gives; live updates pass the proxy"

[ "$(call head GET /overview/sets/operations)" = 200 ]
for path in '/figures/all.received/rows' '/figures/all.received?by=officer' /office/officers /province/offices \
  /reports /mergers /node/status /access; do
  [ "$(call head GET "$path")" = 403 ]
done
[ "$(call head POST /collections/dossiers/search '{}')" = 403 ]
say "a viewer sees figures, and no records, officers, offices or reports"

[ "$(call nobody GET /officers)" = 200 ]
answer 'length == 0' >/dev/null
for host in $name 127.0.0.1:8700; do
  browse nobody --header "Host: $host" --json '{"code": "000000"}' "$site/api/v0/recovery" | grep SSH >/dev/null
  browse nobody --header "Host: $host" --json '{"rows": []}' "$site/api/v0/import/dossiers" | grep SSH >/dev/null
done
say "a caller through the proxy gets no names, and isn't taken for someone at the machine"

systemctl stop vungxa
[ "$(call nobody GET '/setup/communes?q=searched-words')" = 502 ]
[ "$(cat /var/log/nginx/*.log | grep --count searched-words)" = 0 ]
say "nginx logs nothing of a search that fails"

{
  echo "$password"
  eventually test -s /test/protected
  jq --raw-output '.[]' /test/protected # The recovery code has to be typed back.
} | as vungxa protect --dir $data --password-stdin --json >/test/protected 2>/test/answer
systemctl start vungxa
eventually is .locked
[ "$(call nobody POST /unlock "{\"password\": \"$password\"}")" = 200 ]
eventually is '.locked | not'
say "protected and without a credential, it starts locked, and an administrator's password unlocks it"

install -d -m 700 /etc/credstore.encrypted
jq --join-output '.key // empty' /test/protected |
  systemd-creds encrypt --with-key=host - /etc/credstore.encrypted/vungxa-key-sealed 2>/dev/null
systemctl restart vungxa
eventually is '.locked | not'
before=$(pid)
kill -KILL "$before"
restarted() { [ "$(pid)" != "$before" ] && is '.locked | not'; }
eventually restarted
say "with its sealed credential it starts by itself, also after a crash"

logged() { journalctl --no-pager --unit vungxa | grep "$1" >/dev/null; }
eventually logged 'the node has started'
say "its log is in the journal"

systemctl start postgresql
sql() { (cd / && runuser -u postgres -- psql --quiet --no-align --tuples-only --command "$1"); }
eventually sql 'CREATE ROLE vungxa LOGIN; CREATE SCHEMA vungxa; GRANT USAGE, CREATE ON SCHEMA vungxa TO vungxa'
[ "$(systemctl is-active vungxa-postgres)" = inactive ]
install -d -m 700 /etc/credstore
echo 'host=/run/postgresql user=vungxa dbname=postgres' >/etc/credstore/vungxa-postgres
systemctl start vungxa-postgres
eventually systemctl is-failed vungxa-postgres
journalctl --no-pager --unit vungxa-postgres | grep 'vungxa token new postgres' >/dev/null
jq --raw-output '.recovery_code // empty' /test/protected |
  as vungxa token new postgres --commands postgres --dir $data >/etc/credstore/vungxa-token 2>/test/answer
systemctl restart vungxa
in_step() { [ "$(sql 'SELECT count(in_step) FROM vungxa._vungxa')" = 1 ]; }
eventually in_step
systemctl stop vungxa
[ "$(systemctl is-active vungxa-postgres)" = inactive ]
say "the export to PostgreSQL asks for its token, and then starts and stops with the server"

dpkg --purge vungxa-server | grep "data are still in: $data" >/dev/null
dpkg --install /test/after/*.deb >/dev/null
eventually is '.locked | not'
say "purged with the data kept; installed again, it goes on with them"
echo 'all held'
