# Files that are generated and committed. CONTRIBUTING.md says when to renew each.

.PHONY: write-api write-commands write-packs page screenshots recording translated messages models

write-api: build ## regenerate the API's description, the page's types and the golden table of operations
	@./bin/vungxa openapi >bin/openapi.json && mv bin/openapi.json $(UI)/openapi.json
	@cd $(UI) && npm run --silent gen:api
	@go test -count=1 -vet=off -tags integration -run '^TestOperationsAndTheir' ./node/app/daemon -update-operations

write-commands: ## rewrite docs/commands.md from the program's commands and flags
	@go test -count=1 -vet=off -run '^TestCommandReferenceIsCurrent$$' $(MAIN) -write-commands

write-packs: ## renew the form of the shipped packs that a start reads in place of their YAML
	@go generate ./node/records/schema

page: build ## renew the built page that the repository keeps for `make run` and `go install`
	@go run ./$(UI)/cmd/keeppage $(UI)

screenshots: build ## take the manual's screenshots on the demo, into docs/images
	@$(SCRIPTS)/screenshots.sh bin/vungxa docs/images

recording: build ## record the README's animation on the demo, into docs/images
	@$(SCRIPTS)/recording.sh bin/vungxa docs/images

translated: ## mark the Vietnamese PAGES of the manual as current, after you have translated a change
	@go run ./tools/cmd/translated $(or $(PAGES),$(error name the pages, as in PAGES=README.vi.md))

messages: $(UI)/node_modules/.stamp ## write all Vietnamese and English texts into bin/messages.xlsx, for review
	@mkdir -p bin
	@go run ./tools/cmd/messages bin/messages.xlsx

models: ## train the on-device models again from CORPUS=DIR, bit for bit (ONLY=TASK: one of them)
	@go run ./tools/cmd/makemodels "$(CORPUS)" node/ml/models $(ONLY)
