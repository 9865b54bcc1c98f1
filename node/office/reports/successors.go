package reports

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// bySuccessor returns one part for each of today's communes, given the answers by their offices' codes.
func (d *Desk) bySuccessor(f *form.Form, answers map[string]form.Part) (parts []form.Part) {
	pack, offices := d.Pack(), map[string][]form.Part{}
	for _, code := range slices.Sorted(maps.Keys(answers)) {
		successor := pack.Successors.Communes.Successor(code)
		offices[successor] = append(offices[successor], answers[code])
	}
	for _, code := range slices.Sorted(maps.Keys(offices)) {
		parts = append(parts, f.Merge(overview.SuccessorName(pack, code), offices[code]))
	}
	return parts
}

// coverage counts today's communes. One has answered once all its offices that were asked have.
func (d *Desk) coverage(r *report, answers map[string]form.Part) ReportCoverage {
	pack, asked, silent := d.Pack(), map[string]bool{}, map[string]bool{}
	for _, p := range r.parts {
		code, _ := p.commune(pack)
		successor := pack.Successors.Communes.Successor(code)
		asked[successor] = true
		if _, answered := answers[code]; !answered {
			silent[successor] = true
		}
	}
	return ReportCoverage{int64(len(asked) - len(silent)), int64(len(asked))}
}
