#!/usr/bin/env bash
# Tries a province that has only port 443, and then moves it. Usage: one-port.sh PROGRAM [OLDER-PROGRAM]
#
# Everything runs in namespaces of its own, which reach no real network and end with the script:
#
#   server ── gateway ─────────── 198.51.100.0/24 ─── router ── open     (NAT)
#   nginx     NAT, only 443 in          │             tinyproxy ╰ closed (no route out, and no DNS)
#                                     centre (nginx, only 443 in)
#
# Both nginx run deploy/examples/nginx.conf unchanged, with a certificate that nobody trusts.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${ONE_PORT_INSIDE:-}" = "" ]; then
  . tools/scripts/install.sh
  export PATH=$PATH:/usr/sbin
  installed nginx tinyproxy nft:nftables ip:iproute2 openssl jq curl
  exec env -i PATH="$PATH" LANG=en_US.UTF-8 ONE_PORT_INSIDE=1 \
    unshare --map-root-user --net --mount --pid --fork --kill-child --mount-proc "$PWD/tools/scripts/one-port.sh" \
    "$(realpath "$1")" ${2:+"$(realpath "$2")"}
fi

vungxa=$1 older=${2:-} example=$PWD/deploy/examples/nginx.conf
password='mot cau mat khau du dai'
mount -t tmpfs none /run
mount -t tmpfs none /etc/ssl
mkdir /run/work /etc/ssl/vungxa
cd /run/work
trap '[ $? = 0 ] || { echo FAILED; tail -n 6 ./*.log; }' EXIT

# on MACHINE COMMAND... runs a command in a machine's network, with the names that this machine can resolve.
on() {
  # shellcheck disable=SC2016
  ip netns exec "$1" sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' "$PWD/$1.hosts" "${@:2}"
}

# await DESCRIPTION COMMAND... waits until a command succeeds.
await() {
  local began=$SECONDS
  until "${@:2}" >await.log 2>&1; do
    [ $((SECONDS - began)) -lt 150 ] || { echo "timed out: $1"; exit 1; }
    sleep 1
  done
  echo "ok ($((SECONDS - began)) s): $1"
}

# plug MACHINE INTERFACE BRIDGE ADDRESS [GATEWAY]
plug() {
  ip link add "$1-$2" type veth peer name "$2" netns "$1"
  ip link set "$1-$2" master "$3" up
  ip -n "$1" address add "$4/24" dev "$2"
  ip -n "$1" link set "$2" up
  [ $# = 4 ] || ip -n "$1" route add default via "$5"
}

make_network() {
  for bridge in internet province office; do ip link add $bridge up type bridge; done
  for machine in server gateway router open closed centre; do
    ip netns add $machine
    ip -n $machine link set lo up
    printf '%s\n' '127.0.0.1 localhost' '198.51.100.1 vungxa.example.org' '198.51.100.2 new.example.org' \
      '198.51.100.3 centre.example.org' >$machine.hosts
  done
  echo '127.0.0.1 localhost' >closed.hosts
  plug gateway wan internet 198.51.100.1
  plug gateway lan province 10.0.0.1
  plug server lan province 10.0.0.2 10.0.0.1
  plug centre wan internet 198.51.100.3
  plug router wan internet 198.51.100.20
  plug router lan office 192.168.1.1
  plug open lan office 192.168.1.10 192.168.1.1
  plug closed lan office 192.168.1.11 192.168.1.1
  for machine in gateway router; do on $machine sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'; done
  on gateway nft -f - <<'RULES'
table ip firewall {
  chain input { type filter hook input priority 0; policy drop; }
  chain inward { type nat hook prerouting priority -100; iifname "wan" tcp dport 443 dnat to 10.0.0.2; }
  chain outward { type nat hook postrouting priority 100; oifname "wan" masquerade; }
  chain through {
    type filter hook forward priority 0; policy drop;
    ct state established,related accept
    tcp dport 443 accept
  }
}
RULES
  on router nft -f - <<'RULES'
table ip firewall {
  chain outward { type nat hook postrouting priority 100; oifname "wan" masquerade; }
  chain through { type filter hook forward priority 0; ip saddr 192.168.1.11 drop; }
}
RULES
  on centre nft -f - <<'RULES'
table ip firewall { chain input { type filter hook input priority 0; iifname "wan" tcp dport != 443 drop; }; }
RULES
}

start_proxies() {
  openssl req -config /dev/null -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=untrusted \
    -keyout /etc/ssl/vungxa/key.pem -out /etc/ssl/vungxa/fullchain.pem 2>openssl.log
  for machine in server centre; do
    cat >$machine.nginx <<CONF
master_process off; user root; pid $PWD/$machine.nginx.pid;
events {}
http {
  access_log off;
  $(printf "%s_temp_path $PWD; " client_body proxy fastcgi uwsgi scgi)
  include $example;
}
CONF
    on $machine nginx -e "$PWD/$machine.nginx.log" -c "$PWD/$machine.nginx"
  done
  printf '%s\n' 'Listen 192.168.1.1' 'Port 3128' 'ConnectPort 443' 'BasicAuth xa bi-mat' 'Timeout 60' \
    'LogLevel Connect' "LogFile \"$PWD/tinyproxy.log\"" >tinyproxy.conf
  on router tinyproxy -c tinyproxy.conf
}

# start MACHINE NODE [VARIABLE=VALUE] runs a node, and waits until it is ready.
start() {
  : >"$2.ready"
  # shellcheck disable=SC2016
  on "$1" env "${@:3}" sh -c 'echo $$ >"$1.pid" && exec "$0" run --json --dir "$1"' "$vungxa" "$2" \
    >"$2.ready" 2>>"$2.log" &
  await "$2 runs" test -s "$2.ready" >/dev/null
}

stop() {
  kill "$(<"$1.pid")"
  await "$1 has stopped" test ! -e "/proc/$(<"$1.pid")" >/dev/null
}

# at MACHINE NODE COMMAND... runs one of the program's commands.
at() { on "$1" "$vungxa" "${@:3}" --dir "$2"; }
quietly() { "$@" >>commands.log 2>&1; }

# letter LEVEL NODE MEMBER invites a commune or province, and prints the line on its letter.
letter() {
  quietly at "$2" "$2" "$1" invite "$3" --to letter.html
  sed -nE 's|.*<b>([^<]*/)<br>([A-Z0-9-]{24})</b>.*|\1\2|p' letter.html
}

# as_released NODE makes a new node a real one that isn't protected, so that the latest release can join it.
as_released() { jq 'del(.awaits_protection)' "$1/node.json" >node.json && mv node.json "$1/node.json"; }
found_office() {
  quietly at "$1" "$2" new --commune "$3" --officer Hoa --machine "$2" --password-stdin <<<"$password"
  as_released "$2"
}
has() { "${@:2}" | grep -F -- "$1"; }
# has_state COMMUNE PATTERN prints how far a commune is with the server's address, and compares that with a pattern.
has_state() {
  local state
  state=$(at server server province address --json | jq -r ".communes[] | select(.code == \"$1\") | .state")
  echo "$state" && [[ $state =~ ^($2)$ ]]
}
uses() { at "$1" "$2" connection --json | jq -e ".ways[] | select(.worked) | [.address, .proxy // \"\"] == $3"; }

province_has() {
  rm -f tasks.csv
  at server server export --collection tasks tasks.csv && grep -F "$1" tasks.csv
}

# syncs MACHINE NODE DESCRIPTION saves a record at an office, and waits until the province has it.
syncs() {
  printf 'NoiDung,BoPhan\n%s,\n' "$3" >task.csv
  quietly at "$1" "$2" import --collection tasks --column NoiDung=NoiDung task.csv
  await "$3" province_has "$3"
}

# by_stick MACHINE NODE takes a USB drive from the province to an office.
by_stick() {
  local stick
  stick=$(mktemp -d -p .)
  quietly at server server bundle export --to "$stick" --for "$2"
  quietly at "$1" "$2" bundle import --from "$stick"
}

back_up() { quietly at "$1" "$2" backup --to "$2.backup" --new-recovery "$2.key"; }
restore() {
  stop "$2"
  rm -r "$2"
  quietly at "$1" "$2" restore --from "$2.backup" --identity "$2.key"
  start "$1" "$2"
}

make_network
start_proxies

echo '== Joining and syncing on port 443'
printf '%s\n' "$password a" "$password" >passwords
quietly at server server province new --province 04 --admin Thu --password-stdin <passwords
as_released server
quietly at server server province address https://vungxa.example.org
start server server
quietly at server server province certify --password-stdin <<<"$password"
for port in 8740 8741; do
  if on open timeout 2 bash -c ": </dev/tcp/198.51.100.1/$port"; then echo "port $port is open"; exit 1; fi
done

found_office open direct 01290
start open direct
quietly at open direct join --yes "$(letter province server 01290)"
syncs open direct 'an office behind NAT joins and syncs'

found_office closed proxied 01294
start closed proxied
code=$(letter province server 01294)
await 'a wrong proxy password is named' has 'The proxy wants' \
  at closed proxied join --yes --proxy xa:sai@192.168.1.1:3128 "$code"
quietly at closed proxied connection --proxy xa:bi-mat@192.168.1.1:3128
syncs closed proxied 'an office joins and syncs through the proxy that was entered'

found_office closed environment 01297
start closed environment HTTPS_PROXY=http://xa:bi-mat@192.168.1.1:3128
code=$(letter province server 01297)
quietly at closed environment join --yes "${code#https://}"
syncs closed environment 'an office uses HTTPS_PROXY and a letter without its scheme'
await 'it remembers that way' uses closed environment '["https://vungxa.example.org", "192.168.1.1:3128"]'

page=$(at server server open proxied --json | jq -r .url)
await "the province opens an office's page" on server curl -fsSL -b '' -o /dev/null "$page"

quietly at centre centre centre new --admin Thu --password-stdin <passwords
as_released centre
quietly at centre centre centre address https://centre.example.org
start centre centre
quietly at centre centre centre certify --password-stdin <<<"$password"
quietly at server server join --yes "$(letter centre centre 04)"
await 'the province joins the centre and connects' uses server server '["https://centre.example.org", ""]'
stop centre

await 'the communes that joined later learn the address' has_state 01297 reached
before=$(grep -c CONNECT tinyproxy.log)
sleep 75
syncs closed proxied 'it syncs after 75 idle seconds'
await "its connection has outlived the proxy's idle timeout" test "$(grep -c CONNECT tinyproxy.log)" = "$before"

echo '== Moving the server'
back_up open direct
back_up server server
stop proxied
stop environment
quietly at server server province address https://new.example.org
await 'a connected office learns the new address' has_state 01290 learned
await 'an office that is off is shown as such' has_state 01294 queued
stop server
ip -n gateway address del 198.51.100.1/24 dev wan
ip -n gateway address add 198.51.100.2/24 dev wan
ip -n router neighbour flush dev wan
start server server
await 'the office follows the server' has_state 01290 reached

start closed proxied
await 'an office that was off calls the old address in vain' has_state 01294 queued
by_stick closed proxied
await 'an office learns the address from a USB drive' has_state 01294 reached

start closed environment HTTPS_PROXY=http://xa:bi-mat@192.168.1.1:3128
quietly at closed environment connection --address https://new.example.org
await 'an office whose administrator types the address gets through' has_state 01297 reached
stop proxied
stop environment
ip -n gateway address add 198.51.100.4/24 dev wan
quietly at server server province address https://198.51.100.4
await 'an office that stays connected tries a new address at once' has_state 01290 reached

restore open direct
mkdir upward # The province has the office's earlier receipt, so it has to hear first what the office now lacks.
quietly at open direct bundle export --to upward
quietly at server server bundle import --from upward
quietly at open direct bundle import --from upward
by_stick open direct
syncs open direct 'an office that is restored to before the move learns the address again'

restore server server
await 'a server that is restored to before the move gets its address back' \
  has https://198.51.100.4 at server server province address

if [ "$older" != "" ]; then
  echo '== An older program'
  on gateway nft add rule ip firewall inward iifname wan tcp dport '{ 8740, 8741 }' dnat to 10.0.0.2
  on gateway nft add rule ip firewall through tcp dport '{ 8740, 8741 }' accept
  code=$(letter province server 01304)
  vungxa=$older found_office open older 01304
  vungxa=$older start open older
  vungxa=$older quietly at open older join --yes "$code"
  # A server that was restored admits nobody by itself.
  quietly at server server province certify --password-stdin <<<"$password"
  vungxa=$older quietly at open older join
  # A program from before port 443 only signs for the announcement. A later one also says that it has learned it.
  await 'it joins with a new letter, and takes the announcement in' has_state 01304 'arrived|learned|reached'
  cat await.log
fi
echo PASSED
