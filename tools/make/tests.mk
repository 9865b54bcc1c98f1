# The steps of `make lint`, `make test`, `make test-slow` and `make test-nightly`. Each is a target of its own.

LINT_STEPS := format ui-check vet api tidy platforms compat staticcheck deadcode
# In these lists the first step is the longest, and the others run beside it.
TEST_STEPS := unit ui-test smoke
SLOW_STEPS := scenes system tour story outside
NIGHTLY_STEPS := system unit campaigns race $(if $(filter x86_64,$(shell uname -m)),32-bit)
.PHONY: fresh ui-install ui-build test-tools coverage races pages
.PHONY: $(LINT_STEPS) $(TEST_STEPS) $(SLOW_STEPS) $(NIGHTLY_STEPS)

# The first gate runs a share of the heavy Go tests. The second gate, and a step that is asked for alone, run them whole.
test test-slow: export SHORT := -short

# docs/tests.md explains the build tags. The tests of ALL_TIERS need nothing that `test-tools` doesn't provide.
ALL_TIERS := -tags integration,campaign
ALL_TAGS := $(ALL_TIERS),outside,ondemand
OUTSIDE := ../shared/data
# Many tests wait for timers or sockets, so more packages than cores run at once.
JOBS := -p $$(($$(getconf _NPROCESSORS_ONLN) + 1))

# step NAME,COMMAND: COMMAND has no single quotes, and writes a comma as $(COMMA).
COMMA := ,
step = @$(SCRIPTS)/step.sh $(1) bash -euo pipefail -c '$(2)'
# A step that only computes gives way to those in which nodes or a browser wait for real time. At the lowest priority,
# its own tests would starve.
GIVE_WAY := nice -n 10
# Compiler and tests spend much of their time collecting garbage unless they get room.
ROOMY := GOGC=400 GOMEMLIMIT=1500MiB
# The log has a line for each package, or with testname for each test.
LOG_FORMAT := pkgname
gotest = $(ROOMY) $(SCRIPTS)/in-memory.sh bin/gotestsum --format $(LOG_FORMAT) --format-hide-empty-pkg \
  --post-run-command "$(SCRIPTS)/step.sh --count $@" --jsonfile bin/test/$@.json -- -vet=off

fresh:
	@rm -rf bin/test

bin/testsum: $(wildcard tools/cmd/testsum/*.go)
	@go build -o $@ ./tools/cmd/testsum

# `go tool` ignores the compiler's settings, so it would compile the standard library again for these three.
bin/gotestsum: go.mod
	@$(ROOMY) go build -o $@ gotest.tools/gotestsum
unit tidy platforms compat system campaigns outside race races coverage: bin/gotestsum

bin/staticcheck: go.mod
	@$(ROOMY) go build -o $@ honnef.co/go/tools/cmd/staticcheck

bin/deadcode: go.mod
	@$(ROOMY) go build -o $@ golang.org/x/tools/cmd/deadcode

format: ## check the format of the Go files
	$(call step,format,$(SCRIPTS)/format.sh)

vet: ## run go vet
	$(call step,vet,$(ROOMY) go vet $(ALL_TAGS) ./...)

staticcheck: ## run staticcheck, in the version that go.mod pins
	$(call step,staticcheck,$(MAKE) --silent bin/staticcheck; $(ROOMY) bin/staticcheck $(ALL_TAGS) ./...)

deadcode: ## find the functions that no program reaches
	$(call step,deadcode,$(MAKE) --silent bin/deadcode; $(SCRIPTS)/deadcode.sh bin/deadcode)

test-tools: ## build the tests' runners, and as root install the programs that some tests need
	$(call step,test-tools,$(MAKE) --silent bin/gotestsum bin/testsum; $(SCRIPTS)/test-tools.sh)

LINT_TESTS := ^Test(House|Platforms)$$
unit: test-tools ## run `go test ./...` without the two tests that are steps of lint; SHORT=-short runs a share
	$(call step,unit,$(GIVE_WAY) env $(gotest) $(JOBS) $(SHORT) -timeout 20m -skip "$(LINT_TESTS)" ./...)

tidy: ## check the layers, purity, comments, names, scripts, links and the lists of exceptions
	$(call step,tidy,$(gotest) -count=1 -run "^TestHouse$$" ./tools/lint)

platforms: ## check the types of the code for Windows and ARM, without compiling it
	$(call step,platforms,$(gotest) -count=1 -run "^TestPlatforms$$" ./tools/lint)

COMPAT := -run ^TestReleased ./node/testkit/compat $(MAIN)
compat: ## check that the commands, keys, packs and promised routes of the latest release are kept
	$(call step,compat,$(gotest) -count=1 $(COMPAT))

system campaigns: LOG_FORMAT := testname
system: ## run the Go tests with the tag integration, which start whole nodes; SHORT=-short runs the ordinary ones
	$(call step,system,$(SCRIPTS)/tier.sh integration env $(gotest) $(SHORT) -count=1 -timeout 70m -p 1 -parallel 3)

campaigns: ## run the Go tests with the tag campaign, which repeat random histories, kills and damaged files
	$(call step,campaigns,$(SCRIPTS)/tier.sh campaign $(GIVE_WAY) env $(gotest) -count=1 -timeout 20m $(JOBS))

outside: ## run the Go tests with the tag outside, which read real data from beside the repository
ifeq ($(wildcard $(OUTSIDE)),)
	$(call step,outside,$(SCRIPTS)/step.sh --skip outside "$(OUTSIDE) is missing; see docs/tests.md")
else
	$(call step,outside,$(SCRIPTS)/tier.sh integration$(COMMA)outside env $(gotest) -count=1)
endif

race: ## repeat the Go tests in which goroutines meet, with the race detector
	$(call step,race,$(GIVE_WAY) env CGO_ENABLED=1 $(gotest) $(ALL_TIERS) -count=1 -timeout 20m -race \
	  $$($(SCRIPTS)/race.sh))

32-bit: ## check that a 32-bit build opens no store; it needs a machine that runs such programs, as amd64 does
	$(call step,32-bit,$(GIVE_WAY) env GOARCH=386 go test -vet=off -count=1 -run TestNoStoreIsOpenedWith32Bits ./node/storage/store)

races: ## run all Go tests with the race detector, which takes half an hour
	@CGO_ENABLED=1 $(gotest) $(ALL_TIERS) -count=1 -timeout 0 -race ./...

coverage: ## measure which statements the Go tests run, apart from node/testkit/systemtest, into bin/coverage.txt
	@mkdir -p bin
	@$(gotest) $(ALL_TIERS) $(JOBS) -count=1 -timeout 45m -coverprofile=bin/coverage.out \
	  -coverpkg=./crdt/...,./kpi/...,./sync/...,./firmware/...,./node/...,./internal/... \
	  $$(go list ./... | grep -v -e /deploy/ -e /tools/ -e /desktop/ -e /systemtest)
	@go tool cover -func=bin/coverage.out | tee bin/coverage.txt | tail -n 1

ifdef TOGETHER
# At the same time, they would all compile what the program doesn't import.
staticcheck compat: vet
endif

ui-install: ## install what the page is built with, as its lock file says
	$(call step,ui-install,$(MAKE) --no-print-directory $(UI)/node_modules/.stamp)

ui-check: $(UI)/node_modules/.stamp ## check the format and types of the page and lint it, if anything of it has changed
	$(call step,ui-check,$(MAKE) --no-print-directory $(UI)/node_modules/.checked)

$(UI)/node_modules/.checked: $(UI)/node_modules/.stamp $(UI_SOURCES) $(wildcard $(UI)/.ox*rc.json $(UI)/e2e/* $(UI)/e2e/scenes/*) \
  $(wildcard node/server/citizens/phone/page/* node/server/citizens/phone/*.json)
	@cd $(UI) && npm run --silent format:check && npm run --silent lint
	@touch $@

ui-test: $(UI)/node_modules/.stamp bin/testsum ## run the page's unit tests, unless they have passed with the same files
	$(call step,ui-test,$(GIVE_WAY) $(SCRIPTS)/ui-test.sh)

ui-build: ## build the page and the binary that carries it
	$(call step,ui-build,$(MAKE) --no-print-directory build)

api: build ## check that the page's types are those of the node's API
	$(call step,api,$(SCRIPTS)/check-api.sh)

smoke: build bin/testsum ## in a real browser, receive a dossier, edit it apart, merge it and see it at the province
	$(call step,smoke,$(SCRIPTS)/story.sh smoke smoke.mjs)

story: build bin/testsum ## run the long end-to-end test in a real browser
	$(call step,story,$(SCRIPTS)/story.sh)

tour: build bin/testsum ## in a real browser, check each kind of page once, and take the visitor's tour
	$(call step,tour,$(SCRIPTS)/story.sh tour tour.mjs)

pages: build bin/testsum ## check every page and dialog on a small laptop's screen, and write bin/gallery.html
	$(call step,pages,$(SCRIPTS)/story.sh pages all-pages.mjs)

scenes: build bin/testsum ## run each feature's end-to-end tests in a real browser, or only those of SCENES=NAME,NAME
	$(call step,scenes,$(SCRIPTS)/story.sh scenes scenes.mjs)
