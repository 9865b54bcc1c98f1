package reports

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// Findings returns the rule that asks an office about the open reports whose cells its machines sent differently.
func (d *Desk) Findings(revisions memo.Revisions) findings.Rule {
	var mu sync.Mutex // guards last
	var last memo.Cache[uint64, []findings.Finding]
	return func(ctx context.Context) ([]findings.Finding, error) {
		mu.Lock()
		defer mu.Unlock()
		revision := memo.Revision(revisions, append(Collections(), damages.Collection)...)
		return last.Get(revision, func() ([]findings.Finding, error) { return d.sentDifferently(ctx) })
	}
}

func (d *Desk) sentDifferently(ctx context.Context) (open []findings.Finding, err error) {
	// Any other report has a question only if two of its answers have one number.
	disasters, errDisasters := d.disastersWith(d.questionConcern(ctx))
	contested, errContested := d.among(answersCollection, subset.Contested{})
	if err := cmp.Or(errDisasters, errContested); err != nil {
		return nil, unlessUnreadable(err)
	}
	all := append(disasters, filter(contested, func(r *report) bool { return findIn(disasters, r.id) == nil })...)
	slices.SortFunc(all, func(a, b *report) int { return cmp.Compare(a.id, b.id) })
	defer d.kept.steps.Clear() // No workbook stays in memory for this.
	for _, r := range all {
		question, err := d.questionAbout(ctx, r, all)
		if unlessUnreadable(err) != nil {
			return nil, err
		}
		if question != (node.Text{}) {
			records := []findings.Record{{Collection: answersCollection, ID: r.own().latest().id}}
			open = append(open, findings.Finding{Kind: "report_cells", Records: records, Question: question})
		}
	}
	return open, nil
}

// questionConcern applies to the disasters with a question. Recent ones are always read, since they follow the list of
// households.
func (d *Desk) questionConcern(ctx context.Context) concern {
	isWatched := func(id string) bool {
		began, isEvent := eventOf(id)
		return isEvent && d.Now().Sub(began) <= listWatched
	}
	return concern{
		name:   "questions",
		always: func(g group) bool { return slices.ContainsFunc(g, isWatched) },
		applies: func(all []*report) (bool, []derived.Source, error) {
			for _, r := range all {
				if question, err := d.questionAbout(ctx, r, all); err != nil || question != (node.Text{}) {
					return true, nil, unlessUnreadable(err)
				}
			}
			return false, []derived.Source{derived.Collection("hamlets")}, nil
		},
	}
}

// questionAbout returns what an office has to settle in a report, if anything. Closing a disaster settles nothing,
// unless an earlier release has sent its last answer.
func (d *Desk) questionAbout(ctx context.Context, r *report, all []*report) (none node.Text, err error) {
	p := r.own()
	if len(p.answers) == 0 || r.closed && p.latest().covers == "" {
		return none, nil
	}
	for _, other := range r.near(all) {
		if other.id < r.id && len(other.own().answers) > 0 {
			return node.Textf("“%s” và “%s” có phải cùng một đợt không? Hãy mở báo cáo để trả lời.",
				"Are “%s” and “%s” the same disaster? Open the report to answer.", r.title, other.title), nil
		}
	}
	if !p.sentApart() && p.latest().covers == "" {
		return none, nil
	}
	if r.isEvent() && d.Now().Sub(r.began) > listWatched { // Past disasters aren't read again for every new household.
		key := downlink.Digest(fmt.Append(nil, r.title, p.answers))
		return cached(&d.questions, r.id, key, func() (node.Text, error) {
			return d.questionAboutCells(ctx, r, false)
		})
	}
	return d.questionAboutCells(ctx, r, r.isEvent() && r.due(p) == 0)
}

// listWatched is for how long after a disaster's start the inbox tells of casualties that its closed report lacks.
const listWatched = 90 * 24 * time.Hour

func (d *Desk) questionAboutCells(ctx context.Context, r *report, withList bool) (none node.Text, err error) {
	m, err := d.merge(ctx, r, r.own())
	if err == nil && withList {
		var list listCount
		if list, err = d.countHouseholds(ctx, r, m); list.hasUnreported(m) {
			return node.Textf("“%s” đã kết thúc, nhưng danh sách hộ có thêm người chết hoặc mất tích. Hãy gửi lại.",
				"“%s” is closed, but the households have further dead or missing people. Send it again.", r.title), nil
		}
	}
	if err != nil || !slices.ContainsFunc(m.cells, (*mergedCell).disputed) && m.doubledRows() == nil {
		return none, err
	}
	return node.Textf(
		"Số liệu của “%s” chưa thống nhất. Hãy mở báo cáo, chọn số liệu đúng rồi gửi lại.",
		"The figures of “%s” aren't settled. Open the report, choose the right ones, and send it again.",
		r.title), nil
}

// sentApart reports whether two answers have one number. Otherwise each has followed the one before it.
func (p *part) sentApart() bool {
	sameNumber := func(a, b answer) bool { return a.number == b.number }
	return len(slices.CompactFunc(slices.Clone(p.answers), sameNumber)) < len(p.answers)
}

// unlessUnreadable keeps a report that is damaged or incomplete from breaking the inbox. Its own page shows the error.
func unlessUnreadable(err error) error {
	switch node.CodeOf(err) {
	case node.Invalid, node.NotFound, node.Unavailable, node.Damaged:
		return nil
	}
	return err
}
