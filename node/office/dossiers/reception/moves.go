package reception

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/conflicts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Step is a workflow move that is available for a record in its current state.
type Step struct {
	*schema.Move
	May    []string       // optional fields, besides those that the move requires
	Values map[string]any // the values that it writes unless the officer gives others
}

// Steps returns the moves that are available for a record.
func (d *Desk) Steps(v *engine.View) (steps []Step, err error) {
	c, ok := d.Pack().Collection(v.Collection)
	if !ok {
		return nil, nil
	}
	dates := corrections.Dates(c) // A step doesn't offer the date of an earlier one.
	for _, m := range c.Moves {
		if !d.offered(c, m, v.Values) {
			continue
		}
		writes := map[string]any{}
		if m.Clock != schema.ClockExtend { // an officer gives an extension's date
			if writes, err = d.take(c, m, v.Values, nil); err != nil {
				return nil, err
			}
		}
		isRecorded := func(name string) bool { return v.Values[name] != nil && slices.Contains(dates, name) }
		step := Step{m, slices.DeleteFunc(may(c, m, v.Values), isRecorded), map[string]any{}}
		for _, name := range step.May {
			step.Values[name] = cmp.Or(writes[name], v.Values[name])
		}
		maps.Copy(step.Values, c.Proposed(m, v.Values))
		steps = append(steps, step)
	}
	return steps, nil
}

// offered reports whether a move is available in the record's status. If that is unknown, she may take any step
// with which work can begin.
func (d *Desk) offered(c *schema.Collection, m *schema.Move, values map[string]any) bool {
	status := fields.Text(c.StatusField).Get(values)
	fits := slices.Contains(m.From, status)
	if f, ok := c.Field(c.StatusField); ok && status == "" && len(d.Pack().CodeLists[f.List].Items) > 0 {
		fits = slices.Contains(m.From, d.Pack().CodeLists[f.List].Items[0].Code) || slices.Contains(m.From, c.Starts)
	}
	extendable := m.Clock != schema.ClockExtend || values[c.KPI.Due] != nil && (c.Clock == nil || values[c.Clock.First] == nil)
	if c.KPI != nil && m.Clock != schema.ClockStart && c.IsPrepared(values) && !c.Closed(values) {
		if _, drops := c.KPI.Dropped[m.To]; !drops {
			return false
		}
	}
	return fits && extendable && m.Applies(values)
}

// may returns the optional fields of a move.
func may(c *schema.Collection, m *schema.Move, values map[string]any) []string {
	names := slices.Concat(m.Offers, m.Sets)
	switch {
	case m.Clock == schema.ClockPause:
		names = append(names, c.KPI.Waits)
	case resumes(c, m, values):
		names = append(names, c.KPI.Complete, c.KPI.Due)
	}
	return names
}

// resumes reports whether a move ends a wait for the citizen. Any move to another status does, unless it pauses or
// closes the record.
func resumes(c *schema.Collection, m *schema.Move, values map[string]any) bool {
	return m.To != "" && m.Clock != schema.ClockPause && c.Waiting(values) && !c.Closed(map[string]any{c.StatusField: m.To})
}

// Move returns the values that the move with this id writes into a record: the officer's input in said, and those that
// follow. seen is the version that she looked at. A slip that belongs to the move is stored with it.
func (d *Desk) Move(v *engine.View, seen, id, officer string, said map[string]any) (map[string]any, error) {
	c, ok := d.Pack().Collection(v.Collection)
	i := -1
	if ok {
		i = slices.IndexFunc(c.Moves, func(m *schema.Move) bool { return m.ID == id })
	}
	if i < 0 {
		return nil, node.Errorf(node.NotFound, "Sổ này không có bước đó.", "there is no such step for these records")
	}
	m := c.Moves[i]
	// An officer who saw another status isn't turned away: both are kept, and a person settles it.
	onlyAsItStands := m.Clock == schema.ClockExtend || m.Requests != "" || m.Decides != "" || m.Assigns
	if !d.offered(c, m, v.Values) && (seen == v.Version || onlyAsItStands) {
		return nil, notOffered(m, v.Values)
	}
	if err := askedFor(m, may(c, m, v.Values), said); err != nil {
		return nil, err
	}
	proposed := c.Proposed(m, v.Values)
	maps.Copy(proposed, said)
	writes, err := d.take(c, m, v.Values, proposed)
	if err != nil {
		return nil, err
	}
	if m.Signs != "" {
		writes[m.Signs] = officer
	}
	if m.Requests != "" {
		writes = d.request(c, m, said, writes)
	}
	if m.Decides != "" {
		c.EndRequest(m.Decides, writes)
	}
	if m.Slip == "" || c.Slips == nil {
		return writes, nil
	}
	after := maps.Clone(v.Paid.Stated(c, v.Values))
	maps.Copy(after, writes)
	s, err := d.Slip(c, after, m.Slip, officer)
	if err == nil {
		err = d.addLookup(c, v, &s)
	}
	if err != nil {
		return nil, err
	}
	return writes, keep(c, v, writes, s)
}

// request returns the values to write for a move that asks for approval. The requested values, including a new due
// date, are held back and don't take effect yet.
func (d *Desk) request(c *schema.Collection, m *schema.Move, said, writes map[string]any) map[string]any {
	if m.Clock == schema.ClockExtend {
		writes = maps.Clone(said)
	}
	for name, held := range m.Holds {
		writes[held] = said[name]
		delete(writes, name)
	}
	if m.To != "" {
		writes[c.StatusField] = m.To
	}
	writes[m.Requests] = d.Now().UnixMilli()
	return writes
}

func notOffered(m *schema.Move, values map[string]any) error {
	if !m.Applies(values) {
		return node.Errorf(node.Conflict, "Lúc này không làm được bước “%[1]s”. Hãy mở hồ sơ để xem ai đã xử lý.",
			"the step “%[2]s” isn't possible now; open the record to see who has acted on it", m.Label.VI, m.Label.EN)
	}
	if m.Clock == schema.ClockExtend {
		return node.Errorf(node.Conflict, "Hồ sơ này không gia hạn được: chỉ hồ sơ đang xử lý, có ngày hẹn trả và chưa gia hạn lần nào mới gia hạn được.",
			"this can't be extended: only what is in progress, has a due date and was never extended can be")
	}
	return node.Errorf(node.Conflict, "Trạng thái hiện tại của hồ sơ không có bước “%[1]s”.", "the record's status doesn't allow the step “%[2]s”", m.Label.VI, m.Label.EN)
}

// askedFor validates the officer's values against a move's required and optional fields.
func askedFor(m *schema.Move, may []string, said map[string]any) error {
	var wrong []node.FieldError
	for _, name := range m.Asks {
		if said[name] == nil {
			wrong = append(wrong, node.FieldError{Field: name, Message: node.Text{VI: "cần cho bước này; hãy điền vào", EN: "needed for this step; fill it in"}})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(said)) {
		if !slices.Contains(m.Asks, name) && !slices.Contains(may, name) {
			wrong = append(wrong, node.FieldError{Field: name, Message: node.Text{VI: "không thuộc bước này; hãy sửa trong hồ sơ", EN: "no part of this step; change it in the record"}})
		}
	}
	if len(wrong) == 0 {
		return nil
	}
	return &node.Error{Code: node.Invalid, Fields: wrong, Message: node.Text{VI: "Chưa chuyển được: có chỗ cần điền hoặc sửa.", EN: "not done: something has to be filled in or corrected"}}
}

// Follow adds to a save's values what the move to its new status would write. before is the record, or nil for a new
// one. A new record that was received on another day is being entered from paper, so none of its dates is set to today.
func (d *Desk) Follow(c *schema.Collection, before, said map[string]any) (map[string]any, error) {
	to := fields.Text(c.StatusField).Get(said)
	if to == "" || to == fields.Text(c.StatusField).Get(before) || before == nil && !d.today(c, said) {
		return said, nil
	}
	move := &schema.Move{To: to}
	for _, m := range c.Moves {
		if m.To == to && m.Requests == "" && m.Decides == "" && (m.Clock != schema.ClockStart || m.Applies(before)) {
			move = m
		}
	}
	out, err := d.take(c, move, before, said)
	if err != nil || !c.Closed(before) || c.Closed(out) {
		return out, err
	}
	for _, m := range c.Moves { // it is reopened, so clear what closing it had set
		for _, name := range m.Sets {
			if _, given := out[name]; m.To == fields.Text(c.StatusField).Get(before) && !given {
				out[name] = nil
			}
		}
	}
	return out, nil
}

func (d *Desk) today(c *schema.Collection, values map[string]any) bool {
	received, _, _ := c.Fact(values)
	return received != nil && d.day(*received) == d.day(d.Now().UnixMilli())
}

// day returns the date of a time in the office's time zone.
func (d *Desk) day(ms int64) string {
	return time.UnixMilli(ms).In(d.Pack().Zone()).Format(time.DateOnly)
}

// take returns the values that a move writes. The officer's values override its defaults.
func (d *Desk) take(c *schema.Collection, m *schema.Move, before, said map[string]any) (map[string]any, error) {
	out := maps.Clone(said)
	if out == nil {
		out = map[string]any{}
	}
	if m.To != "" {
		out[c.StatusField] = m.To
	}
	now := d.Now().UnixMilli()
	for _, name := range m.Sets {
		if before[name] == nil || slices.Contains(m.Renews, name) {
			unlessSaid(out, name, now)
		}
	}
	if m.Clock == schema.ClockResume {
		papersCame(c, before, out)
	}
	switch {
	case m.Clock == schema.ClockStart:
		return out, d.startTerm(c, before, out)
	case m.Clock == schema.ClockPause:
		unlessSaid(out, c.KPI.Waits, now)
	case m.Clock == schema.ClockExtend:
		return out, d.extend(c, before, out)
	case resumes(c, m, before):
		unlessSaid(out, c.KPI.Complete, now)
		return out, d.resume(c, before, out)
	}
	return out, nil
}

func unlessSaid(out map[string]any, name string, value any) {
	if _, said := out[name]; !said {
		out[name] = value
	}
}

// startTerm adds to out the due date that follows from the time of receipt. before is the stored record.
func (d *Desk) startTerm(c *schema.Collection, before, out map[string]any) error {
	received := c.Moment(c.KPI.Received, out)
	if received == nil {
		return &node.Error{Code: node.Invalid, Message: node.Text{
			VI: "Chưa tiếp nhận được: hãy ghi ngày tiếp nhận.", EN: "not received: give the time of receipt",
		}}
	}
	term, err := d.Due(Ask{Procedure: fields.Text(c.Clock.Procedure).Get(before), Received: time.UnixMilli(*received)})
	for name, value := range term.Values(c) {
		unlessSaid(out, name, value)
	}
	return err
}

// resume restarts the record's stored term after a wait. The wait also moves an extended record's first deadline,
// unless that had already passed.
func (d *Desk) resume(c *schema.Collection, before, out map[string]any) error {
	was := c.Moment(c.KPI.Due, before)
	came, known := fields.Number(c.KPI.Complete).Lookup(out)
	if was == nil || !known || c.Clock == nil {
		return nil
	}
	if first := c.Moment(c.Clock.First, before); first != nil {
		answer, err := d.afterWait(c, before, *first, came)
		if err != nil {
			return err
		}
		if moved := answer.At.UnixMilli(); moved != *first {
			unlessSaid(out, c.Clock.First, moved)
		}
	}
	if until := c.Moment(c.KPI.Due, out); until != nil && *until != *was {
		d.explain(c, before, out, conflicts.TypedDue+d.moment(*until))
		return nil
	}
	answer, err := d.afterWait(c, before, *was, came)
	if err != nil {
		return err
	}
	out[c.KPI.Due] = answer.At.UnixMilli()
	var steps []string
	for _, s := range answer.Steps {
		steps = append(steps, s.Says.VI)
	}
	d.explain(c, before, out, steps...)
	return nil
}

// afterWait returns the new deadline of a waiting record that was due at was, and whose papers arrived at came.
func (d *Desk) afterWait(c *schema.Collection, before map[string]any, was, came int64) (deadline.Answer, error) {
	paused := before[c.KPI.Waits].(int64) // set on every waiting record
	began, round := paused, facts.LastRound(c, before)
	for _, name := range []string{c.KPI.Received, c.Clock.Elsewhere, c.KPI.Complete} {
		if at, ok := fields.Number(name).Lookup(round); ok {
			began = at
		}
	}
	term, ok := deadline.ParseTerm(fields.Text(c.Clock.Term).Get(before))
	if !ok {
		term = deadline.Term{Amount: 1, Unit: deadline.WorkingDays} // by which what was left is counted, however long it was
	}
	at := time.UnixMilli
	calendar, err := d.CalendarSince(at(min(began, was, paused, came)).Year())
	if err != nil {
		return deadline.Answer{}, err
	}
	return deadline.Resume(term, at(began), at(was), at(paused), at(came), calendar)
}

// extend checks an extension's new due date in out, and adds to out the date that the citizen was first promised.
func (d *Desk) extend(c *schema.Collection, before, out map[string]any) error {
	was := *cmp.Or(c.Moment(c.KPI.Due, before), new(int64))
	until := *cmp.Or(c.Moment(c.KPI.Due, out), new(int64))
	if until <= was || until <= d.Now().UnixMilli() {
		return &node.Error{Code: node.Invalid, Message: node.Text{VI: "Chưa gia hạn được: hãy xem lại ngày hẹn mới.", EN: "not extended: look at the new date"},
			Fields: []node.FieldError{{Field: c.KPI.Due, Message: node.Text{VI: "phải sau ngày hẹn cũ và sau lúc này", EN: "must be after the old date, and after now"}}}}
	}
	if c.Clock == nil {
		return nil // package workflow keeps the first deadline, however it is put off
	}
	out[c.Clock.First] = was
	d.explain(c, before, out, fmt.Sprintf("Gia hạn: trước %s, thay cho %s", d.moment(until), d.moment(was)))
	return nil
}

// explain appends steps to the stored explanation of the due date, and writes it to out. Of a long one it keeps the
// end.
func (d *Desk) explain(c *schema.Collection, before, out map[string]any, steps ...string) {
	if all := slices.Concat(fields.List(c.Clock.Steps).Get(before), steps); len(steps) > 0 && c.Clock.Steps != "" {
		out[c.Clock.Steps] = all[max(0, len(all)-schema.MaxItems):]
	}
}

func (d *Desk) moment(ms int64) string {
	return time.UnixMilli(ms).In(d.Pack().Zone()).Format("15:04 02/01/2006")
}
