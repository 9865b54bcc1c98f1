package lint

import "testing"

func TestEagerPatternsAreFoundInWhatShips(t *testing.T) {
	const eager = "package a\nimport \"regexp\"\nvar _ = regexp.MustCompile(`a`)"
	planted(t, eagerPatterns, map[string]string{
		"node/a.go": `package node
import re "regexp"
var _ = re.MustCompile("a")
func words(s string) any { return re.MustCompilePOSIX(s) }
func typed(s string) (any, error) { return re.Compile(s) }`,
		"node/a_test.go":    eager,
		"node/testkit/a.go": eager,
		"tools/a/a.go":      eager,
	}, "node/a.go:3", "node/a.go:4")
}
