package lint

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// typeChecker finds the types in a tree without compiling it. It takes the files of all operating systems together
// and doesn't read other modules, so type errors are expected. Whatever they affect has an invalid type.
type typeChecker struct {
	fset     *token.FileSet
	info     *types.Info
	standard types.Importer
	files    map[string][]*ast.File // by import path
	checked  map[string]*types.Package
}

// typeInfo returns the types of the files that aren't tests.
func (t *Tree) typeInfo() (*types.Info, error) {
	c := &typeChecker{files: map[string][]*ast.File{}, checked: map[string]*types.Package{}, info: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{},
		Defs:  map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
	}}
	standard := []string{"fmt"}
	for f := range t.Source {
		path := Module + "/" + f.Dir()
		c.fset, c.files[path] = f.fset, append(c.files[path], f.Go)
		for _, imported := range f.imports {
			if !strings.Contains(imported, ".") && !slices.Contains(standard, imported) {
				standard = append(standard, imported)
			}
		}
	}
	var err error
	if c.standard, err = compiledPackages(c.fset, standard); err != nil {
		return nil, err
	}
	for path := range c.files {
		if _, err := c.Import(path); err != nil {
			return nil, err
		}
	}
	return c.info, nil
}

// Import implements types.Importer.
func (c *typeChecker) Import(path string) (*types.Package, error) {
	if c.files[path] == nil {
		return c.standard.Import(path)
	}
	if c.checked[path] == nil {
		c.checked[path] = types.NewPackage(path, "")
		config := &types.Config{Importer: c, Error: func(error) {}}
		_ = types.NewChecker(config, c.fset, c.checked[path], c.info).Files(c.files[path]) // See typeChecker.
	}
	return c.checked[path], nil
}

// compiledPackages returns an importer that reads some packages from the go tool's cache.
func compiledPackages(fset *token.FileSet, paths []string) (types.Importer, error) {
	args := append([]string{"list", "-e", "-export", "-f", "{{.ImportPath}} {{.Export}}"}, paths...)
	out, err := exec.Command("go", args...).Output()
	if err != nil {
		return nil, fmt.Errorf("list the standard library: %w", err)
	}
	files := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		files[path] = file
	}
	open := func(path string) (io.ReadCloser, error) { return os.Open(files[path]) }
	compiled := importer.ForCompiler(fset, "gc", open)
	_, err = compiled.Import("fmt") // Without it, no format would be checked.
	return compiled, err
}
