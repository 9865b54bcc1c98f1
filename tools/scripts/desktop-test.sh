#!/usr/bin/env bash
# Opens the officer's window on a screen in memory, and plays her day in it. She founds a protected office, receives a
# citizen, prints, drops, pastes and downloads files, loses the node in the middle of a form, and closes, loses and
# reopens the window. Pictures of each step and the printed papers are put in bin/desktop/pictures.
#
# Each step waits until its words can be read on the screen, so a slow machine only takes longer.
set -euo pipefail
cd "$(dirname "$0")/../.."
. tools/scripts/install.sh
installed Xvfb:xvfb openbox wmctrl xdotool import:imagemagick dbus-run-session:dbus pdftotext:poppler-utils
installed xclip chromium
/usr/bin/python3 -c 'import gi; gi.require_version("Gtk", "3.0")' 2>/dev/null || packages python3-gi gir1.2-gtk-3.0
fc-list | grep -i 'liberation serif' >/dev/null || packages fonts-liberation
fc-list | grep -i 'noto sans' >/dev/null || packages fonts-noto-core
tesseract --list-langs 2>&1 | grep -x vie >/dev/null || packages tesseract-ocr tesseract-ocr-vie

scripts=$PWD/tools/scripts program=$PWD/bin/desktop pictures=$PWD/bin/desktop/pictures
officer='Nguyen Thi Thu' password='mot cau de nho'
patience=${PATIENCE:-120} # seconds that one step may take
rm -rf "$pictures"
mkdir -p "$pictures"
# This script's argument is the program of an earlier release, named after its commit. That release's window has to work
# with this node.
older=$PWD/bin/desktop/older source=$(mktemp -d)
git archive "$(basename "$1")" go.mod go.sum desktop/window | tar -x -C "$source"
CGO_ENABLED=1 tools/scripts/go.sh -C "$source" build -buildvcs=false -ldflags "-s -w" \
  -tags desktop,production,webkit2_41 -o "$older/vungxa-window" ./desktop/window
rm -r "$source"
cp --remove-destination "$1" "$older/vungxa-node"
export HOME XDG_DATA_HOME XDG_CONFIG_HOME XDG_CACHE_HOME LANG=C.UTF-8 OMP_THREAD_LIMIT=1
HOME=$(mktemp -d)
XDG_DATA_HOME=$HOME/data XDG_CONFIG_HOME=$HOME/config XDG_CACHE_HOME=$HOME/cache
office=$XDG_DATA_HOME/vungxa/office
cd "$HOME"
exec 3<>"$(mkdir at && mkfifo at/display && echo at/display)"
Xvfb -displayfd 3 -noreset -screen 0 1280x800x24 2>/dev/null &
screen=$!
trap 'kill $screen 2>/dev/null || true; wait; rm -rf "$HOME"' EXIT
read -r display <&3
export DISPLAY=:$display
openbox --startup "touch $HOME/at/desktop" >/dev/null 2>&1 &

# Her browser is a Chromium that prints to a file without asking. The real system isn't kept awake.
mkdir -p bin browser/Default printed
cat >browser/Default/Preferences <<END
{"savefile": {"default_directory": "$HOME/printed"}, "printing": {"print_preview_sticky_settings": {"appState":
"{\"version\":2,\"isHeaderFooterEnabled\":false,\
\"recentDestinations\":[{\"id\":\"Save as PDF\",\"origin\":\"local\",\"account\":\"\"}]}"}}}
END
cat >bin/xdg-open <<END
#!/bin/sh
exec chromium $([ "$(id -u)" != 0 ] || echo --no-sandbox) --user-data-dir="$HOME/browser" --kiosk-printing \\
  --no-first-run --disable-gpu --disable-background-networking --disable-component-update --disable-sync \\
  --password-store=basic --host-resolver-rules='MAP * ~NOTFOUND, EXCLUDE 127.0.0.1' "\$1"
END
printf '#!/bin/sh\nshift 3\nexec "$@"\n' >bin/systemd-inhibit
chmod +x bin/*
PATH=$HOME/bin:$PATH

failed() {
  picture failed
  cp at/says "$pictures/failed.txt"
  echo "failed: $*; see $pictures" >&2
  tail -n 5 at/says "$XDG_DATA_HOME/vungxa/log" >&2
  exit 1
}
until_true() {
  local end=$((SECONDS + patience))
  until "$@"; do [ $SECONDS -lt $end ] || failed "$*"; sleep 0.2; done
}

# The screen and the keyboard.
picture() { import -window root "$pictures/$1.png"; }
keys() { xdotool key --delay 80 "$@"; }
types() { xdotool type --delay 40 "$1"; }
to_front() { wmctrl -a "$1" 2>/dev/null; }
windows() { [ "$(wmctrl -l 2>/dev/null | wc -l)" = "$1" ]; }
shows_more_than() { [ "$(convert x:root -format %k info: 2>/dev/null || echo 0)" -gt "$1" ]; }
# still waits until the screen has stopped changing, but for a cursor.
still() {
  import -window root at/before.png
  for _ in $(seq 50); do
    sleep 0.5
    import -window root at/now.png
    [ "$(compare -metric AE at/before.png at/now.png null: 2>&1)" -gt 100 ] 2>/dev/null || return 0
    mv at/now.png at/before.png
  done
}
# Only consonants are compared, because tesseract confuses accents and vowels, and reads a as d or q.
consonants() { LC_ALL=C tr A-Z a-z | LC_ALL=C tr -cd 'bcghklmnprstvx\n'; }
# shows enlarges the picture differently each time, so that a misreading doesn't repeat itself.
sizes=(150 200 125 175 100) readings=0
shows() {
  import -window root -colorspace Gray -resize "${sizes[readings++ % ${#sizes[@]}]}%" -depth 8 at/read.pgm
  tesseract at/read.pgm - -l vie --psm 11 2>/dev/null | consonants >at/read
  grep -qF "$(consonants <<<"$1")" at/read
}
# sees WORDS [PICTURE] waits until one line of the screen has the words, and the screen is still.
sees() {
  until_true shows "$1"
  still
  [ $# = 1 ] || picture "$2"
}
# clicks WORDS clicks the first line that has the words.
place_of() {
  local size=${sizes[readings++ % ${#sizes[@]}]}
  import -window root -colorspace Gray -resize "$size%" -depth 8 at/read.pgm
  tesseract at/read.pgm - -l vie --psm 11 tsv 2>/dev/null |
    LC_ALL=C awk -F '\t' -v size="$size" -v words="$(consonants <<<"$1")" '
      $1 != 5 { line = ""; next }
      { line = line tolower($12); gsub(/[^bcghklmnprstvx]/, "", line) }
      !found && index(line, words) { found = 1; printf "%d %d", (2 * $7 + $9) * 50 / size, (2 * $8 + $10) * 50 / size }
      END { exit !found }' >at/place
}
clicks() {
  until_true place_of "$1"
  xdotool mousemove $(cat at/place) click 1
}
hides() { ! shows "$1" && ! shows "$1"; }
# menu_is compares how far to the right a word of the menu stands: 104 pixels at 100 %, and 135 at 130 %.
menu_is() { place_of 'Chứng thực' && [ "$(cut -d ' ' -f 1 at/place)" "$@" ]; }
is_zoomed() { menu_is -gt 119; }
is_normal_size() { menu_is -lt 119; }
drops() {
  /usr/bin/python3 "$scripts/drag-source.py" "$1" 2>>at/says &
  until_true to_front Files
  still
  xdotool mousemove 80 580 mousedown 1
  for x in 120 300 500 600 620 640; do xdotool mousemove $x 560 sleep 0.3; done
  [ $# = 1 ] || sees "$2"
  xdotool mouseup 1
  until_true windows 1
}
pastes() {
  xclip -selection clipboard -target "$1" >/dev/null 2>&1
  still
  keys ctrl+v
}

# The window and its node. The program runs under timeout and dbus-run-session, and writes down its own process id.
open_window() {
  local begun
  begun=$(date +%s%3N)
  timeout 1800 dbus-run-session -- \
    bash -c 'echo "$DBUS_SESSION_BUS_ADDRESS" >at/bus; echo $$ >at/pid; eval "exec $0"' \
    "${1:-${program@Q}/vungxa-window}" >at/says 2>&1 &
  window=$!
  until_true to_front 'Vùng Xa'
  until_true shows_more_than 150
  echo "first page after $(($(date +%s%3N) - begun)) ms"
}
start_again() {
  local status=0
  DBUS_SESSION_BUS_ADDRESS=$(cat at/bus) timeout "$patience" "$program/vungxa-window" "$@" 2>/dev/null || status=$?
  [ $status != 124 ] || failed "a second start leaves the work to the first"
}
ask_to_close() {
  wmctrl -c 'Vùng Xa'
  sees 'Dữ liệu vẫn mở khóa cho đến khi tắt máy' "$@"
}
close_window() {
  ask_to_close "$@"
  keys Return
  until_true windows 0
}
# quits COMMAND... expects the command to end the program and its node.
quits() {
  local node_id
  node_id=$(child vungxa-node)
  "$@"
  until_true ended "$(cat at/pid)"
  wait "$window" || failed "the program ends without an error"
  until_true ended "$node_id"
}
child() { pgrep -P "$(cat at/pid)" "$1"; }
ended() { [[ $(ps -o stat= -p "$1") != [^Z]* ]]; }
node() { "$program/vungxa-node" "$@" --dir "$office" --password-stdin <<<"$password" 2>>at/says; }
# pss adds up what processes have in memory for themselves, and their part of what they share.
pss() {
  for p; do cat "/proc/$p/smaps_rollup"; done | awk '/^Pss:/ { kib += $2 } END { print int(kib / 1024) " MiB" }'
}

# What the officer does more than once.
open_today() { xdotool mousemove 100 85 click 1; }
open_dossiers() { xdotool mousemove 100 114 click 1; }
print_dialog() {
  until_true windows 2
  to_front In
  sees 'Cài đặt giấy' "$@"
}
# paper FILE NAME MILLIMETRES PAGES WORDS waits for a PDF with the words, checks its size, and keeps it.
printed() { [[ $(pdftotext -raw "$1" - 2>/dev/null | tr '\n' ' ') = *$2* ]]; }
paper() {
  local has
  until_true printed "$1" "$5"
  mv "$1" "$pictures/$2.pdf"
  has=$(pdfinfo "$pictures/$2.pdf" |
    awk '/^Pages/ { n = $2 } /^Page size/ { printf "%.0fx%.0f %d", $3 * 25.4 / 72, $5 * 25.4 / 72, n }')
  [ "$has" = "$3 $4" ] || failed "$2 has the size and pages $has, not $3 $4"
}
print_to() {
  keys alt+i
  paper 'đầu ra.pdf' "$@"
  until_true windows 1
  still
}
print_in_browser() {
  paper 'printed/Vùng Xa.pdf' "$@"
  sees 'You can close this tab'
  wmctrl -c Chromium
  until_true windows 1
}
sign_in() {
  types "$officer"
  keys Tab
  types "$1"
  keys Return
}
# begin_reception WORDS PROCEDURE NAME starts on the page "Hôm nay".
begin_reception() {
  sees 'Cần làm'
  keys slash
  types "$1"
  sees "$2"
  keys Return
  sees 'Người nộp'
  types "$3"
  sees "$3"
}
save_reception() {
  keys ctrl+Return
  sees 'Chưa trả lời, có thể' # What is missing is pointed out once.
  keys ctrl+Return
}

until_true test -e at/desktop
open_window
sees 'Thiết lập máy này' 01-new
keys Tab Tab Down Tab # The office has no letter, and is a People's Committee.
types 'dong van tuyen quang'
sees 'Xã Đồng Văn'
keys Return Tab
types "$officer"
keys Tab Tab # past the post
types "$password"
keys Tab
types "$password"
keys Return
sees 'Hãy in hoặc chép' 02-sheet
keys Return
print_dialog
keys Tab Tab Down space # She chooses her printer only this once.
print_to 02-sheet 210x297 1 'Người giữ'
code=$(pdftotext -layout "$pictures/02-sheet.pdf" - | grep -oE '[0-9]{6}' | xargs) || failed "the sheet has a code"
keys Tab Return
sees 'Gõ lại mã từ tờ giấy'
types "$code"
keys ctrl+Return
sees 'Cần làm' 03-founded
grep -Eq '"protected": *true' "$office/node.json" || failed "the office is protected"
echo "ok: a protected office is founded on the first start, with the code from its printed sheet"

begin_reception 'khai sinh' 'đăng ký khai sinh' 'Tran Thi Mai'
picture 04-reception
save_reception
print_dialog 05-print
print_to 05-slip 148x210 1 'Tran Thi Mai'
echo "ok: a citizen is received, and has a slip on A5 from the remembered printer"

view=$(child vungxa-window)
echo "memory: window $(pss "$view" $(pgrep -P "$view" WebKit)), supervisor $(pss "$(cat at/pid)")," \
  "node $(pss "$(child vungxa-node)")"

start_again
windows 1 || failed "a second start shows the first window"
echo "ok: a second start shows the first window"

open_today
begin_reception 'khai tu' 'đăng ký khai tử' 'Le Van Ba'
kill -9 "$(child vungxa-node)"
sees 'Máy đang khóa' 06-crashed
! shows 'Le Van Ba' || failed "a locked machine hides the form"
types "$password"
keys Return
sees 'Le Van Ba' 07-typed
save_reception
print_dialog
keys Escape
until_true windows 1
sees 'Diễn biến' 08-saved
echo "ok: the node has crashed, and what she was typing is saved all the same"

scan='at/Trích lục 100%.pdf'
cp "$pictures/05-slip.pdf" "$scan"
drops "$scan" 'Thả để thêm vào hồ sơ này'
keys End
sees 'Trích lục' 09-dropped
cp "$pictures/02-sheet.pdf" at/ban-chup-them.pdf
printf 'file://%s\r\n' "$HOME/at/ban-chup-them.pdf" | pastes text/uri-list
sees 'ban-chup-th'
convert rose: png:- | pastes image/png
sees 'ảnh dán.png' 10-pasted
clicks 'Trích lục'
sees 'Hình con dấu hay chữ ký'
xdotool mousemove 300 270 click 1 # Tải về
until_true cmp -s "$scan" "${scan#at/}"
echo "ok: dropped and pasted files are attached, and a download has the same bytes"

keys F5
until_true hides 'Hình con dấu hay chữ ký'
sees 'Le Van Ba'
keys ctrl+plus ctrl+plus ctrl+plus
until_true is_zoomed
picture 11-zoomed
keys ctrl+0
until_true is_normal_size
echo "ok: the page reloads and zooms"

open_dossiers
sees 'Tran Thi Mai'
drops "$scan" # Nothing takes it here, and the page stays.
clicks 'Sổ theo năm'
clicks 'Sổ theo dõi hồ sơ'
keys Tab End # this year
sees 'lãnh đạo mới khóa sổ được'
clicks 'Sổ theo dõi hồ sơ'
keys Tab Tab Return
print_in_browser 12-book 297x210 2 'Tran Thi Mai'
printed "$pictures/12-book.pdf" 2/2 || failed "the book's pages are numbered"
echo "ok: the browser prints the book in landscape, with page numbers"

open_today
begin_reception 'khai sinh' 'đăng ký khai sinh' 'Hoang Van Chinh'
node_id=$(child vungxa-node)
close_window 13-closing
! ended "$node_id" || failed "the node goes on"
start_again
until_true windows 1
sees 'Mật khẩu' 14-reopened
! shows 'Máy đang khóa' || failed "the machine stays unlocked"
sign_in "$password"
sees 'Hoang Van Chinh' 15-draft
echo "ok: closing signs her out and keeps her draft, and the office goes on"

keys ctrl+plus
xdotool mousemove 700 500 keydown ctrl click --repeat 3 --delay 300 4 keyup ctrl
keys ctrl+minus
until_true grep -qx 130 data/vungxa/zoom
view=$(child vungxa-window)
web_view=$(pgrep -P "$view" WebKit)
kill -9 "$view"
for process in $view $web_view; do until_true ended "$process"; done
node backup --to at/backups >/dev/null || failed "the node makes a backup"
start_again
sees 'Mật khẩu' 15-killed
[ "$(child vungxa-node)" = "$node_id" ] || failed "the same node runs"
sign_in "$password"
sees 'Hoang Van Chinh'
until_true is_zoomed
clicks 'Hoang Van Chinh'
sees 'Người nộp'
save_reception
print_dialog
print_to 15-zoomed-slip 148x210 1 'Hoang Van Chinh'
echo "ok: a killed window ends her session but not the node, and the next one has her zoom"

kill -9 $(pgrep -P "$(child vungxa-window)" WebKitWeb)
sees 'Mật khẩu' 15-page-killed
sign_in "$password"
sees 'Cần làm'
echo "ok: a killed page ends her session too, and comes back by itself"

close_window
kill -9 "$node_id"
sees 'Máy đang khóa'
sign_in "$password"
sees 'Cần làm'
echo "ok: a closed window comes back when its node needs a password"

ask_to_close
quits keys Tab Tab Return # Khóa và thoát
node verify >at/verify || failed "the store is whole"
[ "$(node dump --collection dossiers | grep -cE 'Tran Thi Mai|Le Van Ba')" = 2 ] || failed "both receptions are stored"
find browser data config cache -type f -exec cat {} + | tr -d '\0' >at/left # Browsers also store UTF-16.
! grep -qaE "Tran Thi Mai|$password" at/left || failed "no name or password is left in a file"
echo "ok: locked and quit; both receptions are stored, and nothing readable is left"

open_window "$(sed -n 's/^Exec=//p' config/autostart/vungxa.desktop)"
sees 'Máy đang khóa' 16-locked
sign_in 'khong phai cau nay'
sees 'Mật khẩu này không mở được' 17-refused
wmctrl -c 'Vùng Xa'
sees 'Có nội dung chưa lưu' 17-typing # No draft keeps this form.
keys Return # Ở lại
still
keys ctrl+a
types "$password"
keys Return
sees 'Cần làm'
until_true is_zoomed
keys ctrl+0
until_true is_normal_size
open_dossiers
sees 'Tran Thi Mai'
start_again --quit
sees 'Le Van Ba' 18-dossiers
echo "ok: started as at sign-in, the office is locked, refuses a wrong password, and opens with the right one"

close_window
quits start_again --quit
open_window
sees 'Máy đang khóa'
sign_in "$password"
sees 'Cần làm'
quits kill -TERM "$(cat at/pid)"
echo "ok: an installer ends only a closed window, and signing out of the system ends an open one too"

# A script stands in for the node of a PC that is no longer the main machine. node/app/daemon tests the real one's
# lines.
mkdir other
mkfifo at/sent
cp "$program/vungxa-window" other
sed -i "s|$program|$HOME/other|" config/autostart/vungxa.desktop
cat >other/vungxa-node <<'END'
#!/bin/sh
echo '{"office":{"unsent":true}}'
timeout 600 cat at/sent
read -r _
END
chmod +x other/vungxa-node
open_window other/vungxa-window
until_true test ! -e config/autostart/vungxa.desktop
wmctrl -c 'Vùng Xa'
sees 'nhưng chưa rời máy này' 19-unsent
quits tee at/sent <<<'{"office":{"unsent":false}}' >/dev/null
echo "ok: another PC doesn't start at sign-in, warns of unsent saves, and quits once they are sent"

# That stand-in names no page, so the window stays on its starting screen.
starts_with() {
  open_window other/vungxa-window
  sees "$@"
  wmctrl -c 'Vùng Xa'
  quits tee at/sent <<<'{"office":{"unsent":false}}' >/dev/null
}
# switches_language BEFORE AFTER KEY... chooses the other language on the locked page, and closes the window.
switches_language() {
  open_window
  sees "$1"
  keys "${@:3}" space
  sees "$2"
  quits wmctrl -c 'Vùng Xa'
}
switches_language 'Máy đang khóa' 'This machine is locked' shift+Tab
starts_with "Opening this machine's data" 20-english
switches_language 'This machine is locked' 'Máy đang khóa' shift+Tab shift+Tab
LANG=en_US.UTF-8 starts_with 'Đang mở dữ liệu' 20-vietnamese
echo "ok: the starting screen has the language that she chose last, whatever the system's is"

# The PC has only what the last release's installer put there, and gets this release as an update.
newer=$program program=$older
signer() { "$newer/vungxa-node" update "$@" --key at/key --password-stdin <<<'mot cau that dai de ky' 2>>at/says; }
version=$("$newer/vungxa-node" version | cut -d ' ' -f 2)
runs_update() { [ "$("$(readlink "/proc/$(pgrep -P "$(child vungxa-node)")/exe")" version)" = "vungxa $version" ]; }
public_key=$(signer key)
signer sign --version "$version" --out at/release "linux/$(dpkg --print-architecture)=$newer/vungxa-node" >/dev/null
open_window
sees 'Máy đang khóa'
sign_in "$password"
begin_reception 'khai tu' 'đăng ký khai tử' 'Pham Thi Lan'
node update trust "$public_key" >/dev/null || failed "the key is trusted"
"$program/vungxa-node" update add at/release --dir "$office" >>at/says 2>&1 || failed "the release is added"
# Outside office hours the machine has begun by itself, and may not answer.
"$program/vungxa-node" update now --dir "$office" >>at/says 2>&1 || true
until_true runs_update 2>/dev/null
sees 'Mật khẩu' 21-updated
! shows 'Máy đang khóa' || failed "the machine stays unlocked"
types "$password"
keys Return
sees 'Pham Thi Lan' 21-updated-form
save_reception
print_dialog
print_to 21-updated-slip 148x210 1 'Pham Thi Lan'
echo "ok: the last release updates itself under its own window, and what she was typing is saved"

keys F5
sees 'Pham Thi Lan'
open_today
begin_reception 'khai tu' 'đăng ký khai tử' 'Ly Van Pao'
kill -9 "$(child vungxa-node)"
sees 'Máy đang khóa'
types "$password"
keys Return
sees 'Ly Van Pao'
runs_update || failed "the update runs again"
save_reception
print_dialog
print_to 21-older-slip 148x210 1 'Ly Van Pao'
drops "$scan" 'Thả để thêm vào hồ sơ này'
keys End
sees 'Trích lục' 21-older
open_today
begin_reception 'khai sinh' 'đăng ký khai sinh' 'Vang Thi Sinh'
close_window
start_again
sees 'Mật khẩu'
! shows 'Máy đang khóa' || failed "the machine stays unlocked"
sign_in "$password"
sees 'Vang Thi Sinh'
ask_to_close
quits keys Tab Tab Return
echo "ok: the last release's window runs and restarts this node, prints, attaches, keeps a draft, and is brought back"

program=$newer
open_window
sees 'Máy đang khóa'
sign_in "$password"
sees 'Cần làm'
node_id=$(child vungxa-node)
close_window
kill $screen
until_true ended "$node_id"
[ ! -e "$office/control.json" ] || failed "the node has closed its store" # A node that is killed leaves it behind.
echo "ok: signing out of a desktop that sends no signal stops the node too"
