#!/usr/bin/env bash
# Names the functions that no program reaches on any system for which they are compiled (docs/tests.md#dead-code):
#
#   tools/scripts/deadcode.sh bin/deadcode
set -euo pipefail
cd "$(dirname "$0")"
tools=$(basename "$(dirname "$PWD")") # The developers' tools are in the same top folder as this script.
cd ../..
deadcode=$1
export CGO_ENABLED=0

# survey SYSTEM TAGS prints a line "file PATH" for each file of the programs, and "dead FINDING" for each dead function.
survey() {
  local programs
  programs=$(GOOS=$1 go list -tags "$2" -f '{{if eq .Name "main"}}{{.ImportPath}}{{end}}' ./...)
  mapfile -t programs <<<"$programs"
  GOOS=$1 go list -tags "$2" -deps -f '{{range .GoFiles}}file {{$.Dir}}/{{.}}{{"\n"}}{{end}}' "${programs[@]}"
  GOOS=$1 "$deadcode" -tags "$2" "${programs[@]}" | sed 's/^/dead /'
}

{
  survey linux ""
  survey windows desktop,production
} | awk -v root="$PWD/" -v exempt="^$tools/|(^|/)(test[a-z]*|[a-z]*test)/" '
  { kind = $1; line = substr($0, 6); if (index(line, root) == 1) line = substr(line, length(root) + 1) }
  kind == "file" { systems[line]++ }
  kind == "dead" { dead[line]++ }
  END {
    for (finding in dead) {
      split(finding, place, ":")
      if (dead[finding] >= systems[place[1]] && place[1] !~ exempt) { print finding | "sort"; found = 1 }
    }
    exit found
  }'
