package compat

import (
	"go/types"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit/compat/outline"
)

// wantBreak applies each edit to a text and expects the comparison to report the break, or nothing.
func wantBreak(t *testing.T, text string, compare func(edited string) []string, edits [][3]string) {
	t.Helper()
	for _, edit := range edits {
		from, to, want := edit[0], edit[1], edit[2]
		if !strings.Contains(text, from) {
			t.Fatalf("nothing to replace: %q", from)
		}
		got := strings.Join(compare(strings.Replace(text, from, to, 1)), "\n")
		if !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%q in place of %q: got %q, want %q", to, from, got, want)
		}
	}
}

func compile(t *testing.T, source string) map[string]*types.Package {
	t.Helper()
	const path = module + "/p"
	r := describedPackages{sources: map[string][]byte{path: []byte(source)}, checked: map[string]*types.Package{}}
	if _, err := r.Import(path); err != nil {
		t.Fatal(err)
	}
	return r.checked
}

func TestGoBreaksAreFound(t *testing.T) {
	const source = `package p
		const Share, Mark, Name = 0.1, 'x', "a"
		type Key struct { ID int; base; hidden int }
		type base struct{}
		func (base) Promoted() {}
		type Reader interface { Read() }
		type Set[T comparable] map[T]bool
		func (Set[T]) Has(T) bool
		func Open[T any](name string) {}`
	archive := describeGo(compile(t, source))
	wantBreak(t, source, func(edited string) []string {
		breaks, err := goBreaks(archive, compile(t, edited))
		if err != nil {
			t.Fatal(err)
		}
		return breaks
	}, [][3]string{
		{"hidden int", "New, other string", ""},
		{"func Open", "func open", "Open: removed"},
		{"name string", "name string, mode int", "Open: changed"},
		{"0.1", "0.2", "Share: value changed"},
		{"ID int", "ID string", "Key.ID: changed"},
		{"hidden int", "hidden []int", "old is comparable, new is not"},
		{"Promoted", "promoted", "Promoted, method set of"},
		{"Read()", "Read(); Close()", "Reader.Close: added"},
		{"Has(T)", "Contains(T)", "Has: removed"},
	})
	if breaks, err := goBreaks(archive, nil); err != nil || len(breaks) != 1 || breaks[0] != "p: removed" {
		t.Errorf("without the package: %q, %v", breaks, err)
	}
}

func TestMovedTypesAreFollowed(t *testing.T) {
	archive := describeGo(compile(t, `package p
		type Key struct { ID int; Parts list[string] }
		func (Key) Valid() bool
		type list[T any] []T
		func (list[T]) Len() int
		func Find() *Key`))
	const public = `package p
		import "` + module + `/internal/moved"
		type Key = moved.Renamed
		type list[T any] = moved.List[T]
		func Find() *moved.Renamed`
	const internal = `package moved
		type Renamed struct { ID int; Parts List[string] }
		func (Renamed) Valid() bool
		type List[T any] []T
		func (List[T]) Len() int`
	wantBreak(t, internal, func(edited string) []string {
		r := readArchive("-- "+module+"/p --\n"+public+"\n-- "+module+"/internal/moved --\n"+edited, nil)
		if _, err := r.Import(module + "/p"); err != nil {
			t.Fatal(err)
		}
		breaks, err := goBreaks(archive, r.checked)
		if err != nil {
			t.Fatal(err)
		}
		return breaks
	}, [][3]string{
		{"ID int", "ID, New int", ""},
		{"ID int", "ID string", "Key.ID: changed"},
		{"Valid", "valid", "Key.Valid: removed"},
		{"Len", "Size", "Len: removed"},
	})
}

func TestRouteBreaksAreFound(t *testing.T) {
	const document = `{
		"paths": {"/a": {"post": {
			"parameters": [{"in": "query", "name": "limit", "schema": {"type": "integer", "maximum": 100}}],
			"requestBody": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/In"}}}},
			"responses": {"200": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Out"}}}}}
		}}},
		"components": {"schemas": {
			"In": {"type": "object", "required": ["name"], "additionalProperties": false,
				"properties": {"name": {"type": "string"}, "kind": {"enum": ["x", "y"]}}},
			"Out": {"type": "object", "required": ["id"],
				"properties": {"id": {"type": "number"}, "parts": {"items": {"$ref": "#/components/schemas/Out"}}}}
		}}}`
	describe := func(text string) *outline.Item {
		routes, err := describeRoutes([]byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return routes
	}
	wantBreak(t, document, func(edited string) []string {
		return outline.Breaks(describe(document), describe(edited))
	}, [][3]string{
		{`["name"]`, `[]`, ""},
		{`["id"]`, `["id", "parts"]`, ""},
		{`"post"`, `"put"`, "POST:/a: removed"},
		{`"limit"`, `"count"`, "query:limit: removed"},
		{`100`, `50`, "maximum changed from 100 to 50"},
		{`["name"]`, `["name", "kind"]`, "kind: now required"},
		{`["x", "y"]`, `["x"]`, "kind: one-of changed"},
		{`["id"]`, `[]`, "id: no longer always"},
		{`"parts"`, `"pieces"`, "parts: removed"},
		{`"number"`, `["number", "null"]`, "id: now nullable"},
		{`"number"`, `"string"`, "id: type changed"},
	})
}

func TestKeyBreaksAreFound(t *testing.T) {
	const source = `package p
		type Config struct { Peers []*Peer "json:\"peers,omitempty\""; cache int }
		type Peer struct { Port int "json:\"port\"" }`
	describe := func(text string) *outline.Item {
		root := outline.New()
		keyWriter{root, "json"}.write(root.Child("file"), compile(t, text)[module+"/p"].Scope().Lookup("Config").Type())
		return root
	}
	wantBreak(t, source, func(edited string) []string {
		return outline.Breaks(describe(source), describe(edited))
	}, [][3]string{
		{"Port int", "Number int", ""},
		{"cache int", "", ""},
		{"port", "number", "file peers [] port: removed"},
		{"Port int", "Port string", "port: type changed"},
		{"[]*Peer", "Peer", "file peers []: removed"},
	})
}

func TestAnInternalPackageMayMove(t *testing.T) {
	at := func(path string) map[string]*types.Package {
		r := readArchive("-- "+module+"/p --\npackage p\nimport \""+module+path+"\"\nfunc Find() loop.Loop\n"+
			"-- "+module+path+" --\npackage loop\ntype Loop struct{}", nil)
		if _, err := r.Import(module + "/p"); err != nil {
			t.Fatal(err)
		}
		return r.checked
	}
	archive := describeGo(at("/internal/loop"))
	if breaks, err := goBreaks(archive, at("/internal/base/loop")); err != nil || len(breaks) > 0 {
		t.Errorf("after the move: %q, %v", breaks, err)
	}
}
