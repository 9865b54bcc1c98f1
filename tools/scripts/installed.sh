#!/usr/bin/env bash
# Installs the program of this commit as `go install` does from a git URL, here that of
# this checkout, and asks it for its page: no npm has run, and no dist/ is there.
set -euo pipefail
cd "$(dirname "$0")/../.."
module=$(go list -m)
dir=$(mktemp -d)
trap 'exec 3>&-; wait; chmod -R u+w "$dir"; rm -rf "$dir"' EXIT

# The module comes from git alone; what it needs comes from where it always does.
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=url.file://$PWD.insteadOf GIT_CONFIG_VALUE_0=https://$module
(cd "$dir" && GOPRIVATE=$module GOBIN=$dir GOFLAGS=-trimpath go install "$module/node/cmd/vungxa@$(git -C "$OLDPWD" rev-parse HEAD)")
"$dir/vungxa" version | grep -Fx "vungxa $(VERSION= tools/scripts/version.sh)"

# It lacks the patches, so it must refuse real data and name the way.
if said=$("$dir/vungxa" new --lang en --commune 01290 --officer Hoa --dir "$dir/real" 2>&1 </dev/null); then
  echo "a program without the patches has founded a real office" >&2
  exit 1
fi
grep -F 'make install' <<<"$said"

mkfifo "$dir/in"
"$dir/vungxa" run --practice --json --until-eof --dir "$dir/office" <"$dir/in" >"$dir/says" &
exec 3>"$dir/in"
until [ -s "$dir/says" ]; do kill -0 $! && sleep 0.1; done
page=$(sed -n 's/.*"setup":"\([^"#]*\).*/\1/p' "$dir/says")
scripts=$(curl -fsS "$page" | grep -oP 'src="\K[^"]*\.js(?=")')
for script in $scripts; do
  curl -fsS -o "$dir/script" "${page%/}$script"
  [ -s "$dir/script" ]
  echo "the page's script $script: $(wc -c <"$dir/script") bytes"
done
