package compat

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit/compat/outline"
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

func compile(t *testing.T, source string) *types.Package {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "p.go", source, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	pkg, err := new(types.Config).Check("p", files, []*ast.File{file}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return pkg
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
		keyWriter{root, "json"}.write(root.Child("file"), compile(t, text).Scope().Lookup("Config").Type())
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
