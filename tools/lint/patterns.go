package lint

import (
	"go/ast"
	"slices"
	"strings"
)

// compilesAtOnce lists the folders that may call regexp.MustCompile: tools, test code and the lazy wrapper itself.
var compilesAtOnce = []string{"tools/", "desktop/frontend/cmd/", "node/testkit/", "internal/lazyregexp/"}

// eagerPatterns finds uses of regexp.MustCompile in what ships. It looks into functions too, because the initialiser of
// a package variable may call them.
func eagerPatterns(t *Tree) []Finding {
	var found []Finding
	for f := range t.Source {
		if slices.ContainsFunc(compilesAtOnce, func(dir string) bool { return strings.HasPrefix(f.Path, dir) }) {
			continue
		}
		ast.Inspect(f.Go, func(n ast.Node) bool {
			if name, ok := f.selects(n, "regexp"); ok && strings.HasPrefix(name, "MustCompile") {
				found = append(found, f.at(n, "a pattern may be compiled at every start", "use lazyregexp.New"))
			}
			return true
		})
	}
	return found
}
