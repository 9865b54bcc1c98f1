#!/usr/bin/env bash
# Prints the part of GOFLAGS that makes the program about 5 MB smaller: compiler-flags.sh [FURTHER TAG]
#
# With the tag tinygo, libp2p's secp256k1 computes without its table of 0.7 MB. No node has a key of that kind. The tag
# also wraps the commands' help at 80 columns, as on Windows, and cross.sh checks that it changes nothing else.
# HTTP/2 would take 0.5 MB. The node doesn't serve it, and calls other servers by HTTP/1.1.
printf -- '-tags=tinygo,nethttpomithttp2%s ' "${1:+,$1}"

# Inlining is off where speed hardly matters, and stays on for saving, syncing, searching and suggesting. The last
# pattern that matches a package counts. Long type arguments in the names of generic functions are replaced by a hash.
own=github.com/vungxa/vungxa
short=-d=maxshapelen=64
inlined() { printf -- "'-gcflags=%s=$short' " "$@"; }
plain() { printf -- "'-gcflags=%s=-l $short' " "$@"; }
plain all
inlined std
plain net/... text/... html/... go/... debug/... archive/... mime/... database/... encoding/{gob,asn1} crypto/{tls,x509}
inlined $own/{crdt,kpi,internal}/... $own/sync/{identity,reconcile,replica,hub} \
  $own/node/{store,engine,ledger,schema,internal/base/collation} $own/node/{views,infer}/... \
  github.com/{dgraph-io,klauspost,cespare,fxamacker,flynn}/... golang.org/x/{crypto,text,sys}/... lukechampine.com/...
