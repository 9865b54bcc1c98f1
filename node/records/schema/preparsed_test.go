package schema

import (
	"cmp"
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/fxamacker/cbor/v2"

	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

var writePreparsed = flag.Bool("write-preparsed", false, "rewrite the folder preparsed from the shipped packs")

func succeeds(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// withoutZeros returns a value for encoding in which each struct is a map of its fields that are set.
func withoutZeros(v reflect.Value) any {
	members := map[string]any{}
	switch v.Kind() {
	case reflect.Pointer:
		return withoutZeros(v.Elem())
	case reflect.Slice:
		items := []any{}
		for _, item := range v.Seq2() {
			items = append(items, withoutZeros(item))
		}
		return items
	case reflect.Map:
		for key, value := range v.Seq2() {
			members[key.String()] = withoutZeros(value)
		}
	case reflect.Struct:
		for field, value := range v.Fields() {
			if !value.IsZero() {
				name, _, _ := strings.Cut(cmp.Or(field.Tag.Get("cbor"), field.Tag.Get("json")), ",")
				members[cmp.Or(name, field.Name)] = withoutZeros(value)
			}
		}
	default:
		return v.Interface()
	}
	return members
}

func TestPreparsedFilesAreCurrent(t *testing.T) {
	const renew = "run go generate ./node/records/schema"
	names, err := filepath.Glob("../../packs/*/*.yaml")
	succeeds(t, err)
	encoder, err := cbor.CoreDetEncOptions().EncMode()
	succeeds(t, err)
	want := fstest.MapFS{}
	for _, name := range names {
		var parsed, decoded document
		content, err := os.ReadFile(name)
		succeeds(t, err)
		_, err = yamlfile.Read(name, content, &parsed)
		succeeds(t, err)
		encoded, err := encoder.Marshal(withoutZeros(reflect.ValueOf(parsed)))
		succeeds(t, err)
		succeeds(t, cbor.Unmarshal(encoded, &decoded))
		if !reflect.DeepEqual(decoded, parsed) {
			t.Fatalf(`CBOR loses a part of %s; a field with the tag json:"-" needs a tag cbor too`, name)
		}
		want[preparsedName(content)] = &fstest.MapFile{Data: encoded}
		if got, _ := preparsed.ReadFile(preparsedName(content)); string(got) != string(encoded) && !*writePreparsed {
			t.Errorf("the preparsed form of %s is out of date; %s", name, renew)
		}
	}
	if *writePreparsed {
		succeeds(t, os.RemoveAll("preparsed"))
		succeeds(t, os.CopyFS(".", want))
	} else if got, _ := preparsed.ReadDir("preparsed"); len(got) != len(want) {
		t.Errorf("%d files are preparsed, and the packs have %d; %s", len(got), len(want), renew)
	}
}

var shippedFiles = os.DirFS("../../packs/commune")

func TestOnlyAChangedShippedFileIsParsed(t *testing.T) {
	content, err := fs.ReadFile(shippedFiles, "30-tasks.yaml")
	succeeds(t, err)
	read := func(content string) (id string, allocations float64) {
		allocations = testing.AllocsPerRun(1, func() {
			var d document
			_, err := readDocument("30-tasks.yaml", []byte(content), &d)
			succeeds(t, err)
			id = d.Collections[0].ID
		})
		return id, allocations
	}
	shipped, few := read(string(content))
	changed, many := read(strings.Replace(string(content), "id: tasks", "id: jobs", 1))
	if shipped != "tasks" || changed != "jobs" || 10*few > many {
		t.Errorf("read %s with %v allocations, and %s with %v", shipped, few, changed, many)
	}
}

func TestPacksFromPreparsedFilesShareNothing(t *testing.T) {
	first, err := Load(shippedFiles)
	succeeds(t, err)
	first.Collections[0].Fields[0].Name, first.Collections[0].Columns[0] = "changed", "changed"
	first.Roles[0].Rights[0] = "changed"
	second, err := Load(shippedFiles)
	succeeds(t, err)
	c := second.Collections[0]
	if c.Fields[0].Name == "changed" || c.Columns[0] == "changed" || second.Roles[0].Rights[0] == "changed" {
		t.Error("a change to one pack shows in the next")
	}
}

func TestMistakeInAPreparsedFileHasItsLine(t *testing.T) {
	content, err := fs.ReadFile(shippedFiles, "00-pack.yaml")
	succeeds(t, err)
	_, got := Load(shippedFiles, files("again.yaml", string(content)))
	_, want := Load(shippedFiles, files("again.yaml", string(content)+"# This comment changes the hash.\n"))
	if got == nil || want == nil || got.Error() != want.Error() {
		t.Errorf("got %v\nwant %v", got, want)
	}
}
