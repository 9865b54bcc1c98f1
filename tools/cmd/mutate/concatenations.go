package main

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// concatenations returns the positions of the plus signs that join strings in a package. A minus in their place
// wouldn't compile, and only the types tell them from additions.
func concatenations(dir string) (map[token.Position]bool, error) {
	list := exec.Command("go", "list", "-deps", "-export", "-f",
		"{{if .DepOnly}}{{.ImportPath}}={{.Export}}{{else}}={{join .GoFiles \" \"}}{{end}}", ".")
	list.Dir, list.Stderr = dir, os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("list the package in %s: %w", dir, err)
	}
	listed := map[string]string{} // the export data of each import, and under "" the package's own files
	for line := range strings.Lines(string(out)) {
		path, value, _ := strings.Cut(strings.TrimSpace(line), "=")
		listed[path] = value
	}
	fset := token.NewFileSet()
	var files []*ast.File
	for name := range strings.FieldsSeq(listed[""]) {
		file, err := parser.ParseFile(fset, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	open := func(path string) (io.ReadCloser, error) { return os.Open(listed[path]) }
	config := types.Config{Importer: importer.ForCompiler(fset, "gc", open)}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	if _, err := config.Check(dir, fset, files, info); err != nil {
		return nil, err
	}
	found := map[token.Position]bool{}
	for x, of := range info.Types {
		sum, isBinary := x.(*ast.BinaryExpr)
		if basic, ok := of.Type.Underlying().(*types.Basic); isBinary && ok && basic.Info()&types.IsString != 0 {
			found[fset.Position(sum.OpPos)] = true
		}
	}
	return found, nil
}
