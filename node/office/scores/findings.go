package scores

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// contested asks about each recent sheet that was confirmed on one machine while another went on with it.
func (o *Office) contested(ctx context.Context) ([]findings.Finding, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	periods := o.recentPeriods()
	key := fmt.Sprint(periods, o.Unfiltered.Revision(storedSteps.Name()), o.Unfiltered.Revision("officers"))
	return o.found.Get(key, func() (all []findings.Finding, err error) {
		for _, name := range periods {
			p, _ := parsePeriod(name) // It has just been formatted.
			states, err := o.replayAll(ctx, ownStepsQuery(p))
			if node.CodeOf(err) == node.Damaged { // The sheets say so themselves, and the inbox must go on working.
				continue
			}
			if err != nil {
				return nil, err
			}
			byOfficer := func(a, b sheetID) int { return cmp.Compare(a.officer, b.officer) }
			for _, id := range slices.SortedFunc(maps.Keys(states), byOfficer) {
				if unseen := states[id].unseenByConfirmation(); len(unseen) > 0 {
					f, err := o.askAbout(name, id, states[id], unseen)
					if err != nil {
						return nil, err
					}
					all = append(all, f)
				}
			}
		}
		return all, nil
	})
}

// unseenByConfirmation returns the steps that a confirmed sheet would have refused.
func (st state) unseenByConfirmation() []step {
	c := st.confirmation
	if c == nil || st.locked {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(st.steps), func(s step) bool {
		agrees := s.Kind == confirm && reflect.DeepEqual(s.Assessment, c.Assessment) && reflect.DeepEqual(s.Kept, c.Kept)
		return s.position < c.position || s.Kind == object || agrees
	})
}

func (o *Office) askAbout(period string, id sheetID, st state, unseen []step) (findings.Finding, error) {
	s, err := o.staff(o.today())
	name := func(id string) string {
		officer, _ := s.officer(id)
		return cmp.Or(officer.Name, id)
	}
	f := findings.Finding{Kind: "score_sheet", Question: node.Textf(
		"%s đã xác nhận phiếu đánh giá kỳ %s của %s, trong khi %s vẫn làm tiếp phiếu đó trên máy khác.",
		"%s confirmed the score sheet for %s of %s, while %s went on with it on another machine.",
		name(st.confirmation.By), period, name(id.officer), name(unseen[0].By))}
	for _, taken := range append([]step{*st.confirmation}, unseen...) {
		f.Records = append(f.Records, findings.Record{Collection: storedSteps.Name(), ID: taken.record.ID})
		if taken.Kind == confirm {
			text := node.Textf("Giữ xác nhận của %s (%s)", "Keep the confirmation by %s (%s)", name(taken.By), o.result(taken))
			f.Choices = append(f.Choices, o.reopenWith(taken.record.ID.String(), text, id, st, taken.content))
		}
	}
	text := node.Text{VI: "Mở lại phiếu để đánh giá lại", EN: "Reopen the sheet to assess it again"}
	f.Choices = append(f.Choices, o.reopenWith(reopen, text, id, st))
	return f, err
}

// result returns the grade or the points that a confirmation gives.
func (o *Office) result(s step) node.Text {
	if grade, ok := o.Pack().CodeLists["XepLoai"].Item(s.assessment().Grade); ok {
		return grade.Label
	}
	if s.Kept == nil || s.Kept.Score.Total == nil {
		return node.Text{VI: "chưa có điểm", EN: "no score"}
	}
	points := fmt.Sprintf("%.4g", *s.Kept.Score.Total)
	return node.Text{VI: strings.Replace(points, ".", ",", 1) + " điểm", EN: points + " points"}
}

// reopenWith returns a choice that reopens a sheet and then repeats some steps, which an older program replays alike.
func (o *Office) reopenWith(choice string, text node.Text, id sheetID, st state, then ...content) findings.Choice {
	return findings.Choice{
		ID: choice, Text: text,
		Check: func(_ context.Context, caller route.Caller) error {
			s, err := o.staff(o.today())
			if err == nil && !s.judges(caller.Officer.ID, id.officer) {
				return errNotNow
			}
			return err
		},
		Apply: func(ctx context.Context, caller route.Caller) error {
			reopening := content{ScoreRequest: ScoreRequest{Kind: reopen, Reason: text.VI}, By: caller.Officer.ID}
			reopening.ends = st.standing()
			var changes []engine.Change
			for i, next := range append([]content{reopening}, then...) {
				change, err := newStep(id, st.nextPosition()+int64(i), next)
				if err != nil {
					return err
				}
				changes = append(changes, change)
			}
			return storedSteps.Save(ctx, o.Unfiltered, caller.Officer.Name, changes...)
		},
	}
}

func (o *Office) today() string { return o.Now().In(o.Pack().Zone()).Format(time.DateOnly) }
