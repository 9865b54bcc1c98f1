package roadmap

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Province is a province's side of the roadmap: it assesses communes and runs rollouts. It is safe for concurrent use.
type Province struct {
	Engine interface {
		Records
		Revision(collection string) uint64
		Figures() *figures.Figures
	}
	Scope    crdt.Scope // its own
	Pack     *schema.Pack
	Map      func() (*Map, error)
	Communes func() ([]downlink.Commune, error)
	Beats    func(crdt.Device) ([]fleet.Heard, error)
	SaveIn   func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	Rules    *rules.Book
	Releases *updates.Province
	Now      func() time.Time
	Rand     io.Reader

	Registers Registers // nil: no register goes out in waves

	// CatchUp, unless nil, waits until this server has everything that the cluster's other members have committed.
	CatchUp func(context.Context) error
	// Audit, unless nil, records that a person has offered, steered or withdrawn a release.
	Audit func(ctx context.Context, by, action, version string) error

	busy sync.Mutex // held from reading the rollouts until what follows is written
	read memo.Cache[uint64, []*rollout]
}

// send commits an outbox. Most rounds have nothing to write, and then it doesn't wait for the cluster.
func (p *Province) send(ctx context.Context, out *downlink.Outbox) error {
	if out.Empty() {
		return nil
	}
	return out.Send(ctx, p.SaveIn)
}

func (p *Province) catchUp(ctx context.Context) error {
	if p.CatchUp == nil {
		return nil
	}
	return p.CatchUp(ctx)
}

// followed is how long the offices' reports still count after a rollout has ended.
const followed = 60 * day

// current returns the rollouts about which offices may still report. A release supersedes the one before it.
func (p *Province) current(list []*rollout) (current []*rollout) {
	newest := slices.IndexFunc(list, func(r *rollout) bool { return r.Kind == Release })
	for i, r := range list {
		if (r.Kind != Release || i == newest) && (r.EndedMS == 0 || p.Now().Sub(time.UnixMilli(r.EndedMS)) < followed) {
			current = append(current, r)
		}
	}
	return current
}

// Round assesses the communes, reads the offices' reports, and opens or stops waves.
func (p *Province) Round(ctx context.Context) error {
	p.busy.Lock()
	defer p.busy.Unlock()
	list, errList := p.rollouts()
	communes, errCommunes := p.observe()
	if err := errors.Join(errList, errCommunes); err != nil {
		return err
	}
	var errs []error // faults have to stop a release whatever else fails
	for _, r := range p.current(list) {
		errs = append(errs, p.follow(ctx, r, communes))
	}
	m, err := p.Map()
	if err == nil {
		_, err = p.keepPhases(ctx, m, keeper, nil)
	}
	return errors.Join(append(errs, err)...)
}

func (p *Province) follow(ctx context.Context, r *rollout, communes []*observed) error {
	said, err := p.evidence(r, communes, true)
	if err != nil {
		return err
	}
	if err := p.note(ctx, r, r.Hear(said, p.Now())...); err != nil {
		return err
	}
	e, due := r.Next(p.Now())
	if !due {
		return nil
	}
	if err = p.turn(ctx, r, e); errors.Is(err, errRuleChanged) {
		return p.turn(ctx, r, waves.RolloutEvent{What: waves.Stopped, Why: "changed"})
	}
	return err
}

// evidence returns the offices' reports, with their last contact and, if work is set, their days of work.
func (p *Province) evidence(r *rollout, communes []*observed, work bool) (map[string]waves.Evidence, error) {
	said, err := p.cargo(r.Kind).evidence(r)
	if err != nil {
		return nil, err
	}
	byCode := map[string]*observed{}
	for _, o := range communes {
		byCode[o.Code] = o
	}
	for _, c := range r.Recipients {
		o, e := byCode[c.Code], said[c.Code]
		if o == nil {
			continue
		}
		e.Traits = append(e.Traits, o.traits()...)
		if len(e.Lagging) == 0 {
			e.HeardMS = o.HeardMS
		}
		if work && c.State == waves.Took && r.State != waves.Back {
			if e.WorkDays, err = p.workDays(o, c.TookMS); err != nil {
				return nil, err
			}
		}
		said[c.Code] = e
	}
	return said, nil
}

// workDays counts the later days on which a machine of an office says that it has saved something.
func (p *Province) workDays(o *observed, sinceMS int64) (int, error) {
	dayOf := func(ms int64) string { return time.UnixMilli(ms).In(p.Pack.Zone()).Format(time.DateOnly) }
	days, first := map[string]bool{}, dayOf(sinceMS)
	for device := range o.Machines {
		beats, err := p.Beats(device)
		if err != nil {
			return 0, err
		}
		slices.SortFunc(beats, func(a, b fleet.Heard) int { return cmp.Compare(a.Number, b.Number) })
		for i := 1; i < len(beats); i++ {
			if on := dayOf(int64(beats[i].Dated().AtMin) * time.Minute.Milliseconds()); on > first && beats[i].Saves > beats[i-1].Saves {
				days[on] = true
			}
		}
	}
	return len(days), nil
}

// turn applies an event's effects to the communes, and then stores the event.
func (p *Province) turn(ctx context.Context, r *rollout, e waves.RolloutEvent) (err error) {
	by, load := cmp.Or(e.By, keeper), p.cargo(r.Kind)
	switch e.What {
	case waves.Opened:
		err = load.offer(ctx, by, r, r.Communes(func(c waves.Recipient) bool { return c.Wave == e.Wave }))
	case waves.Back:
		err = load.takeBack(ctx, by, r)
	case waves.Paused, waves.Stopped:
		if release, is := load.(releaseCargo); is {
			err = release.hold(ctx, by, r)
		}
	case waves.Resumed:
		if r.Kind == Release {
			err = load.offer(ctx, by, r, r.Communes(r.Offered))
		}
	case waves.Done:
		if rule, is := load.(ruleCargo); is {
			err = rule.finish(ctx, r)
		}
	}
	if err != nil {
		return err
	}
	e.AtMS = p.Now().UnixMilli()
	if err := p.note(ctx, r, e); err != nil || r.Kind != Release {
		return err
	}
	return p.keepWithdrawn(ctx, by, r.ID)
}

// Roadmap is the view model of the province's roadmap page.
type Roadmap struct {
	Phases   []Phase              `json:"phases" nullable:"false"`
	Communes []*CommunePhase      `json:"communes" nullable:"false" doc:"Those that have joined."`
	Rollouts []RolloutShown       `json:"rollouts" nullable:"false" doc:"The newest first, the last 20 and all that haven't ended."`
	Releases []string             `json:"releases" nullable:"false" doc:"The versions that the province can send, the newest first."`
	Reasons  map[string]node.Text `json:"reasons" doc:"Sentences for the faults of releases."`
}

// RolloutShown is the view model of a rollout, with the counts for each wave.
type RolloutShown struct {
	waves.Rollout
	Waves   []waves.Wave    `json:"waves" nullable:"false"`
	Days    []waves.Reached `json:"days" nullable:"false" doc:"Communes reached by the end of each day since it began."`
	Current bool            `json:"current" doc:"It is still followed, and can be taken back."`
}

const mostShown = 20

// Read returns the view model of the roadmap page. It writes nothing, so the offices' health is as of the last round.
func (p *Province) Read(ctx context.Context) (out Roadmap, err error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	m, err := p.Map()
	if err != nil {
		return out, err
	}
	standing, errStand := p.stand(ctx, m, nil)
	list, errList := p.rollouts()
	if err := cmp.Or(errStand, errList); err != nil {
		return out, err
	}
	out = Roadmap{Phases: m.Phases, Communes: joined(standing), Rollouts: []RolloutShown{}}
	current := p.current(list)
	for i, r := range list {
		if i >= mostShown && r.EndedMS != 0 {
			continue
		}
		shown, err := p.show(r, slices.Contains(current, r), observedOf(out.Communes))
		if err != nil {
			return out, err
		}
		out.Rollouts = append(out.Rollouts, shown)
	}
	out.Reasons = reasons(out.Rollouts)
	out.Releases, err = p.versions()
	return out, err
}

func (p *Province) show(r *rollout, current bool, communes []*observed) (RolloutShown, error) {
	if current {
		said, err := p.evidence(r, communes, false)
		if err != nil {
			return RolloutShown{}, err
		}
		r.Apply(r.Hear(said, p.Now())...)
	}
	shown := RolloutShown{Rollout: *r.Rollout, Days: r.ByDay(p.Now()), Current: current}
	for wave := range r.Waves() {
		shown.Waves = append(shown.Waves, r.Count(wave+1))
	}
	return shown, nil
}

func observedOf(standing []*CommunePhase) (list []*observed) {
	for _, c := range standing {
		list = append(list, c.observed)
	}
	return list
}
