package samplecommune

import (
	"bytes"
	"io"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/internal/testkit/testbook"
	"github.com/vungxa/vungxa/node/sheet"
)

func TestOfficeFilesOfASampleCommuneHaveRows(t *testing.T) {
	c := NewCommune(Options{Seed: 1, Today: today, Households: 300})
	for name, write := range map[string]func(io.Writer) error{
		"numbered":         func(w io.Writer) error { return c.WriteHouseholds(w, Numbered) },
		"by-relation":      func(w io.Writer) error { return c.WriteHouseholds(w, ByRelation) },
		"sheet-per-hamlet": func(w io.Writer) error { return c.WriteHouseholds(w, SheetPerHamlet) },
		"poverty":          func(w io.Writer) error { return c.WritePoverty(w, 0) },
		"payments":         c.WritePayments,
	} {
		var file bytes.Buffer
		testkit.Check(t, write(&file))
		testbook.Keep(t, "sample-"+name, file.Bytes())
		book := testkit.Must(sheet.Open(sheet.Bytes(file.Bytes()), sheet.Hint{}))
		if rows := testkit.Must(book.Sheets[0].Head()); len(rows) < 20 {
			t.Errorf("%s has %d rows", name, len(rows))
		}
	}
}
