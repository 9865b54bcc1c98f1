package hamletforms

import (
	"reflect"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file says what a form changes in a record that is there already.

var (
	errConfirm = node.Errorf(node.Conflict,
		"Phiếu không ghi đủ số người chết, mất tích và bị thương. Hãy xác nhận cả ba số.",
		"the form doesn't give the dead, the missing and the injured; confirm all three")
	errFewerDead = node.Errorf(node.Conflict, "Phiếu này ghi ít người chết hơn trước. Hãy hỏi lại trưởng thôn.",
		"this form has fewer dead than before; ask the hamlet's head")
)

// doubtsAboutCasualties compares a form with the listed record's values, and with the forms that it replaces.
func (v *visit) doubtsAboutCasualties(f received, listed map[string]any) (all []doubt) {
	given, deadBefore, hadAny := answered(f.values), forms.Dead.Get(listed), false
	for _, id := range v.index.ancestors(f.id) {
		if old := v.index.rows[id]; old.State == stateEntered {
			hadAny = hadAny || casualties(listed) > 0
		} else if old.State == stateWaiting {
			deadBefore, hadAny = max(deadBefore, int64(old.Says[dead].High)), hadAny || old.Says.hasAnybody()
		}
	}
	if given < len(casualtyFields) && (hadAny || given > 0 && casualties(listed) > 0) {
		all = append(all, doubt{forms.Missing.Name(), errConfirm})
	}
	if forms.Dead.Has(f.values) && forms.Dead.Get(f.values) < deadBefore {
		all = append(all, doubt{forms.Dead.Name(), errFewerDead})
	}
	return all
}

// repeated returns the entered form whose casualties a waiting correction only sends again. It says nothing new about
// them, so what an officer has made of them since stands.
func (x index) repeated(r row) (entered row, is bool) {
	differs := func(other row) bool { return !other.Answered || other.Says != r.Says }
	ancestors := x.ancestors(r.ID)
	nearest := slices.IndexFunc(ancestors, func(id crdt.RecordID) bool { return x.rows[id].State == stateEntered })
	if r.State != stateWaiting || !r.Answered || nearest < 0 {
		return row{}, false
	}
	return x.rows[ancestors[nearest]], !slices.ContainsFunc(x.chain(r), func(other row) bool {
		i := slices.Index(ancestors, other.ID) // Another correction of the same form may be entered.
		return differs(other) && i <= nearest && (i >= 0 || other.State == stateEntered)
	})
}

// correctedRecord returns the record that a form's chain is entered as, and the form that it was last entered from.
func (v *visit) correctedRecord(f received) (record *engine.View, from received, err error) {
	ids := v.index.ancestors(f.id)
	for _, r := range v.index.chain(v.index.rows[f.id]) {
		ids = append(ids, r.ID)
	}
	for _, id := range ids {
		if r := v.index.rows[id]; r.State == stateEntered {
			if record, err = v.record(f, r.Record.String()); err != nil {
				return nil, from, err
			} else if record != nil {
				from, err = v.load(id)
				return record, from, err
			}
		}
	}
	return nil, from, nil
}

// proposeUpdate fills in what a form changes in the listed record. Any form changes what the head has typed. If it
// corrects an earlier form, then it changes only what differs from that, so that an officer's own changes stay.
func (f received) proposeUpdate(p *proposal, listed *engine.View, earlier map[string]any) {
	p.listed, p.update = listed.ID.String(), map[string]any{}
	for _, field := range f.c.Fields {
		name := field.Name
		namesIt := name == f.c.TitleField || name == damageDay.Name() || name == damageDisaster.Name()
		if field.Type != schema.Datetime && name != f.c.CodeField && (earlier != nil || !namesIt) &&
			!reflect.DeepEqual(p.values[name], earlier[name]) {
			p.update[name] = p.values[name]
		}
	}
	if f.form.ID != DamageForm {
		return
	}
	if _, changed := p.update[damageNote.Name()]; changed {
		p.update[damageNote.Name()] = withNote(listed.Values, damageNote.Get(earlier), damageNote.Get(p.values))
	}
	for _, field := range casualtyFields {
		if delete(p.update, field.Name()); field.Has(p.values) && !p.repeats {
			p.update[field.Name()] = p.values[field.Name()]
		}
	}
	if !forms.Dead.Has(f.values) && forms.Dead.Get(listed.Values) > 0 && forms.Dead.Get(p.values) == 0 {
		delete(p.update, forms.Dead.Name()) // He hasn't said that nobody is dead.
	}
}

// withNote returns a record's note with the head's new words in place of his old ones. All else stays.
func withNote(record map[string]any, old, now string) any {
	note := damageNote.Get(record)
	if old != "" && strings.Contains(note, old) {
		note = strings.Trim(strings.Replace(note, old, now, 1), "; ")
	} else if !strings.Contains(note, now) {
		note = strings.TrimPrefix(note+"; "+now, "; ")
	}
	if note == "" {
		return nil
	}
	return note
}

// lineOf returns a form, followed by those that it corrects. It has their photos too.
func (s *Service) lineOf(x index, f received) ([]received, error) {
	line := []received{f}
	for _, id := range x.ancestors(f.id) {
		if _, here := x.rows[id]; here {
			old, err := s.load(id)
			if err != nil {
				return nil, err
			}
			line = append(line, old)
		}
	}
	return line, nil
}

// filesOf returns the photos of some forms, each once.
func filesOf(line []received) (items []string) {
	for _, f := range line {
		items = append(items, files.Get(f.values)...)
	}
	seen := map[string]bool{}
	return slices.DeleteFunc(items, func(item string) (twice bool) {
		twice, seen[item] = seen[item], true
		return twice
	})
}

// Chain returns a form and all that it corrects or is corrected by, which are erased together.
func Chain(records *engine.Engine, pack *schema.Pack, form crdt.RecordID) ([]crdt.RecordID, error) {
	x, err := allForms(records, pack)
	ids := []crdt.RecordID{form}
	for _, r := range x.chain(x.rows[form]) {
		if r.ID != form {
			ids = append(ids, r.ID)
		}
	}
	return ids, err
}
