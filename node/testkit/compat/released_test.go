package compat

import (
	"maps"
	"os"
	"slices"
	"testing"

	"golang.org/x/tools/go/packages"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/testkit/compat/outline"
)

const module = "github.com/vungxa/vungxa"

func TestReleasedRoutes(t *testing.T) {
	document, err := daemon.Spec()
	if err != nil {
		t.Fatal(err)
	}
	routes, err := describeRoutes(document)
	if err != nil {
		t.Fatal(err)
	}
	promised, err := promisedRoutes(os.DirFS(load(t, packages.NeedModule, ".")[0].Module.Dir), routes)
	if err != nil {
		t.Fatal(err)
	}
	outline.CheckPart(t, "testdata/routes.txt", routes, promised)
}

func TestReleasedKeys(t *testing.T) {
	files := map[string]struct{ name, tag, goType string }{
		module + "/node/storage/datadir": {"node.json", "json", "Config"},
		module + "/node/records/schema":  {"pack", "yaml", "document"},
		module + "/node/office/imports":  {"mapping", "yaml", "Mapping"},
		module + "/node/server/roadmap":  {"roadmap.yaml", "yaml", "Map"},
	}
	paths := slices.Collect(maps.Keys(files))
	root := outline.New()
	for _, pkg := range load(t, packages.NeedTypes|packages.NeedSyntax, paths...) { // from source: unexported types too
		file := files[pkg.PkgPath]
		object := pkg.Types.Scope().Lookup(file.goType)
		if object == nil {
			t.Fatalf("%s has no type %s; name the type into which %s is decoded here", pkg, file.goType, file.name)
		}
		keyWriter{root, file.tag}.write(root.Child(file.name), object.Type())
	}
	outline.Check(t, "testdata/keys.txt", root)
}

func TestReleasedPacks(t *testing.T) {
	root := outline.New()
	for _, office := range []string{"03646", "03646/front"} {
		pack, err := packs.Of(office)
		if err != nil {
			t.Fatal(err)
		}
		describePack(root.Child(pack.ID), pack)
	}
	outline.Check(t, "testdata/packs.txt", root)
}

func load(t *testing.T, mode packages.LoadMode, patterns ...string) []*packages.Package {
	t.Helper()
	loaded, err := packages.Load(&packages.Config{Mode: packages.NeedName | mode, Context: t.Context()}, patterns...)
	if err != nil {
		t.Fatal(err)
	}
	for _, pkg := range loaded {
		if len(pkg.Errors) > 0 {
			t.Fatalf("%s: %v", pkg, pkg.Errors)
		}
	}
	return loaded
}
