package roadmap

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// CommunePhase is a commune's phase on the roadmap, with the checks that keep it from the next. Trained is its number
// of trained officers.
type CommunePhase struct {
	Code    string `json:"code"`
	Name    string `json:"name"`
	Region  int    `json:"region"`
	Phase   int    `json:"phase"`
	Since   string `json:"since" doc:"The day on which it came to the phase."`
	Trained int    `json:"trained"`
	Lacks   []Lack `json:"lacks" nullable:"false" doc:"For the next phase or, in the last one, to prove it."`
	Ready   string `json:"ready" doc:"The day since which it lacks nothing; empty: it lacks something."`

	observed *observed
}

// Lack is a roadmap check that a commune fails, with the measured value.
type Lack struct {
	Check string   `json:"check"`
	Value *float64 `json:"value" doc:"null: unknown. An office gets it as a whole number."`
	Since string   `json:"since" doc:"The day on which the province first saw it."`
}

// readyKey is the key, among the days of failed checks, for the day since which none has failed. No check has this ID.
const readyKey = ""

func daysOf(record engine.Placed) (days map[string]string) {
	_ = json.Unmarshal([]byte(phaseRecords.Lacks.Get(record.Values)), &days) // what can't be read begins today
	return days
}

// measuredOf returns the values of the failed checks. A province of release 1.2.0 sends none.
func measuredOf(record engine.Placed) (values map[string]*float64) {
	_ = json.Unmarshal([]byte(phaseRecords.Measured.Get(record.Values)), &values) // what can't be read is unknown
	return values
}

// measured returns the known values of a commune's failed checks. Each is rounded away from its bound, so that it
// doesn't read as met, and a small change costs no save.
func (c *CommunePhase) measured(m *Map) map[string]float64 {
	values := map[string]float64{}
	for _, check := range m.toLeave(c.Phase) {
		i := slices.IndexFunc(c.Lacks, func(lack Lack) bool { return lack.Check == check.ID && lack.Value != nil })
		if i < 0 {
			continue
		}
		if value := *c.Lacks[i].Value; check.AtLeast != nil && value < float64(*check.AtLeast) {
			values[check.ID] = math.Floor(value)
		} else {
			values[check.ID] = math.Ceil(value)
		}
	}
	return values
}

// stand assesses all communes. change, unless nil, is applied to each before it is assessed.
func (p *Province) stand(ctx context.Context, m *Map, change func(*CommunePhase)) (list []*CommunePhase, err error) {
	communes, err := p.observe()
	for _, o := range communes {
		f, v := phaseRecords, o.record.Values
		c := &CommunePhase{
			Code: o.Code, Name: o.Name, Region: o.Region, Since: f.Since.Get(v), Trained: int(f.Trained.Get(v)),
			Phase: min(len(m.Phases), max(1, int(f.Phase.Get(v)))), Lacks: []Lack{}, observed: o,
		}
		if list = append(list, c); !o.Joined {
			continue
		}
		values, err := p.values(ctx, m, o)
		if err != nil {
			return nil, err
		}
		if c.Since == "" {
			c.moveTo(m.proved(values))
		}
		if change != nil {
			change(c)
			values["trained"] = float64(c.Trained)
		}
		c.judge(m, values)
	}
	return list, err
}

func (c *CommunePhase) moveTo(phase int) {
	if c.Phase != phase || c.Since == "" {
		c.Phase, c.Since = phase, c.observed.now.Format(time.DateOnly)
	}
}

func (c *CommunePhase) judge(m *Map, values map[string]float64) {
	days, today := daysOf(c.observed.record), c.observed.now.Format(time.DateOnly)
	for _, check := range m.toLeave(c.Phase) {
		if check.holds(values) {
			continue
		}
		lack := Lack{Check: check.ID, Since: cmp.Or(days[check.ID], today)}
		if v, known := values[check.of()]; known {
			lack.Value = &v
		}
		c.Lacks = append(c.Lacks, lack)
	}
	if len(c.Lacks) == 0 {
		c.Ready = max(c.Since, cmp.Or(days[readyKey], today))
	}
}

// changed returns the fields in which a commune's record is out of date. One that had joined before
// it got a record keeps all its pages.
func (c *CommunePhase) changed(m *Map) ([]fields.Value, error) {
	days := map[string]string{}
	for _, lack := range c.Lacks {
		days[lack.Check] = lack.Since
	}
	if c.Ready != "" {
		days[readyKey] = c.Ready
	}
	lacks, errLacks := json.Marshal(days)
	measured, errMeasured := json.Marshal(c.measured(m))
	f, stored := phaseRecords, c.observed.record.Values
	values := []fields.Value{
		f.Phase.Set(int64(c.Phase)), f.Since.Set(c.Since), f.Trained.Set(int64(c.Trained)), f.Lacks.Set(string(lacks)),
		f.Measured.Set(string(measured)),
	}
	if stored == nil && c.observed.Joined {
		values = append(values, f.KeepsPages.Set(true))
	} else if !f.KeepsPages.Get(stored) {
		values = append(values, f.LaterPages.Set(m.pagesAfter(c.Phase)))
	}
	return slices.DeleteFunc(values, func(v fields.Value) bool { return v.In(stored) }), errors.Join(errLacks, errMeasured)
}

// keepPhases assesses all communes, after applying change as stand does, writes what has changed, and returns those
// that have joined. The others get a record too, so that an office that starts finds it at its first contact.
func (p *Province) keepPhases(ctx context.Context, m *Map, by string, change func(*CommunePhase)) ([]*CommunePhase, error) {
	list, err := p.stand(ctx, m, change)
	if err != nil {
		return nil, err
	}
	out := downlink.NewOutbox(phaseRecords, by)
	for _, c := range list {
		values, err := c.changed(m)
		if err != nil {
			return nil, err
		}
		if len(values) > 0 {
			out.Add(downlink.ScopeOf(c.Code), phaseRecords.Put(phaseKey, values...))
		}
	}
	return joined(list), p.send(ctx, out)
}

func joined(list []*CommunePhase) []*CommunePhase {
	return slices.DeleteFunc(list, func(c *CommunePhase) bool { return !c.observed.Joined })
}

// ExpectingEntries returns the communes that should be entering work, each with the day on which its phase began. That
// is expected from the first phase whose proof needs a figure above zero.
func (p *Province) ExpectingEntries() (map[string]string, error) {
	m, err := p.Map()
	if err != nil {
		return nil, err
	}
	needsWork := func(c PhaseCheck) bool { return c.Figure != "" && c.AtLeast != nil && *c.AtLeast > 0 }
	first := 1 + slices.IndexFunc(m.Phases, func(p Phase) bool { return slices.ContainsFunc(p.Proof, needsWork) })
	since := map[string]string{}
	return since, p.Engine.EachPlaced(Phases, func(r engine.Placed) error {
		if first > 0 && int(phaseRecords.Phase.Get(r.Values)) >= first {
			since[downlink.CommuneOf(r.Scope)] = phaseRecords.Since.Get(r.Values)
		}
		return nil
	})
}
