#!/bin/bash
# What test.sh runs inside the fresh system.
set -euo pipefail
data=/var/lib/vungxa
as() { runuser -u vungxa -- "$@"; }
pid() { systemctl show --property MainPID --value vungxa; }
say() { echo "ok: $*"; }
trap 'echo "failed at line $LINENO"; journalctl --no-pager --unit vungxa | tail -n 20' ERR

# answers waits for the service's page, and asks for it.
answers() {
  local link port
  for _ in $(seq 100); do
    link=$(as vungxa signin --dir $data 2>/dev/null | head -n 1) && break
    sleep 0.2
  done
  port=${link#http://127.0.0.1:} port=${port%%/*}
  exec 3<>"/dev/tcp/127.0.0.1/$port"
  printf 'GET / HTTP/1.0\r\nHost: 127.0.0.1:%s\r\n\r\n' "$port" >&3
  grep -q '<script' <&3
}
# stored is everything that the office has saved, by the log, but that it was read out here.
stored() { as env VUNGXA_KEY="$(cat /etc/credstore/vungxa-key)" vungxa dump --dir $data --log 2>/test/dump | grep -v '"collection":"acts"'; }

dpkg --install /test/before/*.deb >/test/dpkg 2>&1
grep -q 'There is no office here yet' /test/dpkg
[ "$(systemctl is-active vungxa)" = inactive ]
say "installed; it says how an office is founded, and waits"

echo 'a long password' | as vungxa new --practice --dir $data --commune 'Đồng Văn, Tuyên Quang' \
  --officer 'Nguyễn Thị Thử' --password-stdin >/dev/null
mkdir -p -m 700 /etc/credstore
(umask 077; as vungxa keys add environment --dir $data --json | sed 's/.*"key":"\([^"]*\)".*/\1/' >/etc/credstore/vungxa-key)
as env VUNGXA_KEY="$(cat /etc/credstore/vungxa-key)" vungxa keys remove 1 --dir $data >/dev/null
if as vungxa verify --dir $data >/dev/null 2>&1; then echo "the store opens without its key"; exit 1; fi
say "founded; the store opens with the key that systemd hands over alone"

systemctl start vungxa
answers
[ "$(stat -c '%U %a' $data)" = 'vungxa 700' ]
[ "$(stat -c %U "/proc/$(pid)")" = vungxa ]
say "the service runs as its own user, and gives its page"

cat >/test/map.yaml <<'MAP'
collection: petitions
time_zone: Asia/Ho_Chi_Minh
key: {from: so, prefix: thu/}
columns:
  NoiDung: {from: noi_dung}
  NgayTiepNhan: {from: ngay, format: "yyyy-MM-dd"}
MAP
{ echo so,noi_dung,ngay; for n in $(seq 100); do echo "$n,Đèn đường số $n không sáng,2026-11-02"; done; } >/test/petitions.csv
as vungxa import --dir $data --collection petitions --map /test/map.yaml /test/petitions.csv >/dev/null
stored >/test/stored
[ "$(grep -o 'Đèn đường' /test/stored | wc -l)" -ge 100 ]
before=$(pid)
dpkg --install /test/after/*.deb >/dev/null
answers
[ "$(pid)" != "$before" ]
[ "$(vungxa version)" != 'vungxa 0.0.0-1' ]
stored | cmp - /test/stored
before=$(pid)
say "upgraded: the program is the new one, and the data are where they were"

dpkg --remove vungxa >/dev/null
[ ! -e /usr/bin/vungxa ]
[ ! -e "/proc/$before" ]
dpkg --purge vungxa | grep -q "data are still in: $data"
dpkg --install /test/after/*.deb >/dev/null
answers
stored | cmp - /test/stored
say "removed and purged with the data kept; installed again, it goes on with them"

[ "$(systemctl is-enabled vungxa)" = enabled ]
say "it starts with the machine"
echo 'all held'
