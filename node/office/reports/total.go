package reports

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// totalPage adds up the communes' merged answers. An answer that can't be read counts as missing.
func (d *Desk) totalPage(ctx context.Context, r *report) (*ReportPage, error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	reader, err := d.unknownReader(ctx, r)
	if err != nil {
		return nil, err
	}
	lacking := newUnknownPart()
	parts, open := map[string]form.Part{}, map[string]ends{}
	var missing []string
	var communes []ReportCommune
	var differences []ReportDifference
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		c := d.progress(r, p)
		switch s, err := d.summand(ctx, r, p, c.Name); {
		case len(p.answers) == 0 || node.CodeOf(err) == node.Invalid:
			missing = append(missing, c.Name)
		case err != nil:
			return nil, err
		default:
			c.SentMS, differences = p.latest().atMS, append(differences, s.differences...)
			c.Merged, open[c.Code] = s.merged, s.ends
			own := p.unknown(s.merged)
			lacking.add(own)
			parts[c.Code] = form.Part{Commune: c.Name, At: d.at(c.SentMS), Values: s.values, Undivided: reader.place(own)}
		}
		communes = append(communes, c)
	}
	added := f.SwitchedOff(r.off)
	book, err := added.Total(d.now(), d.bySuccessor(added, parts), missing)
	if node.CodeOf(err) == node.Invalid {
		return &ReportPage{
			Report: d.summary(r), Blocks: []ReportBlock{}, Computable: true, Communes: communes,
			NoTotal: new(ReportText(node.Reason(err))),
		}, nil
	}
	if err != nil {
		return nil, err
	}
	page := newPage(d.summary(r), book, nil)
	page.Communes, page.Sums = communes, r.sums(f)
	page.ShortByCommune = map[string][]portallists.ShortSource{}
	page.setDifferences(differences)
	page.setUnknownOfTotal(reader, lacking)
	err = page.setRanges(func(end int) (*form.Book, error) {
		return added.Total(d.now(), d.bySuccessor(added, partsAt(end, parts, open)), missing)
	}, slices.Collect(maps.Values(open))...)
	if err != nil {
		return nil, err
	}
	for _, c := range communes {
		if c.SentMS == 0 {
			continue
		}
		p := r.parts[downlink.ScopeOf(c.Code)]
		page.Undecided += p.latest().undecided
		page.LeftOut += p.latest().leftOut
		if short := decodeShortSources(p.latest().shortSources); short != nil {
			page.ShortByCommune[c.Code] = short
		}
		rows, err := d.doubts(ctx, r, p, parts[c.Code].Values)
		if err != nil {
			return nil, err
		}
		if len(rows) > 0 {
			page.Doubts = append(page.Doubts, c.Name+" ("+strings.Join(rows, ", ")+")")
		}
	}
	unusual, err := d.outliers(ctx, r, f, parts)
	page.Findings = append(page.Findings, unusual...)
	return page, err
}

func (d *Desk) progress(r *report, p *part) ReportCommune {
	c := ReportCommune{Missing: d.owes(r, p), Arrived: p.arrived, RemindedMS: p.remindedMS, Final: p.latest().final}
	c.Code, c.Name = p.commune(d.Pack())
	return c
}

// summand is what a total needs of a commune's merged answers.
type summand struct {
	values      form.Values
	differences []ReportDifference
	merged      bool
	ends        ends
}

func (d *Desk) summand(ctx context.Context, r *report, p *part, commune string) (summand, error) {
	hamlets, err := d.renamedHamlets(p.scope)
	if err != nil {
		return summand{}, err
	}
	key := fmt.Sprint(commune, p.answers, hamlets)
	return cached(&d.kept, "summand "+string(p.scope), key, func() (summand, error) {
		m, err := d.merge(ctx, r, p)
		if err != nil {
			return summand{}, err
		}
		return summand{m.values, m.differences(commune), m.combinesAnswers(), m.ranges().ends()}, nil
	})
}

// doubts names the rows of a commune's values that fail a check or have words for numbers, which totals hide.
func (d *Desk) doubts(ctx context.Context, r *report, p *part, v form.Values) ([]string, error) {
	return cached(&d.kept, "doubts "+r.id+string(p.scope), fmt.Sprint(p.answers), func() ([]string, error) {
		page, err := d.sentPage(ctx, r, p, p.latest(), p.unknown(false), v, nil)
		if err != nil {
			return nil, err
		}
		for _, found := range page.Findings {
			page.Doubts = append(page.Doubts, found.Name)
		}
		return append(page.Doubts, page.book.Uncounted()...), nil
	})
}
