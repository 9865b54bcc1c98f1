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
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

var stored = fields.Declare[struct {
	fields.Collection
	Key     fields.Text   `field:"Ma"` // the importer, a slash and the ID
	System  fields.Text   `field:"Nguon"`
	Columns fields.List   `field:"CacCot"` // "letter=field"
	Dates   fields.Text   `field:"ThuTuNgay"`
	Sheet   fields.Text   `field:"Trang"` // its position, since its name could be a person's
	Header  fields.Number `field:"DongTieuDe"`
}]("portal_layouts", portallists.Keeper)

// Layout is what officers have chosen or accepted for the files with one row of headings.
type Layout struct {
	Columns map[string]string // fields by letter; "" leaves a column unread
	Sheet   int               // its position from 1, or 0 unless she has chosen it
	Header  int               // likewise
	Dates   imports.Order     // of day and month; it only breaks a tie
	System  string            // Only an official system's lists have one.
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
			Columns: map[string]string{}, Header: int(stored.Header.Get(r.Values)),
			System: stored.System.Get(r.Values), Dates: imports.Order(stored.Dates.Get(r.Values)),
		}
		if position, err := strconv.Atoi(stored.Sheet.Get(r.Values)); err == nil {
			l.Sheet = position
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
	job.Choices.Columns, job.UsualDates = columns, l.Dates
	return nil
}

// find returns a preview of the file with a known layout, or nil. Unless the officer has chosen otherwise, it also
// looks where earlier files had their headings, and leaves the job reading there.
func (k Known) find(job *imports.Job) (*imports.Preview, error) {
	chosen := job.Choices.Sheets
	places := []listrows.Choices{chosen}
	for _, id := range slices.Sorted(maps.Keys(k.ByID)) {
		l := k.ByID[id]
		name, err := sheetAt(job.File, l.Sheet)
		if err != nil && node.CodeOf(err) != node.Invalid {
			return nil, err
		}
		place := chosen.Of(name)
		if (name != "" || l.Header != 0) && place.Header == 0 && cmp.Or(chosen.Taken(), name) == name {
			place.Name, place.Take, place.Header = name, new(true), l.Header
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

// sheetAt returns the name of the sheet at a position from 1, or "" if the file has none there.
func sheetAt(file sheet.Opener, position int) (name string, _ error) {
	if position < 1 {
		return "", nil
	}
	book, err := sheet.Open(file, sheet.Hint{})
	if err != nil {
		return "", err
	}
	if position <= len(book.Sheets) {
		name = book.Sheets[position-1].Name
	}
	return name, book.Close()
}

// After returns a file's layout once it has been imported with some choices. Importing it accepts the guessed columns.
// Those that their headings explain need no memory, and those that make one value together are left to the reader.
func (k Known) After(file *imports.Preview, chosen imports.Choices) Layout {
	l := Layout{Columns: map[string]string{}, Header: chosen.Sheets.Of(file.Sheet).Header}
	if chosen.Sheets.Taken() != "" {
		l.Sheet = slices.Index(file.Sheets, file.Sheet) + 1
	}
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
		stored.Sheet.Set(strconv.Itoa(l.Sheet)), stored.Header.Set(int64(l.Header))))
}
