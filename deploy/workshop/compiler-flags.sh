#!/usr/bin/env bash
# Prints the part of GOFLAGS that makes the program about 5 MB smaller: compiler-flags.sh [--by-folder | FURTHER TAG]
#
# --by-folder gives every package the same flags, so Go's cache is shared, but names packages by their folders. The go
# tool compiles a pattern of import paths again for each package that each test imports, which takes over a minute for
# all tests. A shipped program must name import paths, because it records its flags.
by_folder=
if [ "${1:-}" = --by-folder ]; then
  by_folder=1
  shift
  { read -r goroot && read -r modules && read -r gomod; } < <(go env GOROOT GOMODCACHE GOMOD 2>/dev/null)
fi

# With the tag tinygo, libp2p's secp256k1 computes without its table of 0.7 MB. No node has a key of that kind. The tag
# also wraps the commands' help at 80 columns, as on Windows, and cross.sh checks that it changes nothing else.
# HTTP/2 would take 0.5 MB. The node doesn't serve it, and calls other servers by HTTP/1.1.
printf -- '-tags=tinygo,nethttpomithttp2%s ' "${1:+,$1}"

own=github.com/vungxa/vungxa
# Go takes only relative folders as patterns. This one leads to the root from wherever a test runs the go tool.
root=$(printf '../%.0s' {1..24})

# flags FLAGS PATTERN...
flags() {
  local pattern
  for pattern in "${@:2}"; do
    [ -z "$by_folder" ] || case $pattern in
      all | std) ;;
      $own/*) pattern=$root${gomod%/*}${pattern#"$own"} ;;
      *.com/* | *.org/*) pattern=$root$modules/$pattern ;;
      *) pattern=$root$goroot/src/$pattern ;;
    esac
    printf -- "'-gcflags=%s=%s' " "$pattern" "$1"
  done
}

# Inlining is off where speed hardly matters, and stays on for saving, syncing, searching and suggesting. The last
# pattern that matches a package counts. Long type arguments in the names of generic functions are replaced by a hash.
# Neither the program nor a test is linked with DWARF, so making it would only slow down the compiler and the linker.
common="-d=maxshapelen=64 -dwarf=false"
inlined() { flags "$common" "$@"; }
plain() { flags "-l $common" "$@"; }
plain all
inlined std
plain net/... text/... html/... go/... debug/... archive/... mime/... database/... encoding/{gob,asn1} crypto/{tls,x509}
inlined $own/{crdt,kpi,internal}/... $own/sync/{identity,reconcile,replica,hub} \
  $own/node/{store,engine,ledger,schema,internal/base/collation} $own/node/{views,infer}/... \
  github.com/{dgraph-io,klauspost,cespare,fxamacker,flynn}/... golang.org/x/{crypto,text,sys}... lukechampine.com/...
