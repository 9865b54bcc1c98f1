package reports

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// draft is what was typed into a report at this machine, by whichever officer.
type draft struct {
	Typed form.Values
	// Over has what the commune's answers said in each cell when it was typed or reset.
	Over form.Values
	// SentAs is the number of the answer that it became; 0 while it is being worked on.
	SentAs int64

	// Saw has what the officer had before her when she typed a disaster's number.
	Saw map[form.Ref]typedBeside `json:",omitempty"`
	// Taken has the cells for which she chose the household list's number, each with its typedDigest.
	Taken form.Values `json:",omitempty"`
	// Heard has what the hamlets' answers gave for each cell when she last took or declined them.
	Heard form.Values `json:",omitempty"`
}

type typedBeside struct {
	Sent   damages.Span
	Listed float64
	Dead   *damages.Span `json:",omitempty"` // beside the missing
}

const draftOwner = ":reports" // no officer's name

// readDraft returns a report's draft, and the key under which it is stored. After a merge of disasters there may be
// several, and then those in progress come up in turn.
func (d *Desk) readDraft(r *report) (k draft, key string, err error) {
	ids := r.answeredIDs()
	for _, t := range r.own().threads {
		ids = append(ids, t.id)
	}
	for _, id := range slices.Compact(ids) {
		stored, _, err := d.Engine.Draft(draftOwner, id)
		if err == nil && stored != nil && (key == "" || k.SentAs != 0) {
			k, key = draft{}, id
			err = json.Unmarshal(stored, &k)
		}
		if err != nil {
			return k, "", fmt.Errorf("read a report's draft: %w", err)
		}
	}
	return k, key, nil
}

// loadDraft reads a report's typed values, and brings them up to date with what other machines have sent.
func (d *Desk) loadDraft(w *filling) error {
	k, key, err := d.readDraft(w.report)
	if err != nil {
		return err
	}
	w.draftKey = cmp.Or(key, w.answeredIDs()[0])
	w.typed, w.typedOver, w.taken, w.saw = form.Values{}, form.Values{}, form.Values{}, map[form.Ref]typedBeside{}
	maps.Copy(w.typed, k.Typed)
	maps.Copy(w.typedOver, k.Over)
	maps.Copy(w.taken, k.Taken)
	maps.Copy(w.saw, k.Saw)
	w.heard = k.Heard
	last, sent := w.own().latest().number, w.sent.values
	inProgress := key != "" && k.SentAs == 0
	w.editing = inProgress || last == 0
	if !inProgress {
		maps.DeleteFunc(w.typed, func(ref form.Ref, value string) bool {
			return k.SentAs != last || value != sent[ref]
		})
		w.typedOver = maps.Clone(w.typed)
	}
	for _, t := range filter(w.form.Tables, (*form.Table).Grows) {
		w.moveRows(t)
	}
	for _, in := range w.form.Inputs(w.typed) {
		namesRow := in.Table.Grows() && in.Col == in.Table.NameColumn && sent[in.Ref] == ""
		if over, ok := w.typedOver[in.Ref]; ok && !namesRow && over == w.typed[in.Ref] && over != sent[in.Ref] {
			delete(w.typed, in.Ref) // It was changed on another machine, and not here.
			delete(w.typedOver, in.Ref)
		}
	}
	if w.disaster {
		return nil
	}
	// A count doesn't undo a colleague's correction, unless the officer has reset the cell since.
	for ref, value := range w.sent.typed() {
		_, isTyped := w.typed[ref]
		if over, touched := w.typedOver[ref]; !isTyped && (!touched || over != value) {
			w.typed[ref], w.typedOver[ref] = value, value
		}
	}
	return nil
}

// moveRows moves the typed rows of a list whose places or names another machine's rows have taken since. Each goes to
// the sent row with its name, or else to the end.
func (w *filling) moveRows(t *form.Table) {
	sent, name := w.sent.values, func(row int) form.Ref { return t.At(row, t.NameColumn) }
	known, names := maps.Clone(sent), w.sent.aliases[t]
	maps.Copy(known, w.typed)
	inputs, end := filter(w.form.Inputs(known), func(in *form.Input) bool { return in.Table == t }), 0
	for _, in := range inputs {
		if cmp.Or(sent[in.Ref], w.typed[in.Ref]) != "" {
			end = t.Index(in.Ref) + 1
		}
	}
	typed, over := maps.Clone(w.typed), maps.Clone(w.typedOver)
	arrived := map[string]bool{} // the names that have come into rows where the draft doesn't have them
	for row := range end {
		if n := name(row); sent[n] != over[n] && !names.same(sent[n], typed[n]) {
			arrived[names.key(sent[n])] = true
		}
	}
	displaced := filter(inputs, func(in *form.Input) bool {
		n := name(t.Index(in.Ref))
		before, recorded := over[n]
		taken := sent[n] != "" && sent[n] != before || sent[n] == "" && arrived[names.key(typed[n])]
		_, isTyped := typed[in.Ref]
		return isTyped && recorded && typed[n] != "" && taken && !names.same(sent[n], typed[n])
	})
	for _, in := range displaced {
		delete(w.typed, in.Ref)
		delete(w.typedOver, in.Ref)
		delete(w.saw, in.Ref)
	}
	targets := map[int]int{}
	for _, in := range displaced {
		from := t.Index(in.Ref)
		to, found := targets[from]
		for !found && to < end && (w.typed[name(to)] != "" || !names.same(sent[name(to)], typed[name(from)])) {
			to++
		}
		targets[from], end = to, max(end, to+1)
		w.typed[t.At(to, in.Col)], w.typedOver[t.At(to, in.Col)] = typed[in.Ref], over[in.Ref]
	}
}

func (d *Desk) keep(w *filling, sentAs int64) error {
	k := draft{Typed: w.typed, Over: w.typedOver, SentAs: sentAs, Heard: w.heard}
	if sentAs == 0 {
		k.Saw, k.Taken = w.saw, w.taken
	}
	if len(k.Typed.Encode()) > maxAnswer {
		return errTooLong
	}
	stored, err := json.Marshal(k)
	if err != nil {
		return err
	}
	return d.Engine.PutDraft(draftOwner, w.draftKey, stored)
}
