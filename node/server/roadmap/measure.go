package roadmap

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/sync/fleet"
)

// observed is a commune with the facts from its records.
type observed struct {
	downlink.Commune
	now                                     time.Time
	record                                  engine.Placed // its phase record; it has no values if none exists yet
	suggestions, suggestionsOff, directives int
}

// measures maps the names that phase checks use to functions that return a commune's value, and whether it is known.
var measures = map[string]func(*observed) (int, bool){
	"machines":    func(o *observed) (int, bool) { return len(o.Machines), true },
	"trained":     func(o *observed) (int, bool) { return int(phaseRecords.Trained.Get(o.record.Values)), true },
	"suggestions": func(o *observed) (int, bool) { return o.suggestions - o.suggestionsOff, true },
	"directives":  func(o *observed) (int, bool) { return o.directives, true },
	"power_cuts":  (*observed).powerCuts,
	"disk_full": func(o *observed) (int, bool) {
		return o.most(func(m fleet.Machine) int { return int(m.Last.Full) })
	},
	"contact_weeks": func(o *observed) (int, bool) { return o.contacts(7), true },
	"backup_days": func(o *observed) (int, bool) {
		if o.BackupMS == nil {
			return 0, false
		}
		return int(max(0, o.now.Sub(time.UnixMilli(*o.BackupMS))/day)), true
	},
}

const day = 24 * time.Hour

// most returns the largest value among the machines that have sent a heartbeat.
func (o *observed) most(value func(fleet.Machine) int) (n int, known bool) {
	for _, m := range o.Machines {
		if m.Last.Number > 0 {
			n, known = max(n, value(m)), true
		}
	}
	return n, known
}

func (o *observed) powerCuts() (int, bool) {
	since := uint64(o.now.Add(-7*day).Unix() / 60)
	return o.most(func(m fleet.Machine) int {
		return len(slices.DeleteFunc(slices.Clone(m.CutsMin), func(at uint64) bool { return at < since }))
	})
}

// contacts divides the last four weeks into periods of the given number of days, and counts those with a contact.
func (o *observed) contacts(days time.Duration) int {
	parts := map[time.Duration]bool{}
	for _, m := range o.Machines {
		m.Touched.Each(func(hour time.Time) {
			if ago := o.now.Sub(hour); ago >= 0 && ago < 28*day {
				parts[ago/(days*day)] = true
			}
		})
	}
	return len(parts)
}

// observe returns all communes, whether or not they have joined.
func (p *Province) observe() (list []*observed, err error) {
	communes, err := p.Communes()
	if err != nil {
		return nil, err
	}
	byCode, now := map[string]*observed{}, p.Now().In(p.Pack.Zone())
	for _, c := range communes {
		byCode[c.Code] = &observed{Commune: c, now: now, suggestions: p.kindsOfSuggestions()}
		list = append(list, byCode[c.Code])
	}
	for collection, take := range map[string]func(*observed, engine.Placed){
		Phases:                func(o *observed, r engine.Placed) { o.record = r },
		"suggestions":         (*observed).takeSwitches,
		"directives":          (*observed).takeOwnDirective,
		"province_directives": (*observed).takeProvinceDirective,
	} {
		err = cmp.Or(err, p.Engine.EachPlaced(collection, func(r engine.Placed) error {
			if o := byCode[downlink.CommuneOf(r.Scope)]; o != nil {
				take(o, r)
			}
			return nil
		}))
	}
	return list, err
}

func (p *Province) kindsOfSuggestions() (n int) {
	c, _ := p.Pack.Collection("suggestions")
	for _, f := range c.Fields {
		if f.Type == "bool" {
			n++
		}
	}
	return n
}

func (o *observed) takeSwitches(r engine.Placed) {
	for _, v := range r.Values {
		if on, is := v.(bool); is && !on {
			o.suggestionsOff++
		}
	}
}

// takeOwnDirective counts a directive that the office has issued.
func (o *observed) takeOwnDirective(r engine.Placed) { o.countDirective(communeDirectives, r.Values) }

// takeProvinceDirective counts a directive of the province once the office has acknowledged it.
func (o *observed) takeProvinceDirective(r engine.Placed) {
	if provinceDirectives.AcknowledgedMS.Has(r.Values) {
		o.countDirective(provinceDirectives, r.Values)
	}
}

// countDirective counts a directive that isn't withdrawn, and whose four weeks of measuring ended in the last 90 days.
func (o *observed) countDirective(f directiveFields, values map[string]any) {
	// Without a figure, nothing was measured. Release 1.2.0 writes null when it passes such a directive on.
	if aims := f.Aims.Get(values); aims == "[]" || aims == "null" {
		return
	}
	ago := func(days int) string { return o.now.AddDate(0, 0, -days).Format(time.DateOnly) }
	if issued := f.Issued.Get(values); f.WithdrawnOn.Get(values) == "" && ago(28+90) <= issued && issued <= ago(28) {
		o.directives++
	}
}

// values returns what is known of a commune, by measure and figure.
func (p *Province) values(ctx context.Context, m *Map, o *observed) (map[string]float64, error) {
	values := map[string]float64{}
	for name, measure := range measures {
		if n, known := measure(o); known {
			values[name] = float64(n)
		}
	}
	clock, err := p.Engine.Figures().Clock()
	if err != nil {
		return nil, err
	}
	ids, days := m.figures(), tally.Range{From: clock.Today() - 29, To: clock.Today()}
	q := figures.Query{Range: days, Scopes: []string{string(downlink.ScopeOf(o.Code))}}
	found, err := p.Engine.Figures().Values(ctx, q, ids...)
	for i, v := range found {
		if v.State == formula.Known {
			values[ids[i]] = v.N
		}
	}
	return values, err
}
