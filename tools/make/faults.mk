# Long searches for faults, which `make test-nightly` runs only in short forms or not at all.

N ?= 100
SEED ?= 1
SEEDS ?= 100
CUTS ?= 10000

.PHONY: fuzz sim year pairs kill9 powercut update-cuts bitflips cuts submissions lapsed machines crdt-million crdt-explore
.PHONY: disk-faults audit growth forks planted mutate read-documents compare-signatures

FUZZTIME ?= 30s
fuzz: ## fuzz each decoder for FUZZTIME (30s), or those in the folder FUZZIN
	@$(SCRIPTS)/fuzz.sh $(FUZZTIME) $(FUZZIN)

sim: ## play SEEDS (100) histories from SEED, and a tenth as many on engines
	@go test -tags campaign,$(if $(wildcard $(OUTSIDE)/traces),outside) -count=1 -timeout 0 \
	  -run '^Test(Histories|RecordedLines)$$' -v ./sync/simtest -seed $(SEED) -seeds $(SEEDS)
	@go test -tags integration -count=1 -timeout 0 -run '^TestHistories$$' -v ./node/testkit/systemtest -seed $(SEED) -sim $$((($(SEEDS) + 9) / 10)) -days 2

year: SEEDS = 2
year: ## play a year in the life of a province with SEEDS (2) seeds from SEED, and with further ones until FOR (such as 1h) is over
	@$(SCRIPTS)/in-memory.sh go test -tags integration -count=1 -vet=off -timeout 0 -run '^TestYear$$' -v ./node/testkit/systemtest \
	  -seed $(SEED) -years $(SEEDS) -years-for $(or $(FOR),0)

forks: $(LATEST) ## put disk images back, and check links, cash and births on every node, also beside the latest release
	@$(SCRIPTS)/in-memory.sh go test -tags integration,ondemand -count=1 -vet=off -timeout 0 \
	  -run '^Test(ForksOfEveryLength|AcceptedLossBesideTheLatestRelease|WorkDuringRepeatedForks)$$' \
	  -v ./node/testkit/systemtest -seed $(SEED) \
	  -forks-beside '$(abspath $(LATEST))'

pairs: ## run all pairs of actions apart on two machines, and some triples from SEED; ONLY names subjects or one trial
	@$(SCRIPTS)/in-memory.sh go test -tags integration -count=1 -vet=off -timeout 0 -run '^TestPairs$$' -v ./node/app/daemon \
	  -pairs.seed $(SEED) -pairs.share 1 -pairs.triples 0.1 -pairs.only '$(ONLY)'

audit: SEEDS = 10
audit: ## compare every page and paper with three months of work, in SEEDS (10) offices from SEED
	@$(SCRIPTS)/in-memory.sh go test -tags integration -count=1 -vet=off -timeout 0 -v ./node/testkit/audit \
	  -audit.seed $(SEED) -audit.seeds $(SEEDS)

growth: ## count what each route (or ONLY some) reads after 2 and 20 years, for every register and figure
	@$(SCRIPTS)/in-memory.sh go test -tags integration -count=1 -vet=off -timeout 0 -v ./node/app/daemon \
	  -run '^TestTenTimesTheYears' -growth.full -growth.only '$(ONLY)'

disk-faults: ## fail each kind of call on each kind of file (or ONLY some) once, at moments from SEED; takes 20 minutes
	@$(SCRIPTS)/in-memory.sh go test -tags integration -count=1 -vet=off -timeout 0 -parallel 4 -run '^TestDiskFaults' \
	  -v ./node/testkit/systemtest -seed $(SEED) -disk.share 1 -disk.only '$(ONLY)'

kill9: ## kill province, box and laptop at random N times (100), from SEED
	@go test -tags integration -count=1 -timeout 0 -run '^TestKill9$$' -v ./node/testkit/systemtest -kills $(N) -seed $(SEED)

powercut: ## cut the power N times (100) from SEED: of a store, and a sixth each under a province and a laptop at work; needs root
	@go test -tags integration -count=1 -timeout 0 -run '^TestPowerCut' -v ./node/testkit/systemtest -powercuts $(N) -seed $(SEED)
	@go test -tags ondemand -count=1 -run '^TestADiskThatIsTakenInOneMoment$$' -v ./node/storage/store

update-cuts: ## cut the power under a machine that changes its program, CUTS times (10000) from SEED
	@go test -tags campaign -count=1 -timeout 0 -run '^TestPowerCuts$$' -v ./firmware/update -cuts $(CUTS) -seed $(SEED)

bitflips: ## flip one bit N times (100) in the files of a store, every kind in turn, from SEED
	@go test -tags campaign -count=1 -timeout 0 -run '^TestFlippedBits$$' -v ./node/storage/store -bits $(N) -seed $(SEED)

cuts: ## interrupt the connection between two devices CUTS times (10000) at random
	@go test -count=1 -timeout 0 -run '^TestRandomCuts$$' -v ./sync/reconcile -cuts $(CUTS)

submissions: ## kill a province around each request of a submission, and N times (100) at random, from SEED
	@go test -tags integration -count=1 -timeout 0 -run '^TestSubmissionsUnderKill9$$' -v ./node/testkit/systemtest -submissions $(N) -seed $(SEED)

LAPSED ?= 10000
lapsed: ## let a device come back after a year with LAPSED saves (10000)
	@go test -count=1 -timeout 0 -run '^TestALapsed' -v ./node/records/engine -lapsed.saves $(LAPSED)

machines: ## read a kept backup on other kinds of machine, under qemu (Debian: qemu-user)
	@bash -c '. $(SCRIPTS)/install.sh && installed qemu-s390x:qemu-user'
	@go test -tags ondemand -count=1 -timeout 0 -v -run '^TestOtherMachines$$' ./node/storage/backup

CHECKS ?= 1000000
crdt-million: ## hold CHECKS (1000000) random histories of each kind to the merge's specification
	@go test -count=1 -timeout 0 -run '(HistorySays|HistoriesOfSix|WholeHistory|InAnyOrder|NothingBack)$$' -v ./crdt -rapid.checks=$(CHECKS)

crdt-explore: ## try every history of four saves, also with compaction
	@go test -tags campaign -count=1 -timeout 0 -run 'AllHistoriesOfFour|Compaction' -v ./crdt -saves 4

planted: ## plant faults in protocol, replica, engine and store, and list which tests notice; ONLY is part of a name
	@go run ./tools/cmd/planted -seeds 4 -tests -only "$(ONLY)"

mutate: ## plant faults in the merge, one at a time, and list those that no test notices
	@go run ./tools/cmd/mutate ./crdt -rapid.nofailfile -rapid.seed=1 -rapid.shrinktime=0s

read-documents: ## read each PDF in DIR as the page does, and print a line of JSON for it
	@$(MAKE) --no-print-directory -s $(UI)/node_modules/.stamp >&2
	@go build -o bin/ ./tools/cmd/readwords ./tools/cmd/checksignatures
	@node $(UI)/e2e/read-documents.mjs "$(DIR)" bin/readwords bin/checksignatures

compare-signatures: ## compare the check of signatures with Poppler's pdfsig, on generated PDFs or those in DIR
	@bash -c '. $(SCRIPTS)/install.sh && installed pdfsig:poppler-utils'
	@go test -tags ondemand ./node/base/formats/pdfsig -count=1 -timeout 1h -v -run TestAgreesWithPoppler \
	  -documents "$(abspath $(DIR))"
