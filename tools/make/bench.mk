# Measurements. Run them on an idle machine; docs/benchmarks.md has their results.

COMMUNES ?= 168
ROWS ?= 100000

.PHONY: bench budgets bench-sync bench-peers bench-peers-sync bench-members province-year long-list fleet roadmap
.PHONY: comeback bench-links bench-start bench-households bench-jobs phone

bench: build ## measure this machine: the Go benchmarks, a save, a figure, a start
	@go test $(ALL_TIERS) -run '^$$' -bench . -benchmem \
	  $$(git grep -lE '^func Benchmark' -- '*_test.go' | xargs -n 1 dirname | sort -u | sed 's|^|./|')
	@for what in save kpi start; do ./bin/vungxa bench $$what; done

bench-start: build $(LATEST) ## compare a start's processor time and memory with those of the latest release
	@go test ./node/app/bench -vet=off -run '^$$' -bench Start -benchtime 7x \
	  -programs '$(abspath $(LATEST)),$(CURDIR)/bin/vungxa'

STORES ?= bin/budgets
budgets: build ## measure every budget (or the part ONLY), and rewrite their table; keeps 3 GB in STORES; needs root
	@bash -c '. $(SCRIPTS)/install.sh && installed sqlite3 strace rsync'
	@go test -tags integration,ondemand -count=1 -vet=off -timeout 0 -v \
	  -run '^TestBudgets$$/$(ONLY)' ./node/testkit/systemtest -budgets '$(abspath $(STORES))'

JOB_SIZES := 2000,20000
bench-jobs: build ## time each job of the manual (or those that match ONLY) with SIZES records (2000,20000); SEED repeats a run
	@go test -tags integration,ondemand -count=1 -vet=off -timeout 0 -v -run '^TestJobs$$' ./node/testkit/systemtest \
	  -jobs.sizes '$(or $(SIZES),$(JOB_SIZES))' -jobs.only '$(ONLY)' -seed $(if $(filter file,$(origin SEED)),$$(date +%s),$(SEED))

bench-sync: build ## measure a sync on LAN, 2G, satellite and the traces UP and DOWN; needs root and 45 minutes
	@./bin/vungxa bench sync $(if $(UP),--up $(UP) --down $(DOWN))

WITH ?= tcp,rsync,syncthing
bench-links: ## time files and records beside rsync and Syncthing on every link, or on ONLY; needs root and 30 minutes
	@bash -c '. $(SCRIPTS)/install.sh && installed rsync syncthing'
	@go test -tags integration,ondemand -count=1 -vet=off -timeout 0 -v -run '^TestLinks$$/$(ONLY)' ./node/testkit/systemtest \
	  -links-with '$(WITH)' -links-office '$(abspath $(OFFICE_PROGRAM))' -links-province '$(abspath $(PROVINCE_PROGRAM))'

# The peers have a module and a package.json of their own, so that nothing of them is in the product.
PEERS := tools/benchpeers
RECORDS ?= 1000000
bench-peers: ## compare store (RECORDS), encoding and sync with bbolt, SQLite, Automerge, Yjs, Loro and PouchDB
	@cd $(PEERS) && GOWORK=off go run ./cmd/storepeers -records $(RECORDS)
	@cd $(PEERS)/edits && npm ci --omit=dev --prefer-offline --no-audit --no-fund --silent
	@mkdir -p bin && go test -count=1 -run '^TestEditsForPeers$$' ./crdt/wire -edits "$$PWD/bin/edits.json" && node $(PEERS)/edits/edits.mjs bin/edits.json
	@$(MAKE) --no-print-directory bench-peers-sync

RUNS ?= 20
bench-peers-sync: quick-build ## compare only the sync, with p50 and p90 of RUNS runs; needs root and 15 minutes
	@cd $(PEERS)/sync && npm ci --omit=dev --prefer-offline --no-audit --no-fund --silent
	@go test -tags integration,ondemand -count=1 -vet=off -timeout 0 -v -run '^TestSyncBesidePeers$$' ./node/app/bench \
	  -peers.program '$(CURDIR)/bin/vungxa' -peers.runs $(RUNS)

SAVES ?= 500
BACKLOG ?= 2000
bench-members: build ## what a save costs a province of COMMUNES (168), beside SQLite and etcd: SAVES (500) singly, a BACKLOG (2000), 3 members
	@bash -c '. $(SCRIPTS)/install.sh && installed etcd:etcd-server && installed sqlite3:sqlite3 && installed strace:strace'
	@go run ./tools/cmd/benchintake -program bin/vungxa -saves $(SAVES) -backlog $(BACKLOG) -offices $(COMMUNES)

PROVINCE_SIZES := 100000,1000000
province-year: build ## fill a province of 168 communes to SIZES records (100000,1000000), and measure it and the centre; DOCS=docs renews the sizing table; needs 8 GB in TMPDIR
	@go run ./tools/cmd/benchyear -records $(or $(SIZES),$(PROVINCE_SIZES)) -docs "$(DOCS)"

bench-households: ## import a generated commune of 3,000 households and sync it; needs root
	@go test -tags integration,ondemand -count=1 -timeout 0 -v -run '^TestImportOfACommune$$' ./node/testkit/systemtest

long-list: build ## import ROWS rows (100000), killed once; export them and import them again: time and memory
	@sh $(SCRIPTS)/long-list.sh bin/vungxa $(ROWS)

fleet: build ## a province of 120 communes in a browser, how fast its page is, and how well silences are explained
	@go test -count=1 -v -run '^TestSilencesAreExplainedRightly$$' -bench Offices -benchtime 100x ./node/server/monitor -provinces 50
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/fleet.mjs

phone: build ## the bytes and seconds that a hamlet's phone needs at 40 kbit/s, in a browser
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/phone-speed.mjs

roadmap: build ## 60 communes get a good release, a bad one and a phase: who is reached by day, and the page in a browser
	@$(SCRIPTS)/in-memory.sh go test -tags ondemand -count=1 -timeout 30m -v -run '^TestRoadmapsStory$$' ./node/app/demo
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/roadmap.mjs

comeback: ## COMMUNES (168) offices of 300 saves each come back within a minute; needs 10 GB of memory
	@go test -tags integration,ondemand -count=1 -timeout 0 \
	  -run '^TestComeback$$' -v ./node/testkit/systemtest -comeback $(COMMUNES) | grep -vE '(RUN|NAME|PASS:) +TestComeback/'
