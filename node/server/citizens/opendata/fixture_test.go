package opendata

import (
	"bytes"
	"encoding/csv"
	"io/fs"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/records/schema"
	. "github.com/vungxa/vungxa/node/testkit"
)

var caoBang = places.Province{Code: "04", Name: "Tỉnh Cao Bằng"}

func everyFigure(pack *schema.Pack) (ids []string) {
	for _, figure := range publishable(pack) {
		ids = append(ids, figure.ID)
	}
	return ids
}

// reporting returns a commune whose offices have sent everything.
func reporting(name string, codes ...string) commune {
	c := commune{code: codes[0], name: name}
	for _, code := range codes {
		c.offices = append(c.offices, office{code: code, completeUntil: Start})
	}
	return c
}

// editionOf tabulates made-up counts. count is given an office, a month such as 2026-10, and a figure's ID.
func editionOf(
	pack *schema.Pack, choice FigureChoice, communes []commune, count func(office, month, figure string) int64,
) edition {
	t := Must(tabulate(pack, Must(choice.check(pack, Start)), communes,
		func(office string, month time.Time, counts []*schema.Figure) (exact []int64, _ error) {
			name := month.Format(monthLayout)
			for _, figure := range counts {
				exact = append(exact, count(office, name, figure.ID))
			}
			return exact, nil
		}))
	return edition{t, caoBang, licences[0], Start, false}
}

func filesIn(content []byte) map[string]string {
	files, archive := map[string]string{}, Must(unzip(content))
	for _, f := range archive.File {
		files[f.Name] = string(Must(fs.ReadFile(archive, f.Name)))
	}
	return files
}

// readCSV returns a file's rows, each by the names of the columns.
func readCSV(content []byte) (rows []map[string]string) {
	lines := Must(csv.NewReader(bytes.NewReader(bytes.TrimPrefix(content, []byte("\ufeff")))).ReadAll())
	for _, line := range lines[1:] {
		row := map[string]string{}
		for i, name := range lines[0] {
			row[name] = line[i]
		}
		rows = append(rows, row)
	}
	return rows
}

func contains(t *testing.T, what, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%s lacks %q:\n%.2000s", what, want, text)
		}
	}
}
