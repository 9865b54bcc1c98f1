package overviewapi

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/ml/questions"
	"github.com/vungxa/vungxa/node/office/overview"
)

// Leader describes the caller for the parser of questions: her level, her rights and the units that have figures here.
func (h Handlers) Leader(ctx context.Context) (*questions.Leader, error) {
	leader := &questions.Leader{Rights: h.Rights(ctx), Units: map[string]string{}}
	if h.Communes == nil {
		leader.Home = h.Desk().Commune
		return leader, nil
	}
	desk, err := h.Overview()
	if err != nil {
		return nil, err
	}
	if leader.Level = questions.Province; desk.Figures.Summed() {
		leader.Level = questions.Centre
	}
	for _, code := range desk.Communes() {
		leader.Units[desk.Pack.Successors.Communes.Successor(code)] = overview.SuccessorName(desk.Pack, code)
		if leader.Home == "" {
			commune, _ := places.Find(code) // The centre's units are no communes, and it needs no name.
			leader.Home = commune.Province.Name
		}
	}
	return leader, nil
}

// Sectors returns the names under which figures count dossiers.
func (h Handlers) Sectors() ([]string, error) { return overview.SectorNames(h.Unfiltered, h.Pack()) }

// Count returns the value that a figure's page shows, or nil unless that is a known count. A named commune's
// count is left out while its data are incomplete, since only the page can say so.
func (h Handlers) Count(ctx context.Context, id string, asked overview.Question) (*int, error) {
	if f, found := h.Pack().Figure(id); !found || overview.AboutOf(f).Unit != "count" {
		return nil, nil
	}
	desk, q, err := h.question(ctx, asked)
	if code := node.CodeOf(err); code == node.Unavailable || code == node.Invalid {
		return nil, nil // The figure's page says why.
	} else if err != nil {
		return nil, err
	}
	if c := desk.Reach(q).Coverage; asked.Commune != "" && c != nil && len(c.Gaps) > 0 {
		return nil, nil
	}
	values, err := desk.Values(ctx, q, q.Range, id)
	if err != nil {
		return nil, err
	}
	if n := overview.AmountOf(values[0]).Value; n != nil {
		return new(int(*n)), nil
	}
	return nil, nil
}

// PredatesRecords reports whether a reading's period ended before the first record of its list's or figure's registers.
func (h Handlers) PredatesRecords(ctx context.Context, r questions.Reading) (bool, error) {
	if r.Period == nil || r.Collection == "" && r.Figure == "" {
		return false, nil
	}
	registers := []string{r.Collection}
	if f, found := h.Pack().Figure(r.Figure); found {
		for _, count := range f.Counts() {
			registers = append(registers, count.Counted.ID)
		}
	}
	desk, q, err := h.question(ctx, overview.Question{Commune: r.Commune})
	if node.CodeOf(err) == node.Unavailable {
		return false, nil // The figures are still being counted.
	} else if err != nil {
		return false, err
	}
	q.Range = *r.Period
	return desk.Figures.Predates(q, registers...)
}
