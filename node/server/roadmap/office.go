package roadmap

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Office is an office's side of the roadmap. It reads the office's phase, and reports to the province what has arrived
// and how it works.
type Office struct {
	Engine interface {
		Records
		Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	}
	Pack *schema.Pack
	Map  func() (*Map, error) // used only for labels, since the province may have another
	Now  func() time.Time
}

// OfficePhase is what an office sees of the roadmap: all phases, its own and since when, the checks that it still
// fails, and the rules and phases that waves have brought.
type OfficePhase struct {
	Phases []Phase      `json:"phases" nullable:"false"`
	Phase  int          `json:"phase"`
	Since  string       `json:"since"`
	Lacks  []Lack       `json:"lacks" nullable:"false"`
	Later  []string     `json:"later" nullable:"false" doc:"Rows of the menu that later phases bring. Their addresses work all the same."`
	News   []OfficeNews `json:"news" nullable:"false"`
}

// OfficeNews is a rule or a phase that came in a wave.
type OfficeNews struct {
	ID      string `json:"id"`
	Kind    string `json:"kind"`
	Title   string `json:"title" doc:"A rule's basis, or a phase's number."`
	Trouble string `json:"trouble" doc:"What an officer has told the province."`
}

// The values for whether an office was already in use when it first received a phase.
const starting, working = "starting", "working"

// Read returns the office's phase, or nil until a province has assigned one.
func (o *Office) Read() (*OfficePhase, error) {
	placed, err := phaseRecords.List(o.Engine)
	if err != nil || len(placed) == 0 {
		return nil, err
	}
	record := placed[0]
	out := &OfficePhase{
		Phases: []Phase{}, Phase: int(phaseRecords.Phase.Get(record.Values)),
		Since: phaseRecords.Since.Get(record.Values), Lacks: []Lack{}, Later: []string{}, News: []OfficeNews{},
	}
	if m, err := o.Map(); err == nil { // the menu doesn't depend on it
		out.Phases = m.Phases
	}
	if phaseRecords.Began.Get(record.Values) == starting {
		out.Later = append(out.Later, strings.Fields(phaseRecords.LaterPages.Get(record.Values))...)
	}
	days, measured := daysOf(record), measuredOf(record)
	for _, check := range slices.Sorted(maps.Keys(days)) {
		if check != readyKey {
			out.Lacks = append(out.Lacks, Lack{Check: check, Value: measured[check], Since: days[check]})
		}
	}
	news, err := newsRecords.List(o.Engine)
	for _, n := range news {
		f, v := newsRecords, n.Values
		if !f.Withdrawn.Get(v) && o.Now().Sub(time.UnixMilli(f.TookMS.Get(v))) < followed {
			out.News = append(out.News, OfficeNews{f.Rollout.Get(v), f.Kind.Get(v), f.Title.Get(v), f.Trouble.Get(v)})
		}
	}
	return out, err
}

// Confirm records when the office received each rollout. It also records, once, whether the office was in use before it
// had a phase: such an office never loses a page.
func (o *Office) Confirm(ctx context.Context) error {
	placed, errPhases := phaseRecords.List(o.Engine)
	news, errNews := newsRecords.List(o.Engine)
	if err := errors.Join(errPhases, errNews); err != nil {
		return err
	}
	var changes []engine.Change
	for _, p := range placed {
		if phaseRecords.Began.Get(p.Values) == "" && phaseRecords.LaterPages.Get(p.Values) != "" {
			was, err := o.was()
			if err != nil {
				return err
			}
			changes = append(changes, phaseRecords.Update(p.ID, phaseRecords.Began.Set(was)))
		}
	}
	for _, n := range news {
		if !newsRecords.TookMS.Has(n.Values) && !newsRecords.Withdrawn.Get(n.Values) {
			changes = append(changes, newsRecords.Update(n.ID, newsRecords.TookMS.Set(o.Now().UnixMilli())))
		}
	}
	return newsRecords.Save(ctx, o.Engine, keeper, changes...)
}

var errFound = errors.New("there is a record")

func (o *Office) was() (string, error) {
	for _, c := range o.Pack.Collections {
		if c.Place != "" || c.KeptBy != "" {
			continue
		}
		if err := o.Engine.EachPlaced(c.ID, func(engine.Placed) error { return errFound }); errors.Is(err, errFound) {
			return working, nil
		} else if err != nil {
			return "", err
		}
	}
	return starting, nil
}

// Tell reports a problem with a rollout to the province. Empty words withdraw the report.
func (o *Office) Tell(ctx context.Context, by, id, words string) error {
	news, err := newsRecords.List(o.Engine)
	if err != nil {
		return err
	}
	at := slices.IndexFunc(news, func(n engine.Placed) bool { return newsRecords.Rollout.Get(n.Values) == id })
	if at < 0 {
		return errNoRollout
	}
	values, err := newsRecords.Parse(o.Pack, newsRecords.Trouble.Set(words))
	if err != nil {
		return err
	}
	return newsRecords.Save(ctx, o.Engine, by, newsRecords.Update(news[at].ID, values...))
}
