package lint

import "go/ast"

// Globs finds uses of filepath.Glob whose pattern is not a string literal. A path that is joined into a pattern
// stops being a path: in a directory called "Dữ liệu [xã]" nothing is found, and no error says so.
func Globs(t *Tree) []Finding {
	var found []Finding
	for f := range t.Source {
		ast.Inspect(f.Go, func(n ast.Node) bool {
			if call, ok := n.(*ast.CallExpr); ok && len(call.Args) == 1 && f.isGlob(call.Fun) {
				_, literal := call.Args[0].(*ast.BasicLit)
				return !literal
			}
			if f.isGlob(n) {
				found = append(found, f.at(n, "a path may be read as a pattern",
					"use osfile.Match, or fs.Glob with os.DirFS and a fixed pattern"))
			}
			return true
		})
	}
	return found
}

func (f *File) isGlob(n ast.Node) bool {
	name, ok := f.selects(n, "path/filepath")
	return ok && name == "Glob"
}
