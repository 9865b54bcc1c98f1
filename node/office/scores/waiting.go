package scores

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// ScoresWaiting lists the periods with submitted sheets that wait for the caller, and her own changed sheets.
type ScoresWaiting struct {
	Periods   []ScoresWaitingIn `json:"periods" nullable:"false" doc:"Of this and the last two months, and of two years."`
	WithHeads []ScoresWaitingIn `json:"with_heads,omitempty" nullable:"false" doc:"For a leader: the other sheets."`
	Changed   []ScoreChange     `json:"changed,omitempty" nullable:"false"`
}

// ScoreChange says that a head has changed one of the caller's own sheets.
type ScoreChange struct {
	Period string `json:"period"`
	Key    string `json:"key" doc:"It differs after each further change."`
	Unsure bool   `json:"unsure,omitempty" doc:"It was confirmed or reopened, and this machine can't read how."`
}

// ScoresWaitingIn counts a period's sheets that wait for the caller.
type ScoresWaitingIn struct {
	Period string `json:"period"`
	Sheets int    `json:"sheets"`
}

// Waiting counts the submitted sheets of those under the caller. A leader also gets those of officers without a head.
// The first page asks at every change, so it reads only the recent periods, and no work or scores of others. For the
// same reason it adds nothing to the access log.
func (o *Office) Waiting(ctx context.Context, caller route.Caller, _ *struct{}) (ScoresWaiting, error) {
	waiting, who := ScoresWaiting{Periods: []ScoresWaitingIn{}}, caller.Officer.ID
	s, err := o.staff(o.today())
	if err != nil {
		return waiting, err
	}
	for _, name := range o.recentPeriods() {
		p, _ := parsePeriod(name) // It has just been formatted.
		views, err := searchAll(ctx, o.Unfiltered, ownStepsQuery(p))
		if err != nil {
			return waiting, err
		}
		sheets, all := 0, 0
		for officer, ofSheet := range stepsByOfficer(views) {
			if s.judges(who, officer) && replay(ofSheet).status() == submitted {
				all++
				sheets += count(s.isAwaited(who, officer, o.today()))
			}
		}
		if all > sheets {
			waiting.WithHeads = append(waiting.WithHeads, ScoresWaitingIn{name, all - sheets})
		}
		if sheets > 0 {
			waiting.Periods = append(waiting.Periods, ScoresWaitingIn{name, sheets})
		}
		isOthers := func(v *engine.View) bool { return sheetOf(v.Values).officer != who }
		own, err := replayViews(slices.DeleteFunc(views, isOthers))
		if err != nil {
			return waiting, err
		}
		if change := own[sheetID{p, who}].change(name); change.Key != "" {
			waiting.Changed = append(waiting.Changed, change)
		}
	}
	return waiting, nil
}

func stepsByOfficer(views []*engine.View) map[string][]step {
	steps := map[string][]step{}
	for _, v := range views {
		officer, record := sheetOf(v.Values).officer, engine.Placed{ID: v.ID, MadeMS: v.CreatedMS, Values: v.Values}
		steps[officer] = append(steps[officer], stepOf(record))
	}
	return steps
}

var sheetsQueue = queues.Queue{
	ID: "score-sheets", Days: 10, Name: node.Text{VI: "Phiếu chấm điểm chờ xác nhận", EN: "Score sheets not confirmed"},
}

// waitingSheets lists the submitted sheets of the recent periods, without whose they are.
func (o *Office) waitingSheets(ctx context.Context, add func(queues.Item)) error {
	for _, name := range o.recentPeriods() {
		p, _ := parsePeriod(name) // It has just been formatted.
		views, err := searchAll(ctx, o.Unfiltered, ownStepsQuery(p))
		if err != nil {
			return err
		}
		for _, ofSheet := range stepsByOfficer(views) {
			if st := replay(ofSheet); st.status() == submitted {
				add(queues.Item{Queue: sheetsQueue, Scope: o.Scope, SinceMS: st.submission.record.MadeMS})
			}
		}
	}
	return nil
}

// change sums up what heads have changed. Its key covers all such steps, since an early one may arrive last.
func (st state) change(period string) ScoreChange {
	change := ScoreChange{Period: period, Unsure: true}
	for _, s := range st.steps {
		if s.changes || s.locked && (s.Kind == confirm || s.Kind == withdraw) {
			change.Key, change.Unsure = keyOf(change.Key, s.record.ID), change.Unsure && !s.changes
		}
	}
	return change
}

// recentPeriods returns this month and the two before it, and this year and the last.
func (o *Office) recentPeriods() []string {
	now := o.Now().In(o.Pack().Zone())
	first := now.AddDate(0, 0, 1-now.Day())
	return []string{
		first.AddDate(-1, 0, 0).Format("2006"), first.AddDate(0, -2, 0).Format("2006-01"),
		first.AddDate(0, -1, 0).Format("2006-01"), first.Format("2006-01"), first.Format("2006"),
	}
}

// isAwaited reports whether an officer's submitted sheets wait for somebody. Leaders may judge all, but needn't.
func (s staff) isAwaited(who, id, today string) bool {
	heads := slices.DeleteFunc(s.headsOf(id), func(id string) bool {
		head, known := s.officer(id)
		return !known || head.Left != "" && head.Left <= today
	})
	return s.judges(who, id) && (len(heads) == 0 || slices.Contains(heads, who))
}
