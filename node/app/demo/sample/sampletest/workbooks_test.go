package sampletest

import (
	"bytes"
	"io"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func TestOfficeFilesOfASampleCommuneHaveRows(t *testing.T) {
	today := time.Date(2026, 12, 26, 0, 0, 0, 0, time.UTC)
	c := sample.NewCommune(sample.Options{Seed: 1, Today: today, Households: 300})
	for name, write := range map[string]func(io.Writer) error{
		"numbered":         func(w io.Writer) error { return WriteHouseholds(w, c, Numbered) },
		"by-relation":      func(w io.Writer) error { return WriteHouseholds(w, c, ByRelation) },
		"sheet-per-hamlet": func(w io.Writer) error { return WriteHouseholds(w, c, SheetPerHamlet) },
		"poverty":          func(w io.Writer) error { return WritePoverty(w, c, 0) },
		"payments":         func(w io.Writer) error { return WritePayments(w, c) },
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
