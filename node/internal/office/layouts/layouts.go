// Package layouts remembers how an office reads the files that have one row of headings, so that nobody chooses their
// columns twice. It stores a digest of the headings, and no cell.
package layouts

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/listrows"
	"github.com/vungxa/vungxa/node/internal/base/names"
	"github.com/vungxa/vungxa/node/internal/base/portallists"
	"github.com/vungxa/vungxa/node/schema"
)

var stored = fields.Declare[struct {
	fields.Collection
	Key     fields.Text   `field:"Ma"` // the importer, a slash and the ID
	System  fields.Text   `field:"Nguon"`
	Columns fields.List   `field:"CacCot"` // "letter=field"
	Dates   fields.Text   `field:"ThuTuNgay"`
	Sheet   fields.Text   `field:"Trang"`
	Header  fields.Number `field:"DongTieuDe"`
}]("portal_layouts", portallists.Keeper)

// Layout is what officers have chosen or accepted for the files with one row of headings.
type Layout struct {
	Columns map[string]string // fields by letter; "" leaves a column unread
	Sheet   string            // empty unless she has chosen it
	Header  int               // likewise
	// Only an official system's lists have these.
	System string
	Dates  imports.Order
}

// Known are the layouts of one importer.
type Known struct {
	ByID     map[string]Layout
	importer string
}

// Read returns an importer's layouts. That is a register's ID, or any other name without a slash.
func Read(records fields.Records, importer string) (Known, error) {
	all, err := stored.List(records)
	known := Known{map[string]Layout{}, importer}
	for _, r := range all {
		id, isOurs := strings.CutPrefix(stored.Key.Get(r.Values), importer+"/")
		if !isOurs {
			continue
		}
		l := Layout{
			Columns: map[string]string{}, Sheet: stored.Sheet.Get(r.Values), Header: int(stored.Header.Get(r.Values)),
			System: stored.System.Get(r.Values), Dates: imports.Order(stored.Dates.Get(r.Values)),
		}
		for _, entry := range stored.Columns.Get(r.Values) {
			letter, field, _ := strings.Cut(entry, "=")
			l.Columns[letter] = field
		}
		known.ByID[id] = l
	}
	return known, err
}

// ID identifies a file's headings and their places.
func ID(file *imports.Preview) string {
	digest := sha256.New()
	for _, c := range file.Columns {
		// A column without a heading comes and goes with its cells, unless no column has one.
		if !strings.HasPrefix(c.Letter, "+") && (c.Heading != c.Letter || file.Header == 0) {
			fmt.Fprintln(digest, c.Letter, names.Folded(c.Heading))
		}
	}
	return fmt.Sprintf("%.6x", digest.Sum(nil))
}

// Recall adds what is known of a file's layout to its job's choices, which overrule it.
func (k Known) Recall(job *imports.Job) error {
	if len(k.ByID) == 0 {
		return nil
	}
	file, err := k.find(job)
	if file == nil {
		return err
	}
	l, columns, taken := k.ByID[ID(file)], map[string]string{}, slices.Collect(maps.Values(job.Choices.Columns))
	for _, c := range file.Columns {
		field, ok := l.Columns[c.Letter]
		switch _, exists := job.Collection.Field(field); {
		case !ok || c.By == imports.ByChoice || field != "" && !exists:
		case slices.Contains(taken, field): // Two chosen columns for one field would be joined.
			columns[c.Letter] = ""
		default:
			columns[c.Letter] = field
		}
	}
	maps.Copy(columns, job.Choices.Columns)
	job.Choices.Columns, job.Choices.Dates = columns, cmp.Or(job.Choices.Dates, l.Dates)
	return nil
}

// find returns a preview of the file with a known layout, or nil. Unless the officer has chosen otherwise, it also
// looks where earlier files had their headings, and leaves the job reading there.
func (k Known) find(job *imports.Job) (*imports.Preview, error) {
	chosen := job.Choices.Sheets
	places := []listrows.Choices{chosen}
	for _, id := range slices.Sorted(maps.Keys(k.ByID)) {
		l := k.ByID[id]
		place := chosen.Of(l.Sheet)
		if (l.Sheet != "" || l.Header != 0) && place.Header == 0 && cmp.Or(chosen.Taken(), l.Sheet) == l.Sheet {
			place.Name, place.Take, place.Header = l.Sheet, new(true), l.Header
			places = append(places, listrows.Choices{place})
		}
	}
	for _, place := range places {
		there := *job
		there.Choices.Sheets = place
		file, err := there.Look()
		if node.CodeOf(err) == node.Invalid { // If the file can't be read anywhere, the import itself says why.
			continue
		} else if err != nil {
			return nil, err
		}
		if _, ok := k.ByID[ID(file)]; ok {
			*job = there
			return file, nil
		}
	}
	return nil, nil
}

// After returns a file's layout once it has been imported with some choices. Importing it accepts the guessed columns.
// Those that their headings explain need no memory, and those that make one value together are left to the reader.
func (k Known) After(file *imports.Preview, chosen imports.Choices) Layout {
	l := Layout{Columns: map[string]string{}, Sheet: chosen.Sheets.Taken(), Header: chosen.Sheets.Of(file.Sheet).Header}
	maps.Copy(l.Columns, k.ByID[ID(file)].Columns)
	for _, c := range file.Columns {
		isJoined := slices.ContainsFunc(file.Columns, func(other imports.Proposal) bool {
			return other.Field == c.Field && other.Letter != c.Letter
		})
		if c.By == imports.ByChoice || c.By == imports.ByContent && !isJoined {
			l.Columns[c.Letter] = c.Field
		}
	}
	return l
}

// Remember stores a file's layout. The columns that a record has no room for have to be chosen again.
func (k Known) Remember(ctx context.Context, office fields.Saver, officer string, file *imports.Preview, l Layout) error {
	var entries []string
	for _, letter := range slices.Sorted(maps.Keys(l.Columns)) {
		entries = append(entries, letter+"="+l.Columns[letter])
	}
	key := k.importer + "/" + ID(file)
	return stored.Save(ctx, office, officer, stored.Put(key, stored.Key.Set(key), stored.System.Set(l.System),
		stored.Columns.Set(entries[:min(len(entries), schema.MaxItems)]), stored.Dates.Set(string(l.Dates)),
		stored.Sheet.Set(fmt.Sprintf("%.200s", l.Sheet)), stored.Header.Set(int64(l.Header))))
}
