#!/usr/bin/env bash
# Goes through the life of the Windows program as far as Wine carries it: installs it, starts it
# without WebView2, founds an office, starts it twice, kills its window, cancels a shutdown, shuts down, opens the
# firewall, removes it, and finds the data still there. It needs root, for a network of its own.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. deploy/packages/windows/wine.sh
installed Xvfb:xvfb xdotool wmctrl openbox curl ip:iproute2

if [ $# = 0 ]; then
  dir=$(mktemp -d)
  trap 'rm -rf "$dir"' EXIT
  OUT=$dir/built deploy/packages/make.sh windows
  GOOS=windows GOARCH=amd64 tools/scripts/go.sh test -tags desktop,production -c -o "$dir/" \
    ./desktop/window ./desktop/window/internal/shutdown
  unshare --net deploy/packages/windows/test.sh "$dir"
  exit
fi
dir=$1
ip link set lo up
export HOME=$dir PATH=$dir/bin:$PATH
mkdir "$dir/bin"
printf '#!/bin/sh\necho "$1" >>%s/opened\n' "$dir" >"$dir/bin/xdg-open" # the browser
chmod +x "$dir/bin/xdg-open"
touch "$dir/opened"
mkfifo "$dir/display"
exec 3<>"$dir/display"
Xvfb -displayfd 3 -screen 0 1280x800x24 2>/dev/null &
screen=$!
trap 'stop_wine; kill $screen; wait' EXIT
read -r display <&3
export DISPLAY=:$display
openbox 2>/dev/null &
start_wine "$dir"
WINEDLLOVERRIDES+=";netsh.exe=n" # the substitute below, not Wine's own

local_data=$WINEPREFIX/drive_c/users/$(id -un)/AppData/Local
program=$local_data/Programs/VungXa
until_true() {
  local end=$((SECONDS + 90))
  until "$@"; do [ $SECONDS -lt $end ] || { echo "failed: $*" >&2; cat "$local_data/VungXa/log" >&2; exit 1; }; sleep 0.2; done
}
opened() { [ "$(wc -l <"$dir/opened")" = "$1" ]; }
answers() { curl -fsS "$(tail -n 1 "$dir/opened" | sed 's/#.*//')" | grep -q '<script'; }
close_box() { wmctrl -c 'Vùng Xa' 2>/dev/null; }

timeout 120 wine "$dir/window.test.exe" -test.run 'TestARefusedFocus|TestWebView2'
timeout 120 wine "$dir/shutdown.test.exe" -test.run TestOnlyAShutdown
echo "ok: neither a refused focus nor a cancelled shutdown ends the program, and the zoom is remembered"

timeout 120 wine "$dir"/built/*-setup.exe /S
until_true test -e "$program/uninstall.exe"
echo "ok: installed"

timeout 120 wine "$program/VungXa.exe" &
first=$!
until_true opened 1
grep -q '#setup=' "$dir/opened"
answers
until_true close_box
wait $first
echo "ok: without WebView2 the browser opens, and can found an office"

echo 'a long password' | timeout 120 wine "$program/vungxa-node.exe" new --practice --dir "$local_data/VungXa/office" \
  --commune 'Đồng Văn, Tuyên Quang' --officer 'Nguyễn Thị Thử' --password-stdin >/dev/null
timeout 120 wine "$program/VungXa.exe" &
first=$!
until_true opened 2
answers
timeout 60 wine "$program/VungXa.exe"
until_true opened 3
until_true close_box
wait $first
echo "ok: it starts on its data, and a second start opens the page once more"

office=$local_data/VungXa/office
timeout 120 wine "$program/VungXa.exe" &
first=$!
until_true opened 4
until_true test -e "$office/control.json"
is_main() { wine reg query 'HKCU\Software\Microsoft\Windows\CurrentVersion\Run' /v VungXa >/dev/null 2>&1; }
box_process() { wmctrl -lp | awk '/Vùng Xa/ { print $3; found = 1 } END { exit !found }' >"$dir/box"; }
no_box() { ! box_process; }
kill_box() {
  until_true box_process
  kill -9 "$(cat "$dir/box")"
  until_true no_box
}
same_node() { cmp "$office/control.json" "$dir/control.json" && answers; }
until_true is_main
cp "$office/control.json" "$dir/"
kill_box
timeout 60 wine "$program/VungXa.exe"
until_true opened 5
kill_box
same_node
echo "ok: a main machine's node outlives its killed window, and a second start brings that back"

# Wine can't cancel a shutdown, so this sends what Windows would. Its argument says whether the session ends.
x86_64-w64-mingw32-gcc -O1 -o "$dir/end-session.exe" -xc - <<'C'
#include <windows.h>
int main(int argc, char **argv) {
  HWND window = FindWindowA("VungXaShutdown", NULL);
  return !SendMessageA(window, WM_QUERYENDSESSION, 0, 0) || SendMessageA(window, WM_ENDSESSION, atoi(argv[1]), 0);
}
C
timeout 60 wine "$dir/end-session.exe" 0
same_node
timeout 60 wine "$dir/end-session.exe" 1
[ ! -e "$office/control.json" ]
until_true test -e "$office/control.json"
until_true answers
echo "ok: a cancelled shutdown leaves the node running, or starts it again if it had closed"

timeout 60 wine "$program/VungXa.exe" --quit
wait $first
[ ! -e "$office/control.json" ]
echo "ok: an installer ends a program that has no window"

timeout 120 wine "$program/VungXa.exe" &
first=$!
until_true opened 6
until_true test -e "$office/control.json"
timeout 60 wine wineboot --end-session --force --kill --shutdown
wait $first
[ ! -e "$office/control.json" ] # A node that is killed leaves it behind.
echo "ok: a shutdown waits until the node has closed"

vungxa() { timeout 300 wine "$program/vungxa-node.exe" --lang en "$@"; }
# says WORDS COMMAND...: the command prints these words, whether it succeeds or not.
says() {
  local said
  said=$("${@:2}" 2>&1) || true
  [[ $said == *"$1"* ]] || { echo "expected \"$1\" from ${*:2}, got: $said" >&2; return 1; }
}
vungxa version >"$dir/version" 2>&1
[ "$(wc -l <"$dir/version")" = 1 ] || { cat "$dir/version" >&2; exit 1; }
echo "ok: the packaged node has the patch, and doesn't warn"

says "own disk" vungxa backup --dir "$office" --to 'C:\backups'
echo "ok: a backup is written, and said to be on the node's own disk"

vungxa run --dir "$office" --listen 127.0.0.1:8700 --json >"$dir/running" &
until_true grep -q '#code=' "$dir/running"
says "is taken" vungxa run --dir 'C:\another' --listen 127.0.0.1:8700
echo "ok: a taken port gets advice"

api() {
  curl -fsS -b "$dir/cookies" -c "$dir/cookies" -H "X-Vungxa-Session: ${secret:-}" -H 'Content-Type: application/json' \
    -X "$1" "http://127.0.0.1:8700/api/v0/$2" "${@:3}"
}
code=$(sed 's/.*#code=\([^"]*\).*/\1/' "$dir/running")
secret=$(api POST session -d "{\"code\": \"$code\"}" | sed 's/.*"secret":"\([^"]*\).*/\1/')
invited() { says '"state":"waiting"' api POST office/invitation 2>/dev/null; }
firewall_is() { says "\"state\":\"$1\"" api GET office/firewall 2>/dev/null; }
rules='HKLM\SYSTEM\CurrentControlSet\Services\SharedAccess\Parameters\FirewallPolicy\FirewallRules'
add_rule() { wine reg add "$rules" /f /v "$1" /d "v2.30|Active=TRUE|Dir=In|$2|" >/dev/null; }

# Wine has no firewall and its netsh does nothing. So this one notes its arguments, and the test
# writes the rules that Windows would.
x86_64-w64-mingw32-gcc -O1 -o "$WINEPREFIX/drive_c/windows/system32/netsh.exe" -xc - <<'C'
#include <stdio.h>
int main(int argc, char **argv) {
  FILE *log = fopen("C:\\netsh.log", "a");
  for (int i = 1; i < argc; i++) fprintf(log, "%s%c", argv[i], i + 1 < argc ? ' ' : '\n');
  return fclose(log);
}
C
until_true firewall_is clear
until_true invited
until_true firewall_is closed
installed_as=$(winepath -w "$program/vungxa-node.exe")
add_rule block "Action=Block|App=$installed_as"
until_true firewall_is blocked
api POST office/firewall >/dev/null
until_true firewall_is failed
says "localport=8791 remoteip=localsubnet" cat "$WINEPREFIX/drive_c/netsh.log"
says "delete rule name=all dir=in program=$installed_as" cat "$WINEPREFIX/drive_c/netsh.log"
wine reg delete "$rules" /f /v block >/dev/null
add_rule tcp 'Action=Allow|Protocol=6|LPort=8790|LPort=8791'
add_rule udp 'Action=Allow|Protocol=17|LPort=5353'
until_true firewall_is clear
echo "ok: the firewall's rules are read, and the elevated step calls netsh"
stop_wine # and with it the node

# Wine's command prompt stands in for one program that doesn't end, while the other isn't running.
mkfifo "$dir/typed"
for stays in VungXa.exe vungxa-node.exe; do
  mv "$program/$stays" "$dir/"
  cp "$WINEPREFIX/drive_c/windows/system32/cmd.exe" "$program/$stays"
  timeout 300 wine "$program/$stays" <"$dir/typed" >"$dir/prompt-$stays" &
  standin=$!
  exec 4>"$dir/typed"
  until_true test -s "$dir/prompt-$stays"
  if timeout 120 wine "$dir"/built/*-setup.exe /S </dev/null 4>&-; then echo "installed over $stays" >&2; exit 1; fi
  ls "$program/VungXa.exe" "$program/vungxa-node.exe" >/dev/null
  echo exit >&4
  exec 4>&-
  wait $standin
  mv "$dir/$stays" "$program/"
done
echo "ok: an installer that can't go on deletes neither program"
stop_wine # and any prompt that the installer has started

timeout 120 wine "$program/uninstall.exe" /S
until_true test ! -e "$program/VungXa.exe"
[ -s "$local_data/VungXa/office/node.json" ]
echo "ok: removed, with the data kept"
