package dedupe

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file asks about the rows that a province took back while their commune edited them. Such a row returns, and the
// province may meanwhile have sent a corrected one.

func takesLists(c *schema.Collection) bool {
	return strings.HasPrefix(c.ID, schema.ProvincePrefix) && c.Secret == nil
}

// sentRow is what is needed to tell which row of a later list corrects another.
type sentRow struct {
	id            crdt.RecordID
	sentMS        int64
	stamp         crdt.Stamp
	title, number string
	returned      bool
}

// sentRows holds the handed-out rows of the communes that have a returned one, as of a revision.
type sentRows struct {
	mu       sync.Mutex // guards what follows
	byScope  map[crdt.Scope]map[crdt.RecordID]sentRow
	revision uint64
}

func (r *register) noteSent(row engine.HandoutRecord) {
	rows := r.sent.byScope[row.Scope]
	if delete(rows, row.ID); rows == nil || row.SentMS == 0 || row.Withdrawn {
		return
	}
	sent := sentRow{id: row.ID, sentMS: row.SentMS, stamp: row.SentStamp, returned: row.Returned}
	if sent.title = fold.Text(fields.Text(r.TitleField).Get(row.Values)); r.Person != nil {
		sent.number = fields.Text(r.Person.Number).Get(row.Values)
	}
	rows[row.ID] = sent
}

// refreshSent reads the whole register only at first, after a very large sync, and for a commune's first returned row.
func (r *register) refreshSent() error {
	changed, revision, known := r.engine.ChangedSince(r.ID, r.sent.revision)
	current := known && r.sent.byScope != nil
	for i := 0; i < len(changed) && current; i++ {
		row, err := r.engine.GetHandoutRecord(r.Collection, changed[i])
		if err != nil && !isUnreadable(err) {
			return err
		}
		r.noteSent(row)
		current = !row.Returned || r.sent.byScope[row.Scope] != nil
	}
	if r.sent.revision = revision; current {
		return nil
	}
	r.sent.byScope = map[crdt.Scope]map[crdt.RecordID]sentRow{}
	err := r.engine.EachHandoutRecord(r.Collection, func(row engine.HandoutRecord) {
		if row.Returned {
			r.sent.byScope[row.Scope] = map[crdt.RecordID]sentRow{}
		}
	})
	if err == nil && len(r.sent.byScope) > 0 {
		err = r.engine.EachHandoutRecord(r.Collection, r.noteSent)
	}
	if err != nil {
		r.sent.byScope = nil
	}
	return err
}

// corrections pairs each of a commune's returned rows with the row that corrects it: the one in the next list that has
// its identity number, or else its title. A row without one is paired with itself.
func corrections(rows map[crdt.RecordID]sentRow) (pairs [][2]crdt.RecordID) {
	sorted := slices.SortedFunc(maps.Values(rows), func(a, b sentRow) int {
		return cmp.Or(cmp.Compare(a.stamp, b.stamp), slices.Compare(a.id[:], b.id[:]))
	})
	byNumber, byTitle := map[string][]sentRow{}, map[string][]sentRow{}
	for _, row := range sorted {
		byNumber[row.number], byTitle[row.title] = append(byNumber[row.number], row), append(byTitle[row.title], row)
	}
	delete(byNumber, "")
	delete(byTitle, "")
	for _, old := range sorted {
		if !old.returned {
			continue
		}
		next := old.nextAmong(byNumber[old.number])
		if next == nil {
			next = old.nextAmong(byTitle[old.title])
		}
		if len(next) != 1 { // Among namesakes, only a person can tell.
			next = []sentRow{old}
		}
		pairs = append(pairs, [2]crdt.RecordID{old.id, next[0].id})
	}
	return pairs
}

// nextAmong returns those of some sorted rows that the first list after the row's own has.
func (old sentRow) nextAmong(rows []sentRow) (next []sentRow) {
	for _, row := range rows {
		if row.stamp > old.stamp && row.sentMS != old.sentMS && (next == nil || row.sentMS == next[0].sentMS) {
			next = append(next, row)
		}
	}
	return next
}

// withdrawn returns the findings about returned rows, except for the pairs that were asked about already.
func (r *register) withdrawn(ctx context.Context, asked map[[2]crdt.RecordID]bool) (all []findings.Finding, _ error) {
	if !takesLists(r.Collection) {
		return nil, nil
	}
	r.sent.mu.Lock()
	defer r.sent.mu.Unlock()
	if err := r.refreshSent(); err != nil {
		return nil, err
	}
	for _, scope := range slices.Sorted(maps.Keys(r.sent.byScope)) {
		for _, ids := range corrections(r.sent.byScope[scope]) {
			p, err := r.readPair(ctx, ids)
			if isUnreadable(err) || p[1].deleted || asked[ids] || asked[[2]crdt.RecordID{ids[1], ids[0]}] {
				continue
			} else if err != nil {
				return nil, err
			}
			switch stays, err := r.bothStay(ctx, p); {
			case err != nil:
				return nil, err
			case stays:
			case ids[0] == ids[1]:
				all = append(all, r.uncorrected(p[0]))
			default:
				all = append(all, r.finding(p, correctedMeanwhile))
			}
		}
	}
	return all, nil
}

// uncorrected asks about a returned row for which no corrected one is known.
func (r *register) uncorrected(t twin) findings.Finding {
	f := findings.Finding{
		Kind: "withdrawn_row", Records: []findings.Record{{Collection: r.ID, ID: t.ID}}, Question: withdrawnMeanwhile,
	}
	if !r.withChoices {
		return f
	}
	f.Choices = []findings.Choice{{
		ID: "delete", Text: node.Text{VI: "Xóa dòng này", EN: "Delete this row"},
		Check: func(ctx context.Context, caller route.Caller) error { return r.need(ctx, caller, schema.Delete) },
		Apply: func(ctx context.Context, caller route.Caller) error {
			return save(ctx, caller, []engine.Change{{Collection: r.ID, Record: &t.ID, Seen: t.Version, Delete: true}})
		},
	}, {
		ID: "keep", Text: node.Text{VI: "Dòng này vẫn đúng: giữ lại", EN: "It is still right: keep it"},
		Apply: func(ctx context.Context, caller route.Caller) error {
			return save(ctx, caller, []engine.Change{r.decision(pair{t, t}, naturalkey.Different)})
		},
	}}
	return f
}

// inheritEdits corrects what one handed-out row inherits from another. It takes the commune's edits wherever it still
// has the value that the other was sent with, and nothing that only the other list said.
func (r *register) inheritEdits(values map[string]any, kept, removed twin) error {
	if !takesLists(r.Collection) {
		return nil
	}
	own, errOwn := r.engine.HandedOutValues(r.Collection, kept.ID)
	sent, errSent := r.engine.HandedOutValues(r.Collection, removed.ID)
	if err := errors.Join(errOwn, errSent); err != nil || len(own) == 0 || len(sent) == 0 {
		return err
	}
	for _, f := range r.Fields {
		switch name := f.Name; {
		case f.KeptBy != "" || f.IsSet() || slices.Contains(slices.Concat(kept.Erased, removed.Erased), name):
		case reflect.DeepEqual(removed.Values[name], sent[name]):
			delete(values, name)
		case reflect.DeepEqual(kept.Values[name], sent[name]):
			values[name] = removed.Values[name]
		}
	}
	return nil
}
