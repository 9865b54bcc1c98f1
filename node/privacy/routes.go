package privacy

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Job is the job of the command "erase".
const Job = "erase"

// Part returns the routes, the job, and the question about records that an erasure has missed.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "privacy", Jobs: []part.Job{part.NewJob(Job, s.Run)},
		Findings: []findings.Rule{s.Findings},
	}
}

// Candidates are the records that a search offers.
type Candidates struct {
	Records    []Candidate `json:"records" nullable:"false"`
	Unsearched []node.Text `json:"unsearched,omitempty" nullable:"false" doc:"What this machine couldn't look into."`
}

// PersonExtract is what the office holds about a person.
type PersonExtract struct {
	Records []DisclosedRecord `json:"records" nullable:"false"`
}

// RequestSaved is the empty answer to passing a request on, and to dismissing it.
type RequestSaved struct{}

// ErasureSearch asks for records by their number or by a person's identity number.
type ErasureSearch struct {
	Text string `json:"text" minLength:"1" maxLength:"120"`
}

// ChosenRecords names records as COLLECTION/ID.
type ChosenRecords struct {
	Records []string `json:"records" minItems:"1" maxItems:"200" nullable:"false"`
}

// ErasureOrder orders what a plan has shown.
type ErasureOrder struct {
	ChosenRecords
	Mark     string `json:"mark" maxLength:"64" doc:"Of the plan."`
	Reason   string `json:"reason" minLength:"1" maxLength:"300" doc:"For the audit log; no personal data."`
	Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
}

type (
	searchInput struct{ Body ErasureSearch }
	planInput   struct{ Body ChosenRecords }
	orderInput  struct{ Body ErasureOrder }
	idInput     struct {
		ID string `path:"id" maxLength:"64"`
	}
	personInput struct {
		C  string `path:"c" maxLength:"48"`
		ID string `path:"id" maxLength:"64"`
	}
	formInput struct {
		ID string `path:"id" maxLength:"64"`
	}
	choiceInput struct {
		C    string `path:"c" maxLength:"48"`
		ID   string `path:"id" maxLength:"64"`
		Body ChosenRecords
	}
)

func (s *Service) candidates(ctx context.Context, found []Candidate, err error) (Candidates, error) {
	if err != nil {
		return Candidates{}, err
	}
	unsearched, err := s.unsearched(ctx)
	return Candidates{append([]Candidate{}, found...), unsearched}, err
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagPrivacy, route.Everywhere, append(administratorRoutes(s), officerRoutes(s)...)...)
}

func administratorRoutes(s *Service) []route.Route {
	return []route.Route{
		route.New(route.Get("/erasures", schema.Manage, "erasures",
			"Citizens' requests, retention terms, and the orders to erase with the machines that haven't obeyed."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (ErasureOverview, error) {
				return s.Overview(ctx)
			}),
		route.New(route.Post("/erasures/search", schema.Manage, "erasure-search",
			"The records with a number, or of the person with an identity number. They name nobody.").
			With(route.Policy{Access: access.Search}),
			func(ctx context.Context, _ route.Caller, in *searchInput) (Candidates, error) {
				found, err := s.Find(ctx, in.Body.Text)
				return s.candidates(ctx, found, err)
			}),
		route.New(route.Post("/erasures/plan", schema.Manage, "erasure-plan",
			"What an order for some records would erase. It changes nothing.").
			With(route.Policy{Access: access.Search}),
			func(ctx context.Context, _ route.Caller, in *planInput) (ErasurePlan, error) {
				return s.Plan(ctx, in.Body.Records)
			}),
		route.New(route.Post("/erasures", schema.Manage, "erase",
			"Erase the personal data of some records for good, on every machine."),
			func(ctx context.Context, caller route.Caller, in *orderInput) (ErasureOrdered, error) {
				if err := caller.Confirm(ctx, in.Body.Password); err != nil {
					return ErasureOrdered{}, err
				}
				return s.Order(ctx, caller.Officer, in.Body.Records, in.Body.Mark, in.Body.Reason)
			}),
		route.New(route.Delete("/erasures/requests/{id}", schema.Manage, "dismiss-erasure-request",
			"Take a citizen's request off the list, without erasing anything."),
			func(ctx context.Context, caller route.Caller, in *idInput) (RequestSaved, error) {
				return RequestSaved{}, s.Dismiss(ctx, caller.Officer, in.ID)
			}),
		route.New(route.Get("/machines/{id}/holdings", schema.Manage, "lost-machine-report",
			"Which kinds of data and how many people a machine held, and whether it was protected."),
			func(ctx context.Context, _ route.Caller, in *idInput) (LostMachineReport, error) {
				return s.Report(ctx, in.ID)
			}),
	}
}

// needToAnswer checks a separate right that answering a request takes. An officer who sees households is the only one
// who can answer a resident, so she needs no other right for that one person's data.
func needToAnswer(ctx context.Context, caller route.Caller, right schema.Right) error {
	if caller.Need(ctx, schema.SeeResidents) == nil {
		return nil
	}
	return caller.Need(ctx, right)
}

func (s *Service) sightOf(ctx context.Context, caller route.Caller) sight {
	return func(r record) bool {
		if r.isHamletForm() {
			return hamletforms.Sees(ctx, caller, s.cfg.Pack(), r.Values)
		}
		if r.phrase != nil {
			desk := s.reportsDesk()
			desk.Unguarded, desk.Sees = desk.Engine, caller.Records.Sees
			if desk.AdmitOwn(ctx, r.text(reports.AnswerReport)) != nil {
				return false
			}
		}
		if r.Deleted {
			_, err := caller.Records.DeletedRecord(ctx, r.c.ID, r.ID)
			return err == nil && needToAnswer(ctx, caller, schema.SeeDeleted) == nil
		}
		_, err := caller.Records.Get(ctx, r.c.ID, r.ID)
		return err == nil
	}
}

func officerRoutes(s *Service) []route.Route {
	const person = "/collections/{c}/records/{id}/person"
	return []route.Route{
		route.New(route.Get(person+"/holdings", schema.Read, "person-holdings",
			"The records that may be about the person of a record, without restricted ones."),
			func(ctx context.Context, caller route.Caller, in *personInput) (Candidates, error) {
				found, err := s.Holdings(ctx, in.C+"/"+in.ID, s.sightOf(ctx, caller))
				return s.candidates(ctx, found, err)
			}),
		route.New(route.Post(person+"/extract", schema.Read, "person-extract",
			"What the chosen records hold about her, without other people's data.").
			With(route.Policy{Access: access.Export}),
			func(ctx context.Context, caller route.Caller, in *choiceInput) (PersonExtract, error) {
				if err := needToAnswer(ctx, caller, schema.Export); err != nil {
					return PersonExtract{}, err
				}
				records, err := s.Extract(ctx, in.C+"/"+in.ID, in.Body.Records, s.sightOf(ctx, caller))
				return PersonExtract{records}, err
			}),
		route.New(route.Post(person+"/erasure-request", schema.Write, "request-erasure",
			"Ask the administrator to erase the chosen records."),
			func(ctx context.Context, caller route.Caller, in *choiceInput) (RequestSaved, error) {
				return RequestSaved{}, s.PassOn(ctx, caller.Officer, in.C+"/"+in.ID, in.Body.Records, s.sightOf(ctx, caller))
			}),
		route.New(route.Post("/hamlet-forms/{id}/erasure-request", schema.Write, "request-form-erasure",
			"Ask the administrator to erase a form from a hamlet.").With(route.Policy{On: route.Office}),
			func(ctx context.Context, caller route.Caller, in *formInput) (RequestSaved, error) {
				return RequestSaved{}, s.passOnForm(ctx, caller.Officer, in.ID, s.sightOf(ctx, caller))
			}),
	}
}

// Command is what "vungxa erase" asks. Without anything to find it asks for the overview, and without a mark for a
// plan.
type Command struct {
	Find         []string `json:"find"`
	Mark         string   `json:"mark"`
	Reason       string   `json:"reason"`
	Password     string   `json:"password"`
	SecondFactor string   `json:"second_factor"`
}

// Answer answers a Command.
type Answer struct {
	Overview *ErasureOverview `json:"overview,omitempty"`
	Plan     *ErasurePlan     `json:"plan,omitempty"`
	Unsure   []Candidate      `json:"unsure,omitempty"` // found, and not in the plan unless they are named
	Needs    string           `json:"needs,omitempty"`  // a credential, as in [cmdguard.Admission]
	Ordered  *ErasureOrdered  `json:"ordered,omitempty"`
}

// Run answers a Command. An order takes an administrator's password on every machine, whether it is protected or not.
func (s *Service) Run(ctx context.Context, c Command) (answer Answer, err error) {
	if len(c.Find) == 0 {
		overview, err := s.Overview(ctx)
		return Answer{Overview: &overview}, err
	}
	var refs []string
	if refs, answer.Unsure, err = s.findAll(ctx, c.Find); err != nil || len(refs) == 0 {
		return answer, err
	}
	if c.Mark == "" {
		plan, err := s.Plan(ctx, refs)
		answer.Plan = &plan
		return answer, err
	}
	operator := cmdguard.OperatorOf(ctx) // It has an ID only if the guard has checked her password.
	by := auth.Officer{ID: operator.ID, Name: operator.Name}
	if by.ID == "" && c.Password == "" {
		return Answer{Needs: cmdguard.NeedsPassword}, nil
	}
	if by.ID == "" {
		by, err = s.cfg.Identify(ctx, s.cfg.Administrators(), c.Password, c.SecondFactor)
	}
	if errors.Is(err, auth.ErrSecondFactorNeeded) {
		return Answer{Needs: cmdguard.NeedsSecondFactor}, nil
	}
	if err != nil {
		return Answer{}, err
	}
	ordered, err := s.Order(ctx, by, refs, c.Mark, c.Reason)
	return Answer{Ordered: &ordered}, err
}

func (s *Service) findAll(ctx context.Context, texts []string) (refs []string, unsure []Candidate, err error) {
	for _, text := range texts {
		found, err := s.Find(ctx, text)
		if err == nil && len(found) == 0 {
			err = errNoRecord
		}
		if err != nil {
			return nil, nil, err
		}
		for _, c := range found {
			if c.Sure {
				refs = append(refs, c.Ref)
			} else {
				unsure = append(unsure, c)
			}
		}
	}
	return refs, slices.DeleteFunc(unsure, func(c Candidate) bool { return slices.Contains(refs, c.Ref) }), nil
}
