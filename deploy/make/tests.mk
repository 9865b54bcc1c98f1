# The steps of `make test` and `make test-slow`. Each is a target of its own.

SHORT_STEPS := format ui-install ui-check ui-build api vet
# Two of these run at once, because neither of the first two fills two cores.
LONG_STEPS := story ui-test unit
# The first of these is the longest and seldom fills two cores, so the others run beside it.
SLOW_STEPS := system scenes staticcheck compat campaigns race cross windows
.PHONY: fresh unit-tools tidy coverage races $(SHORT_STEPS) $(LONG_STEPS) $(SLOW_STEPS)

ALL_TIERS := -tags integration,campaign
# Many tests wait for timers or sockets, so more packages than cores run at once.
JOBS := -p $$(($$(getconf _NPROCESSORS_ONLN) + 1))

# step NAME,COMMAND: COMMAND has no single quotes.
step = @$(WORKSHOP)/step.sh $(1) bash -euo pipefail -c '$(2)'
# Compiler and tests spend much of their time collecting garbage unless they get room.
ROOMY := GOGC=400 GOMEMLIMIT=1500MiB
# Nothing here changes what is compiled, so make shares Go's build cache with a plain `go test`.
gotest = $(ROOMY) $(WORKSHOP)/in-memory.sh go tool gotestsum --format pkgname --format-hide-empty-pkg \
  --post-run-command "$(WORKSHOP)/step.sh --count $@" --jsonfile bin/test/$@.json -- -vet=off

fresh:
	@rm -rf bin/test

bin/testsum: $(wildcard deploy/cmd/testsum/*.go)
	@go build -o $@ ./deploy/cmd/testsum

format: ## check the format of the Go files
	$(call step,format,$(WORKSHOP)/format.sh)

vet: ## run go vet
	$(call step,vet,$(ROOMY) go vet $(ALL_TIERS) ./...)

staticcheck: ## run staticcheck, in the version that go.mod pins
	$(call step,staticcheck,$(ROOMY) go tool staticcheck $(ALL_TIERS) ./...)

# Without these tools, the tests that need them are skipped.
unit-tools:
	@bash -c ". $(WORKSHOP)/install.sh; installed sqlite3 swtpm" || true
	@bash -c ". $(WORKSHOP)/install.sh; tesseract --list-langs 2>&1 | grep -qx vie || \
	  packages tesseract-ocr tesseract-ocr-vie" || true

unit: unit-tools ## run `go test ./...`
	$(call step,unit,$(gotest) $(JOBS) ./...)

tidy: ## of those, run only the checks of layers, purity, comments, names and scripts
	$(call step,tidy,$(gotest) -count=1 ./deploy/...)

COMPAT := -run ^TestReleased ./node/internal/testkit/compat $(MAIN)
compat: ## of those, check only that the names, commands, routes and fields of the latest release are kept
	$(call step,compat,$(gotest) -count=1 $(COMPAT))

system: ## run the Go tests with the tag integration, which start whole nodes, kill them and fill their disks
	$(call step,system,$(WORKSHOP)/tier.sh integration env $(gotest) -count=1 -timeout 70m -p 1)

campaigns: ## run the Go tests with the tag campaign, which repeat random histories, kills and damaged files
	$(call step,campaigns,$(WORKSHOP)/tier.sh campaign env $(gotest) -count=1 -timeout 20m $(JOBS))

race: ## repeat the Go tests in which goroutines meet, with the race detector
	$(call step,race,CGO_ENABLED=1 $(gotest) $(ALL_TIERS) -count=1 -timeout 20m -race $$($(WORKSHOP)/race.sh))

races: ## run all Go tests with the race detector, which takes half an hour
	@CGO_ENABLED=1 $(gotest) $(ALL_TIERS) -count=1 -timeout 0 -race ./...

coverage: ## measure which statements the Go tests run, apart from node/systemtest, into bin/coverage.txt
	@mkdir -p bin
	@$(gotest) $(ALL_TIERS) $(JOBS) -count=1 -timeout 45m -coverprofile=bin/coverage.out \
	  -coverpkg=./crdt/...,./kpi/...,./sync/...,./firmware/...,./node/...,./internal/... \
	  $$(go list ./... | grep -v -e /deploy/ -e /desktop/ -e /systemtest)
	@go tool cover -func=bin/coverage.out | tee bin/coverage.txt | tail -n 1

ifdef TOGETHER
# These builds are only checks, and without inlining they compile in about half the time.
CROSS_FLAGS := -gcflags="all=-l -dwarf=false"
# Both prepare the same patched module, and compile the same packages.
windows: cross
endif

cross: ## build the program for every kind of machine
	$(call step,cross,$(ROOMY) $(WORKSHOP)/cross.sh $(MAIN) $(CROSS_FLAGS))

windows: ## check that every package builds for Windows, unless it is marked for Linux
	$(call step,windows,CGO_ENABLED=0 GOOS=windows GOARCH=amd64 $(WORKSHOP)/go.sh build -trimpath $(CROSS_FLAGS) ./...)

ui-install: ## install what the page is built with, as its lock file says
	$(call step,ui-install,$(MAKE) --no-print-directory $(UI)/node_modules/.stamp)

ui-check: $(UI)/node_modules/.stamp ## check the format and types of the page and lint it, if anything of it has changed
	$(call step,ui-check,$(MAKE) --no-print-directory $(UI)/node_modules/.checked)

$(UI)/node_modules/.checked: $(UI)/node_modules/.stamp $(UI_SOURCES) $(wildcard $(UI)/.ox*rc.json $(UI)/e2e/* $(UI)/e2e/scenes/*)
	@cd $(UI) && npm run --silent format:check && npm run --silent lint
	@touch $@

ui-test: $(UI)/node_modules/.stamp bin/testsum ## run the page's unit tests
	$(call step,ui-test,$(WORKSHOP)/ui-test.sh)

ui-build: $(UI)/node_modules/.stamp ## build the page and the binary that carries it
	$(call step,ui-build,$(MAKE) --no-print-directory build)

api: build ## check that the page's types are those of the node's API
	$(call step,api,$(WORKSHOP)/check-api.sh)

story: build bin/testsum ## run the main end-to-end test in a real browser
	$(call step,story,$(WORKSHOP)/story.sh)

SCENES ?= all
scenes: build bin/testsum ## run each feature's end-to-end tests in a real browser, or only those of SCENES
	$(call step,scenes,SCENES=$(SCENES) $(WORKSHOP)/story.sh scenes)
