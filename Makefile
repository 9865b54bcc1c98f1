# The workshop of Vùng Xa. `make` lists what can be made here.
#
#   bin/       what is built (ignored)
#   bin/test/  what `make test` measured: a time for each step, counts, skips
#   var/       the data of `make run` (ignored)

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
ifndef TOGETHER
.NOTPARALLEL:
endif
.DEFAULT_GOAL := help

UI := desktop/frontend
MAIN := ./node/cmd/vungxa
WORKSHOP := deploy/workshop
VERSION := $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
# Without paths in what is compiled, a fresh clone finds it in Go's cache. Tests are compiled as the program is.
export BASE_GOFLAGS := $(shell go env GOFLAGS 2>/dev/null) -trimpath
export GOFLAGS := $(BASE_GOFLAGS)
# With one configuration, vet, staticcheck, the tests and the build share what Go has compiled.
# Only the race detector and the desktop window need cgo, and they ask for it.
export CGO_ENABLED := 0

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' $(firstword $(MAKEFILE_LIST))

# ---- build and run

.PHONY: tools run build page models clean
tools:
	@sh $(WORKSHOP)/check-tools.sh

run: tools build ## build everything and start the demo, which prints one link to its roles and its tour
	@$(WORKSHOP)/foreground.sh ./bin/vungxa demo --tour --dir ./var

build: $(UI)/dist/index.html ## build the UI and the binary, bin/vungxa
	@echo "Building bin/vungxa..."
	@$(WORKSHOP)/program.sh bin/vungxa $(VERSION)

.PHONY: build-windows
build-windows: $(UI)/dist/index.html ## build the UI and the node for Windows, bin/vungxa.exe, as an update carries it
	@echo "Building bin/vungxa.exe..."
	@GOOS=windows GOARCH=amd64 $(WORKSHOP)/program.sh bin/vungxa.exe $(VERSION)

# npm ci empties node_modules first, so the stamp inside says which lock file it holds.
$(UI)/node_modules/.stamp: $(UI)/package-lock.json
	@echo "Installing what the page is built with..."
	@cd $(UI) && npm ci --prefer-offline --no-audit --no-fund
	@touch $@

# Folders are listed beside files, so that a removed file counts as a change.
UI_SOURCES := $(shell find $(UI)/src $(UI)/public deploy/papers docs node/procedures/data/english.json 2>/dev/null) $(wildcard $(UI)/*.json $(UI)/*.ts $(UI)/*.html)

$(UI)/dist/index.html: $(UI)/node_modules/.stamp $(UI_SOURCES)
	@echo "Building the page..."
	@cd $(UI) && npm run --silent build -- --logLevel error
	@touch $@ $(UI)/dist/.gitkeep

page: build ## renew the built page that the repository keeps for `go install`
	@go run ./$(UI)/cmd/keeppage $(UI)

models: ## train the on-device models again from CORPUS=DIR, bit for bit (ONLY=TASK: one of them)
	@go run ./node/cmd/makemodels "$(CORPUS)" node/infer/models $(ONLY)

clean: ## remove what was built, not var/ (that is data)
	@rm -rf bin $(UI)/node_modules
	@find $(UI)/dist -mindepth 1 ! -name .gitkeep -delete

# ---- tests: each step is a target of its own; quick ones first

SHORT_STEPS := format tidy ui-install ui-check vet ui-build api
# Two of these run at once, because neither of the first two fills two cores.
LONG_STEPS := story ui-test unit
SLOW_STEPS := staticcheck compat scenes system campaigns race cross windows
.PHONY: test test-slow test-all fresh unit-tools $(SHORT_STEPS) $(LONG_STEPS) $(SLOW_STEPS)

test test-slow: export WHOLE := 1
test: tools fresh $(SHORT_STEPS) unit-tools ## run the checks for every change, in under 10 minutes
	@printf '\nRunning two at a time, for some minutes: $(LONG_STEPS). Each reports when it has ended.\n'
	@GOFLAGS="$$BASE_GOFLAGS" $(MAKE) --no-print-directory --jobs=2 --output-sync=target \
	  --assume-old=build --assume-old=unit-tools TOGETHER=1 WHOLE= $(LONG_STEPS) || $(WORKSHOP)/step.sh --failed
	@$(WORKSHOP)/step.sh --sum

# Make runs `fresh` only once, so after `test` this summary covers the steps of both.
test-slow: tools fresh $(SLOW_STEPS) ## run the slower checks: staticcheck, compatibility, scenes, whole nodes, campaigns, races, cross builds
	@$(WORKSHOP)/step.sh --sum

test-all: test test-slow ## run both

fresh:
	@rm -rf bin/test

# step NAME,COMMAND: COMMAND has no single quotes.
step = @$(WORKSHOP)/step.sh $(1) bash -euo pipefail -c '$(2)'
# Compiler and tests spend much of their time collecting garbage unless they get room.
gotest = env GOGC=400 GOMEMLIMIT=1500MiB go test -json -vet=off -count=1 -timeout 20m

bin/testsum: $(wildcard deploy/cmd/testsum/*.go)
	@go build -o $@ ./deploy/cmd/testsum

format: ## gofmt has nothing to say
	$(call step,format,$(WORKSHOP)/format.sh)

tidy: bin/testsum ## the rules of the house: layers, purity, comments, names
	$(call step,tidy,$(gotest) ./deploy/... | bin/testsum -o bin/test/tidy)

vet: ## go vet
	$(call step,vet,go vet ./...)

staticcheck: ## staticcheck, in the version that go.mod pins
	$(call step,staticcheck,go tool staticcheck ./...)

PACKAGES := $$(go list ./... | grep -v /deploy/)
# A campaign repeats many random histories, kills or damaged files.
CAMPAIGNS := Test(Histories|AllHistoriesOfFour|Killed[A-Za-z]+|PowerCuts|FlippedBits|SpoiledFiles|ManyRecords)
# The packages whose tests start whole nodes.
SYSTEM := node/daemon node/systemtest
NOT_SYSTEM := grep -v $(SYSTEM:%=-e /%$$)
# Many tests wait for timers or sockets, so more packages than cores run at once.
JOBS := -p $$(($$(getconf _NPROCESSORS_ONLN) + 1))

unit-tools:
	@bash -c ". $(WORKSHOP)/install.sh; installed sqlite3 swtpm" || true # without them, the tests that need them are skipped
	@bash -c ". $(WORKSHOP)/install.sh; tesseract --list-langs 2>&1 | grep -qx vie || packages tesseract-ocr tesseract-ocr-vie" || true # without it, reading scans is skipped

unit: bin/testsum unit-tools ## the Go tests, except for `system`, `campaigns` and the Go names of `compat`
	$(call step,unit,$(WORKSHOP)/in-memory.sh $(gotest) $(JOBS) -skip "^($(CAMPAIGNS)|TestReleasedGoNames)$$" \
	  $$(go list ./... | grep -v /deploy/ | $(NOT_SYSTEM)) | bin/testsum -o bin/test/unit)

system: bin/testsum ## the Go tests that start whole nodes, kill them, fill their disks and cut their power
	$(call step,system,$(WORKSHOP)/in-memory.sh $(gotest) -p 1 $(SYSTEM:%=./%) | bin/testsum -o bin/test/system)

campaigns: bin/testsum ## the campaigns of the other packages, in their short forms
	$(call step,campaigns,$(WORKSHOP)/in-memory.sh $(gotest) $(JOBS) -run "^$(CAMPAIGNS)$$" \
	  $$(grep -rlE --include=*_test.go "^func $(CAMPAIGNS)\b" ./crdt ./firmware ./kpi ./node ./sync | \
	     xargs dirname | sort -u | $(NOT_SYSTEM)) | bin/testsum -o bin/test/campaigns)

race: bin/testsum ## the Go tests in which goroutines meet, with the race detector
	$(call step,race,CGO_ENABLED=1 $(WORKSHOP)/in-memory.sh $(gotest) -race $$($(WORKSHOP)/race.sh) | bin/testsum -o bin/test/race)

cross: ## build for every kind of machine, and weigh the binaries
	$(call step,cross,$(WORKSHOP)/cross.sh $(MAIN))

windows: ## everything that doesn't say linux builds for Windows
	$(call step,windows,GOOS=windows GOARCH=amd64 $(WORKSHOP)/go.sh build ./...)

ui-install: ## install what the UI is built with, as its lock file says
	$(call step,ui-install,$(MAKE) --no-print-directory $(UI)/node_modules/.stamp)

ui-check: $(UI)/node_modules/.stamp ## check the format and types of the UI and lint it, if anything of it has changed
	$(call step,ui-check,$(MAKE) --no-print-directory $(UI)/node_modules/.checked)

$(UI)/node_modules/.checked: $(UI)/node_modules/.stamp $(UI_SOURCES) $(wildcard $(UI)/.ox*rc.json $(UI)/e2e/* $(UI)/e2e/scenes/*)
	@cd $(UI) && npm run --silent format:check && npm run --silent lint
	@touch $@

ui-test: $(UI)/node_modules/.stamp bin/testsum ## unit tests of the UI
	$(call step,ui-test,$(WORKSHOP)/ui-test.sh)

ui-build: $(UI)/node_modules/.stamp ## build the UI and the binary that carries it
	$(call step,ui-build,$(MAKE) --no-print-directory build)

api: build ## the UI's types are those of the node's API
	$(call step,api,$(WORKSHOP)/check-api.sh)

story: build bin/testsum ## the whole loop in a real browser
	$(call step,story,$(WORKSHOP)/story.sh)

SCENES ?= all
scenes: build bin/testsum ## each feature's scenes in a real browser, or only those of SCENES
	$(call step,scenes,SCENES=$(SCENES) $(WORKSHOP)/story.sh scenes)

# ---- beyond `make test-all`

.PHONY: release-check
CHECKS_ONLY ?= installed packages-test desktop-test windows-test powercut fat updates members one-port postgres image-test office-files \
  centre monitoring object-store open-data stock-templates
release-check: ## run what needs root, qemu, Wine or a server (or only CHECKS_ONLY), and print a line for each
	@$(WORKSHOP)/release-check.sh $(CHECKS_ONLY)

# Some checks want an older program: the latest release, or the last commit whose provinces had no members yet.
LATEST := bin/releases/a8faf07
WITHOUT_MEMBERS := bin/releases/8c2db706
bin/releases/%:
	@echo "Building the release $*..."
	@source=$$(mktemp -d) && trap 'rm -rf "$$source"' EXIT && git archive $* | tar -x -C "$$source" && \
	  go build -C "$$source" -ldflags "-s -w -X main.version=1.0.0" -o "$(CURDIR)/$@" $(MAIN)

.PHONY: fuzz bench bench-sync bench-peers bench-peers-sync sim planted powercut kill9 bitflips crdt-million crdt-explore mutate cuts write-api machines installed desktop desktop-test packages packages-test windows-test
FUZZTIME ?= 30s
fuzz: ## fuzz each decoder for FUZZTIME (30s), or those in the folder FUZZIN
	@$(WORKSHOP)/fuzz.sh $(FUZZTIME) $(FUZZIN)

.PHONY: coverage
coverage: bin/testsum ## the share of statements that any Go test runs, except for those that start the program; by function in bin/coverage.txt
	@$(WORKSHOP)/in-memory.sh $(gotest) $(JOBS) -coverpkg=./crdt/...,./kpi/...,./sync/...,./firmware/...,./node/...,./internal/... \
	  -coverprofile=bin/coverage.out $$(go list ./... | grep -v -e /deploy/ -e /desktop/ -e /systemtest) | bin/testsum -o bin/coverage
	@go tool cover -func=bin/coverage.out | tee bin/coverage.txt | tail -n 1

races: ## all Go tests with the race detector, which takes half an hour
	@CGO_ENABLED=1 $(WORKSHOP)/in-memory.sh go test -race -vet=off -count=1 -timeout 0 $(PACKAGES)

bench: build ## measure this machine: the Go benchmarks, a save, a figure, a start
	@go test -run '^$$' -bench . -benchmem $$(git grep -lE '^func Benchmark' -- '*_test.go' | xargs -n 1 dirname | sort -u | sed 's|^|./|')
	@for what in save kpi start; do ./bin/vungxa bench $$what; done

.PHONY: budgets
STORES ?= bin/budgets
budgets: build build-windows ## measure every budget (or the part ONLY), and rewrite their table; keeps 3 GB in STORES; needs root
	@bash -c '. $(WORKSHOP)/install.sh && installed sqlite3 strace'
	@go test -count=1 -vet=off -timeout 0 -v -run '^TestBudgets$$/$(ONLY)' ./node/systemtest -budgets '$(abspath $(STORES))'

bench-sync: build ## what meeting costs on LAN, 2G, satellite and a drive (UP, DOWN: its traces); needs root, takes 45 minutes
	@./bin/vungxa bench sync $(if $(UP),--up $(UP) --down $(DOWN))

# A module and a package.json of their own, so that nothing of them is in the product.
PEERS := deploy/peers
RECORDS ?= 1000000
bench-peers: ## the store's work on bbolt and SQLite (RECORDS), the wire's on Automerge, Yjs and Loro, meeting on PouchDB and Automerge
	@cd $(PEERS) && go run ./cmd/storepeers -records $(RECORDS)
	@cd $(PEERS)/edits && npm ci --omit=dev --prefer-offline --no-audit --no-fund --silent
	@mkdir -p bin && go test -count=1 -run '^TestEditsForPeers$$' ./crdt/wire -edits "$$PWD/bin/edits.json" && node $(PEERS)/edits/edits.mjs bin/edits.json
	@$(MAKE) --no-print-directory bench-peers-sync

bench-peers-sync: ## of that, meeting alone (UP, DOWN: traces of a drive); needs root, takes two hours
	@cd $(PEERS)/sync && npm ci --omit=dev --prefer-offline --no-audit --no-fund --silent
	@mkdir -p bin && go test -count=1 -run '^TestEditsForPeers$$' ./node/bench -edits "$$PWD/bin/work.json"
	@cd $(PEERS) && go run ./cmd/syncpeers -work "$(CURDIR)/bin/work.json" $(if $(UP),-up "$(abspath $(UP))" -down "$(abspath $(DOWN))")

N ?= 100
SEED ?= 1
SEEDS ?= 100
sim: ## play SEEDS (100) histories from SEED, and a tenth as many on engines
	@go test -count=1 -timeout 0 -run '^Test(Histories|RecordedLines)$$' -v ./sync/simtest -seed $(SEED) -seeds $(SEEDS)
	@go test -count=1 -timeout 0 -run '^TestHistories$$' -v ./node/systemtest -seed $(SEED) -sim $$((($(SEEDS) + 9) / 10)) -days 2

fat: ## carry bundles on a real FAT image, and pull it N times (100); needs root, dosfstools, and vfat in the kernel or fusefat
	@$(WORKSHOP)/fat.sh
	@go test -count=1 -timeout 0 -run '^TestFAT' -v ./sync/bundle -pulls $(N)

planted: ## plant faults in protocol, replica, engine and store, one at a time, and say who notices
	@go run ./deploy/cmd/planted -seeds 4 -tests sync/simtest/testdata/planted.txt

powercut: ## cut the power N times (100) from SEED: of a store, and a sixth each under a province and a laptop at work; needs root
	@go test -count=1 -timeout 0 -run '^TestPowerCut' -v ./node/systemtest -powercuts $(N) -seed $(SEED)
	@go test -count=1 -run '^TestADiskThatIsTakenInOneMoment$$' -v ./node/store -taken 6

kill9: ## kill province, box and laptop at random N times (100), from SEED
	@go test -count=1 -timeout 0 -run '^TestKill9$$' -v ./node/systemtest -kills $(N) -seed $(SEED)

.PHONY: year
year: SEEDS = 2
year: ## play a year in the life of a province with SEEDS (2) seeds from SEED, and with further ones until FOR (such as 1h) is over
	@$(WORKSHOP)/in-memory.sh go test -count=1 -vet=off -timeout 0 -run '^TestYear$$' -v ./node/systemtest \
	  -seed $(SEED) -years $(SEEDS) -years-for $(or $(FOR),0)

.PHONY: read-documents
read-documents: ## read each PDF in DIR as the page does, and print a line of JSON for it
	@$(MAKE) --no-print-directory -s $(UI)/node_modules/.stamp >&2
	@go build -o bin/ ./node/cmd/readwords ./node/internal/office/pdfsig/cmd/checksignatures
	@node $(UI)/e2e/read-documents.mjs "$(DIR)" bin/readwords bin/checksignatures

.PHONY: submissions
submissions: ## kill a province around each request of a submission, and N times (100) at random, from SEED
	@go test -count=1 -timeout 0 -run '^TestSubmissionsUnderKill9$$' -v ./node/systemtest -submissions $(N) -seed $(SEED)

.PHONY: members bench-members
FAULTS ?= 25
members: build $(or $(OLDER),$(WITHOUT_MEMBERS)) $(or $(EARLIER),$(LATEST)) ## kill, cut off, wipe and fill a province's members FAULTS times (25) under work, from SEED; tries a program from before members (OLDER), and the latest release (EARLIER) as one; needs root
	@go test -count=1 -timeout 0 -run '^TestMembers.' -v ./node/systemtest -faults $(FAULTS) -seed $(SEED) \
	  -older-member '$(abspath $(or $(OLDER),$(WITHOUT_MEMBERS)))' -earlier-member '$(abspath $(or $(EARLIER),$(LATEST)))'
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/members.mjs

SAVES ?= 500
BACKLOG ?= 2000
bench-members: build ## what a save costs a province of COMMUNES (168), beside SQLite and etcd: SAVES (500) singly, a BACKLOG (2000), 3 members
	@bash -c '. $(WORKSHOP)/install.sh && installed etcd:etcd-server && installed sqlite3:sqlite3 && installed strace:strace'
	@go run ./node/cmd/benchintake -program bin/vungxa -saves $(SAVES) -backlog $(BACKLOG) -offices $(COMMUNES)

.PHONY: province-year
SIZES ?= 100000,1000000
province-year: build ## fill a province of 168 communes to SIZES records (100000,1000000), and measure it and the centre; DOCS=docs renews their tables; needs 8 GB in TMPDIR
	@go run ./node/cmd/benchyear -records $(SIZES) -docs "$(DOCS)"

.PHONY: long-list
ROWS ?= 100000
long-list: build ## import ROWS rows (100000), killed once; export them and import them again: time and memory
	@sh $(WORKSHOP)/long-list.sh bin/vungxa $(ROWS)

.PHONY: one-port
one-port: build $(or $(OLDER),$(LATEST)) ## join, sync and move a province that has only port 443, with NAT, nginx and a proxy; the latest release (OLDER) joins too
	@$(WORKSHOP)/one-port.sh bin/vungxa $(or $(OLDER),$(LATEST))

.PHONY: postgres
postgres: build ## keep a real PostgreSQL in step: the page's figures in SQL, crashes, lag, and rows a second with ROWS (100000)
	@$(WORKSHOP)/postgres.sh bin/vungxa $(ROWS)

.PHONY: object-store
object-store: ## keep scans in a real SeaweedFS, with outages; WEED is the path of its program
	@$(WORKSHOP)/object-store.sh $(WEED)

.PHONY: open-data
open-data: ## validate packages of open data with frictionless; FRICTIONLESS is the path of that program
	@$(WORKSHOP)/open-data.sh $(FRICTIONLESS)

.PHONY: office-files
office-files: ## validate each kind of Word and Excel file that we write with the Open XML SDK; ONLY is one folder of packages
	@$(WORKSHOP)/office-files.sh $(ONLY)

.PHONY: stock-templates
stock-templates: ## render the stock Word templates with LibreOffice into bin/stock-templates, and measure them
	@bash -c '. $(WORKSHOP)/install.sh && installed soffice:libreoffice-writer pdftohtml:poppler-utils && \
	  { [ -n "$$(fc-list "Liberation Serif:lang=vi")" ] || packages fonts-liberation2; }'
	@go test ./node/internal/office/templates -count=1 -v -run TestStockLayout -render "$(CURDIR)/bin/stock-templates"

.PHONY: compare-signatures
compare-signatures: ## compare the check of signatures with Poppler's pdfsig on the PDFs in DIR, also with changed and added bytes
	@go test ./node/internal/office/pdfsig -count=1 -timeout 1h -v -run TestAgreesWithPoppler -documents "$(abspath $(DIR))"

.PHONY: fleet comeback monitoring
fleet: build ## a province of 120 communes in a browser, how fast its page is, and how well silences are explained
	@go test -count=1 -v -run '^TestSilencesAreExplainedRightly$$' -bench Offices -benchtime 100x ./node/watch -provinces 50
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/fleet.mjs

.PHONY: roadmap
roadmap: build ## 60 communes get a good release, a bad one and a phase: who is reached by day, and the page in a browser
	@$(WORKSHOP)/in-memory.sh go test -count=1 -timeout 30m -v -run '^TestRoadmapsStory$$' ./node/demo -roadmap 60
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/roadmap.mjs

.PHONY: centre
centre: ## a centre, two provinces and an office each, as processes: what goes up, and what never does
	@go test -count=1 -run '^TestCentre$$' -v ./node/systemtest -centre
	@go test -count=1 -run '^TestAnOfficeIsFoundedAgain$$' -v ./node/daemon -refounded

COMMUNES ?= 168
comeback: ## COMMUNES (168) offices of 300 saves each come back within a minute; needs 10 GB of memory
	@go test -count=1 -timeout 0 -run '^TestComeback$$' -v ./node/systemtest -comeback $(COMMUNES) | grep -vE '(RUN|NAME|PASS:) +TestComeback/'

monitoring: ## try /metrics, the alert rules and the dashboard's queries with Prometheus (Debian: prometheus)
	@bash -c '. $(WORKSHOP)/install.sh && installed prometheus'
	@go test -count=1 -run '^TestPrometheus$$' -v ./node/systemtest -prometheus

LAPSED ?= 10000
lapsed: ## let a device come back after a year with LAPSED saves (10000)
	@go test -count=1 -timeout 0 -run '^TestALapsed' -v ./node/engine -lapsed.saves $(LAPSED)

CUTS ?= 10000
cuts: ## cut the line between two devices CUTS times (10000) at random
	@go test -count=1 -timeout 0 -run '^TestRandomCuts$$' -v ./sync/reconcile -cuts $(CUTS)

.PHONY: update-cuts updates
update-cuts: ## cut the power under a machine that changes its program, CUTS times (10000) from SEED
	@go test -count=1 -timeout 0 -run '^TestPowerCuts$$' -v ./firmware/update -cuts $(CUTS) -seed $(SEED)

updates: $(UI)/dist/index.html $(if $(OLDER),,$(LATEST)) ## update real nodes from the latest release, or a build of the checkout OLDER, to this one: by line, by stick, and as root at 40 kbit/s
	@$(if $(OLDER),go build -C $(OLDER) -ldflags "-s -w -X main.version=1.0.0" -o $(CURDIR)/bin/vungxa-1.0.0 $(MAIN),cp $(LATEST) bin/vungxa-1.0.0)
	@go build -ldflags "-s -w -X main.version=1.1.0" -o bin/vungxa-1.1.0 $(MAIN)
	@go test -count=1 -timeout 0 -parallel 2 -run '^TestUpdates$$' -v ./node/systemtest -older $(CURDIR)/bin/vungxa-1.0.0 -newer $(CURDIR)/bin/vungxa-1.1.0

machines: ## read a kept backup on other kinds of machine, under qemu (Debian: qemu-user)
	@go test -count=1 -v -run '^TestOtherMachines$$' ./node/store/backup -machines

bitflips: ## flip one bit N times (100) in the files of a store, every kind in turn, from SEED
	@go test -count=1 -timeout 0 -run '^TestFlippedBits$$' -v ./node/store -bits $(N) -seed $(SEED)

CHECKS ?= 1000000
crdt-million: ## hold CHECKS (1000000) random histories of each kind to the merge's specification
	@go test -count=1 -timeout 0 -run '(HistorySays|HistoriesOfSix|WholeHistory|InAnyOrder|NothingBack)$$' -v ./crdt -rapid.checks=$(CHECKS)

crdt-explore: ## walk every history of four Saves, all deeds mixed, and what a compacted past reads
	@go test -count=1 -timeout 0 -run 'AllHistoriesOfFour|Compaction' -v ./crdt -saves 4

mutate: ## plant faults in the merge, one at a time, and list those that no test notices
	@go run ./deploy/cmd/mutate ./crdt -rapid.nofailfile -rapid.seed=1 -rapid.shrinktime=0s

installed: ## install this commit as `go install` does from a git URL, and see its page
	@$(WORKSHOP)/installed.sh

desktop: $(UI)/dist/index.html ## build the officer's window, bin/desktop/vungxa-window
	@$(WORKSHOP)/desktop.sh bin/desktop

desktop-test: desktop ## work in the window as an officer would, on a screen in memory; pictures in bin/desktop/pictures
	@$(WORKSHOP)/desktop-test.sh

packages: $(UI)/dist/index.html ## build what people install, with checksums, into bin/packages
	@deploy/packages/make.sh $(ONLY)

packages-test: $(UI)/dist/index.html ## install, upgrade and remove the packages in fresh Debians; ONLY=server picks one; needs root
	@deploy/packages/test.sh $(ONLY)

.PHONY: image image-test
image: $(UI)/dist/index.html ## build the stick that installs a box, and its system as VERSION, into bin/image
	@firmware/disk/make.sh

image-test: $(UI)/dist/index.html ## install, update, roll back and cut off a box under qemu
	@firmware/disk/test.sh

.PHONY: windows-powercut
windows-test: $(UI)/dist/index.html windows-powercut ## also install, use and remove the Windows program; needs root
	@deploy/packages/windows/test.sh

windows-powercut: ## under Wine, trace the system calls of a save and cut the power N times (100) from SEED; needs root
	@deploy/packages/windows/powercut.sh $(N) $(SEED)

.PHONY: compat compat-renew
COMPAT := -run ^TestReleased ./node/internal/testkit/compat $(MAIN)
compat: bin/testsum ## the Go names, commands, flags, routes, keys and pack fields of the latest release are kept
	$(call step,compat,$(gotest) $(COMPAT) | bin/testsum -o bin/test/compat)

compat-renew: ## at a release: store today's interfaces as those that `make compat` protects
	@go test -count=1 $(COMPAT) -renew

write-api: build ## write the API's description and the UI's types anew
	@./bin/vungxa openapi >$(UI)/openapi.json
	@cd $(UI) && npm run --silent gen:api

.PHONY: screenshots write-commands
screenshots: build ## take the manual's screenshots on the demo, into docs/images
	@$(WORKSHOP)/screenshots.sh bin/vungxa docs/images

.PHONY: translated
translated: ## mark the Vietnamese PAGES of the manual as current, after you have translated a change
	@go run ./deploy/cmd/translated $(or $(PAGES),$(error name the pages, as in PAGES=README.vi.md))

write-commands: ## rewrite docs/commands.md from the program's commands and flags
	@go test -count=1 -vet=off -run '^TestCommandReferenceIsCurrent$$' $(MAIN) -write-commands
