#!/usr/bin/env bash
# Opens the officer's window on a screen in memory, and works in it by keyboard as she would. She founds a protected
# office, prints its recovery sheet, receives a citizen, prints the slip, loses the node in the middle of a form, closes
# the window, and unlocks the office again. Pictures of each step are put in bin/desktop/pictures: look at them.
#
# Each step waits until its words can be read on the screen, so a slow machine only takes longer.
set -euo pipefail
cd "$(dirname "$0")/../.."
. deploy/workshop/install.sh
installed Xvfb:xvfb openbox wmctrl xdotool import:imagemagick dbus-run-session:dbus pdftotext:poppler-utils
fc-list | grep -i 'noto sans' >/dev/null || packages fonts-noto-core
tesseract --list-langs 2>&1 | grep -x vie >/dev/null || packages tesseract-ocr tesseract-ocr-vie

program=$PWD/bin/desktop pictures=$PWD/bin/desktop/pictures
officer='Nguyen Thi Thu' password='mot cau de nho'
patience=${PATIENCE:-120} # seconds that one step may take
rm -rf "$pictures"
mkdir -p "$pictures"
export HOME XDG_DATA_HOME LANG=C.UTF-8
HOME=$(mktemp -d)
XDG_DATA_HOME=$HOME/data
office=$XDG_DATA_HOME/vungxa/office
cd "$HOME"
exec 3<>"$(mkdir at && mkfifo at/display && echo at/display)"
Xvfb -displayfd 3 -screen 0 1280x800x24 2>/dev/null &
screen=$!
trap 'kill $screen; wait; rm -rf "$HOME"' EXIT
read -r display <&3
export DISPLAY=:$display
openbox >/dev/null 2>&1 &

failed() {
  picture failed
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
  OMP_THREAD_LIMIT=1 tesseract at/read.pgm - -l vie --psm 11 2>/dev/null | consonants >at/read
  grep -qF "$(consonants <<<"$1")" at/read
}
# sees WORDS [PICTURE] waits until one line of the screen has the words, and the screen is still.
sees() {
  until_true shows "$1"
  still
  [ $# = 1 ] || picture "$2"
}

# The window and its node. The window runs under timeout and dbus-run-session, and writes down its own process id.
open_window() {
  local begun
  begun=$(date +%s%3N)
  timeout 1200 dbus-run-session -- bash -c 'echo "$DBUS_SESSION_BUS_ADDRESS" >at/bus; echo $$ >at/pid; exec "$0"' \
    "$program/vungxa-window" >at/says 2>&1 &
  window=$!
  until_true to_front 'Vùng Xa'
  until_true shows_more_than 150
  echo "first page after $(($(date +%s%3N) - begun)) ms"
}
close_window() {
  local node_id
  node_id=$(child vungxa-node)
  wmctrl -c 'Vùng Xa'
  until_true windows 0
  wait "$window" || failed "the window closes"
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
print_dialog() {
  until_true windows 2
  to_front In
  sees 'Cài đặt giấy' "$@"
}
# print_to FILE WORDS answers the print dialog, and waits for a PDF with the words.
printed() { [[ $(pdftotext 'đầu ra.pdf' - 2>/dev/null) = *$1* ]]; }
print_to() {
  keys Tab Tab Down space alt+i
  until_true printed "$2"
  mv 'đầu ra.pdf' "$1"
  until_true windows 1
  still
}
# begin_reception WORDS PROCEDURE NAME starts on the page "Hôm nay".
begin_reception() {
  sees 'Cần làm trước'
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
  sees 'Nếu lưu bây giờ' # What is missing is pointed out once.
  keys ctrl+Return
}

open_window
sees 'Thiết lập máy này' 01-new
keys Tab Tab # The office has no letter.
types 'dong van tuyen quang'
sees 'Xã Đồng Văn'
keys Return Tab
types "$officer"
keys Tab
types "$password"
keys Tab
types "$password"
keys Return
sees 'Hãy in hoặc chép' 02-sheet
keys Return
print_dialog
print_to "$pictures/02-sheet.pdf" 'Người giữ'
code=$(pdftotext -layout "$pictures/02-sheet.pdf" - | grep -oE '[0-9]{6}' | xargs) || failed "the sheet has a code"
keys Tab Return
sees 'Gõ lại mã từ tờ giấy'
types "$code"
keys ctrl+Return
sees 'Cần làm trước' 03-founded
grep -Eq '"protected": *true' "$office/node.json" || failed "the office is protected"
echo "ok: a protected office is founded on the first start, with the code from its printed sheet"

begin_reception 'khai sinh' 'đăng ký khai sinh' 'Tran Thi Mai'
picture 04-reception
save_reception
print_dialog 05-print
print_to "$pictures/05-slip.pdf" 'Tran Thi Mai'
echo "ok: a citizen is received, and has a slip"

echo "memory: window $(pss "$(cat at/pid)" $(child WebKit)), node $(pss "$(child vungxa-node)")"

second=0
DBUS_SESSION_BUS_ADDRESS=$(cat at/bus) timeout $patience "$program/vungxa-window" 2>/dev/null || second=$?
[ $second != 124 ] && windows 1 || failed "a second start shows the first window"
echo "ok: a second start shows the first window"

xdotool mousemove 100 104 click 1 # Hôm nay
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
sees 'Diễn biến của hồ sơ' 08-saved
echo "ok: the node has crashed, and what she was typing is saved all the same"

close_window
node verify >at/verify || failed "the store is whole"
[ "$(node dump --collection dossiers | grep -cE 'Tran Thi Mai|Le Van Ba')" = 2 ] || failed "both receptions are stored"
echo "ok: closed; both receptions are stored"

open_window
sees 'Máy đang khóa' 09-locked
types "$officer"
keys Tab
types 'khong phai cau nay'
keys Return
sees 'Mật khẩu này không mở được' 10-refused
keys ctrl+a
types "$password"
keys Return
sees 'Cần làm trước'
xdotool mousemove 100 142 click 1 # Hồ sơ
sees 'Tran Thi Mai'
sees 'Le Van Ba' 11-dossiers
close_window
echo "ok: opened again, the office is locked, refuses a wrong password, and shows both dossiers after the right one"
