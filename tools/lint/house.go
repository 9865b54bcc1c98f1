package lint

// clockEdges are the files, other than programs, that may read the machine's
// clock.
var clockEdges = Excuses{}

// chanceEdges are the files, other than programs, that may use the global
// generator.
var chanceEdges = Excuses{}

// initFiles may have an init function.
var initFiles = Excuses{}

// sleepingTests may wait for a length of real time.
var sleepingTests = Excuses{}

// globbingFiles may pass filepath.Glob a pattern that is put together.
var globbingFiles = Excuses{
	"firmware/cmd/boxinit/devices.go": "its patterns hold only the box's fixed paths, the kernel's names and our own",
}

// pageOnlyFolders are the page's feature folders that have no Go package of their own.
var pageOnlyFolders = Excuses{
	pageSource + "peers/joining/replace":     "it guides a person through the steps of several other features",
	pageSource + "machine/machines":          "package lastseen serves its routes",
	pageSource + "office/dossiers/dossier":   "the pack defines a dossier, and the routes of records serve it",
	pageSource + "office/people/hamlets":     "it groups by hamlet what the routes of records return",
	pageSource + "office/documents/outgoing": "the pack defines an outgoing document, and the routes of records serve it",
	pageSource + "office/papers":             "it prints instructions that are built into the page",
}

// builtFiles may be in the repository although they are built, or heavy.
var builtFiles = Excuses{
	"node/ml/models/models.bin":     "`go install` can't train it, and its corpus doesn't ship; `make models` keeps it under 15 MB",
	"desktop/frontend/openapi.json": "the page is type-checked against it without Go, and a change adds only its own lines to the history",
}

// shrinkingLists are what the tests of merging and of growth let pass. Lower a count when you mend a fault, and never
// raise one.
var shrinkingLists = []exceptionList{
	{"node/testkit/pairs/limits.go", "limits", 27},
	{"node/testkit/pairs/contradictions.go", "contradictions", 9},
	{"node/app/daemon/growthroutes_test.go", "readsEverything", 5},
	{"node/app/daemon/growthroutes_test.go", "stillGrows", 17},
	{"node/app/daemon/growthroutes_test.go", "neverAnswered", 15},
}

// Rules are all rules of the house; std lists the import paths of the standard
// library.
func Rules(std []string) []Rule {
	return []Rule{
		{"layers", Layers},
		{"groups of a node", Groups},
		{"folders of a feature", func(t *Tree) []Finding { return pageOnlyFolders.apply(featureFolders(t)) }},
		{"purity", Purity},
		{"package comments", PackageComments},
		{"wording of package comments", PackageWording},
		{"words of messages", Vocabulary},
		{"standard names", StandardNames(std)},
		{"empty names", EmptyNames},
		{"peers apart", Peers},
		{"build output", func(t *Tree) []Finding { return builtFiles.apply(BuildOutput(t)) }},
		{"one machine", Machine},
		{"init functions", Inits(initFiles)},
		{"clock", Clock(clockEdges)},
		{"chance", Chance(chanceEdges)},
		{"switched-off rules of the store", Switches},
		{"sleeping tests", Sleeps(sleepingTests)},
		{"silent skips", Skips},
		{"tests without a target", testsWithoutTarget},
		{"planted faults", staleFaults},
		{"lists of exceptions", func(t *Tree) []Finding { return exceptionCounts(t, shrinkingLists) }},
		{"switched-off scripts", Scripts},
		{"cut error chains", Wraps},
		{"formats of messages", messageFormats},
		{"exits", Exits},
		{"paths as patterns", func(t *Tree) []Finding { return globbingFiles.apply(Globs(t)) }},
		{"patterns compiled at the start", eagerPatterns},
		{"unfinished work", Unfinished},
		{"desktop tag", DesktopTag},
		{"windows", Windows},
		{"long functions", Functions},
		{"long files", Lengths},
		{"links", Links},
		{"translations", Translations},
		{"table of groups", groupTable},
		{"width of prose", ProseWidth},
	}
}
