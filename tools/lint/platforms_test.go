package lint

import (
	"bytes"
	"cmp"
	"encoding/json"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// platform is a kind of machine, and the build tags of what ships for it.
type platform struct{ os, arch, tags string }

// TestPlatforms checks the types of the code for the machines on which no other check compiles it. That takes seconds,
// while a build takes minutes. `make release-check` does build it.
func TestPlatforms(t *testing.T) {
	for _, p := range []platform{{"windows", "amd64", "desktop,production"}, {"linux", "arm64", ""}} {
		t.Run(p.os+"-"+p.arch, func(t *testing.T) {
			for _, err := range p.typeErrors(t, "../..", "tools/scripts/go.sh") {
				t.Error(err)
			}
		})
	}
}

func TestATypeErrorIsFoundOnlyForItsPlatform(t *testing.T) {
	dir := t.TempDir()
	write(t, dir, map[string]string{
		"go.mod":         "module x\n\ngo 1.26.0\n",
		"a/a.go":         "package a\nfunc Name() string { return \"a\" }",
		"b/b.go":         "package b",
		"b/b_windows.go": "package b\nimport \"x/a\"\nfunc size() int { return a.Name() }",
		"b/b_arm64.go":   "package b\nfunc size() int { return missing }",
	})
	for p, want := range map[platform]string{
		{os: "windows", arch: "amd64"}: "b_windows.go:3:",
		{os: "linux", arch: "arm64"}:   "b_arm64.go:2:",
	} {
		if errs := p.typeErrors(t, dir, "go"); len(errs) != 1 || !strings.Contains(errs[0].Error(), want) {
			t.Errorf("%v has the errors %v, want one at %s", p, errs, want)
		}
	}
	if errs := (platform{os: "linux", arch: "amd64"}).typeErrors(t, dir, "go"); len(errs) > 0 {
		t.Errorf("the sound platform has the errors %v", errs)
	}
}

// listedPackage is a package as `go list` describes it.
type listedPackage struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	Module          *struct {
		Main    bool
		Replace *struct{}
	}
}

// isOurs reports whether the package is the project's own, or one that the project patches.
func (p listedPackage) isOurs() bool {
	return p.Module != nil && (p.Module.Main || p.Module.Replace != nil)
}

// list returns the packages of the module in dir and all that they import, each after its imports.
func (p platform) list(t *testing.T, dir, goTool string) (all []listedPackage) {
	t.Helper()
	cmd := exec.Command(goTool, "list", "-deps", "-tags="+p.tags, "-json=ImportPath,Dir,GoFiles,ImportMap,Module", "./...")
	cmd.Dir, cmd.Stderr = dir, t.Output()
	cmd.Env = append(os.Environ(), "GOOS="+p.os, "GOARCH="+p.arch, "CGO_ENABLED=0")
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("list the packages: %v", err)
	}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var listed listedPackage
		if err := decoder.Decode(&listed); err != nil {
			t.Fatalf("read the list of packages: %v", err)
		}
		all = append(all, listed)
	}
	return all
}

// typeErrors checks the module in dir from its source. Of other people's packages it checks only the declarations,
// which go/packages can't do without compiling them.
func (p platform) typeErrors(t *testing.T, dir, goTool string) (errs []error) {
	t.Helper()
	fset := token.NewFileSet()
	checked := map[string]*types.Package{"unsafe": types.Unsafe}
	for _, listed := range p.list(t, dir, goTool) {
		if checked[listed.ImportPath] != nil {
			continue
		}
		var files []*ast.File
		for _, name := range listed.GoFiles {
			file, err := parser.ParseFile(fset, filepath.Join(listed.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
		}
		config := types.Config{
			IgnoreFuncBodies: !listed.isOurs(),
			Sizes:            types.SizesFor("gc", p.arch),
			Importer:         checkedImports{checked, listed.ImportMap},
		}
		pkg, err := config.Check(listed.ImportPath, fset, files, nil)
		if err != nil {
			errs = append(errs, err)
		}
		checked[listed.ImportPath] = pkg
	}
	return errs
}

// checkedImports gives a package the imports that have been checked before it.
type checkedImports struct {
	checked  map[string]*types.Package
	vendored map[string]string
}

func (c checkedImports) Import(path string) (*types.Package, error) {
	return c.checked[cmp.Or(c.vendored[path], path)], nil
}
