# What people install, and the checks before a release, which need root, qemu, Wine or a server.

# Some checks want an older program: the latest release; the last one before 1.0.0; the last one without closed books, a
# fallback for the main machine or progress at the centre; or the last commit whose provinces had no members yet.
LATEST := bin/releases/d920385c2
BEFORE_V1 := bin/releases/f83b1fc
WITHOUT_BOOKS := bin/releases/a8faf07
WITHOUT_MEMBERS := bin/releases/8c2db706
bin/releases/%:
	@echo "Building the release $*..."
	@source=$$(mktemp -d) && trap 'rm -rf "$$source"' EXIT && git archive $* | tar -x -C "$$source" && \
	  version=$(UNNUMBERED) && \
	  if [ -e "$$source/$(MAIN)/version.go" ]; then \
    version=$$(VERSION= "$$source/$$($(call scripts-of,"$$source"))/version.sh"); fi && \
	  $(call build-older,"$$source","$(CURDIR)/$@",$$version)

# This stands in for the number of a program that was never released under one. It is lower than all real ones.
UNNUMBERED := 0.9.0
# scripts-of CHECKOUT prints the folder of a checkout's scripts, which is deploy/workshop up to 1.3.0.
scripts-of = if [ -d $(1)/$(SCRIPTS) ]; then echo $(SCRIPTS); else echo deploy/workshop; fi
# build-older CHECKOUT,FILE,VERSION builds a checkout in the way in which it was shipped.
build-older = script=$(1)/$$($(call scripts-of,$(1)))/program.sh && if [ -x "$$script" ]; then "$$script" $(2) $(3); \
  else CGO_ENABLED=0 go build -C $(1) -trimpath -ldflags "-s -w -X main.version=$(3)" -o $(2) $(MAIN); fi

.PHONY: cross windows build-windows image release-check installed packages-test desktop-test windows-test windows-powercut
.PHONY: image-test fat updates postgres members one-port office-files centre monitoring object-store open-data
.PHONY: libreoffice stock-templates upgrade upgrade-older compat-renew

cross: ## build the program for every kind of machine, and check that a 32-bit build refuses to start
	@$(ROOMY) $(SCRIPTS)/cross.sh $(MAIN)

windows: ## build every package for Windows, unless it is marked for Linux
	@$(ROOMY) GOOS=windows GOARCH=amd64 $(SCRIPTS)/go.sh build ./...

build-windows: $(UI)/dist/index.html ## build the UI and the node for Windows, bin/vungxa.exe, as an update carries it
	@echo "Building bin/vungxa.exe..."
	@GOOS=windows GOARCH=amd64 $(SCRIPTS)/program.sh bin/vungxa.exe $(BUILT_VERSION)

image: $(UI)/dist/index.html ## build the USB image that installs a box, and its system as VERSION, into bin/image
	@firmware/disk/make.sh

CHECKS_ONLY ?= cross windows installed packages-test desktop-test windows-test powercut fat updates members one-port \
  postgres upgrade upgrade-older forks image-test office-files centre monitoring object-store open-data stock-templates \
  libreoffice compare-signatures machines audit growth disk-faults pages
release-check: ## build for other systems, run what needs root, qemu, Wine or a server (or only CHECKS_ONLY), and print a line for each
	@$(SCRIPTS)/release-check.sh $(CHECKS_ONLY)

installed: ## install this commit as `go install` does from a git URL, and see its page
	@$(SCRIPTS)/installed.sh

packages-test: $(UI)/dist/index.html ## install, upgrade and remove the packages in fresh Debians; ONLY=server picks one; needs root
	@deploy/packages/test.sh $(ONLY)

desktop-test: desktop $(LATEST) ## work in the window as an officer would, on a screen in memory; pictures in bin/desktop/pictures
	@$(SCRIPTS)/desktop-test.sh $(LATEST)

windows-test: $(UI)/dist/index.html windows-powercut ## also install, use and remove the Windows program; needs root
	@deploy/packages/windows/test.sh

windows-powercut: ## under Wine, trace the system calls of a save and cut the power N times (100) from SEED; needs root
	@deploy/packages/windows/powercut.sh $(N) $(SEED)

image-test: $(UI)/dist/index.html ## install, update, roll back and cut off a box under qemu
	@firmware/disk/test.sh

fat: ## carry bundles on a real FAT image, and pull it N times (100); needs root, dosfstools, and vfat in the kernel or fusefat
	@$(SCRIPTS)/fat.sh
	@go test -tags ondemand -count=1 -timeout 0 -run '^TestFAT' -v ./sync/bundle -pulls $(N)

updates: $(UI)/dist/index.html $(if $(OLDER),,$(LATEST)) ## update real nodes from the latest release or the checkout OLDER; ONLY=size only weighs the delta
	@bash -c '. $(SCRIPTS)/install.sh && installed bsdiff'
	@$(if $(OLDER),$(call build-older,"$(OLDER)","$(CURDIR)/bin/vungxa-older",$(UNNUMBERED)),cp $(LATEST) bin/vungxa-older)
	@$(SCRIPTS)/program.sh bin/vungxa-newer $(BUILT_VERSION)
	@go test -tags integration,ondemand -count=1 -timeout 0 -parallel 2 \
	  -run '^TestUpdates$$/$(ONLY)' -v ./node/testkit/systemtest \
	  -older $(CURDIR)/bin/vungxa-older -newer $(CURDIR)/bin/vungxa-newer

upgrade: $(LATEST) $(UI)/node_modules/.stamp ## upgrade a working province and centre of the latest release, roll back and restore; ONLY=rollback picks one
upgrade-older: $(BEFORE_V1) ## do the same from the last release before 1.0.0
upgrade upgrade-older:
	@$(SCRIPTS)/program.sh bin/vungxa-upgraded $(BUILT_VERSION)
	@go test -tags integration,ondemand -count=1 -timeout 0 -run '^TestUpgrade$$/$(ONLY)' -v ./node/testkit/systemtest \
	  -upgrade-from '$(abspath $<)' -upgrade-to '$(CURDIR)/bin/vungxa-upgraded' \
	  $(if $(filter $(BEFORE_V1),$<),-upgrade-before-v1)

FAULTS ?= 25
members: build $(or $(OLDER),$(WITHOUT_MEMBERS)) $(or $(EARLIER),$(WITHOUT_BOOKS)) ## kill, cut off, wipe and fill a province's members FAULTS times (25) under work, from SEED; tries a program from before members (OLDER), and a8faf07 (EARLIER) as one; needs root
	@go test -tags integration,ondemand -count=1 -timeout 0 \
	  -run '^Test(Members.|EmergenciesBeside|TheFallbackWorksBeside)' \
	  -v ./node/testkit/systemtest -faults $(FAULTS) -seed $(SEED) \
	  -older-member '$(abspath $(or $(OLDER),$(WITHOUT_MEMBERS)))' \
	  -earlier-member '$(abspath $(or $(EARLIER),$(WITHOUT_BOOKS)))'
	@VUNGXA=$(CURDIR)/bin/vungxa node $(UI)/e2e/members.mjs

one-port: build $(or $(OLDER),$(LATEST)) ## join, sync and move a province that has only port 443, with NAT, nginx and a proxy; the latest release (OLDER) joins too
	@$(SCRIPTS)/one-port.sh bin/vungxa $(or $(OLDER),$(LATEST))
	@go test -tags integration -count=1 -v -run '^TestNginxExample' ./node/server/citizens/phone

postgres: build ## keep a real PostgreSQL in step: the page's figures in SQL, crashes, lag, and rows a second with ROWS (100000)
	@$(SCRIPTS)/postgres.sh bin/vungxa $(ROWS)

office-files: ## validate each kind of Word and Excel file that we write with the Open XML SDK; ONLY is one folder of packages
	@$(SCRIPTS)/office-files.sh $(ONLY)

centre: ## a centre, two provinces and their offices, as processes: what goes up, and what never does
	@go test -tags integration,ondemand -count=1 -run '^Test(Centre|NationalReport)$$' -v ./node/testkit/systemtest
	@go test -tags integration,ondemand -count=1 -run '^TestAnOfficeIsFoundedAgain$$' -v ./node/app/daemon
	@$(MAKE) --no-print-directory $(WITHOUT_BOOKS)
	@go test -tags integration,ondemand -count=1 -run '^TestMixedReleases' -v ./node/testkit/systemtest \
	  -before-progress '$(abspath $(WITHOUT_BOOKS))'

monitoring: ## try /metrics, the alert rules and the dashboard's queries with Prometheus (Debian: prometheus)
	@bash -c '. $(SCRIPTS)/install.sh && installed prometheus'
	@go test -tags integration,ondemand -count=1 -run '^TestPrometheus$$' -v ./node/testkit/systemtest

object-store: ## keep scans in a real SeaweedFS, with outages; WEED is the path of its program
	@$(SCRIPTS)/object-store.sh $(WEED)

open-data: ## validate packages of open data with frictionless; FRICTIONLESS is the path of that program
	@$(SCRIPTS)/open-data.sh $(FRICTIONLESS)

stock-templates: ## render the stock Word templates with LibreOffice into bin/stock-templates, and measure them
	@bash -c '. $(SCRIPTS)/install.sh && installed soffice:libreoffice-writer pdftohtml:poppler-utils && \
	  { [ -n "$$(fc-list "Liberation Serif:lang=vi")" ] || packages fonts-liberation2; }'
	@go test -tags ondemand ./node/office/documents/templates -count=1 -v -run TestStockLayout \
	  -render "$(CURDIR)/bin/stock-templates"

libreoffice: ## compare computed formulas and filled letters with what LibreOffice makes of them
	@bash -c '. $(SCRIPTS)/install.sh && \
	  installed lowriter:libreoffice-writer localc:libreoffice-calc pdftotext:poppler-utils'
	@go test -tags ondemand -count=1 -v -run 'LibreOffice|^TestRendered' ./node/office/reports/form ./node/base/formats/docx

compat-renew: ## at a release: store today's interfaces as those that `make compat` protects
	@go test -count=1 $(COMPAT) -renew
