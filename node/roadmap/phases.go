package roadmap

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/engine"
)

// CommunePhase is where a commune stands.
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

// Lack is a check that doesn't hold.
type Lack struct {
	Check string   `json:"check"`
	Value *float64 `json:"value" doc:"null: unknown, or not told to an office."`
	Since string   `json:"since" doc:"The day on which the province first saw it."`
}

// readyKey stands among the lacks' days for lacking nothing. No check has this id.
const readyKey = ""

func daysOf(record engine.Placed) (days map[string]string) {
	_ = json.Unmarshal([]byte(text(record, "ConThieu")), &days) // what can't be read begins today
	return days
}

// stand measures all communes. A change, if there is one, comes before a commune is judged.
func (p *Province) stand(ctx context.Context, m *Map, change func(*CommunePhase)) (list []*CommunePhase, err error) {
	communes, err := p.observe()
	for _, o := range communes {
		c := &CommunePhase{
			Code: o.Code, Name: o.Name, Region: o.Region, Since: text(o.record, "TuNgay"), Trained: int(number(o.record, "TapHuan")),
			Phase: min(len(m.Phases), max(1, int(number(o.record, "Buoc")))), Lacks: []Lack{}, observed: o,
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
func (c *CommunePhase) changed(m *Map) (map[string]any, error) {
	days := map[string]string{}
	for _, lack := range c.Lacks {
		days[lack.Check] = lack.Since
	}
	if c.Ready != "" {
		days[readyKey] = c.Ready
	}
	lacks, err := json.Marshal(days)
	values := map[string]any{"Buoc": int64(c.Phase), "TuNgay": orNil(c.Since), "TapHuan": int64(c.Trained), "ConThieu": string(lacks)}
	if c.observed.record.Values == nil && c.observed.Joined {
		values["GiuTrang"] = true
	} else if c.observed.record.Values["GiuTrang"] != true {
		values["TrangSau"] = orNil(m.pagesAfter(c.Phase))
	}
	maps.DeleteFunc(values, func(name string, v any) bool { return c.observed.record.Values[name] == v })
	return values, err
}

// keepPhases measures all communes, and writes what has changed. Those that haven't joined get a
// record too, so that an office that starts finds it at its first contact.
func (p *Province) keepPhases(ctx context.Context, m *Map, by string, change func(*CommunePhase)) ([]*CommunePhase, error) {
	list, err := p.stand(ctx, m, change)
	if err != nil {
		return nil, err
	}
	var saves []engine.Save
	for _, c := range list {
		values, err := c.changed(m)
		if err != nil {
			return nil, err
		}
		if len(values) > 0 {
			saves = append(saves, saveFor(by, c.Code, engine.Change{Collection: Phases, Key: "phase", Values: values}))
		}
	}
	return joined(list), p.save(ctx, saves...)
}

func joined(list []*CommunePhase) []*CommunePhase {
	return slices.DeleteFunc(list, func(c *CommunePhase) bool { return !c.observed.Joined })
}
