package portallists

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

var leftOut = fields.Declare[struct {
	fields.Collection
	Code       fields.Text `field:"Ma"`
	From       fields.Text `field:"TuNgay"`
	Until      fields.Text `field:"DenNgay"`
	HasDossier fields.Flag `field:"CoHoSo"`
	IsSettled  fields.Flag `field:"DaXong"`
	Skipped    fields.Text `field:"BoQua"` // a digest of the question that an officer has answered by skipping the row
}]("portal_left_out", Keeper)

// NoCode begins the Code of a row that has none of its own. Its time of receipt follows, then a tag and a serial, each
// after a slash. The next list with that receipt and tag replaces such a row. A row without a receipt has its
// list's last day instead.
const NoCode = "?"

// Row is what became of a row of a list. Days are written as 2026-12-31.
type Row struct {
	Code        string
	From, Until string // the days on which it counts, as far as the list tells
	HasDossier  bool   // the office has its dossier, so only an update can be missing
	IsSettled   bool   // it was imported, or needn't be
}

// List is an imported list, with the days that it covers.
type List struct {
	From, Until string
	IsOlder     bool // than another that was imported
	Rows        []Row
	// Has, unless it is nil, reports whether a row has a receipt, or a day in place of one, and a tag, as they are
	// written after NoCode.
	Has func(when, tag string) bool
	// IsForeign, unless it is nil, reports whether a code's agency is known not to be the commune.
	IsForeign func(code string) bool
}

// Store reads and saves an office's records.
type Store interface {
	fields.Records
	fields.Saver
}

func unsettled(records fields.Records) (map[string]Row, error) {
	all, err := leftOut.List(records)
	rows := map[string]Row{}
	for _, r := range all {
		if v, code := r.Values, leftOut.Code.Get(r.Values); !leftOut.IsSettled.Get(v) && !leftOut.Skipped.Has(v) {
			rows[code] = Row{code, leftOut.From.Get(v), leftOut.Until.Get(v), leftOut.HasDossier.Get(v), false}
		}
	}
	return rows, err
}

// Skipped returns, by a row's Code, the question that an officer has answered by skipping it.
func Skipped(records fields.Records) (map[string]string, error) {
	all, err := leftOut.Where(records, func(r engine.Placed) bool { return leftOut.Skipped.Has(r.Values) })
	questions := map[string]string{}
	for _, r := range all {
		questions[leftOut.Code.Get(r.Values)] = leftOut.Skipped.Get(r.Values)
	}
	return questions, err
}

// NoteSkipped changes what [Skipped] returns. An empty question takes an answer back. A skipped row isn't left out,
// even if another machine has noted that meanwhile.
func NoteSkipped(ctx context.Context, office fields.Saver, officer string, questions map[string]string) error {
	var changes []engine.Change
	for _, code := range slices.Sorted(maps.Keys(questions)) {
		changes = append(changes,
			leftOut.Put(code, leftOut.Code.Set(code), leftOut.Skipped.Set(questions[code]), leftOut.IsSettled.Set(true)))
	}
	return leftOut.Save(ctx, office, officer, changes...)
}

// NoteRows records a list's rows that were left out, and settles those of earlier lists that it has brought in.
func NoteRows(ctx context.Context, office Store, officer string, list List) error {
	before, err := unsettled(office)
	if err != nil {
		return err
	}
	after := map[string]Row{}
	for code, r := range before {
		when, rest, _ := strings.Cut(strings.TrimPrefix(code, NoCode), "/")
		tag := rest[:max(0, strings.Index(rest, "/"))]
		isCovered := list.Has != nil && list.Has(when, tag) ||
			tag == "" && when == r.From && list.From <= when && when <= list.Until // Release 1.3.0 wrote no tag.
		if r.IsSettled = isCovered || !r.HasDossier && list.IsForeign != nil && list.IsForeign(code); r.IsSettled {
			after[code] = r
		}
	}
	for _, r := range slices.Backward(list.Rows) { // Of two rows with one code, the first counts.
		after[r.Code] = r
	}
	var changes []engine.Change
	for _, code := range slices.Sorted(maps.Keys(after)) {
		r := after[code]
		was, wasLeft := before[code]
		isOutdated := list.IsOlder && r.HasDossier && (!wasLeft || was.HasDossier && list.Until < was.Until)
		if r != was && (wasLeft || !r.IsSettled) && !isOutdated {
			changes = append(changes, leftOut.Put(code, leftOut.Code.Set(code), leftOut.From.Set(r.From),
				leftOut.Until.Set(r.Until), leftOut.HasDossier.Set(r.HasDossier), leftOut.IsSettled.Set(r.IsSettled)))
		}
	}
	for batch := range slices.Chunk(changes, crdt.MaxRecords) {
		if err := leftOut.Save(ctx, office, officer, batch...); err != nil {
			return err
		}
	}
	return nil
}

// Records reads an office's records.
type Records interface {
	fields.Records
	subset.Records
}

// LeftOut counts the rows that a register lacks between two days. A missing dossier that has since been typed, or
// imported on another machine, doesn't count.
func LeftOut(records Records, c *schema.Collection, from, until string) (int, error) {
	rows, err := LeftOutRows(records, c, from, until)
	return len(rows), err
}

// LeftOutRows returns the rows that [LeftOut] counts, by their Code.
func LeftOutRows(records Records, c *schema.Collection, from, until string) (map[string]Row, error) {
	if !naturalkey.HasLists(c) {
		return nil, nil
	}
	rows, err := unsettled(records)
	maps.DeleteFunc(rows, func(_ string, r Row) bool { return r.Until < from || until < r.From })
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	var coded []subset.Subset
	for code, r := range rows {
		if !r.HasDossier && !strings.HasPrefix(code, NoCode) {
			coded = append(coded,
				subset.Equal{Field: c.OfficialField, Value: code}, subset.Containing{Field: c.CodeField, Text: code})
		}
	}
	err = subset.Each(records, c, coded, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		if code := naturalkey.DossierOf(c, values).Code; !rows[code].HasDossier {
			delete(rows, code)
		}
		return nil
	})
	return rows, err
}
