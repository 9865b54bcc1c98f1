package lint

import "testing"

func TestVocabularyFindsRetiredWordsWhereUsersReadThem(t *testing.T) {
	planted(t, Vocabulary, map[string]string{
		"node/a/a.go": "package a\n" +
			"var a = errors.New(\"the stick is full\")\n" +
			"type b struct{ To string `help:\"The stick.\"` }\n" +
			"type c struct{ Up bool `json:\"up\" doc:\"It needs no line.\"` }\n" +
			"var d = route(\"Cut a lost machine off.\")\n" +
			"var e = \"Hồ sơ đã bị xoá.\"",
		"sync/b/b.go":               "package b\nvar a = \"seal it \" +\n\"anew: %w\"",
		PageTexts + "/a.ts":         "export const a = {\n  queued: 'Waits for the next contact',\n}",
		"node/packs/commune/a.yaml": "id: a\nlabel: {vi: Việc, en: Kind of act}",
	}, "node/a/a.go:2", "node/a/a.go:3", "node/a/a.go:4", "node/a/a.go:5", "node/a/a.go:6", "sync/b/b.go:3",
		PageTexts+"/a.ts:2", "node/packs/commune/a.yaml:2")
	english := pageSource + "office/a/b/texts.en.ts"
	planted(t, Vocabulary, map[string]string{
		english:                          "export default { full: 'The stick is full' }",
		pageSource + "office/a/calls.ts": "const key = 'the stick'",
	}, english+":1")
}

func TestVocabularyAllowsNamesAndOrdinaryMeanings(t *testing.T) {
	planted(t, Vocabulary, map[string]string{
		"node/a/a.go": "package a\n" +
			"// The stick is full.\n" +
			"type b struct{ Stick string `json:\"stick\" enum:\"none, stick\" help:\"Use --stick or /sticks.\"` }\n" +
			"var c = []string{\"stick\", \"send `anew` again\", \"the row has no line end\", \"a power cut\"}\n" +
			"var d = \"the file is cut off in line 3; see the command line, or collection.go\"",
		"node/a/a_test.go":          "package a\nvar a = \"the stick is full\"",
		"node/testkit/kit.go":       "package testkit\nvar a = \"the stick is full\"",
		"crdt/a.go":                 "package crdt\nvar a = \"a collection's name\"",
		PageTexts + "/a.ts":         "// 'the stick'\nexport const a = { stick: 'Use {{stick}} now' }",
		"node/packs/commune/a.yaml": "# en: the stick\ncollection: a\nlabel: {vi: Sổ, en: Book number}",
	})
}
