package reports

import (
	"context"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/memo"
	"github.com/vungxa/vungxa/node/internal/feature/findings"
)

// Findings returns the rule that asks an office about the open reports whose cells its machines sent differently.
func (d *Desk) Findings(revisions memo.Revisions) findings.Rule {
	var mu sync.Mutex // guards last
	var last memo.Cache[uint64, []findings.Finding]
	return func(ctx context.Context) ([]findings.Finding, error) {
		mu.Lock()
		defer mu.Unlock()
		revision := memo.Revision(revisions, answersCollection, requests.Name(), formsCollection, "hamlets")
		return last.Get(revision, func() ([]findings.Finding, error) { return d.sentDifferently(ctx) })
	}
}

func (d *Desk) sentDifferently(ctx context.Context) (open []findings.Finding, err error) {
	all, err := d.all()
	if err != nil {
		return nil, unlessUnreadable(err)
	}
	defer d.kept.steps.Clear() // No workbook stays in memory for this.
	for _, r := range all {
		if r.closed || !r.own().sentApart() {
			continue
		}
		m, err := d.merge(ctx, r, r.own())
		if unlessUnreadable(err) != nil {
			return nil, err
		}
		if err != nil || !slices.ContainsFunc(m.cells, (*mergedCell).disputed) {
			continue
		}
		open = append(open, findings.Finding{
			Kind: "report_cells", Records: []findings.Record{{Collection: answersCollection, ID: r.own().latest().id}},
			Question: node.Textf(
				"Các máy đã gửi số liệu khác nhau cho “%s”. Hãy mở báo cáo, chọn số liệu đúng rồi gửi lại.",
				"Machines have sent different figures for “%s”. Open the report, choose the right ones, and send it again.",
				r.title),
		})
	}
	return open, nil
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
