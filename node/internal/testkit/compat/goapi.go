package compat

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"path"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/txtar"
)

const module = "github.com/vungxa/vungxa"

// describeGo returns a txtar archive of the declarations of the packages that other modules can import.
func describeGo(current map[string]*types.Package) string {
	var public []*types.Package
	aliases := aliases{}
	for _, path := range slices.Sorted(maps.Keys(current)) {
		if pkg := current[path]; strings.HasPrefix(path, module+"/") && pkg.Name() != "main" && !isInternal(pkg) {
			public = append(public, pkg)
			aliases.add(pkg)
		}
	}
	var archive txtar.Archive
	for _, pkg := range public {
		archive.Files = append(archive.Files, txtar.File{Name: pkg.Path(), Data: []byte(declarations(pkg, aliases))})
	}
	return string(txtar.Format(&archive))
}

// goBreaks returns the incompatible changes since an archive of describeGo. current holds the module's packages
// and their imports, by path. They are described in the same way before they are compared, because apidiff would
// report a type that has moved to an internal package as changed, although it left an alias.
func goBreaks(archive string, current map[string]*types.Package) ([]string, error) {
	released, described := readArchive(archive, current), readArchive(describeGo(current), current)
	var breaks []string
	for _, path := range slices.Sorted(maps.Keys(released.sources)) {
		was, err := released.Import(path)
		if err != nil {
			return nil, fmt.Errorf("read the released declarations: %w", err)
		}
		name := strings.TrimPrefix(path, module+"/")
		if current[path] == nil {
			breaks = append(breaks, name+": removed")
			continue
		}
		is, err := described.Import(path)
		if err != nil {
			return nil, fmt.Errorf("read today's declarations: %w", err)
		}
		for _, change := range apidiff.Changes(was, is).Changes {
			// That constant is documented to rise with the releases.
			rises := name == "sync/fleet" && strings.HasPrefix(change.Message, "Generation: value changed")
			if !change.Compatible && !rises {
				breaks = append(breaks, name+": "+change.Message)
			}
		}
	}
	return breaks, nil
}

// describedPackages is a types.Importer of declarations. Packages that have none are taken as they are now.
type describedPackages struct {
	sources          map[string][]byte
	checked, current map[string]*types.Package
}

func readArchive(archive string, current map[string]*types.Package) describedPackages {
	r := describedPackages{sources: map[string][]byte{}, checked: map[string]*types.Package{}, current: current}
	for _, file := range txtar.Parse([]byte(archive)).Files {
		r.sources[file.Name] = file.Data
	}
	return r
}

// Import returns the package at a path.
func (r describedPackages) Import(path string) (*types.Package, error) {
	if r.current[path] == nil {
		path = r.movedTo(path)
	}
	switch {
	case r.checked[path] != nil:
		return r.checked[path], nil
	case r.sources[path] == nil && r.current[path] == nil:
		return nil, fmt.Errorf("%s is no longer imported", path)
	case r.sources[path] == nil:
		return r.current[path], nil
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, path, r.sources[path], parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: r, IgnoreFuncBodies: true}
	pkg, err := config.Check(path, files, []*ast.File{file}, nil)
	if err != nil {
		return nil, err
	}
	r.checked[path] = pkg
	return pkg, nil
}

// movedTo returns where an internal package is now, if it has moved to another internal folder and kept its name.
// Other modules can use its types, but never its path, so that breaks nothing.
func (r describedPackages) movedTo(old string) string {
	parent, _, internal := strings.Cut(old, "/internal/")
	for _, now := range slices.Sorted(maps.Keys(r.current)) {
		if internal && strings.HasPrefix(now, parent+"/internal/") && path.Base(now) == path.Base(old) {
			return now
		}
	}
	return old
}
