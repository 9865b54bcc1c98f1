package rowversion

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Risk is a way in which a row might undo newer work.
type Risk string

// The risks. The first two hold a row back unless it is forced; the others do so only in a cautious import.
const (
	BothChanged Risk = "both-changed" // the cell and the record's field have both changed since the export
	WrongMark   Risk = "wrong-mark"   // the row's mark is damaged or belongs to another row
	Erases      Risk = "erases"       // an empty cell would erase a value
	StatusBack  Risk = "status-back"  // the status would go back
	Revives     Risk = "revives"      // a deleted record has the row's number
	NotHere     Risk = "not-here"     // the row was exported from a record that this machine lacks
	Corrects    Risk = "corrects"     // an earlier import read another number in the same row

	ReplacesTyped Risk = "replaces-typed" // a value that an officer has entered would be replaced
	ValueBack     Risk = "value-back"     // a field would get a value again that it had earlier
)

// Concern is a risk of a row, with the values as text. They may be personal data.
type Concern struct {
	Risk   Risk   `json:"risk"`
	Field  string `json:"field,omitempty" doc:"Absent if it is about the whole row."`
	Stored string `json:"stored,omitempty" doc:"What the record has."`
	Given  string `json:"given,omitempty" doc:"What the row has."`
}

// Holds reports whether the concern holds its row back.
func (c Concern) Holds(cautious bool) bool {
	return cautious || c.Risk == BothChanged || c.Risk == WrongMark
}

// Comparison is a row beside the record that it would change.
type Comparison struct {
	Pack          *schema.Pack
	Collection    *schema.Collection
	Stored, Given map[string]any // by field name; a field without a column is absent from Given
}

// Names reports whether a row's key is the number that was exported with the mark. It is not in a row that was copied
// and renumbered, or sorted without its mark.
func (m *Mark) Names(c *schema.Collection, key string) bool {
	f, ok := c.Field(c.CodeField)
	return ok && m.held(c, f, key)
}

// Edits returns the cells that were changed in the spreadsheet and differ from the record, and a concern for each one
// whose field has also changed in the record.
func (m *Mark) Edits(row Comparison) (edits map[string]any, concerns []Concern) {
	c, edits := row.Collection, map[string]any{}
	for _, f := range row.differing() {
		given, stored := row.Given[f.Name], row.Stored[f.Name]
		digests, exported := m.cellOf(f)
		if !m.edited(c, f, given) {
			continue
		}
		edits[f.Name] = given
		changed := !slices.Equal(digests[:min(1, len(digests))], digestsOf(f, stored))
		if !exported { // the column was added, so only the whole record can tell
			changed = stored != nil && m.record != recordDigest(c, row.Stored)
		}
		if changed {
			concerns = append(concerns, row.concern(BothChanged, f))
		}
	}
	return edits, concerns
}

// Untouched reports whether no cell of a row was changed in the spreadsheet.
func (m *Mark) Untouched(c *schema.Collection, given map[string]any) bool {
	return !slices.ContainsFunc(c.Fields, func(f *schema.Field) bool {
		value, ok := given[f.Name]
		return ok && m.edited(c, f, value)
	})
}

// edited reports whether a cell was changed, or was filled in a column that has been added.
func (m *Mark) edited(c *schema.Collection, f *schema.Field, value any) bool {
	if value == nil {
		digests, _ := m.cellOf(f)
		return len(digests) > 0
	}
	return !m.held(c, f, value)
}

// held reports whether a value is what an exported cell held, allowing for what reading it back does to it.
func (m *Mark) held(c *schema.Collection, f *schema.Field, value any) bool {
	digests, _ := m.cellOf(f)
	text := canonical(f, value)
	forms := []string{text}
	if c.Person != nil && (f.Name == c.Person.Phone || f.Name == c.Person.Number) {
		forms = append(forms, "0"+text, "00"+text, "+"+text) // a spreadsheet took it for a number
	}
	if number, _, ok := strings.Cut(text, "/"); ok && f.Generated == schema.GeneratedYearly {
		forms = append(forms, number) // the import has added the year
	}
	return slices.ContainsFunc(forms, func(form string) bool { return slices.Contains(digests, digestOf(form)) })
}

func digestsOf(f *schema.Field, value any) []digest {
	if value == nil {
		return nil
	}
	return []digest{digestOf(canonical(f, value))}
}

// unseen maps the characters that the reader of files replaces or drops.
var unseen = strings.NewReplacer("\u00a0", " ", "\u202f", " ", "\u200b", "", "\u200e", "", "\u200f", "", "\ufeff", "")

// canonical is a value as far as it survives a spreadsheet. A moment is cut to the minute, which is all that its cell
// shows, and so all that is left of it in a CSV file.
func canonical(f *schema.Field, value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case string:
		return strings.TrimLeft(strings.TrimSpace(unseen.Replace(v)), "'")
	case []string:
		return canonical(f, strings.Join(v, "\n"))
	case int64:
		if f.Type == schema.Datetime {
			return fmt.Sprint(time.UnixMilli(v).Truncate(time.Minute).Unix())
		}
	}
	return fmt.Sprint(value)
}

// Differences returns a concern for each field that a row with a wrong mark would change.
func Differences(row Comparison) (concerns []Concern) {
	for _, f := range row.differing() {
		concerns = append(concerns, row.concern(WrongMark, f))
	}
	return concerns
}

// Losses returns what a row without a mark would erase, take back, or replace of the fields that were written by hand.
// earlier has the encoded values that the record has had, by field ID, and may be nil.
func Losses(row Comparison, byHand []string, earlier map[uint32][]string) (concerns []Concern) {
	for _, f := range row.differing() {
		isStatus := f.Name == row.Collection.StatusField
		switch {
		case row.Given[f.Name] == nil:
			concerns = append(concerns, row.concern(Erases, f))
		case isStatus && row.goesBack(f):
			concerns = append(concerns, row.concern(StatusBack, f))
		case earlier != nil && slices.Contains(earlier[f.ID], string(f.Encode(row.Given[f.Name]))):
			concerns = append(concerns, row.concern(ValueBack, f))
		case isStatus && !row.Collection.Closed(row.Stored): // Open work goes on.
		case row.Stored[f.Name] != nil && slices.Contains(byHand, f.Name):
			concerns = append(concerns, row.concern(ReplacesTyped, f))
		}
	}
	return concerns
}

// ContentPrefix begins the key of a row that has no number, and is recognised by its content.
const ContentPrefix = "row/"

// Corrections returns all that a row would change in the record that an earlier reading of it has made, if that
// includes a number. Only a person knows which number is right. If the record has the row's own key, any replaced value
// counts, because the record has been corrected since.
func Corrections(row Comparison, isOwn bool) (concerns []Concern) {
	isDoubtful := false
	for _, f := range row.differing() {
		concerns = append(concerns, row.concern(Corrects, f))
		isDoubtful = isDoubtful || (isOwn || f.Type.IsNumber()) && row.Stored[f.Name] != nil
	}
	if !isDoubtful {
		return nil
	}
	return concerns
}

// goesBack reports whether a row reopens a closed record, or gives it a status that stands earlier in the list and is
// not one of its next steps.
func (row Comparison) goesBack(f *schema.Field) bool {
	c, list := row.Collection, row.Pack.CodeLists[f.List]
	if c.Closed(row.Stored) && !c.Closed(row.Given) {
		return true
	}
	from, _ := row.Stored[f.Name].(string)
	to, _ := row.Given[f.Name].(string)
	for _, move := range c.Moves {
		if move.To == to && slices.Contains(move.From, from) {
			return false
		}
	}
	place := func(code string) int {
		return slices.IndexFunc(list.Items, func(item schema.Item) bool { return item.Code == code })
	}
	return list != nil && place(to) >= 0 && place(to) < place(from)
}

func (row Comparison) differing() (fields []*schema.Field) {
	for _, f := range row.Collection.Fields {
		if given, ok := row.Given[f.Name]; ok && canonical(f, given) != canonical(f, row.Stored[f.Name]) {
			fields = append(fields, f)
		}
	}
	return fields
}

func (row Comparison) concern(risk Risk, f *schema.Field) Concern {
	stored, given := row.show(f, row.Stored[f.Name]), row.show(f, row.Given[f.Name])
	return Concern{Risk: risk, Field: f.Name, Stored: stored, Given: given}
}

// show writes a value as the Vietnamese page does, but leaves a code to whoever has the office's own lists.
func (row Comparison) show(f *schema.Field, value any) string {
	switch v := value.(type) {
	case nil:
		return ""
	case bool:
		return map[bool]string{true: "Có", false: "Không"}[v]
	case []string:
		return strings.Join(v, "; ")
	case int64:
		if f.Type == schema.Datetime {
			return time.UnixMilli(v).In(row.Collection.Zone()).Format("02/01/2006 15:04")
		}
	case string:
		if day, err := time.Parse(time.DateOnly, v); err == nil && f.Type == schema.Date {
			return day.Format("02/01/2006")
		}
	}
	return fmt.Sprint(value)
}
