package models

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestTheShippedFileHasItsHashAndFitsItsBudget(t *testing.T) {
	_, err := Shipped()
	if err != nil || Size() > MaxBytes {
		t.Fatalf("%d bytes: %v", Size(), err)
	}
}

func TestATaskGetsOnlyItsOwnSections(t *testing.T) {
	own, err := Task("petition")
	want := []string{"petition/features", "petition/head", "petition/heldout"}
	if got := slices.Sorted(maps.Keys(own)); err != nil || !slices.Equal(got, want) {
		t.Fatalf("got %q, %v", got, err)
	}
}

func TestAChangedFileIsRefused(t *testing.T) {
	want := Sections{"a/one": "\n\nx", "b/none": "", "b/two": strings.Repeat("yz", 50)}
	good := want.Encode()
	if got, err := Decode(good, Hash(good)); err != nil || !maps.Equal(got, want) {
		t.Fatalf("got %q, %v", got, err)
	}
	for i := range len(good) {
		if _, err := Decode(good[:i]+"!"+good[i+1:], Hash(good)); err == nil {
			t.Errorf("a change of byte %d went unnoticed", i)
		}
	}
}

func TestTable(t *testing.T) {
	table := NewTable(map[string][]byte{"an": {0, 1}, "an b": {2}, "ba": {3}})
	for key, want := range map[string]string{"an": "\x00\x01", "ba": "\x03", "a": "", "z": ""} {
		if got := table.Get(key); got != want {
			t.Errorf("%q: got %q, want %q", key, got, want)
		}
	}
	if got := maps.Collect(table.WithPrefix("a")); len(got) != 2 {
		t.Errorf("with the prefix a: %q", got)
	}
}
