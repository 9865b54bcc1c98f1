package main

import (
	"bytes"
	"reflect"
	"slices"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/tools/lint"
)

func treeOf(t *testing.T, path, text string) *lint.Tree {
	tree, err := lint.Parse([]*lint.File{{Path: path, Data: []byte(text)}})
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

func TestProgramMessagesAreFoundByTheirNames(t *testing.T) {
	got, err := programMessages(treeOf(t, "node/a/a.go", `package a
import "fmt"
type Text struct{ VI, EN string }
func fail(code int, vi, en string, args ...any) Text { return Text{vi, en} }
func other(name, key string) {}
var a = fail(1, "Hết " + "chỗ", "no room")
var b = map[int]*Text{1: {"Một", "One"}}
var c = Text{EN: "Two " + a.EN, VI: fmt.Sprintf("Hai %d", 2)}
type flags struct{ Dir string `+"`help:\"A folder.\" vi:\"Thư mục.\"`"+` }
func f() { other("Hà Nội", "hanoi"); fail(2, "%s: %v", "%s: %v") }
func g() (n int, vi, en string) { return 0, "Ba", "Three" }
func h() { titleVI, titleEN := "Bốn", "Four" }
`))
	want := []message{
		{"Hết chỗ", "no room", "node/a/a.go:6"}, {"Một", "One", "node/a/a.go:7"},
		{"Hai %d", "Two …", "node/a/a.go:8"}, {"Thư mục.", "A folder.", "node/a/a.go:9"},
		{"Ba", "Three", "node/a/a.go:11"}, {"Bốn", "Four", "node/a/a.go:12"},
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestPackMessagesAreFoundAtAnyDepth(t *testing.T) {
	got, err := packMessages(treeOf(t, "node/packs/commune/a.yaml", `label: {vi: Sổ, en: Register}
fields:
  - name: So
    hint:
      vi: "Số, ký hiệu"
      en: Number
`))
	want := []message{
		{"Sổ", "Register", "node/packs/commune/a.yaml:1"}, {"Số, ký hiệu", "Number", "node/packs/commune/a.yaml:5"},
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v; want %q", got, err, want)
	}
}

func TestTableKeepsTextAsTextAndJoinsRepeatedMessages(t *testing.T) {
	var file bytes.Buffer
	messages := []message{{"=1+1", "--dir is empty", "a.go:1"}, {"007", "1/2", "a.go:2"}, {"007", "1/2", "b.go:3"}}
	if err := writeTable(&file, []part{{"Go", messages}}); err != nil {
		t.Fatal(err)
	}
	book, err := excelize.OpenReader(&file)
	if err != nil {
		t.Fatal(err)
	}
	rows, err := book.GetRows("Messages")
	want := [][]string{{"Go", "=1+1", "--dir is empty", "", "a.go:1"}, {"Go", "007", "1/2", "", "a.go:2; b.go:3"}}
	if err != nil || len(rows) == 0 || !reflect.DeepEqual(rows[1:], want) {
		t.Errorf("got %q, %v; want a heading and %q", rows, err, want)
	}
	if formula, err := book.GetCellFormula("Messages", "B2"); formula != "" || err != nil {
		t.Errorf("a message became the formula %q (%v)", formula, err)
	}
}
