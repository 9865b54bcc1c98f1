package portal

import (
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// followsLists reports whether a list created a dossier, and no officer has set its deadline since.
func (p *Plan) followsLists(v *engine.View) bool {
	c := p.list.c
	return v.Imported && naturalkey.DossierOf(c, v.Values).FromList &&
		!slices.ContainsFunc(p.byHand[v.ID], c.IsDeadline)
}

// deadlineCorrections returns the differences that count only in a dossier that follows the lists: an hour that the row
// no longer has, and a list's later deadline that was taken for an extension, as release 1.0.0 does.
func (p *comparing) deadlineCorrections(theirs, ours map[string]any) (all []Change) {
	due := p.c.KPI.Due
	was, next := p.c.Moment(due, ours), *p.c.Moment(due, theirs)
	if was != nil && *was != next && p.day(*was) == p.day(next) && p.dayAlone(fields.Number(due).Get(theirs)) {
		all = append(all, Change{due, next, false})
	}
	if at, ok := p.c.Kept(schema.KeeperExtensions); ok && ours[at.Name] != nil && ours[p.c.Clock.First] != nil {
		all = append(all, Change{p.c.Clock.First, nil, true})
	}
	return all
}

// restartsTerm reports whether the taken status ends an officer's wait, or reopens the work of an earlier month. The
// page's rules then set a deadline, so they have to get the row's.
func (p *Plan) restartsTerm(line Line, values map[string]any, byHand bool) bool {
	c, stored := p.list.c, line.Record.Values
	if values[c.StatusField] == nil || c.Closed(values) || p.wasMisread(line) {
		return false
	}
	return byHand && c.Waiting(stored) || facts.KeepsEnding(c, stored, p.list.job.Now.UnixMilli())
}

// splitDeadline moves the correction of a deadline that follows the lists out of the values that are taken. It has to
// be a bulk save, or the next list would take it for an officer's. A dossier that was received here instead keeps its
// first deadline, unless its clock stands still.
func (p *Plan) splitDeadline(v *engine.View, values map[string]any) (correction map[string]any) {
	c, correction := p.list.c, map[string]any{}
	was, next := c.Moment(c.KPI.Due, v.Values), c.Moment(c.KPI.Due, values)
	if !p.followsLists(v) {
		isPutOff := was != nil && next != nil && *next > *was
		if isPutOff && !v.Imported && v.Values[c.Clock.First] == nil &&
			facts.Stored(c, v.Values).Phase != facts.Waiting {
			values[c.Clock.First] = v.Values[c.KPI.Due]
		}
		return correction
	}
	if _, isTaken := values[c.Clock.First]; isTaken {
		at, _ := c.Kept(schema.KeeperExtensions)
		correction[c.Clock.First], correction[at.Name] = nil, nil
	}
	if next != nil {
		correction[c.KPI.Due] = *next
	}
	if next != nil && was != nil {
		why := "Sửa theo danh sách của Cổng; ngày hẹn trước đó là " + p.list.at(*was).Format("02/01/2006 15:04")
		correction[c.Clock.Steps], correction[c.Clock.Term] = []string{why}, nil
	}
	delete(correction, "") // A pack needn't have fields for the term and its explanation.
	delete(values, c.KPI.Due)
	delete(values, c.Clock.First)
	return correction
}

// noteDeadlines points out the differing deadlines that aren't proposed.
func (p *Plan) noteDeadlines() {
	c, left := p.list.c, 0
	for _, line := range p.Lines {
		isLeft := func(change Change) bool { return change.Field == c.KPI.Due && !change.Take }
		if line.IsCertain() && slices.ContainsFunc(line.Changes, isLeft) {
			left++
		}
	}
	if left > 0 && !p.Older {
		p.Notes = append(p.Notes, node.Textf(
			"%d hồ sơ có ngày hẹn trả khác với danh sách. Máy chỉ đổi nếu bạn đánh dấu. "+
				"Hồ sơ tiếp nhận tại đây vẫn tính đúng hạn theo ngày hẹn lần đầu.",
			"Dossiers with another deadline in the list: %d. It changes only if you tick it. "+
				"A dossier that was received here is still judged by its first deadline.", left))
	}
}
