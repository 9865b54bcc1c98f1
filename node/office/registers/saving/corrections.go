package saving

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/corrections"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ErrNoReason is wrapped by the error that refuses a correction or a refund without [Saver.Reason].
var ErrNoReason = corrections.ErrNoReason

// checkCorrection requires a reason for a change to a recorded date or to a past day's or a colleague's cash, and a
// leader if it reaches into a closed year. It also asks why a certification's count changes without its fee. A program
// reports what was decided elsewhere, and needs none of this.
func (s Saver) checkCorrection(ctx context.Context, c *schema.Collection, change engine.Change) error {
	isWritten := func(name string) bool { _, written := change.Values[name]; return written }
	watched := slices.Concat(corrections.Dates(c), corrections.PaymentFields(c), corrections.CountFields(c))
	if change.Record == nil || corrections.ReasonField(c) == "" || !slices.ContainsFunc(watched, isWritten) {
		return nil
	}
	if s.Office.Relays {
		if s.Reason == "" {
			return nil
		}
		return s.addReason(c, change.Values, askReason)
	}
	v, err := s.Office.Engine.Get(ctx, c.ID, *change.Record)
	if err != nil {
		return err
	}
	if err := s.checkClosedDates(c, v, change.Values); err != nil {
		return err
	}
	after := maps.Clone(v.Values)
	for name, value := range change.Values {
		if !slices.Contains(watched, name) || !isConflicting(v.Cells[name], value) { // A choice corrects nothing.
			after[name] = value
		}
	}
	dates, err := s.movedDates(ctx, c, v, after)
	if err != nil {
		return err
	}
	days, question, err := s.changedCash(c, v, after)
	keepsFee := recountsWithoutFee(c, v, after)
	if err != nil || len(dates)+len(days) == 0 && !keepsFee {
		return err
	}
	if err := s.checkClosedYears(c, v, slices.Concat(dates, days)...); err != nil {
		return err
	}
	switch {
	case keepsFee:
		return s.addReason(c, change.Values, askReasonForCount)
	case len(days) > 0:
		return s.addReason(c, change.Values, question)
	}
	return s.addReason(c, change.Values, askReasonForDate)
}

// recountsWithoutFee reports whether a save changes the copies or pages that were paid for, and leaves the fee. Only
// the officer knows whether she took that amount, so the program can't correct it.
func recountsWithoutFee(c *schema.Collection, v *engine.View, after map[string]any) bool {
	changes := func(name string) bool { return v.Values[name] != nil && v.Values[name] != after[name] }
	return slices.ContainsFunc(corrections.CountFields(c), changes) && v.Paid.Total() > 0 && !changes(c.Fee.Amount)
}

var (
	askReason        = node.Text{VI: "Hãy ghi lý do, tối đa 500 ký tự.", EN: "Give a reason of at most 500 characters."}
	askReasonForDate = node.Text{
		VI: "Bạn đang sửa ngày ký hoặc ngày kết thúc đã ghi. Hãy ghi lý do; lịch sử sẽ giữ cả hai ngày.",
		EN: "You are moving the date of a recorded signature or ending. Give a reason; the history keeps both dates.",
	}
	askReasonForCash = node.Text{
		VI: "Nếu khoản đó bị ghi nhầm, hãy ghi lý do sửa. Nếu trả lại tiền cho người dân, hãy dùng nút “Hoàn tiền”.",
		EN: "If that was recorded wrongly, give a reason. If the citizen gets money back, use “Refund” instead.",
	}
	askReasonForDay = node.Text{
		VI: "Khoản thu này sẽ cộng vào tiền thu của một ngày khác hôm nay. Hãy ghi lý do.",
		EN: "This payment is added to the cash of another day than today. Give a reason.",
	}
	askReasonForCount = node.Text{
		VI: "Phí không tự đổi theo số bản và số trang. Nếu phí cũng bị ghi nhầm, hãy quay lại và sửa cả phí. " +
			"Nếu đã thu đúng số tiền đó, hãy ghi lý do, rồi bấm “Hoàn tiền” hoặc “Thu thêm” cho phần chênh lệch.",
		EN: "The fee doesn't follow the copies and pages. If it was recorded wrongly too, go back and correct it. " +
			"If that amount was really taken, give a reason, and then use “Refund” or “Take more” for any difference.",
	}
)

// movedDates returns the old and the new time of each recorded date that a save moves or clears. Reopening the work
// isn't a correction, but ending it again with an earlier date than it had is.
func (s Saver) movedDates(
	ctx context.Context, c *schema.Collection, v *engine.View, after map[string]any,
) (times []int64, err error) {
	for _, name := range corrections.Dates(c) {
		was, is := c.Moment(name, v.Values), c.Moment(name, after)
		staysEnded := after[c.StatusField] == v.Values[c.StatusField] || name == c.KPI.Resolved
		switch {
		case was != nil && is != nil && *was != *is:
			times = append(times, *was, *is)
		case was != nil && is == nil && c.Closed(after) && staysEnded && !v.Cells[c.StatusField].Conflict:
			times = append(times, *was)
		case was == nil && is != nil && len(v.Cells[name].Siblings) > 0 && s.isTyped(*is):
			history, err := s.Unfiltered.History(ctx, c.ID, v.ID, "", engine.MaxPage)
			if err != nil {
				return nil, err
			}
			if last := lastTime(history.Saves, name); *is < last {
				times = append(times, last, *is)
			}
		}
	}
	return times, nil
}

// isTyped reports whether a time is too early to have come from the clock during this save.
func (s Saver) isTyped(ms int64) bool {
	return s.Office.Desk.Now().Sub(time.UnixMilli(ms)) > time.Minute
}

// lastTime returns the time that a field last had in some saves, newest first, or 0.
func lastTime(saves []engine.Saved, name string) int64 {
	for _, save := range saves {
		for _, w := range save.Wrote {
			if ms, ok := w.Value.(int64); ok && w.Field == name {
				return ms
			}
		}
	}
	return 0
}

// changedCash returns the times at which a save changes a recorded payment, and the question for its reason. The
// officer's own cash of today is hers to correct. A first payment needs a reason if it is added to another day.
func (s Saver) changedCash(
	c *schema.Collection, v *engine.View, after map[string]any,
) (times []int64, question node.Text, err error) {
	differs := func(name string) bool { return v.Values[name] != after[name] }
	if !slices.ContainsFunc(corrections.PaymentFields(c), differs) {
		return nil, question, nil
	}
	if v.Values[c.Fee.Paid] == nil {
		if first := c.Moment(c.Fee.Paid, after); first != nil && !s.isToday(c, *first) {
			times = append(times, *first)
		}
		return times, askReasonForDay, nil
	}
	book, _, err := s.Unfiltered.FeeBook(c, v.ID)
	if err != nil {
		return nil, question, err
	}
	fall := fields.Number(c.Fee.Amount).Get(v.Values)
	if after[c.Fee.Paid] != nil {
		fall -= fields.Number(c.Fee.Amount).Get(after)
	}
	if book.Held() < book.Paid && fall > 0 || book.Held() > book.Paid && fall != 0 {
		return nil, question, node.Errorf(node.Conflict,
			"Tiền hoàn hoặc thu thêm đã được tính rồi, nên hãy giữ nguyên số tiền thu lúc đầu. "+
				"Nếu số đó bị ghi nhầm, hãy hủy khoản hoàn hoặc thu thêm trước.",
			"the refund or further payment already counts, so leave the first payment as it was taken; "+
				"if that was recorded wrongly, cancel the later entry first")
	}
	fromColleague := !s.isOwnCash(book) && feebook.TakesOut(c, v.Values, after)
	for _, values := range []map[string]any{v.Values, after} {
		if ms := c.Moment(c.Fee.Paid, values); ms != nil && (fromColleague || !s.isToday(c, *ms)) {
			times = append(times, *ms)
		}
	}
	return times, book.Explain(c, askReasonForCash), nil
}

// checkClosedDates applies [Saver.checkClosedYears] to each recorded date that written values replace or clear. The
// dates of all sides of a dispute count as recorded, and a date that ends a wait for a leader counts as moved.
func (s Saver) checkClosedDates(c *schema.Collection, v *engine.View, written map[string]any) error {
	versions := []map[string]any{v.Values}
	for _, d := range v.Disputes {
		for _, side := range d.Sides {
			versions = append(versions, side.Values)
		}
	}
	var times []int64
	for _, name := range corrections.Dates(c) {
		value, isWritten := written[name]
		if is := c.Moment(name, written); is != nil && v.Values[name] == nil && len(c.Pending(v.Values)) > 0 {
			times = append(times, *is)
		}
		for _, version := range versions {
			if was := c.Moment(name, version); isWritten && was != nil && version[name] != value {
				times = append(times, *was, *cmp.Or(c.Moment(name, written), was))
			}
		}
	}
	if len(times) == 0 || s.Office.Relays {
		return nil
	}
	return s.checkClosedYears(c, v, times...)
}

// checkClosedYears refuses a correction at these times in a closed year, unless a leader makes it or has unlocked the
// record, or the office has no leader.
func (s Saver) checkClosedYears(c *schema.Collection, v *engine.View, times ...int64) error {
	leads := func(o auth.Officer) bool { return s.Office.Desk.Pack().Oversees(o.Roles) }
	if leads(s.Office.Me) || !slices.ContainsFunc(s.Office.Officers, leads) {
		return nil
	}
	books, err := s.Unfiltered.Books()
	for _, ms := range times {
		b := books[closedbooks.Key{Register: c.ID, Year: time.UnixMilli(ms).In(c.Zone()).Year()}]
		if _, unlocked := b.Unlocked[v.ID]; b.Closed() && !unlocked {
			return &node.Error{Code: node.Invalid, Err: closedbooks.ErrClosed, Message: node.Textf(
				"Sổ năm %d đã khóa, mà việc sửa này làm thay đổi số liệu của năm đó. Hãy đề nghị lãnh đạo đính chính.",
				"the book of %d is closed, and this would change that year's figures; ask a leader to correct it",
				b.Year)}
		}
	}
	return err
}

// addReason adds the officer's reason to a change, or asks for it.
func (s Saver) addReason(c *schema.Collection, values map[string]any, question node.Text) error {
	reason := strings.Join(strings.Fields(s.Reason), " ")
	if utf8.RuneCountInString(reason) > undo.MaxNote {
		reason, question = "", askReason
	}
	if reason == "" {
		return &node.Error{Code: node.Invalid, Err: ErrNoReason, Message: question}
	}
	if name := corrections.ReasonField(c); name != "" {
		values[name] = reason
	}
	return nil
}
