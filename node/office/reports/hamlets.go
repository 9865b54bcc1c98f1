package reports

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file works out what the hamlets' answers would put into a report's cells.

// Replies are the hamlets' answers to one question that was asked for a report.
type Replies struct {
	Request, Title string
	Place          string // the key of a column of hamlets, or of a cell for their sum
	Unit           string
	// Numbers has each asked hamlet by its code, with nil while its number isn't known.
	Numbers map[string]*float64
	// Answered has the hamlets that gave a number, also if their answers differ.
	Answered map[string]bool
}

// hamletPart is the number of one hamlet as it was asked, which may have been merged since.
type hamletPart struct {
	number *float64
	unit   string
}

// hamletList tells which row of a table stands for which hamlet.
type hamletList struct {
	items   []schema.Item
	changes *succession.Map
}

func (d *Desk) hamletList() hamletList {
	pack := d.Pack()
	h := hamletList{changes: pack.Successors.Hamlets}
	if list := pack.CodeLists[schema.HamletList]; list != nil {
		h.items = list.Items
	}
	return h
}

var hamletTitle = lazyregexp.New(`^(thôn|bản|xóm|ấp|làng|buôn|khu phố|tổ dân phố) `)

// codeOf returns the hamlet that a row names, or "". Today's names come before former ones, and whole names before
// those without a title such as "Thôn".
func (h hamletList) codeOf(row string) string {
	bare := func(name string) string { return hamletTitle.ReplaceAllString(nameKey(name), "") }
	for _, key := range []func(string) string{nameKey, bare} {
		var today, former []string
		for _, item := range h.items {
			names := []string{key(item.Code), key(item.Listed), key(h.changes.OwnName(item.Code, ""))}
			if key(item.Label.VI) == key(row) && !h.changes.IsMerged(item.Code) {
				today = append(today, item.Code)
			} else if slices.Contains(names, key(row)) {
				former = append(former, item.Code)
			}
		}
		if found := append(today, former...); row != "" && (len(today) == 1 || len(found) == 1) {
			return found[0]
		}
	}
	return ""
}

func (h hamletList) name(code string) string {
	for _, item := range h.items {
		if item.Code == code {
			return h.changes.OwnName(code, item.Label.VI)
		}
	}
	return code
}

// parts returns all hamlets' numbers for one place. A hamlet that wasn't asked is as unknown as a silent one. If it was
// asked again, its last answer counts. Merged hamlets are taken from one request, so that no part counts twice.
func (h hamletList) parts(replies []Replies) map[string]hamletPart {
	chosen := map[string]*Replies{} // by today's hamlet
	for i, r := range replies {
		for code := range r.Numbers {
			if today := h.changes.Successor(code); chosen[today] == nil || r.Answered[code] {
				chosen[today] = &replies[i]
			}
		}
	}
	parts := map[string]hamletPart{}
	for _, item := range h.items {
		if !item.Ended && !h.changes.IsMerged(item.Code) && chosen[item.Code] == nil {
			parts[item.Code] = hamletPart{}
		}
	}
	for today, r := range chosen {
		for code, number := range r.Numbers {
			if h.changes.Successor(code) == today {
				parts[code] = hamletPart{number, r.Unit}
			}
		}
	}
	return parts
}

// valueOf adds up some hamlets' numbers in an input's unit.
func valueOf(f *form.Form, in *form.Input, parts []hamletPart) string {
	sum, lacksPart := 0.0, false
	for _, p := range parts {
		if factor := f.Factor(in, p.unit); p.number == nil || factor == 0 {
			lacksPart = true
		} else {
			sum += *p.number * factor
		}
	}
	if len(parts) == 0 || !in.AddsUp() && len(parts) > 1 {
		return form.StillCounting
	}
	return in.SumValue(sum, lacksPart)
}

// rowName returns the name of an input's row.
func rowName(in *form.Input, v form.Values) string {
	if t := in.Table; t.Grows() {
		return v[t.At(t.Index(in.Ref), t.NameColumn)]
	}
	if len(in.Labels) == 0 {
		return ""
	}
	return in.Labels[len(in.Labels)-1]
}

// tables returns a form's tables that have a row for each hamlet: blank ones, and those that print their names.
func (h hamletList) tables(f *form.Form) map[*form.Table]bool {
	lead, seen, found := map[*form.Table]int{}, map[form.Ref]bool{}, map[*form.Table]bool{}
	for _, in := range f.Inputs(nil) {
		t, row := in.Table, form.Ref{Sheet: in.Sheet, Row: in.Row}
		if t != nil && t.Shape == form.Fixed && in.Commune == "" && !seen[row] {
			if seen[row] = true; h.codeOf(rowName(in, nil)) != "" {
				lead[t]++
			} else if !form.NamesTotal(rowName(in, nil)) {
				lead[t]--
			}
		}
		found[t] = t != nil && (t.Shape == form.Hamlets || lead[t] > 0)
	}
	return found
}

// placeOf returns the place for which the hamlets can be asked in order to fill an input, or "" if there is none.
// Rates aren't added up, so they can only fill a hamlet's own row.
func placeOf(in *form.Input, ofHamlets map[*form.Table]bool) string {
	switch {
	case in.Hidden || in.Kind != form.Number && in.Kind != form.Rate:
	case ofHamlets[in.Table]:
		return in.Key(form.Column)
	case in.AddsUp() && !in.Table.Grows():
		return in.Key(form.OneCell)
	}
	return ""
}

// addReplies works out w.replies, w.offered and w.newRows. known has the values so far, and gets the rows that a table
// needs for the hamlets that it lacks.
func (d *Desk) addReplies(w *filling, known form.Values) (err error) {
	if d.Replies == nil || w.disaster {
		return nil
	}
	if w.replies, err = d.Replies(w.id); err != nil || len(w.replies) == 0 {
		return err
	}
	h, byPlace := d.hamletList(), map[string][]Replies{}
	for _, r := range w.replies {
		byPlace[r.Place] = append(byPlace[r.Place], r)
	}
	ofHamlets := h.tables(w.form)
	inputsAt := func(place string) []*form.Input {
		isThere := func(in *form.Input) bool { return placeOf(in, ofHamlets) == place }
		return filter(w.form.InputsOf(w.office, known), isThere)
	}
	w.offered, w.newRows = form.Values{}, form.Values{}
	delete(byPlace, "")
	places := slices.Sorted(maps.Keys(byPlace))
	for _, place := range places {
		if column := inputsAt(place); len(column) > 0 && column[0].Table.Grows() {
			w.addRows(h, column, h.parts(byPlace[place]), known)
		}
	}
	for _, place := range places {
		inputs, parts := inputsAt(place), h.parts(byPlace[place])
		if len(inputs) > 0 && ofHamlets[inputs[0].Table] {
			w.offerColumn(h, inputs, parts, known)
		} else if len(inputs) > 0 {
			w.offered[inputs[0].Ref] = valueOf(w.form, inputs[0], slices.Collect(maps.Values(parts)))
		}
	}
	return nil
}

// codes returns the hamlet of each cell of a column.
func (h hamletList) codes(column []*form.Input, v form.Values) (codes []string) {
	for _, in := range column {
		codes = append(codes, h.codeOf(rowName(in, v)))
	}
	return codes
}

// rowFor returns the first row that stands for a hamlet, for its successor, or for another part of that; or else -1.
func (h hamletList) rowFor(code string, rows []string) int {
	for _, c := range append([]string{code}, h.changes.Members(h.changes.Successor(code))...) {
		if row := slices.Index(rows, c); row >= 0 {
			return row
		}
	}
	return -1
}

func (w *filling) addRows(h hamletList, column []*form.Input, parts map[string]hamletPart, known form.Values) {
	t, rows, next := column[0].Table, h.codes(column, known), 0
	for _, in := range w.form.Inputs(known) {
		if in.Table == t && known[in.Ref] != "" {
			next = t.Index(in.Ref) + 1
		}
	}
	for _, code := range slices.Sorted(maps.Keys(parts)) {
		if today := h.changes.Successor(code); h.rowFor(code, rows) < 0 {
			name := t.At(next, t.NameColumn)
			known[name], w.newRows[name] = h.name(today), h.name(today)
			rows, next = append(rows, today), next+1
		}
	}
}

func (w *filling) offerColumn(h hamletList, column []*form.Input, parts map[string]hamletPart, known form.Values) {
	rows, inRow := h.codes(column, known), map[int][]hamletPart{}
	for code, p := range parts {
		row := h.rowFor(code, rows)
		inRow[row] = append(inRow[row], p)
	}
	for i, in := range column {
		name := rowName(in, known)
		// A row whose hamlet is counted in another row stays empty.
		if inRow[i] != nil || rows[i] == "" && name != "" && !form.NamesTotal(name) {
			w.offered[in.Ref] = valueOf(w.form, in, inRow[i])
		}
	}
}

// awaited returns what stands in a cell for which the hamlets were asked until an officer takes their answers, or "".
func (w *filling) awaited(cell form.Ref) string {
	if w.offered[cell] != "" {
		return form.StillCounting
	}
	return w.newRows[cell]
}
