package reports

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
)

// maxAnswer is the most bytes of values that fit into one entry with room to spare.
const maxAnswer = 60_000

var errTooLong = node.Errorf(node.TooLarge, "Báo cáo dài quá %d KB. Hãy rút ngắn phần chữ.", "the report is longer than %d KB; shorten its texts", maxAnswer/1000)

// edit calls f with the report's current values, and holds the lock on drafts meanwhile. It fails at a province.
func (d *Desk) edit(ctx context.Context, id string, f func(*filling) error) error {
	if d.SaveIn != nil {
		return node.Errorf(node.ReadOnly, "Báo cáo do xã điền; máy của tỉnh chỉ xem.", "communes fill reports in; the province only reads them")
	}
	d.editing.Lock()
	defer d.editing.Unlock()
	r, err := d.find(id)
	if err != nil {
		return err
	}
	w, err := d.fill(ctx, r)
	if err != nil {
		return err
	}
	return f(w)
}

// Type saves the values that an officer typed, valid or not, and returns the cells in reset to automatic filling. With
// neither, it reopens a sent report.
func (d *Desk) Type(ctx context.Context, id string, typed form.Values, reset ...form.Ref) error {
	return d.edit(ctx, id, func(w *filling) error {
		if n := w.take(typed); n < len(typed) {
			return invalid("Xã không điền được ô này.", "this cell isn't the commune's to fill in")
		}
		for _, r := range reset {
			if _, counted := w.found[r]; counted && w.countsHouseholds() {
				w.takeCount(w.inputs[slices.IndexFunc(w.inputs, func(in *form.Input) bool { return in.Ref == r })])
			} else if today := w.found[r].Value; today != "" && w.keepsSent(r) {
				w.take(form.Values{r: today})
			} else if _, ok := w.typed[r]; ok {
				delete(w.typed, r)
				w.typedOver[r] = w.sent.values[r]
			}
		}
		return d.keep(w, 0)
	})
}

// TakeWorkbook saves into the draft the cells that were changed in an uploaded workbook. It returns a conflict if the
// workbook seems to be for another period or in another unit.
func (d *Desk) TakeWorkbook(ctx context.Context, id string, content []byte) error {
	err := d.edit(ctx, id, func(w *filling) error {
		earlier, err := d.earlier(ctx, w.report)
		return cmp.Or(err, w.form.Mismatch(content, w.from, w.to, earlier != nil))
	})
	if err != nil {
		return err
	}
	return d.TakeConfirmedWorkbook(ctx, id, content)
}

// TakeConfirmedWorkbook is like TakeWorkbook, once an officer has confirmed the workbook's period and unit.
func (d *Desk) TakeConfirmedWorkbook(ctx context.Context, id string, content []byte) error {
	return d.edit(ctx, id, func(w *filling) error {
		v, err := w.form.Take(content)
		if err != nil {
			return err
		}
		for r := range w.values {
			if _, kept := v[r]; !kept {
				v[r] = "" // a row was removed
			}
		}
		for _, in := range w.inputs { // A workbook has the ≥ only in the number's format.
			if n, is := in.LowerBound(w.values[in.Ref]); is && v[in.Ref] == in.AsTyped(form.FormatNumber(n)) {
				delete(v, in.Ref)
			}
		}
		for r, value := range v {
			if value == w.values[r] {
				delete(v, r)
			}
		}
		w.take(v)
		return d.keep(w, 0)
	})
}

// take adds typed values to the draft, and returns how many belong to inputs. The first one in a list fixes the list's
// rows, so that a new hamlet or task can't shift them under what was typed.
func (w *filling) take(typed form.Values) (n int) {
	touched := map[*form.Table]bool{}
	for _, in := range w.form.InputsOf(w.office, typed) {
		if value, ok := typed[in.Ref]; ok {
			w.typed[in.Ref], _ = in.Clean(value)
			w.typedOver[in.Ref] = w.sent.values[in.Ref]
			if w.disaster {
				c := w.sent.cellAt(in)
				listed, _ := w.list.of(c)
				w.saw[in.Ref] = typedBeside{Sent: c.spanOf(c.writes), Listed: listed.High}
			}
			touched[in.Table] = in.Table.Grows()
			n++
		}
	}
	if w.isEvent() {
		w.noteDead(typed)
	}
	for _, in := range w.inputs {
		if _, ok := w.typed[in.Ref]; !ok && touched[in.Table] && (in.Col == in.Table.NameColumn || in.Table.Shape == form.List) {
			w.typed[in.Ref], w.typedOver[in.Ref] = w.values[in.Ref], w.sent.values[in.Ref]
		}
	}
	return n
}

// Send saves the report as the officer saw it; seen is the page's Version. Final ends a
// disaster's daily reports.
func (d *Desk) Send(ctx context.Context, officer, id, seen string, final bool) error {
	return d.edit(ctx, id, func(w *filling) error {
		if w.isPeriodic() {
			return invalid("Báo cáo này không do tỉnh giao nên không gửi qua đây. Hãy in hoặc xuất Excel.",
				"the province didn't ask for this report, so it can't be sent; print or export it")
		}
		if !w.editing || seen != w.version() {
			return node.Errorf(node.Conflict, "Số liệu vừa thay đổi hoặc đã được gửi. Hãy xem lại.", "the figures have just changed or were already sent; look at them again")
		}
		changed := w.changed()
		for _, in := range w.inputs {
			c := w.cells[in.Ref]
			if c.Fault != nil {
				return invalid("Ô “%[1]s”: %[2]s", "the cell “%[1]s”: %[3]s", in.Name(), c.Fault.VI, c.Fault.EN)
			}
			if c.Value == "" && asOf(in) {
				w.values[in.Ref] = d.now().Format(form.MomentLayout)
			}
			if w.disaster && c.Counted == "" || w.countsHouseholds() {
				delete(w.typed, in.Ref) // tomorrow it is yesterday's number, to be checked again
			}
		}
		values, number := w.values.Encode(), w.own().latest().number+1
		if len(values) > maxAnswer {
			return errTooLong
		}
		answer, err := form.Decode(values)
		if err != nil {
			return err // Merged lists can have more rows than an answer holds.
		}
		ids := w.answeredIDs()
		record := append(answerValues(ids[0], number, w.values), answers.Seen.Set(chunks(w.sent.seen())))
		if w.disaster {
			record = append(record, answers.Covers.Set(ids), answers.Basis.Set(w.list.basis))
		}
		unknown, room := w.unknown(), maxAnswer-len(values)
		if len(changed) <= room { // Without it, readers ask about every cell that differs.
			record, room = append(record, answers.Changed.Set(chunks(changed))), room-len(changed)
		}
		if len(unknown.encode()) > room {
			unknown.forgetCells()
		}
		counts, err := d.countFields(ctx, w, answer, room-len(unknown.encode()))
		if err != nil {
			return err
		}
		record = append(record, counts...)
		undecided, err := d.undecidedIn(ctx, w)
		if err != nil {
			return err
		}
		if undecided > 0 {
			record = append(record, answers.Undecided.Set(undecided))
		}
		if w.isCompared() {
			record = append(record, answers.Unknown.Set(chunks(unknown.encode())))
		}
		if n := unknown.counts[facts.Channel]; n > 0 { // A province with release 1.2.0 reads only this.
			record = append(record, answers.NoChannel.Set(n))
		}
		leftOut, err := d.leftOutOf(w)
		if err != nil {
			return err
		}
		if leftOut > 0 {
			record = append(record, answers.LeftOut.Set(leftOut))
		}
		short, err := d.shortSourcesOf(w)
		if err != nil {
			return err
		}
		if len(short) > 0 {
			record = append(record, answers.ShortSources.Set(encodeShortSources(short)))
		}
		if final {
			record = append(record, answers.Final.Set(true))
		}
		change := answers.Create(record...)
		if w.isOwn() {
			change.Collection = ownAnswers
		}
		if err := d.saveAtOffice(ctx, officer, w.report, change); err != nil {
			return err
		}
		return d.keep(w, number)
	})
}

// changed encodes the marks of the cells that the answer changes. The leading "|" tells none from an unknown set.
func (w *filling) changed() string {
	changed := form.Values{}
	for ref, c := range w.cells {
		_, typed := w.typed[ref]
		if m, marked := w.marks[ref]; marked {
			changed[ref] = m.encode(w.values[ref])
		} else if typed && c.Origin != fromRegister && c.Value != w.sent.values[ref] {
			changed[ref] = markTyped
		}
	}
	return "|" + changed.Encode()
}

// Answer returns the change that records a report's n-th submission. It must be saved as Keeper.
func Answer(id string, n int64, v form.Values) engine.Change {
	return answers.Create(answerValues(id, n, v)...)
}

func answerValues(id string, n int64, v form.Values) []fields.Value {
	return []fields.Value{answers.Report.Set(id), answers.Number.Set(n), answers.Cells.Set(chunks(v.Encode()))}
}

// asOf reports whether an input is "Số liệu tính đến:" (figures as of), which defaults to the time of sending.
func asOf(in *form.Input) bool {
	return in.Kind == form.Moment && in.Table == nil && strings.Contains(form.Plain(in.Name()), "tinh den")
}

func (d *Desk) saveAtOffice(ctx context.Context, officer string, r *report, changes ...engine.Change) error {
	save := answers.NewSave(officer, changes...)
	save.Class = r.class()
	_, err := d.Engine.Save(ctx, save)
	return err
}
