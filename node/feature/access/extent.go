package access

import (
	"context"
	"reflect"
	"sync/atomic"

	"github.com/vungxa/vungxa/crdt"
)

// LongestPage is the most records on a page of a search. Whoever reads more of one list has exported it.
const LongestPage = 200

// Extent says how much of a list a request has read, where its answer doesn't show that.
type Extent struct{ whole, long atomic.Bool }

type extentKey struct{}

// WithExtent returns the context in which a request's handler reports to e.
func WithExtent(ctx context.Context, e *Extent) context.Context {
	return context.WithValue(ctx, extentKey{}, e)
}

// NoteWhole notes that the caller has asked for a whole list, however short, in order to print or copy it.
func NoteWhole(ctx context.Context) {
	if e, ok := ctx.Value(extentKey{}).(*Extent); ok {
		e.whole.Store(true)
	}
}

// NotePage notes that the caller gets a page of a list with total records. The last page stands for all of them.
func NotePage(ctx context.Context, total int, isLast bool) {
	if e, ok := ctx.Value(extentKey{}).(*Extent); ok && isLast && total > LongestPage {
		e.long.Store(true)
	}
}

// Classify turns the event of a search into an export, if the request with this answer has read a whole list.
func (e *Extent) Classify(event Event, answer any) Event {
	switch {
	case event.Kind != Search:
	case e.whole.Load():
		event.Kind = Export
	case e.long.Load() || (recordIDs{}).exceedPage(reflect.ValueOf(answer), column{}):
		event.Kind, event.OnScreen = Export, true
	}
	return event
}

// column is a field of a type of row.
type column struct {
	row   reflect.Type
	field int
}

// recordIDs has the records that an answer names. They are counted by column, so that a list which comes in groups
// counts as one, and a row's links don't count as further rows.
type recordIDs map[column]map[crdt.RecordID]bool

// exceedPage adds the records in v, and reports whether a column then has more than a page of them.
func (ids recordIDs) exceedPage(v reflect.Value, in column) bool {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return ids.exceedPage(v.Elem(), in)
	case reflect.Slice:
		for i := range v.Len() {
			if ids.exceedPage(v.Index(i), in) {
				return true
			}
		}
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			isSent := (f.IsExported() || f.Anonymous) && f.Tag.Get("json") != "-"
			if isSent && ids.exceedPage(v.Field(i), column{v.Type(), i}) {
				return true
			}
		}
	case reflect.String:
		if v.Len() != 2*len(crdt.RecordID{}) {
			return false
		}
		if id, err := crdt.ParseRecordID(v.String()); err == nil {
			if ids[in] == nil {
				ids[in] = map[crdt.RecordID]bool{}
			}
			ids[in][id] = true
			return len(ids[in]) > LongestPage
		}
	}
	return false
}
