package officers

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// This file reads the saves of the officers' records, and tells which of them knew of each other.

const fieldNote = "LanSua"

// note is saved as JSON with each change of an officer. An older program saves none.
type note struct {
	By   string            `json:"by,omitempty"` // the record of the administrator
	Seen map[string]uint64 `json:"seen"`         // the last change of any officer that her machine had, by logName
	// Ends is set if the change disables an administrator, or takes that role from her.
	Ends bool `json:"ends,omitempty"`
	// Chosen has the reviewed fields, if the change settles a review.
	Chosen map[string]any `json:"chosen,omitempty"`
}

func logName(log crdt.LogID) string {
	name := fmt.Appendf(nil, "%x %x %d", log.Device[:], log.Incarnation[:], uint8(log.Class))
	return fmt.Sprintf("%.6x", sha256.Sum256(name))
}

// edit is one save of one officer's record.
type edit struct {
	note
	record crdt.RecordID
	log    string
	seq    uint64
	author string // her name
	atMS   int64  // by its machine's clock
	wrote  []engine.Wrote
}

// follows reports whether e was certainly made on a machine that had other. It follows itself.
func (e *edit) follows(other *edit) bool {
	return e.log == other.log && e.seq >= other.seq || e.Seen[other.log] >= other.seq
}

func (e *edit) unrelated(other *edit) bool { return !e.follows(other) && !other.follows(e) }

// rivals reports whether two edits of one record were made apart. Of an older program's edit that is known only if
// both wrote the same thing, and neither replaced the other. Two such edits keep the result that they had there.
func (e *edit) rivals(other *edit) bool {
	if !e.unrelated(other) || e.Seen == nil && other.Seen == nil {
		return false
	}
	return e.Seen != nil && other.Seen != nil || slices.ContainsFunc(e.wrote, func(a engine.Wrote) bool {
		return slices.ContainsFunc(other.wrote, func(b engine.Wrote) bool {
			return a.Stands && b.Stands && a.Field == b.Field && a.Elem == b.Elem
		})
	})
}

func (e *edit) touches(names ...string) bool {
	return slices.ContainsFunc(e.wrote, func(w engine.Wrote) bool { return slices.Contains(names, w.Field) }) ||
		slices.ContainsFunc(names, func(name string) bool { _, chosen := e.Chosen[name]; return chosen })
}

// replay returns the values that a record would have without some of its edits.
func replay(edits []*edit, without func(*edit) bool) map[string]any {
	values := map[string]any{}
	for _, e := range edits {
		if without(e) {
			continue
		}
		for _, w := range e.wrote {
			item, inSet := w.Elem.(string)
			if !inSet {
				values[w.Field] = w.Value
				continue
			}
			items := slices.Clone(fields.List(w.Field).Get(values))
			items = slices.DeleteFunc(items, func(s string) bool { return s == item })
			if w.Value == true {
				items = append(items, item)
			}
			values[w.Field] = items
		}
		maps.Copy(values, e.Chosen)
	}
	return values
}

// historian is what an [Engine] needs beyond its own methods for changes to be reviewed. The real one has it.
type historian interface {
	History(ctx context.Context, collection string, id crdt.RecordID, cursor string, limit int) (engine.History, error)
	ChangedSince(collection string, since uint64) (changed []crdt.RecordID, now uint64, known bool)
}

// editCache holds the edits of the records that haven't changed since a revision.
type editCache struct {
	sync.Mutex
	revision uint64
	byRecord map[crdt.RecordID][]*edit
}

// editsOf returns a record's edits, each after those that it follows.
func (o *Office) editsOf(id crdt.RecordID) ([]*edit, error) {
	records, ok := o.Engine.(historian)
	if !ok {
		return nil, nil
	}
	cache := &o.edits
	cache.Lock()
	defer cache.Unlock()
	changed, now, known := records.ChangedSince(Collection, cache.revision)
	if cache.revision = now; !known || cache.byRecord == nil {
		cache.byRecord = map[crdt.RecordID][]*edit{}
	}
	for _, record := range changed {
		delete(cache.byRecord, record)
	}
	edits, cached := cache.byRecord[id]
	for cursor, more := "", !cached; more; more = cursor != "" {
		page, err := records.History(context.Background(), Collection, id, cursor, engine.MaxPage)
		if err != nil {
			return nil, err
		}
		for _, saved := range page.Saves {
			if e := editOf(id, saved); e.Seen != nil || len(e.wrote) > 0 {
				// The history begins with the newest by the clocks, which may be wrong.
				at := len(edits)
				for at > 0 && !e.follows(edits[at-1]) {
					at--
				}
				edits = slices.Insert(edits, at, e)
			}
		}
		cursor = page.Next
	}
	cache.byRecord[id] = edits
	return edits, nil
}

func editOf(id crdt.RecordID, saved engine.Saved) *edit {
	e := &edit{record: id, log: logName(saved.At.Log), seq: saved.At.Seq, author: saved.Officer, atMS: saved.AtMS}
	for _, w := range saved.Wrote {
		switch text, _ := w.Value.(string); {
		case w.Why != crdt.Visible || w.Field == "" || w.Field == fieldCode:
		case w.Field != fieldNote:
			w.Replaced = nil
			e.wrote = append(e.wrote, w)
		case json.Unmarshal([]byte(text), &e.note) != nil:
			e.note = note{} // It counts as an older program's edit.
		}
	}
	for name, value := range e.Chosen {
		if items, isList := value.([]any); isList {
			texts := make([]string, len(items))
			for i, item := range items {
				texts[i] = fmt.Sprint(item)
			}
			e.Chosen[name] = texts
		}
	}
	return e
}

// records returns the records of an account.
func (f Officer) records() []Officer {
	if len(f.People) > 0 || f.record == nil {
		return f.People
	}
	return []Officer{f}
}

// encodeNote completes a note with its author and with the edits behind a list of officers.
func encodeNote(n note, by string, all []Officer) (string, error) {
	n.Seen = map[string]uint64{}
	for _, account := range all {
		if account.ID == by && account.record != nil && len(account.People) == 0 {
			n.By = account.record.String()
		}
		for _, f := range account.records() {
			for _, e := range f.edits {
				n.Seen[e.log] = max(n.Seen[e.log], e.seq)
			}
		}
	}
	text, err := json.Marshal(n)
	return string(text), err
}
