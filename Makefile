# `make` lists the everyday targets. The others are in tools/make, by subject.
#
#   bin/       what is built (ignored)
#   bin/test/  the checks' logs, a time for each step and each Go test, counts, skips
#   var/       the data of `make run` (ignored)

SHELL := /bin/bash
.SHELLFLAGS := -eu -o pipefail -c
ifndef TOGETHER
.NOTPARALLEL:
endif
.DEFAULT_GOAL := help

UI := desktop/frontend
MAIN := ./node/cmd/vungxa
SCRIPTS := tools/scripts
BUILT_VERSION = "$$($(SCRIPTS)/version.sh)"

# Everything is compiled as the program is, so that Go compiles each package once. `tools` reports a missing Go.
export GOFLAGS := $(shell $(SCRIPTS)/go.sh env GOFLAGS 2>/dev/null)
export CGO_ENABLED := 0
# Whatever a target compiles has the patches of tools/patches, through the go.work that this script writes.
unexport GOWORK
ifneq ($(filter-out help help-% clean,$(MAKECMDGOALS)),)
ifneq ($(shell $(SCRIPTS)/patch.sh >&2 && echo applied),applied)
$(error The patches of tools/patches could not be applied)
endif
endif

# Folders are listed beside files, so that a removed file counts as a change.
UI_SOURCES := $(shell find $(UI)/src $(UI)/public deploy/guides docs 2>/dev/null) \
  $(wildcard node/packs/procedures/data/english.json $(UI)/*.json $(UI)/*.ts $(UI)/*.html)

SUBJECTS := tests generate release faults bench
INCLUDES := $(dir $(firstword $(MAKEFILE_LIST)))tools/make
include $(SUBJECTS:%=$(INCLUDES)/%.mk)

.PHONY: help $(SUBJECTS:%=help-%) tools run quick-build build install desktop packages release
.PHONY: lint test test-slow test-nightly test-all clean

define compile
@echo "Đang biên dịch bin/vungxa. Lần đầu mất 2 đến 5 phút trên máy 2 lõi, những lần sau mất vài giây."
@echo "Compiling bin/vungxa. The first time takes 2 to 5 minutes on 2 cores, and later ones some seconds."
@$(ROOMY) $(SCRIPTS)/program.sh bin/vungxa $(BUILT_VERSION)
endef

remove-built-page = find $(UI)/dist -mindepth 1 ! -name .gitkeep -delete

run: quick-build ## build the program and start the demo, which prints one link
	@$(SCRIPTS)/foreground.sh ./bin/vungxa demo --tour --dir ./var

# Only a page whose sources have changed since it was committed needs Node. The program prefers any page in dist/ to
# the committed one, so an outdated one there has to go.
quick-build:
	@sh $(SCRIPTS)/check-tools.sh --go-only
	@state=$$(go run ./$(UI)/cmd/keeppage -state $(UI)); \
	if [ "$$state" != current ]; then $(MAKE) --no-print-directory tools $(UI)/dist/index.html; \
	elif ! $(MAKE) --no-print-directory --question $(UI)/dist/index.html; then $(remove-built-page); fi
	$(compile)

build: $(UI)/dist/index.html ## build the program with its page, as bin/vungxa
	$(compile)

install: quick-build ## build the program with its patches, and put it where `go install` would, or into BINDIR
	@dir="$(or $(BINDIR),$(shell go env GOBIN),$(firstword $(subst :, ,$(shell go env GOPATH)))/bin)"; \
	install -D bin/vungxa "$$dir/vungxa" && echo "$$dir/vungxa"

desktop: $(UI)/dist/index.html ## build the officer's window, bin/desktop/vungxa-window
	@$(SCRIPTS)/desktop.sh bin/desktop

packages: $(UI)/dist/index.html ## build only the installers, or the one named by ONLY, into bin/packages
	@deploy/packages/make.sh $(ONLY)

release: tools $(UI)/dist/index.html ## build all that a province needs, with checksums, into bin/release
	@deploy/packages/release.sh

# together STEPS: runs them two at a time, in the order given, and goes on after a failure. What they share has to be
# built before.
define together
@echo "Running two at a time: $(1). Their output goes to bin/test/STEP.log."
+@$(MAKE) --no-print-directory --jobs=2 --keep-going --assume-old=build --assume-old=test-tools \
  TOGETHER=1 WHOLE= $(1) || $(SCRIPTS)/step.sh --failed
endef

lint test test-slow test-nightly: export WHOLE := 1

lint: tools fresh ui-build ## check formats, types, conventions and the release's promises, and run the linters
	$(call together,$(LINT_STEPS))
	@echo "Lint found nothing."

test: tools fresh ui-build test-tools ## run the Go tests, the page's tests and one short test in a browser
	$(call together,$(TEST_STEPS))
	@$(SCRIPTS)/step.sh --sum

# Make runs `fresh` only once, so this summary also covers the targets before it.
test-slow: tools fresh ui-build test-tools ## run the ordinary tests of whole nodes, and all tests in a browser
	$(call together,$(SLOW_STEPS))
	@$(SCRIPTS)/step.sh --sum

test-nightly: tools fresh test-tools ## run the Go tests at their full size, with the campaigns and the race detector
	$(call together,$(NIGHTLY_STEPS))
	@$(SCRIPTS)/step.sh --sum

test-all: lint test test-slow ## run all four: the first three are .ci/run, and the last runs every night
	@$(MAKE) --no-print-directory test-nightly

clean: ## remove what was built, and keep the demo's data in var/
	@rm -rf bin go.work go.work.sum $(UI)/node_modules
	@$(remove-built-page)

help-tests: ## list the single steps of the tests
help-generate: ## list the targets that renew generated files
help-faults: ## list the long searches for faults
help-bench: ## list the measurements
help-release: ## list the builds and checks for a release

list-targets = awk -F ':.*\#\# ' '/^[a-z0-9-]+:.*\#\# / { printf "  make %-18s %s\n", $$1, $$2 }'

help:
	@$(list-targets) $(firstword $(MAKEFILE_LIST))

$(SUBJECTS:%=help-%): help-%:
	@$(list-targets) $(INCLUDES)/$*.mk

tools:
	@sh $(SCRIPTS)/check-tools.sh

# npm ci empties node_modules first, so the stamp inside says which lock file it holds.
$(UI)/node_modules/.stamp: $(UI)/package-lock.json
	@echo "Đang tải các gói npm của giao diện. Nếu mạng tốt thì mất chưa tới một phút."
	@echo "Downloading the page's npm packages. On a good connection that takes less than a minute."
	@cd $(UI) && npm ci --prefer-offline --no-audit --no-fund
	@touch $@

$(UI)/dist/index.html: $(UI)/node_modules/.stamp $(UI_SOURCES)
	@echo "Đang dựng giao diện, mất chưa tới một phút."
	@echo "Building the page, which takes less than a minute."
	@cd $(UI) && npm run --silent build -- --logLevel error
	@touch $@ $(UI)/dist/.gitkeep
