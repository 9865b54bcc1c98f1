#!/usr/bin/env bash
# Prints the compiler's flags that turn inlining off where speed hardly matters, which makes the program 3 MB smaller.
# It stays on for saving, syncing, searching, importing and suggesting. The last pattern that matches a package counts.
own=github.com/vungxa/vungxa
printf -- '-gcflags=%s=-l ' github.com/... go.opentelemetry.io/... go.etcd.io/... google.golang.org/... \
  net/http/... text/... html/... go/... debug/... crypto/tls crypto/x509
printf -- '-gcflags=%s= ' $own/{crdt,kpi,sync,internal}/... \
  $own/node/{store,engine,ledger,views,schema,imports,sheet,infer,internal/collation}/... \
  github.com/{dgraph-io,klauspost,cespare,fxamacker,flynn}/...
