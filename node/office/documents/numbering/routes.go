package numbering

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// NumberingStatus is all that this machine knows of the office's consecutive numbers. It has no text of a document.
type NumberingStatus struct {
	Today      string             `json:"today" doc:"By this machine's clock."`
	Series     []NumberSeries     `json:"series" nullable:"false"`
	Duplicates []DuplicateNumber  `json:"duplicates" nullable:"false"`
	Machines   []NumberingMachine `json:"machines" nullable:"false" doc:"Those that can be appointed."`
}

// NumberSeries is how one series stands.
type NumberSeries struct {
	ID       string   `json:"id"`
	Register string   `json:"register"`
	Kinds    []string `json:"kinds" nullable:"false" doc:"Empty for the main series, which has all other kinds."`
	State    State    `json:"state" enum:"unheld,external,elsewhere,appointed,restored,new_year,odd_clock,ready"`

	Holder          string `json:"holder" doc:"Its device; empty if there is none."`
	HolderName      string `json:"holder_name" doc:"Empty if the machine was revoked, or isn't known here."`
	HolderConfirmed bool   `json:"holder_confirmed" doc:"As far as this machine has heard."`
	AwaitsPrevious  bool   `json:"awaits_previous" doc:"The previous holder hasn't said that it has stopped."`
	PreviousName    string `json:"previous_name"`

	Confirmable bool     `json:"confirmable" doc:"The last number can be confirmed on this machine."`
	AsksDay     bool     `json:"asks_day" doc:"A confirmation has to give today's date."`
	Doubted     bool     `json:"doubted,omitempty" doc:"This machine doubts its clock, and dates nothing by it."`
	Last        int64    `json:"last" doc:"This year's last number, as far as this machine knows."`
	Waiting     []string `json:"waiting" nullable:"false" doc:"The ids of the documents that wait for a number."`
}

// DuplicateNumber is a number that several documents have.
type DuplicateNumber struct {
	Register  string             `json:"register"`
	Year      string             `json:"year"`
	Documents []NumberedDocument `json:"documents" nullable:"false"`
}

// NumberedDocument is one of them.
type NumberedDocument struct {
	ID      string `json:"id"`
	Number  string `json:"number"`
	Deleted bool   `json:"deleted"`
}

// Status returns how the series stand, and the numbers that were given twice.
func (s *Service) Status() (NumberingStatus, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	status := NumberingStatus{
		Today: s.today(), Series: []NumberSeries{}, Duplicates: []DuplicateNumber{},
		Machines: append([]NumberingMachine{}, s.cfg.Machines()...),
	}
	all, err := s.allSeries()
	if err != nil || len(all) == 0 {
		return status, err
	}
	counts, err := s.counts()
	if err != nil {
		return status, err
	}
	for _, sr := range all {
		queue, err := s.queue(sr.register)
		if err != nil {
			return status, err
		}
		described := s.describe(sr, status.Today)
		described.Last = counts[sr.run(yearOf(status.Today))].last()
		for _, d := range queue {
			if seriesOf(all, sr.register, d.kind) == sr.id {
				described.Waiting = append(described.Waiting, d.id.String())
			}
		}
		if status.Series = append(status.Series, described); sr.isMain() {
			duplicates, err := s.duplicates(sr.register)
			if err != nil {
				return status, err
			}
			status.Duplicates = append(status.Duplicates, duplicates...)
		}
	}
	return status, nil
}

func (s *Service) describe(sr series, today string) NumberSeries {
	holder, _ := s.machine(sr.holder.device())
	previous, _ := s.machine(sr.previous.device())
	return NumberSeries{
		ID: sr.id, Register: sr.register.ID, Kinds: append([]string{}, sr.kinds...), State: s.stateOf(sr, today),
		Holder: sr.holder.device(), HolderName: holder.Name, HolderConfirmed: sr.holder != "" && sr.holderConfirmed(),
		AwaitsPrevious: sr.awaitsRelease(), PreviousName: previous.Name,
		Confirmable: s.heldByDefault(sr) || !sr.external && sr.holder.device() == s.cfg.Device,
		AsksDay:     sr.clockState(today) != Ready, Doubted: s.cfg.Clock.Doubted(), Waiting: []string{},
	}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagDocuments, route.Office,
		route.New(route.Get("/numbering", route.Anyone, "numbering",
			"The series of consecutive numbers, and the numbers that several documents have."),
			func(context.Context, route.Caller, *struct{}) (NumberingStatus, error) { return s.Status() }),
		route.New(route.Put("/numbering/series/{id}/holder", schema.Manage, "numbering-holder",
			"Name the machine that holds a series."), s.putHolder),
		route.New(route.Put("/numbering/series/{id}/kinds", schema.Manage, "numbering-kinds",
			"Set a series' kinds of document. Given the main series, add a series for them."), s.putKinds),
		route.New(route.Post("/numbering/series/{id}/confirm", route.Anyone, "numbering-confirm",
			"Confirm a series' last number at its holder. It needs the right write or manage."), s.postConfirmation),
		route.New(route.Post("/numbering/documents/{register}/{id}", schema.Write, "numbering-renumber",
			"Ask for a document's number, or replace one that is shared or was typed."), s.postNumber),
	)
}

// NumberHolder names a series' holder.
type NumberHolder struct {
	Device string `json:"device" maxLength:"64" doc:"A machine of the office, or external for another system."`
}

// NumberKinds are the kinds of document that share a series.
type NumberKinds struct {
	Kinds []string `json:"kinds" maxItems:"64" nullable:"false"`
}

// NewNumber replaces a document's number.
type NewNumber struct {
	Version string `json:"version" doc:"Of the record that was looked at."`
	Number  string `json:"number,omitempty" doc:"Absent: the next one of its series."`
}

type seriesInput[Body any] struct {
	ID   string `path:"id" maxLength:"64"`
	Body Body
}

type documentInput struct {
	Register string `path:"register" maxLength:"48"`
	ID       string `path:"id" maxLength:"64"`
	Body     NewNumber
}

func (s *Service) putHolder(
	ctx context.Context, caller route.Caller, in *seriesInput[NumberHolder],
) (NumberingStatus, error) {
	return s.statusAfter(ctx, s.Appoint(ctx, caller.Officer.Name, in.ID, in.Body.Device))
}

func (s *Service) putKinds(
	ctx context.Context, caller route.Caller, in *seriesInput[NumberKinds],
) (NumberingStatus, error) {
	return s.statusAfter(ctx, s.SetKinds(ctx, caller.Officer.Name, in.ID, in.Body.Kinds))
}

func (s *Service) postConfirmation(
	ctx context.Context, caller route.Caller, in *seriesInput[NumberConfirmation],
) (NumberingStatus, error) {
	rights := s.cfg.Pack().Rights(caller.Officer.Roles)
	if !slices.Contains(rights, schema.Write) && !slices.Contains(rights, schema.Manage) {
		return NumberingStatus{}, node.Errorf(node.Forbidden, "Bạn không có quyền xác nhận số.",
			"you may not confirm numbers")
	}
	return s.statusAfter(ctx, s.Confirm(ctx, caller.Officer.Name, in.ID, in.Body))
}

func (s *Service) postNumber(ctx context.Context, caller route.Caller, in *documentInput) (NumberingStatus, error) {
	id, err := crdt.ParseRecordID(in.ID)
	if err != nil {
		return NumberingStatus{}, node.Errorf(node.NotFound, "Không có văn bản này.", "there is no such document")
	}
	v, err := caller.Records.Get(ctx, in.Register, id)
	if err == nil {
		err = s.Renumber(ctx, caller.Officer.Name, v, in.Body.Version, in.Body.Number)
	}
	return s.statusAfter(ctx, err)
}

// statusAfter answers a request that may have let documents get their numbers.
func (s *Service) statusAfter(ctx context.Context, err error) (NumberingStatus, error) {
	if err != nil {
		return NumberingStatus{}, err
	}
	_ = s.Give(ctx) // The request itself is saved. The loop tries again, and reports what fails.
	return s.Status()
}
