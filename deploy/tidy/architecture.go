package tidy

import (
	"bytes"
	"regexp"
	"slices"
)

const (
	architecturePage = "docs/architecture.md"
	packagesHeading  = "## Packages"
)

// packageRow matches a table row that names a folder and says something about it.
var packageRow = regexp.MustCompile("^\\| `([^`]+)` \\| *[^ |]")

// PackageTable finds Go packages that have no row in the section "Packages" of the architecture page, and rows there
// that name no package or repeat one.
func PackageTable(t *Tree) []Finding {
	var page []byte
	if i := slices.IndexFunc(t.Files, func(f *File) bool { return f.Path == architecturePage }); i >= 0 {
		page = t.Files[i].Data
	}
	var found []Finding
	packages, listed, inSection := t.packages(), map[string]bool{}, false
	for n, line := range prose(page) {
		if bytes.HasPrefix(line, []byte("## ")) {
			inSection = string(bytes.TrimSpace(line)) == packagesHeading
		}
		row := packageRow.FindSubmatch(line)
		if !inSection || row == nil {
			continue
		}
		dir := string(row[1])
		switch {
		case packages[dir] == nil:
			found = append(found, Finding{architecturePage, n, "there is no package " + dir,
				"correct or remove the row"})
		case listed[dir]:
			found = append(found, Finding{architecturePage, n, dir + " is listed twice", "remove one of the rows"})
		}
		listed[dir] = true
	}
	for dir := range packages {
		if !listed[dir] {
			found = append(found, Finding{dir, 0, "the package is missing from " + architecturePage,
				"add a row under " + packagesHeading + " that says what it does"})
		}
	}
	return found
}
