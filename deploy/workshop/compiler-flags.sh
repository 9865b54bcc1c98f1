#!/usr/bin/env bash
# Prints the part of GOFLAGS that makes the program about 4 MB smaller.
#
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
