package scores

import (
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
)

// ScoreCount is how many sheets one commune has in a period.
type ScoreCount struct {
	Commune   string         `json:"commune"`
	Name      string         `json:"name"`
	Submitted int            `json:"submitted" doc:"Those that wait for a confirmation."`
	Confirmed int            `json:"confirmed"`
	Grades    map[string]int `json:"grades" doc:"Of a year, by grade."`
}

// ScoreCounts is what a province knows of its communes' sheets.
type ScoreCounts struct {
	Communes []ScoreCount `json:"communes" nullable:"false" doc:"Those from which a step has arrived."`
}

// Counts counts each commune's sheets. It needs only the fields that are never encrypted.
func (p *Province) Counts(_ context.Context, _ route.Caller, path *PeriodPath) (ScoreCounts, error) {
	counts := ScoreCounts{Communes: []ScoreCount{}}
	wanted, err := parsePeriod(path.Period)
	if err != nil {
		return counts, err
	}
	records, err := storedSteps.Where(p.Unfiltered, func(r engine.Placed) bool {
		return sheetOf(r.Values).period == wanted
	})
	steps := map[crdt.Scope]map[sheetID][]step{}
	for _, record := range records {
		if steps[record.Scope] == nil {
			steps[record.Scope] = map[sheetID][]step{}
		}
		id := sheetOf(record.Values)
		steps[record.Scope][id] = append(steps[record.Scope][id], stepOf(record))
	}
	for _, scope := range slices.Sorted(maps.Keys(steps)) {
		code := downlink.CommuneOf(scope)
		c := ScoreCount{Commune: code, Name: overview.OfficeName(p.Pack(), code), Grades: map[string]int{}}
		for _, ofSheet := range steps[scope] {
			st := replay(ofSheet)
			c.Submitted += count(st.status() == submitted)
			c.Confirmed += count(st.status() == confirmed)
			if st.confirmation != nil && wanted.isYear() {
				c.Grades[storedSteps.Grade.Get(st.confirmation.record.Values)]++
			}
		}
		counts.Communes = append(counts.Communes, c)
	}
	return counts, err
}

// Send writes a catalogue for every commune, including those that join later. Repeating it finishes an interrupted
// attempt.
func (p *Province) Send(ctx context.Context, caller route.Caller, file ScoreCatalogueFile) (ScoreCatalogue, error) {
	catalogue, change, err := provinceCatalogues.read(p.Pack(), file)
	if err != nil {
		return catalogue, err
	}
	out := downlink.NewOutbox(provinceCatalogues, caller.Officer.Name)
	for _, commune := range p.Communes {
		out.Add(downlink.ScopeOf(commune.Code), change)
	}
	catalogue.Province = true
	return catalogue, out.Send(ctx, p.SaveIn)
}
