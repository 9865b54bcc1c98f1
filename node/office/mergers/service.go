package mergers

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Config is what the feature works with.
type Config struct {
	part.Env
	// Province is nil at an office, whose units are its hamlets.
	Province *Province
}

// Province is what a province needs to change its communes.
type Province struct {
	Communes []places.Commune // whether or not they have joined
	SaveIn   downlink.SaveIn
}

// Service changes the communes of a province, or the hamlets of an office.
type Service struct {
	cfg Config
	log changeLog

	deciding   sync.Mutex // held from checking a decision until it is saved
	publishing sync.Mutex // held from reading the decisions until what follows from them is saved
}

// New returns a Service.
func New(cfg Config) *Service {
	if cfg.Province != nil {
		return &Service{cfg: cfg, log: communeChanges}
	}
	return &Service{cfg: cfg, log: hamletChanges}
}

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	p := part.Part{Name: "mergers"}
	if s.cfg.Province != nil {
		p.Loops = []loop.Loop{{
			Name: "mergers.publish", Run: s.Publish, Watch: []string{communeCollection}, LeaderOnly: true,
			Every: time.Minute, // It finishes what was held back for a commune.
		}}
	} else {
		p.Findings = []findings.Rule{s.contradictions, s.doubtfulTotals}
	}
	return p
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagRules, route.Office|route.Province,
		route.New(route.Get("/mergers", schema.Manage, "mergers",
			"A province's communes or an office's hamlets, and the decisions to rename and merge them."),
			func(context.Context, route.Caller, *struct{}) (Mergers, error) { return s.List() }),
		route.New(route.Post("/mergers/preview", schema.Manage, "preview-merger",
			"Check a decision and show what it would do, without saving it."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body MergerDraft }) (MergerPreview, error) {
				rights := s.cfg.Pack().Rights(caller.Officer.Roles)
				return s.Preview(ctx, in.Body, slices.Contains(rights, schema.Figures))
			}),
		route.New(route.Post("/mergers", schema.Manage, "add-merger",
			"Rename or merge communes or hamlets from a day on."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body MergerDraft }) (Mergers, error) {
				return s.Add(ctx, caller.Officer.Name, in.Body)
			}),
		route.New(route.Delete("/mergers/{id}", schema.Manage, "withdraw-merger",
			"Take a decision back, as if it had never been made."),
			func(ctx context.Context, caller route.Caller, in *withdrawInput) (Mergers, error) {
				return s.Withdraw(ctx, caller.Officer.Name, in.ID)
			}),
	)
}

type withdrawInput struct {
	ID string `path:"id" maxLength:"64"`
}

// Mergers lists the units and the decisions about them.
type Mergers struct {
	Kind      string           `json:"kind" enum:"communes,hamlets"`
	Units     []MergerUnit     `json:"units" nullable:"false"`
	Decisions []MergerDecision `json:"decisions" nullable:"false" doc:"The latest day first; withdrawn ones last."`
}

// MergerUnit is a commune or a hamlet as of today.
type MergerUnit struct {
	Code      string `json:"code"`
	Name      string `json:"name"`
	Successor string `json:"successor,omitempty" doc:"The code of the unit that it is now a part of."`
}

// MergerDecision is a saved change.
type MergerDecision struct {
	ID    string    `json:"id"`
	From  string    `json:"from"`
	Says  node.Text `json:"says"`
	Basis string    `json:"basis"`
	State string    `json:"state" enum:"in_force,planned,skipped,withdrawn" doc:"skipped: it contradicts an earlier one."`
	// Waiting is only known at a province.
	Waiting []string `json:"waiting,omitempty" doc:"Affected communes whose offices haven't received their new name yet."`
}

// state is the stored decisions, with what is needed to replay them.
type state struct {
	records  []engine.Placed
	changes  []succession.Change
	codes    []string                 // of all units
	original func(code string) string // a unit's name before any change
	today    string
}

func (st state) on(day string) *succession.Map { return succession.On(day, st.changes, st.original) }

func (s *Service) state() (st state, err error) {
	pack := s.cfg.Pack()
	st.today = s.cfg.Now().In(pack.Zone()).Format(time.DateOnly)
	st.records, err = s.log.read(s.cfg.Unfiltered)
	if s.cfg.Province != nil {
		st.changes, st.original = s.log.standing(st.records), overview.CommuneName
		for _, commune := range s.cfg.Province.Communes {
			st.codes = append(st.codes, commune.Code)
		}
		return st, err
	}
	st.changes, st.original = ownHamletChanges(pack, st.records), listedHamletName(pack)
	for _, item := range pack.CodeLists[schema.HamletList].Items {
		st.codes = append(st.codes, item.Code)
	}
	return st, err
}

// List returns the units and the decisions.
func (s *Service) List() (Mergers, error) {
	out := Mergers{Kind: "hamlets", Units: []MergerUnit{}, Decisions: []MergerDecision{}}
	st, err := s.state()
	if err != nil {
		return out, err
	}
	today := st.on(st.today)
	for _, code := range st.codes {
		unit := MergerUnit{Code: code, Name: today.OwnName(code, st.original(code))}
		if today.IsMerged(code) {
			unit.Successor = today.Successor(code)
		}
		out.Units = append(out.Units, unit)
	}
	var undelivered []engine.Placed
	if s.cfg.Province != nil {
		out.Kind = "communes"
		undelivered, err = periods.Where(s.cfg.Unfiltered, func(p engine.Placed) bool { return !p.Arrived })
	}
	out.Decisions = append(out.Decisions, s.decisions(st, undelivered)...)
	return out, err
}

func (s *Service) decisions(st state, undelivered []engine.Placed) (all []MergerDecision) {
	basis := map[string]string{}
	var withdrawn []succession.Step
	for _, record := range st.records {
		basis[record.ID.String()] = s.log.Basis.Get(record.Values)
		if s.log.Withdrawn.Get(record.Values) {
			// Only the decisions seen so far name its units, since a later one may have been made in its place.
			earlier := st
			earlier.changes = slices.DeleteFunc(slices.Clone(st.changes), func(change succession.Change) bool {
				_, seen := basis[change.ID]
				return !seen
			})
			withdrawn = append(withdrawn, earlier.stepOf(s.log.changeOf(record)))
		}
	}
	final := st.on(succession.Forever)
	for i, step := range slices.Backward(slices.Concat(withdrawn, final.Steps())) {
		d := MergerDecision{
			ID: step.ID, From: step.From, Says: step.Describe(), Basis: basis[step.ID], State: "in_force",
		}
		switch {
		case i < len(withdrawn):
			d.State = "withdrawn"
		case step.Obstacle != "":
			d.State = "skipped"
		case step.From > st.today:
			d.State = "planned"
		}
		for _, p := range undelivered {
			if code := downlink.CommuneOf(p.Scope); d.State != "withdrawn" && periods.From.Get(p.Values) == step.From &&
				slices.Contains(st.on(step.From).Members(step.Into), code) {
				d.Waiting = append(d.Waiting, st.on(dayBefore(step.From)).OwnName(code, st.original(code)))
			}
		}
		all = append(all, d)
	}
	return all
}

// stepOf returns a change as it would be applied after the standing ones of its day.
func (st state) stepOf(change succession.Change) succession.Step {
	steps := succession.On(change.From, append(slices.Clone(st.changes), change), st.original).Steps()
	return steps[len(steps)-1]
}

// Add saves a decision.
func (s *Service) Add(ctx context.Context, officer string, draft MergerDraft) (Mergers, error) {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	st, err := s.state()
	if err != nil {
		return Mergers{}, err
	}
	step, values, err := s.check(st, draft)
	if err != nil {
		return Mergers{}, err
	}
	return s.save(ctx, officer, s.log.Create(values...), step.Describe().VI)
}

// Withdraw takes a decision back. Later decisions stay, and records made meanwhile keep the hamlet that they name.
func (s *Service) Withdraw(ctx context.Context, officer, id string) (Mergers, error) {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	st, err := s.state()
	if err != nil {
		return Mergers{}, err
	}
	i := slices.IndexFunc(st.records, func(record engine.Placed) bool { return record.ID.String() == id })
	if i < 0 {
		return Mergers{}, node.Errorf(node.NotFound, "Không có thay đổi này.", "there is no such decision")
	}
	for _, step := range st.on(succession.Forever).Steps() {
		if step.ID == id {
			change := s.log.Update(st.records[i].ID, s.log.Withdrawn.Set(true))
			return s.save(ctx, officer, change, "Thu hồi: "+step.Describe().VI)
		}
	}
	return s.List() // It was withdrawn before.
}

func (s *Service) save(ctx context.Context, officer string, change engine.Change, about string) (_ Mergers, err error) {
	if s.cfg.Province == nil {
		err = s.log.Save(ctx, s.cfg.Unfiltered, officer, change)
	} else {
		out := downlink.NewOutbox(s.log, officer)
		out.Add(s.cfg.Scope, change)
		err = out.Send(ctx, s.cfg.Province.SaveIn)
	}
	if err == nil {
		err = s.cfg.Audit(ctx, audit.Act{Kind: audit.Merger, By: officer, About: fmt.Sprintf("%.300s", about)})
	}
	if err == nil && s.cfg.Province != nil {
		err = s.Publish(downlink.Derived(ctx)) // If this fails, the loop finishes it.
	}
	if err != nil && !errors.Is(err, downlink.ErrHeld) {
		return Mergers{}, err
	}
	return s.List()
}
