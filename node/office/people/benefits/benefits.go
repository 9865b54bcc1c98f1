// Package benefits checks an office's copy of its households against its payment list. It finds who is old enough for
// the social pension and has none, who has died or left and is still paid, and who is paid twice.
//
// The program proposes, and an officer decides. A [Finding] is derived from the records and never stored. What an
// officer decides is stored in the record that it is about, in fields that only this package writes, so that it syncs,
// is hidden and is erased with that record. A prepared request is an ordinary dossier that hasn't been received yet.
//
// Many people share a name and a year of birth, so a row of the payment list belongs to a person only by her identity
// number or by an officer's confirmation. Anything less is asked as a question.
//
// The files follow the work: commune.go reads the registers, match.go ties rows to people, pensions.go and payments.go
// make the findings, reasons.go words them, requests.go and decide.go act on them, and counts.go adds them up. The rows
// that match nobody are in unmatched.go. What machines decided while apart is asked in the inbox, by apart.go and
// prepared.go. Lists, reports and hand-outs get the same people, classes and payments from roll.go.
package benefits

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/text/collation"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/benefits/pension"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/schema"
)

// keeper writes the counts, and the fields with officers' decisions.
const keeper = "benefits"

// Config is what an office's Service works with.
type Config struct {
	part.Env
	Duplicates *duplicates.Index
	Commune    string // its name, for addresses
	// Publishes is set on the one machine of the office that writes the counts for the province.
	Publishes bool
}

// Service makes an office's findings.
type Service struct {
	cfg     Config
	decided loop.Signal // wakes the loop that publishes the counts

	asking     sync.Mutex // guards the next three fields, which serve the inbox; it is taken before mu
	disputed   memo.Cache[uint64, []findings.Finding]
	prepared   requestCache
	obstructed memo.Cache[version, []findings.Finding]

	// mu guards the fields below. It is also held from checking a decision until it is saved, so that a second click
	// sees what the first one did.
	mu       sync.Mutex
	survey   memo.Cache[version, *survey]
	requests requestCache

	rolling   sync.Mutex // guards the roll and its mirror, which are empty unless somebody has just asked
	roll      memo.Cache[version, *households.Roll]
	mirror    mirror
	rollAsked time.Time
}

// New returns a Service, which reads nothing until it is asked.
func New(cfg Config) *Service {
	return &Service{
		cfg: cfg, decided: loop.NewSignal(), prepared: requestCache{onlyPrepared: true},
		mirror: mirror{cfg.Unfiltered, map[string]*mirrored{}},
	}
}

// Part returns what the feature adds to an office's node.
func (s *Service) Part() part.Part {
	p := part.Part{Name: "benefits", Findings: []findings.Rule{s.decidedApart, s.preparedInVain}}
	p.Loops = []loop.Loop{{Name: "benefits.release", Run: s.releaseIfIdle, Every: time.Minute, InStep: true}}
	if s.cfg.Publishes {
		// It runs by the clock, and doesn't watch the registers: an import would have it read them after every batch.
		p.Loops = append(p.Loops, loop.Loop{
			Name: "benefits.counts", Run: s.Publish, Delay: 10 * time.Second, Every: time.Minute, Wake: s.decided,
		})
	}
	return p
}

// Routes returns an office's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagPeople, route.Office,
		route.New(route.Get("/benefits", schema.SeeResidents, "benefits",
			"Who is owed the social pension, and whose payment should be looked at."), s.list),
		route.New(route.Post("/benefits/residents/{id}", schema.Write, "decide-pension",
			"Prepare a resident's request for the social pension, or note why she gets none."), s.decidePension),
		route.New(route.Post("/benefits/payments/{id}", schema.Write, "decide-payment",
			"Say whom a row of the payment list is about, stop it, keep it, or take that back."), s.decidePayment),
		route.New(route.Post("/benefits/reviews/{id}", schema.Write, "decide-review",
			"Give a poverty list's row to a resident's household, or take that back."), s.decideReview),
		countsRoute(s.Counts),
	)
}

// Kind says what a finding is.
type Kind string

// The findings about a resident who is old enough for the social pension, or will be soon.
const (
	Due        Kind = "due"        // she has none, and nothing has been done
	InHand     Kind = "in_hand"    // her dossier is open
	Granted    Kind = "granted"    // her dossier is finished, and the payment list doesn't have her yet
	Declined   Kind = "declined"   // she doesn't want it
	Ineligible Kind = "ineligible" // an officer has found that she isn't eligible
	MaybePaid  Kind = "maybe_paid" // a row of the payment list may be hers

	DoubleRequest Kind = "double_request" // several dossiers of hers are open, as after two machines each prepared one
)

// SaidDead is the finding about a resident of any age whose death a list notes, and no officer has confirmed.
const SaidDead Kind = "said_dead"

// The findings about a row of the payment list.
const (
	Gone      Kind = "gone"       // its person has died or left
	MaybeGone Kind = "maybe_gone" // it may be about somebody who has
	Twice     Kind = "twice"      // its person has another row like it
	Stopped   Kind = "stopped"    // an officer has stopped it
	Unfounded Kind = "unfounded"  // it was stopped for a reason that no longer holds
	Kept      Kind = "kept"       // an officer has decided that it goes on
	Answered  Kind = "answered"   // an officer has said whom it is about, or isn't
)

// The findings about a row that matches nobody. A poverty list's row is Answered once it has a household.
const (
	UnmatchedPayment Kind = "unmatched_payment" // it goes on next month, and fits no resident
	UnmatchedReview  Kind = "unmatched_review"  // no household was found for it, or several
)

// needsOfficer are the kinds that the menu counts. It leaves out MaybePaid, of which a payment list without identity
// numbers raises hundreds.
var needsOfficer = []Kind{Due, DoubleRequest, Gone, MaybeGone, Twice, Unfounded, SaidDead}

// Finding is one line of the page. Only its note may have an identity number.
type Finding struct {
	Kind     Kind   `json:"kind" enum:"due,in_hand,granted,declined,ineligible,maybe_paid,double_request,gone,maybe_gone,twice,stopped,unfounded,kept,answered,unmatched_payment,unmatched_review,said_dead"`
	Resident string `json:"resident,omitempty" doc:"The id of the resident's record."`
	Payment  string `json:"payment,omitempty" doc:"The id of the row of the payment list."`
	Review   string `json:"review,omitempty" doc:"The id of the row of the poverty list."`
	Name     string `json:"name"`
	Year     string `json:"year" doc:"Of her birth; may be empty."`
	Hamlet   string `json:"hamlet" doc:"The code of today's hamlet; may be empty."`
	Head     string `json:"head,omitempty" doc:"The name of her household's head, which tells namesakes apart."`
	Note     string `json:"note,omitempty" doc:"The resident's note. It is free text, and not meant for printing."`

	Reason Reason `json:"reason"`
	Detail Reason `json:"detail"`

	From     string           `json:"from,omitempty" doc:"Of a pension: the day from which she is entitled; today if she is already."`
	StopFrom string           `json:"stop_from,omitempty" doc:"Of a row that may be stopped: the proposed first month without payment, as 2027-01."`
	Dossiers []PensionDossier `json:"dossiers,omitempty" doc:"Her requests for the pension, or those of a namesake."`
}

// isPaidAfterGoing reports whether the finding says that a resident seems gone, and may still be paid.
func (f *Finding) isPaidAfterGoing(resident string) bool {
	return (f.Kind == Gone || f.Kind == MaybeGone) && f.Resident == resident
}

// Reason is a sentence in both languages.
type Reason struct {
	VI string `json:"vi"`
	EN string `json:"en"`
}

// Findings is everything that the page shows.
type Findings struct {
	Today         string `json:"today"`
	Source        string `json:"source" doc:"Who made the lists of residents that still hold; empty if none was imported."`
	ListDate      string `json:"list_date" doc:"The date of the oldest of those lists."`
	ListLatest    string `json:"list_latest,omitempty" doc:"The date of the newest."`
	Households    int    `json:"households" doc:"With a member who lives here."`
	People        int    `json:"people" doc:"Who live here. Records that were merged count once."`
	Undated       int    `json:"undated" doc:"Of those, how many have no year of birth, and so can't be checked."`
	HasList       bool   `json:"has_list"`
	Partial       bool   `json:"partial,omitempty" doc:"An import hasn't ended, so the registers may lack part of a list."`
	HasPayments   bool   `json:"has_payments" doc:"Without a payment list, nobody knows who is served already."`
	PaymentDate   string `json:"payment_date" doc:"Of the oldest payment list that holds; empty if there is none."`
	PaymentLatest string `json:"payment_latest,omitempty" doc:"The date of the newest payment list."`
	Round         int    `json:"round" doc:"The year of the poverty review that counts; 0 if there is none."`
	Amount        int64  `json:"amount" doc:"The social pension, in đồng a month."`
	NextMonth     string `json:"next_month" doc:"The month of the next payment list, as 2027-01."`
	PaymentsDue   string `json:"payments_due" doc:"The day before which that list has to be sent."`

	Findings  []Finding `json:"findings" nullable:"false" doc:"Who has been entitled longest comes first."`
	Unmatched []Finding `json:"unmatched,omitempty" doc:"The rows of the poverty and payment lists that match nobody."`
}

// survey is what follows from the registers and the rules on one day. It keeps only the people with a finding.
type survey struct {
	version   version
	summary   Findings // without findings
	entitled  []entitled
	served    map[households.ID]households.ID // the row that pays a resident who would else be entitled
	rows      []rowFinding
	unmatched []rowFinding
}

// version is everything that a survey depends on.
type version struct {
	day       string
	revisions uint64 // the sum over all collections that are read
	merges    *duplicates.Groups
	pack      *schema.Pack // which has the hamlets' successors
}

var surveyed = []string{
	households.Households, households.Residents, households.Reviews, households.Payments, households.Copies,
	pension.Collection, rules.Collection,
}

func (s *Service) version() (version, time.Time, error) {
	pack := s.cfg.Pack()
	now := s.cfg.Now().In(pack.Zone())
	merges, err := s.cfg.Duplicates.Groups()
	return version{now.Format(time.DateOnly), memo.Revision(s.cfg.Unfiltered, surveyed...), merges, pack}, now, err
}

// currentSurvey reads the registers only if they have changed. The caller holds s.mu.
func (s *Service) currentSurvey() (*survey, error) {
	current, now, err := s.version()
	if err != nil {
		return nil, err
	}
	return s.survey.Get(current, func() (*survey, error) {
		c, err := readCommune(s.cfg.Unfiltered, s.cfg.Unfiltered, current.pack, current.merges, now)
		if err != nil {
			return nil, err
		}
		found := &survey{version: current, summary: c.summary, unmatched: c.unmatched()}
		found.entitled, found.served = c.entitled()
		payments := c.rowFindings()
		found.rows = slices.Concat(payments, c.givenReviews(), c.saidDead(payments))
		for _, rows := range [][]rowFinding{found.rows, found.unmatched} {
			slices.SortStableFunc(rows, func(a, b rowFinding) int { return compareNames(a.Name, b.Name) })
		}
		return found, nil
	})
}

func compareNames(a, b string) int {
	return slices.Compare(collation.Key(a), collation.Key(b))
}

// Findings returns today's findings. It checks nobody's rights.
func (s *Service) Findings(ctx context.Context) (Findings, error) { return s.findings(ctx, noneHidden) }

// findings doesn't mention the death registrations that are hidden.
func (s *Service) findings(ctx context.Context, hidden func(request) bool) (Findings, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	survey, requests, err := s.read(ctx)
	if err != nil {
		return Findings{}, err
	}
	all := survey.summary
	all.Findings = []Finding{}
	for _, e := range survey.entitled {
		all.Findings = append(all.Findings, e.findings(requests, &all, hidden)...)
	}
	for _, row := range survey.rows {
		all.Findings = append(all.Findings, row.Finding)
	}
	for _, row := range survey.unmatched {
		all.Unmatched = append(all.Unmatched, row.Finding)
	}
	return all, nil
}

// read returns the survey, and the requests for the pension if anybody is entitled. The caller holds s.mu.
func (s *Service) read(ctx context.Context) (*survey, []request, error) {
	survey, err := s.currentSurvey()
	if err != nil || len(survey.entitled) == 0 {
		return survey, nil, err
	}
	requests, err := s.requests.current(ctx, s.cfg.Unfiltered, s.cfg.Pack())
	return survey, requests, err
}

func (s *Service) list(ctx context.Context, caller route.Caller, _ *struct{}) (Findings, error) {
	// A death registration may be outside the officer's fields of work.
	return s.findings(ctx, func(death request) bool {
		id, err := crdt.ParseRecordID(death.ID)
		if err == nil {
			_, err = caller.Records.Get(ctx, dossierCollection, id)
		}
		return err != nil
	})
}

var errChanged error = node.Errorf(node.Conflict, "Mục này vừa thay đổi, nên chưa ghi gì. Hãy xem lại danh sách.",
	"this has just changed, so nothing was saved; look at the list again")
