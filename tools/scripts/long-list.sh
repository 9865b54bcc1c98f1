#!/bin/sh
# Takes a long list in, with a kill on the way, out in both formats, and in again. Fails unless
# every row is there once and comes back unchanged. Linux only.
# Usage: long-list.sh PROGRAM ROWS
set -eu
program=$1 rows=$2 work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

start() {
	"$program" --lang en "$@" --dir "$work/node" --collection dossiers >"$work/said" 2>&1 &
	pid=$!
}

# measure prints what a command took. Its own memory leaves out the store's mapped files.
measure() {
	title=$1 most=0 ticks=0 begun=$(date +%s)
	shift
	start "$@"
	while now=$(awk '/^RssAnon/ { print $2 }' "/proc/$pid/status" 2>/dev/null) && [ -n "$now" ]; do
		most=$((now > most ? now : most))
		ticks=$(awk '{ print $14 + $15 }' "/proc/$pid/stat" 2>/dev/null || echo "$ticks")
		sleep 0.2
	done
	wait "$pid" || { cat "$work/said"; exit 1; }
	echo "$title: $(($(date +%s) - begun)) s, $((ticks / 100)) s of processor, $((most / 1024)) MiB$(grep '^  new' "$work/said" || true)"
}

echo 'only for this measurement' | "$program" new --practice --dir "$work/node" --commune 03646 --officer 'Lê Thử' --password-stdin >/dev/null
awk -v rows="$rows" 'BEGIN {
	print "Mã hồ sơ;Thủ tục;Họ và tên;CCCD;Địa chỉ;Ngày nhận;Trạng thái"
	for (i = 1; i <= rows; i++) printf "T-%d;Đăng ký khai sinh;Nguyễn Văn Thử;0240%08d;Thôn %d;%d/%d/2025 8:%02d;Đang xử lý\n", i, i, i % 20, i % 28 + 1, i % 12 + 1, i % 60
}' >"$work/list.csv"

start import "$work/list.csv"
until grep -qs " of .* rows" "$work/said" || ! kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
kill -9 "$pid" 2>/dev/null || echo "the import ended before it could be killed"
wait "$pid" 2>/dev/null || true
measure "import after a kill" import "$work/list.csv"
for format in xlsx csv; do
	measure "export to $format" export --where TrangThaiHoSo=4 "$work/out.$format"
	measure "try that $format" import --dry-run "$work/out.$format"
	grep -q "new 0, changed 0, unchanged $rows\$" "$work/said"
done
