package lint

import (
	"fmt"
	"go/ast"
)

// exceptionList is a variable that lists what a test lets pass, and the stored number of its entries.
type exceptionList struct {
	file, variable string
	count          int
}

// exceptionCounts finds the lists whose length isn't their stored count. A shorter list is a finding too, because its
// free places would otherwise be taken again unnoticed.
func exceptionCounts(t *Tree, lists []exceptionList) (found []Finding) {
	for _, list := range lists {
		file, entries := list.find(t)
		if entries == nil {
			found = append(found, Finding{list.file, 0, "the list " + list.variable + " isn't a literal in this file",
				"say where it is in tools/lint/house.go"})
			continue
		}
		what := fmt.Sprintf("%s has %d entries, and its stored count is %d", list.variable, len(entries.Elts), list.count)
		if len(entries.Elts) > list.count {
			found = append(found, file.at(entries, what, "mend the fault instead of listing it"))
		} else if len(entries.Elts) < list.count {
			found = append(found, file.at(entries, what, "lower the count in tools/lint/house.go"))
		}
	}
	return found
}

// find returns the list's file and the literal that its variable is declared with, which is nil if there is none.
func (l exceptionList) find(t *Tree) (*File, *ast.CompositeLit) {
	for f := range t.Go {
		if f.Path != l.file {
			continue
		}
		for node := range ast.Preorder(f.Go) {
			if spec, ok := node.(*ast.ValueSpec); ok && spec.Names[0].Name == l.variable && len(spec.Values) == 1 {
				literal, _ := spec.Values[0].(*ast.CompositeLit)
				return f, literal
			}
		}
	}
	return nil, nil
}
