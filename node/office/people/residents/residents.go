// Package residents puts an office's copy of its households to use in the daily work.
//
// Reception finds a resident who has never been to the office (find.go). A person's page shows her household
// (household.go). A finished birth or death dossier proposes a change to the copy (events.go), which an officer accepts
// or dismisses, and can take back (decisions.go). The register of hamlets follows the copy's counts (counts.go).
//
// Residents and dossiers are read through the caller's records, so her rights apply and the access log notes what she
// saw. Package households describes the registers.
package residents

import (
	"context"
	"net/http"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Config is what a Service works with.
type Config struct {
	part.Env
	Merges *duplicates.Index
	// Counts is true on the one machine of the office that writes the hamlets' counts. Others may hold only a part of
	// a list, and would overwrite its counts.
	Counts bool
}

// Service serves one machine of an office.
type Service struct {
	cfg      Config
	deciding sync.Mutex // held from checking a proposal until the decision is saved
	census   census     // used only by the loop
}

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Part returns what the feature adds to an office's node.
func (s *Service) Part() part.Part {
	p := part.Part{Name: "residents", Findings: []findings.Rule{s.decidedApart}}
	if s.cfg.Counts {
		p.Loops = []loop.Loop{{
			Name: "residents.counts", Watch: []string{households.Residents, duplicates.Collection}, Run: s.countWhenQuiet,
		}}
	}
	return p
}

// ListSource names the imported lists of one kind that still hold.
type ListSource struct {
	Kind   string `json:"kind" enum:"residents,poverty,payments"`
	Source string `json:"source" doc:"Who made them."`
	Date   string `json:"date" doc:"Of the oldest."`
	Latest string `json:"latest,omitempty" doc:"The date of the newest."`
}

// ListSources has at most one entry for each kind of list.
type ListSources struct {
	Lists []ListSource `json:"lists" nullable:"false"`
}

func (s *Service) sources(hamlet string) (ListSources, error) {
	all := ListSources{Lists: []ListSource{}}
	for _, kind := range []households.CopyKind{households.ResidentList, households.PovertyList, households.PaymentList} {
		source, err := households.SourceOf(s.cfg.Unfiltered, s.cfg.Pack(), kind, hamlet)
		if err != nil {
			return all, err
		}
		if source.Oldest != "" {
			all.Lists = append(all.Lists, ListSource{string(kind), source.Names, source.Oldest, source.Latest})
		}
	}
	return all, nil
}

// ResidentSearch asks for residents. It is a body, so that no address holds a name.
type ResidentSearch struct {
	Text     string `json:"text" maxLength:"200" doc:"Words of a name or digits of a number, and perhaps a year of birth."`
	WithDead bool   `json:"with_dead,omitempty" doc:"Also those who have died."`
}

// HouseholdSearch adds what a person's other records know, and says what is wanted of the members.
type HouseholdSearch struct {
	Number string `json:"number,omitempty" maxLength:"64" doc:"Her identity number, if the record itself lacks it."`

	WithEthnicity bool `json:"with_ethnicity,omitempty" doc:"Also the members' ethnicity, for a form that asks for it."`
}

// LifeEventDecision decides on a proposal.
type LifeEventDecision struct {
	Verdict  Verdict `json:"verdict" enum:"accepted,dismissed,open" doc:"With open, the decision is taken back."`
	Resident string  `json:"resident,omitempty" maxLength:"64" doc:"To accept: one of the proposal's candidates."`
}

type (
	searchInput    struct{ Body ResidentSearch }
	householdInput struct {
		C    string `path:"c" maxLength:"48"`
		ID   string `path:"id" maxLength:"64"`
		Body HouseholdSearch
	}
	sourcesInput struct {
		Hamlet string `query:"hamlet" maxLength:"200" doc:"Only the lists that hold for the hamlet with this code."`
	}
	eventsInput struct {
		Dossier string `query:"dossier" maxLength:"64" doc:"Only this dossier's, however old it is."`
	}
	decisionInput struct {
		Dossier string `path:"dossier" maxLength:"64"`
		Body    LifeEventDecision
	}
)

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	reading := func(method, path, id, summary string) route.Operation {
		return route.Operation{Method: method, Path: path, Right: schema.SeeResidents, ID: id, Summary: summary}
	}
	return route.Group(route.TagPeople, route.Office,
		route.New(reading(http.MethodGet, "/residents/sources", "resident-sources",
			"The sources and dates of the imported lists that still hold.").
			With(route.Policy{Impersonal: true}),
			func(_ context.Context, _ route.Caller, in *sourcesInput) (ListSources, error) {
				return s.sources(in.Hamlet)
			}),
		route.New(reading(http.MethodPost, "/residents/search", "resident-search",
			"Living residents, with what reception fills in."),
			func(ctx context.Context, caller route.Caller, in *searchInput) (FoundResidents, error) {
				return s.Find(ctx, caller.Records, in.Body.Text, in.Body.WithDead)
			}),
		route.New(reading(http.MethodPost, "/collections/{c}/records/{id}/household", "household",
			"A household, or that of the person whom a record is about."),
			func(ctx context.Context, caller route.Caller, in *householdInput) (HouseholdView, error) {
				return s.Household(ctx, caller.Records, in.C, in.ID, in.Body)
			}),
		route.New(reading(http.MethodGet, "/residents/events", "life-events",
			"The births and deaths that finished dossiers propose, and the latest decisions on them."),
			func(ctx context.Context, caller route.Caller, in *eventsInput) (LifeEvents, error) {
				return s.Events(ctx, caller.Records, in.Dossier)
			}),
		route.New(route.Put("/residents/events/{dossier}", schema.Write, "decide-life-event",
			"Accept or dismiss a birth or a death, or take that back. It also needs the right residents."),
			func(ctx context.Context, caller route.Caller, in *decisionInput) (LifeEvents, error) {
				if err := caller.Need(ctx, schema.SeeResidents); err != nil {
					return LifeEvents{}, err
				}
				if err := s.Decide(ctx, caller.Records, caller.Officer, in.Dossier, in.Body); err != nil {
					return LifeEvents{}, err
				}
				return s.Events(ctx, caller.Records, in.Dossier)
			}),
	)
}

// source is a caller's records, or the unfiltered engine for the findings, which the inbox filters.
type source interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	Search(context.Context, engine.Query) (engine.Page, error)
}

// reader reads the copy on behalf of one request.
type reader struct {
	ctx     context.Context
	records source
	pack    *schema.Pack
	merges  *duplicates.Groups
}

func (s *Service) reader(ctx context.Context, records source) (reader, error) {
	merges, err := s.cfg.Merges.Groups()
	return reader{ctx, records, s.cfg.Pack(), merges}, err
}

// open returns the record that a request names.
func (r reader) open(collection, id string) (*engine.View, error) {
	parsed, err := crdt.ParseRecordID(id)
	if err != nil {
		return nil, node.Errorf(node.NotFound, "Không có hồ sơ này trên máy này.", "there is no such record on this machine")
	}
	return r.records.Get(r.ctx, collection, parsed)
}

// values returns those of a record that another one refers to, or nil if it is deleted or hasn't arrived yet.
func (r reader) values(collection string, id households.ID) (map[string]any, error) {
	if id == (households.ID{}) {
		return nil, nil
	}
	v, err := r.records.Get(r.ctx, collection, id)
	if node.CodeOf(err) == node.NotFound {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return v.Values, nil
}

// where returns the records in which a field refers to another record.
func (r reader) where(collection, field string, id households.ID) ([]*engine.View, error) {
	page, err := r.records.Search(r.ctx, engine.Query{
		Collection: collection, Limit: engine.MaxPage,
		Filters: []engine.Filter{{Field: field, Op: engine.Equal, Value: id.String()}},
	})
	return page.Items, err
}
