package imports

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/constraints/rowversion"
	"github.com/vungxa/vungxa/node/records/fields"
)

// A row without a number gets another key when it is corrected. This file holds such rows back until a person has said
// whether they are new, and resemblance.go finds them.

// Decision is what becomes of a row that resembles a record. Without one it is held back.
type Decision string

// The decisions about a row.
const (
	Update Decision = "update" // it corrects the record
	Add    Decision = "add"    // it is another entry
	Skip   Decision = "skip"
)

// Decisions are a person's answers about [SimilarRows].
type Decisions struct {
	Seen string           `json:"seen,omitempty"` // their Version; the answers count for no other
	All  Decision         `json:"all,omitempty"`
	Rows map[int]Decision `json:"rows,omitempty"` // the exceptions
}

// SimilarRows are the rows of a file that resemble stored records.
type SimilarRows struct {
	Version string       `json:"version"`
	Rows    []SimilarRow `json:"rows" nullable:"false"`
}

// SimilarRow is a row beside the first records that it resembles.
type SimilarRow struct {
	Row      int             `json:"row"`
	Title    string          `json:"title"`
	Records  []SimilarRecord `json:"records" nullable:"false"`
	Several  bool            `json:"several" doc:"The row or its record has another match, so it can update none."`
	Decision Decision        `json:"decision" enum:",update,add,skip" doc:"Empty: it is held back."`
}

// SimilarRecord is a record with the values in which a row differs from it.
type SimilarRecord struct {
	ID          string               `json:"id"`
	Title       string               `json:"title"`
	Differences []rowversion.Concern `json:"differences,omitempty" nullable:"false"`
}

// maxCompared bounds the new rows that are held in memory.
const maxCompared = 20_000

var (
	similarRow = cause{HeldBack, "similar", "dòng này giống một mục đã có trong sổ nên không được ghi",
		"the row resembles a stored record, and isn't saved"}
	addedBeside = node.Text{
		VI: "giống một mục đã có nhưng vẫn là mục mới; muốn sửa mục cũ, hãy nhập tệp trên trang",
		EN: "resembles a stored record, but counts as new; to correct that record, import the file on the page",
	}
	notCompared = node.Text{
		VI: "chưa được so với các mục đã có vì tệp quá dài; nếu có thể trùng, hãy chia nhỏ tệp",
		EN: "isn't compared with the records, because the file is too long; if it may repeat one, split the file",
	}
)

// compareWithRecords finds the new rows that resemble a record for which the file has no other row.
func (s *saver) compareWithRecords(ctx context.Context) error {
	if s.Choices.Similar == nil && !s.NamesSimilar || s.Stored == nil || s.Mapping != nil || !s.lacksKeys {
		return nil
	}
	free := map[crdt.RecordID]string{} // with their implied values
	err := s.Stored(ctx, s.Collection.ID, func(id crdt.RecordID, values map[string]any) error {
		free[id] = s.impliedIn(values)
		return ctx.Err()
	})
	if err != nil || len(free) == 0 {
		return err
	}
	all := len(free)
	s.newKeys, s.held = map[int]string{}, map[int]Decision{}
	rows, err := s.newRows(ctx, free)
	if s.Choices.Similar == nil {
		clear(s.newKeys) // A program's rows keep their keys.
	}
	if err != nil || len(rows) == 0 {
		return err
	}
	index := s.newRowIndex(rows, all-len(free) > len(rows))
	err = s.Stored(ctx, s.Collection.ID, func(id crdt.RecordID, values map[string]any) error {
		if _, isFree := free[id]; isFree {
			index.offer(storedRecord{id, values})
		}
		return ctx.Err()
	})
	if s.Choices.Similar != nil {
		s.report.Similar = s.decide(rows)
		return err
	}
	for _, row := range rows {
		if row.equal != nil || row.matches() != nil {
			s.rows.Ask(row.Number, addedBeside)
		}
	}
	return err
}

// newRows reads the file for the rows without a number that no record has. It removes the others' records from free.
func (v *converter) newRows(ctx context.Context, free map[crdt.RecordID]string) (rows []*newRow, _ error) {
	seen := map[digest]firstRow{}
	idOf := func(key string) crdt.RecordID {
		if id, err := crdt.ParseRecordID(key); err == nil {
			return id
		}
		return crdt.RefByKey(v.Scope, v.Collection.ID, key).ID()
	}
	isStored := func(key string) bool { _, ok := free[idOf(key)]; return ok }
	v.skipped.left = map[string]bool{}
	_, err := v.each(ctx, func(row listrows.Row, mark string) error {
		j := v.judge(row, mark, seen)
		if j.fate != taken {
			return nil
		}
		keys := append([]string{j.Key}, j.FormerKeys...)
		key := keys[max(0, slices.IndexFunc(keys, isStored))]
		theirs, ours := free[idOf(key)], v.impliedIn(j.Values)
		if theirs != "" && ours != "" && theirs != ours && isContentKey(key) { // It may be a namesake in another group.
			key = keyWith(j.Key, ours)
			v.newKeys[j.Number] = key
		}
		switch {
		case isStored(key) || !isContentKey(key):
			delete(free, idOf(key))
		case len(rows) < maxCompared:
			rows = append(rows, &newRow{Row: j.Row})
		default:
			v.rows.Ask(j.Number, notCompared)
		}
		return nil
	})
	v.skipped, v.above, v.hadDate = skippedRows{}, sheet.Row{}, false
	return rows, err
}

// decide applies the person's answers to the rows that have matches, and returns those rows.
func (v *converter) decide(rows []*newRow) *SimilarRows {
	claims, found := map[crdt.RecordID]int{}, &SimilarRows{}
	for _, row := range rows {
		if row.equal != nil {
			v.newKeys[row.Number] = row.equal.String()
		}
		for _, r := range row.matches() {
			claims[r.id]++
		}
	}
	for _, row := range rows {
		if all := row.matches(); len(all) > 0 {
			found.Rows = append(found.Rows, v.describeSimilar(row, len(all) > 1 || claims[all[0].id] > 1))
		}
	}
	if found.Rows == nil {
		return nil
	}
	found.Version = fmt.Sprintf("%x", digestOf(fmt.Sprint(found.Rows)))
	said := v.Choices.Similar
	for i, row := range found.Rows {
		decision := cmp.Or(said.Rows[row.Row], said.All)
		switch {
		case said.Seen != found.Version, decision == Update && row.Several,
			!slices.Contains([]Decision{Update, Add, Skip}, decision):
			decision, v.held[row.Row] = "", ""
		case decision == Update:
			v.newKeys[row.Row] = row.Records[0].ID
		case decision == Skip:
			v.held[row.Row] = Skip
		}
		found.Rows[i].Decision = decision
	}
	return found
}

func (v *converter) describeSimilar(row *newRow, several bool) SimilarRow {
	title := fields.Text(v.Collection.TitleField)
	out := SimilarRow{Row: row.Number, Title: title.Get(row.Values), Several: several}
	for _, r := range row.matches() {
		differences := rowversion.Differences(rowversion.Comparison{
			Collection: v.Collection, Stored: r.values, Given: row.Values,
		})
		for i, d := range differences {
			f, _ := v.Collection.Field(d.Field)
			d.Risk, d.Stored, d.Given = rowversion.Corrects, v.labelOf(f, d.Stored), v.labelOf(f, d.Given)
			differences[i] = d
		}
		out.Records = append(out.Records, SimilarRecord{r.id.String(), title.Get(r.values), differences})
	}
	return out
}

// followComparison holds a row back, or points it at its record.
func (v *converter) followComparison(j *judged) {
	if _, isHeld := v.held[j.Number]; isHeld {
		j.fate, j.findings = resembles, []RowError{*similarRow.found()}
	} else if key, ok := v.newKeys[j.Number]; ok {
		j.Key, j.FormerKeys, j.isRedirected, j.Corrects = key, nil, true, isRecordID(key)
	}
}
