package closedbooks

import (
	"errors"
	"reflect"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Entry is a record of a register that has books. Its functions work only during the call to which it was passed.
type Entry struct {
	Register *schema.Collection
	ID       crdt.RecordID
	Values   map[string]any // empty if it is deleted; without encrypted texts
	// Known returns how far each log has written it.
	Known func() []crdt.Pos
	// At returns the Values that a machine had which held the logs up to seen.
	At func(seen []crdt.Pos) map[string]any
	// WrittenAfter reports whether a field's present value was written by an officer beyond seen.
	WrittenAfter func(f *schema.Field, seen []crdt.Pos) bool
	// WritesAfter returns the saves beyond seen in which an officer has written a field, including replaced ones.
	WritesAfter func(f *schema.Field, seen []crdt.Pos) []crdt.Pos
	// Replaced returns all values that a field had before its present one, if that was written beyond seen.
	Replaced func(f *schema.Field, seen []crdt.Pos) []any
}

// YearOf returns the year of a record's book. It is 0 for a record without a date, for an outgoing document without a
// number, and for a delivered one that nobody has registered.
func YearOf(c *schema.Collection, values map[string]any) int {
	if n := c.Numbering; n != nil && values[n.Number] == nil {
		if n.Waits != "" || values[n.Sender] != nil && values[n.Entered] == nil {
			return 0
		}
	}
	ms := c.Moment(c.Book.Date, values)
	if ms == nil {
		return 0
	}
	return time.UnixMilli(*ms).In(c.Zone()).Year()
}

// Finished reports whether no more work is expected on a record.
func Finished(c *schema.Collection, values map[string]any) bool {
	return (c.KPI == nil || c.Done(values)) && !slices.Contains(c.Book.Open, get[string](values, c.StatusField))
}

// protects reports whether a closing covers a field. It doesn't cover the program's own notes, nor a restriction.
func protects(c *schema.Collection, f *schema.Field) bool {
	restricts := c.Secret != nil && (f.Name == c.Secret.Flag || f.Name == c.Secret.About)
	return (f.KeptBy == "" || f.Type == schema.Files) && !restricts
}

// identifies reports whether a field says which entry this is. A closing covers those of unfinished entries too.
func identifies(c *schema.Collection, f *schema.Field) bool {
	return f.Name == c.Book.Date || f.Name == c.CodeField || f.Name == c.TitleField ||
		c.Numbering != nil && f.Name == c.Numbering.Number
}

// alters reports whether a field differs by more than the pack allows later: filling it in, or adding files to it.
func alters(c *schema.Collection, f *schema.Field, before, after map[string]any) bool {
	later := slices.Contains(c.Book.Later, f.Name)
	switch {
	case later && before[f.Name] == nil:
		return false
	case later && f.Type == schema.Files:
		kept := get[[]string](after, f.Name)
		return slices.ContainsFunc(get[[]string](before, f.Name), func(file string) bool {
			return !slices.Contains(kept, file)
		})
	}
	return !reflect.DeepEqual(before[f.Name], after[f.Name])
}

// alteredSince reports whether a field was altered beyond seen, where the entry had the values then.
func (e Entry) alteredSince(f *schema.Field, seen []crdt.Pos, then map[string]any) bool {
	c := e.Register
	later := slices.Contains(c.Book.Later, f.Name)
	if c.IsSecret(e.Values) && (c.Encrypts(f) || f.Type == schema.Files) { // Not every machine can compare these.
		awaited := later && then[f.Name] == nil
		return e.WrittenAfter(f, seen) && (!awaited || len(e.WritesAfter(f, seen)) > 1)
	}
	if alters(c, f, then, e.Values) {
		return true
	}
	// What has been filled in since must still stand.
	open := later && (then[f.Name] == nil || f.Type == schema.Files)
	return open && e.WrittenAfter(f, seen) && slices.ContainsFunc(e.WritesAfter(f, seen), func(save crdt.Pos) bool {
		return alters(c, f, e.At(Union(seen, []crdt.Pos{save})), e.Values)
	})
}

// Locks reports whether an entry of this book was finished when the book was closed or the entry accepted. One that has
// arrived since counts as it is now.
func (b Book) Locks(e Entry) bool {
	return slices.ContainsFunc(b.Closings, func(closing Event) bool {
		then := e.At(Union(closing.Seen, b.accepted[e.ID]))
		if YearOf(e.Register, then) != b.Year {
			then = e.Values
		}
		return Finished(e.Register, then)
	})
}

// ErrClosed is wrapped by the errors of [Books.Refuse].
var ErrClosed = errors.New("the book is closed")

// Refuse returns an error if a local write would change a closed book. before is empty if the write creates or restores
// the record, and after if it deletes it.
func (all Books) Refuse(e Entry, before, after map[string]any) error {
	c := e.Register
	from, to := YearOf(c, before), YearOf(c, after)
	changes := func(f *schema.Field) bool { return protects(c, f) && alters(c, f, before, after) }
	renames := func(f *schema.Field) bool { return identifies(c, f) && changes(f) }
	for _, year := range slices.Compact([]int{from, to}) {
		b := all[Key{c.ID, year}]
		switch _, unlocked := b.Unlocked[e.ID]; {
		case !b.Closed() || unlocked:
		case year != from:
			return &node.Error{Code: node.Invalid, Err: ErrClosed, Message: node.Textf(
				"Sổ “%s” năm %d đã khóa nên không ghi thêm được. Hãy xem lại ngày đã ghi và ngày giờ của máy; "+
					"nếu đúng, hãy đề nghị lãnh đạo mở lại sổ ở trang Sổ theo năm.",
				"the book “%s” of %d is closed, so nothing can be added; check the date and this machine's clock, "+
					"or ask a leader to reopen it under Book by year", c.Label, year)}
		case year != to, slices.ContainsFunc(c.Fields, renames), slices.ContainsFunc(c.Fields, changes) && b.Locks(e):
			return &node.Error{Code: node.Invalid, Err: ErrClosed, Message: node.Textf(
				"Sổ “%s” năm %d đã khóa. Muốn sửa hay xóa mục này, lãnh đạo cần mở khóa mục và ghi lý do.",
				"the book “%s” of %d is closed; before this entry is changed or deleted, a leader has to unlock it "+
					"with a reason", c.Label, year)}
		}
	}
	return nil
}

// Difference is how an entry differs from what a leader has closed or accepted.
type Difference struct {
	Added, Removed bool
	Fields         []*schema.Field // those that were changed
}

// Compare returns how an entry differs from any closing in force, and whether it does.
func (b Book) Compare(e Entry) (d Difference, differs bool) {
	c := e.Register
	for _, closing := range b.Closings {
		seen := Union(closing.Seen, b.accepted[e.ID])
		then := e.At(seen)
		was, is := YearOf(c, then) == b.Year, YearOf(c, e.Values) == b.Year
		if was != is {
			return Difference{Added: is, Removed: was}, true
		}
		if !was {
			continue
		}
		finished := Finished(c, then)
		for _, f := range c.Fields {
			covered := protects(c, f) && (finished || identifies(c, f) || b.isCorrected(e, f, seen, then))
			if covered && !slices.Contains(d.Fields, f) && e.alteredSince(f, seen, then) {
				d.Fields = append(d.Fields, f)
			}
		}
	}
	return d, len(d.Fields) > 0
}
