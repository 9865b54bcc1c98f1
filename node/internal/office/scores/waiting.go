package scores

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
)

// ScoresWaiting lists the periods with submitted sheets that wait for the caller.
type ScoresWaiting struct {
	Periods []ScoresWaitingIn `json:"periods" nullable:"false" doc:"Of this and the last two months, and of two years."`
}

// ScoresWaitingIn counts a period's sheets that wait for the caller.
type ScoresWaitingIn struct {
	Period string `json:"period"`
	Sheets int    `json:"sheets"`
}

// Waiting counts the submitted sheets of those under the caller. A leader also gets those of officers without a head.
// The first page asks at every change, so it reads only the recent periods, and neither work nor scores. For the same
// reason it adds nothing to the access log.
func (o *Office) Waiting(ctx context.Context, caller route.Caller, _ *struct{}) (ScoresWaiting, error) {
	waiting, who := ScoresWaiting{Periods: []ScoresWaitingIn{}}, caller.Officer.ID
	s, err := o.staff(o.today())
	if err != nil || !slices.ContainsFunc(s.officers, func(other Officer) bool { return s.isAwaited(who, other.ID) }) {
		return waiting, err
	}
	for _, name := range o.recentPeriods() {
		p, _ := parsePeriod(name) // It has just been formatted.
		views, err := searchAll(ctx, o.Engine, ownStepsQuery(p))
		if err != nil {
			return waiting, err
		}
		steps, sheets := map[string][]step{}, 0
		for _, v := range views {
			officer, record := sheetOf(v.Values).officer, engine.Placed{ID: v.ID, MadeMS: v.CreatedMS, Values: v.Values}
			steps[officer] = append(steps[officer], stepOf(record))
		}
		for officer, ofSheet := range steps {
			sheets += count(s.isAwaited(who, officer) && replay(ofSheet).status() == submitted)
		}
		if sheets > 0 {
			waiting.Periods = append(waiting.Periods, ScoresWaitingIn{name, sheets})
		}
	}
	return waiting, nil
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
func (s staff) isAwaited(who, id string) bool {
	heads := s.headsOf(id)
	return s.judges(who, id) && (len(heads) == 0 || slices.Contains(heads, who))
}
