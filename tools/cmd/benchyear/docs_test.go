package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestTheSizingTableIsExtrapolatedAndReplacesTheManualsOwn(t *testing.T) {
	manual, err := os.ReadFile("../../../docs/province/growing.md")
	if err != nil {
		t.Fatal(err)
	}
	dir, line := t.TempDir(), []float64{1, 10}
	path := filepath.Join(dir, "province.md")
	if err := os.WriteFile(path, manual, 0o600); err != nil {
		t.Fatal(err)
	}
	g := growth{[]float64{100_000, 1_000_000}, line, line, line, line, line}
	if err := g.sizing().replaceIn(dir, "province.md"); err != nil {
		t.Fatal(err)
	}
	got, _ := os.ReadFile(path)
	if !strings.Contains(string(got), "| Disk for the store | 10.0 GB | 40.0 GB | 400.0 GB |\n") ||
		strings.Count(string(got), "\n") != strings.Count(string(manual), "\n") {
		t.Errorf("the manual has become:\n%s", got)
	}
}
