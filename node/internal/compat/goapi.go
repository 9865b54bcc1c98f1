package compat

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/txtar"
)

const module = "github.com/vungxa/vungxa"

// describeGo returns a txtar archive of the declarations of the packages that other modules can import.
func describeGo(current map[string]*types.Package) string {
	var archive txtar.Archive
	for _, path := range slices.Sorted(maps.Keys(current)) {
		pkg := current[path]
		if strings.HasPrefix(path, module+"/") && pkg.Name() != "main" && !strings.Contains(path+"/", "/internal/") {
			archive.Files = append(archive.Files, txtar.File{Name: path, Data: []byte(declarations(pkg))})
		}
	}
	return string(txtar.Format(&archive))
}

// goBreaks returns the incompatible changes since an archive of describeGo. current holds the module's packages
// and their imports, by path.
func goBreaks(archive string, current map[string]*types.Package) ([]string, error) {
	released := releasedPackages{sources: map[string][]byte{}, checked: map[string]*types.Package{}, current: current}
	for _, file := range txtar.Parse([]byte(archive)).Files {
		released.sources[file.Name] = file.Data
	}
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
		for _, change := range apidiff.Changes(was, current[path]).Changes {
			if !change.Compatible {
				breaks = append(breaks, name+": "+change.Message)
			}
		}
	}
	return breaks, nil
}

// releasedPackages is a types.Importer of stored declarations. Packages that have none are taken as they are now.
type releasedPackages struct {
	sources          map[string][]byte
	checked, current map[string]*types.Package
}

// Import returns the package at a path.
func (r releasedPackages) Import(path string) (*types.Package, error) {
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
