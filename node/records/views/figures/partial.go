package figures

import (
	"encoding/json"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
)

// When the pack has changed since the table was stored, as it does with each register that a province makes, only the
// collections whose definitions differ are counted again.

// keptLayoutItem is the local item that describes the stored table. It is written together with the head.
const keptLayoutItem = keptHead + "-registers"

// layout says what each register of a stored table was made of.
type layout struct {
	Table     [32]byte                  // the digest in the table's head
	Registers map[string]registerLayout // by their IDs
}

type registerLayout struct {
	Collection string
	Digest     views.Digest
	Measures   int
}

// layouts returns, for each register that the current pack counts, its collection, digest and number of measures.
func (f *Figures) layouts() (map[string]registerLayout, error) {
	all := map[string]registerLayout{}
	for _, c := range f.of.Pack.Collections {
		counted, monthly := f.of.Pack.Counted[c.ID], f.monthly[c.ID]
		if counted == nil && monthly == nil {
			continue
		}
		digest, err := views.DigestOf(f.of.Pack, []any{keptLayout, f.splits(), views.Dates(c), f.counting(c)})
		if err != nil {
			return nil, err
		}
		if counted != nil {
			all[counted.ID] = registerLayout{c.ID, digest, len(counted.Measures)}
		}
		if monthly != nil {
			all[monthly.ID] = registerLayout{c.ID, digest, len(monthly.Measures)}
		}
	}
	return all, nil
}

// counting returns, for a digest, the definitions that decide a collection's counts: not labels, targets or arithmetic.
func (f *Figures) counting(c *schema.Collection) (all []any) {
	counted := f.of.Pack.Counted[c.ID]
	if counted == nil {
		return nil
	}
	for _, figure := range f.of.Pack.Figures {
		if figure.Counted == counted {
			all = append(all, figure.ID, figure.Clauses())
		}
	}
	all = append(all, counted.Dimensions, c.StatusField, c.Working().First, views.Merging(c))
	all = append(all, c.FilingFields(), f.keepsNames(), views.ErasedForm)
	all = append(all, facts.UnansweredForm(c)...)
	if f.splits() && c.Secret != nil { // This decides which records count for no hamlet.
		all = append(all, c.Secret.About)
	}
	if f.splits() && len(c.Moves) > 0 { // These decide which officer a delay counts for.
		all = append(all, c.Working().By, c.Working().Approval)
		for _, m := range c.Moves {
			all = append(all, m.ID, m.To, m.Requests, m.Decides, m.Approves, m.By)
		}
	}
	for _, field := range c.Fields {
		all = append(all, field.ID, field.Name, field.Type, field.Policy)
	}
	return all
}

// resumePartly takes up a table that another pack has stored at the store's present position. It returns that table
// without the registers that have changed, and the collections that are to be counted into it. The table is nil if
// nothing can be used.
func (f *Figures) resumePartly(tx *store.Tx, head keptView, state []byte) (*tally.Table, map[string]bool, error) {
	b, err := tx.Local(keptKind, keptLayoutItem)
	var stored layout
	if err != nil || json.Unmarshal(b, &stored) != nil || stored.Table != head.Digest {
		return nil, nil, err
	}
	if head.Position != f.position || f.Summed() {
		return nil, nil, nil
	}
	var registers []*tally.Register
	missing := map[string]bool{}
	for _, r := range f.registers() {
		if today := f.layout[r.ID]; today == stored.Registers[r.ID] {
			registers = append(registers, r)
			delete(stored.Registers, r.ID)
		} else {
			missing[today.Collection] = true
		}
	}
	for id, r := range stored.Registers { // These have to be read in order to get past them.
		registers = append(registers, &tally.Register{ID: id, Measures: make([]*tally.Measure, r.Measures)})
	}
	table := f.newTable()
	if table.Resume(state, registers) != nil || table.Clock().NowMS > f.of.NowMS()+leap {
		return nil, nil, nil
	}
	for id := range stored.Registers {
		table.Forget(id)
	}
	return table, missing, nil
}
