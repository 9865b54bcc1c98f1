package redating

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/queues"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxRows is how many records are listed at once for each reason.
const maxRows = 100

// ListedDate is a date as it is recorded, and as it would be after accepting the proposal.
type ListedDate struct {
	Field      string         `json:"field" doc:"Empty for a step."`
	Label      jsontype.Label `json:"label"`
	DayOnly    bool           `json:"day_only,omitempty"`
	RecordedMS int64          `json:"recorded_ms"`
	ProposedMS int64          `json:"proposed_ms" doc:"The same as recorded_ms if nothing is proposed."`
}

// DateAuthor is who saved a listed date, and on which machine.
type DateAuthor struct {
	Officer    string `json:"officer"`
	DeviceName string `json:"device_name"`
}

// MisdatedRecord is a record with the dates that are listed for one reason.
type MisdatedRecord struct {
	Key        string       `json:"key" doc:"Names the record with these dates and proposals, for a decision."`
	Collection string       `json:"collection"`
	ID         string       `json:"id"`
	Code       string       `json:"code"`
	Title      string       `json:"title"`
	Secret     bool         `json:"secret,omitempty" doc:"Only a few may see it."`
	Reason     Reason       `json:"reason" enum:"wrong,set_back,possible,doubted"`
	Estimated  bool         `json:"estimated"`
	Dates      []ListedDate `json:"dates" nullable:"false" doc:"Those that the clock gave."`
	SavedBy    []DateAuthor `json:"saved_by" nullable:"false"`
	Deadlines  []ListedDate `json:"deadlines" nullable:"false"`
	TurnsLate  bool         `json:"turns_late" doc:"It is recorded as finished on time, and would count as late."`
}

// MisdatedRecords lists what waits for a leader.
type MisdatedRecords struct {
	Records   []MisdatedRecord `json:"records" nullable:"false" doc:"At most 100 for each reason."`
	More      bool             `json:"more" doc:"Further records are listed once these are decided."`
	MayDecide bool             `json:"may_decide"`
}

// DatesWaiting tells a leader whether to open the list.
type DatesWaiting struct {
	Waiting bool `json:"waiting"`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagWork, route.Office,
		route.New(route.Get("/redating", schema.Read, "misdated-records",
			"The records that were dated by a wrong or doubted clock, with proposed dates."), s.List),
		route.New(route.Get("/redating/waiting", schema.Read, "dates-waiting",
			"Whether the officer is a leader for whom such records wait."), s.Waiting),
		route.New(route.Post("/redating", schema.Write, "decide-dates",
			"Accept the proposed dates of some records, give another date, or keep them. Only a leader may."), s.Decide),
	)
}

// List returns the waiting records that the caller may read.
func (s *Service) List(ctx context.Context, caller route.Caller, _ *struct{}) (MisdatedRecords, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	list := MisdatedRecords{Records: []MisdatedRecord{}, MayDecide: s.cfg.Pack().Oversees(caller.Officer.Roles)}
	order, saves, err := s.candidates(ctx)
	counts := map[Reason]int{}
	for _, name := range order {
		if counts[name.reason] > maxRows {
			continue
		}
		r, ok, err := s.visibleRow(ctx, caller, name, saves[name])
		if err != nil {
			return list, err
		}
		if !ok {
			continue
		}
		if counts[name.reason]++; counts[name.reason] > maxRows {
			list.More = true
			continue
		}
		record, err := s.present(r)
		if err != nil {
			return list, err
		}
		list.Records = append(list.Records, record)
	}
	return list, err
}

// Waiting reports whether a leader has something to decide. The page asks by itself, so only a restricted record is
// opened in her name, which the access log notes.
func (s *Service) Waiting(ctx context.Context, caller route.Caller, _ *struct{}) (DatesWaiting, error) {
	if !s.cfg.Pack().Oversees(caller.Officer.Roles) {
		return DatesWaiting{}, nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	order, saves, err := s.candidates(ctx)
	for _, name := range order {
		r, err := s.row(ctx, name, saves[name])
		waits := len(r.dates) > 0
		if waits && r.c.IsSecret(r.view.Values) {
			_, waits, err = s.visibleRow(ctx, caller, name, saves[name])
		}
		if waits || err != nil {
			return DatesWaiting{waits}, err
		}
	}
	return DatesWaiting{}, err
}

var datesQueue = queues.Queue{
	ID: "dates", Days: 10,
	Name: node.Text{VI: "Bản ghi có ngày đáng ngờ chưa được xem", EN: "Records with doubtful dates not looked at"},
}

func (s *Service) waitingRecords(ctx context.Context, add func(queues.Item)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	order, saves, err := s.candidates(ctx)
	if err != nil || len(order) == 0 {
		return err
	}
	// The records' own times are what is in doubt, so they wait since the latest span was noted.
	noted, err := spans.List(s.cfg.Unfiltered)
	var sinceMS int64
	for _, span := range noted {
		sinceMS = max(sinceMS, span.MadeMS)
	}
	for _, name := range order {
		r, err := s.row(ctx, name, saves[name])
		if err != nil {
			return err
		}
		if len(r.dates) > 0 {
			add(queues.Item{Queue: datesQueue, Scope: s.cfg.Scope, SinceMS: sinceMS, Collection: r.c.ID, Record: r.view.ID})
		}
	}
	return err
}

// visibleRow reads a row, and reports whether it has dates and the caller may read its record.
func (s *Service) visibleRow(ctx context.Context, caller route.Caller, n rowName, saves []pending) (row, bool, error) {
	r, err := s.row(ctx, n, saves)
	if err != nil || len(r.dates) == 0 {
		return row{}, false, err
	}
	if _, err = caller.Records.Get(ctx, n.collection, n.id); isUnreadable(err) {
		return row{}, false, nil
	}
	return r, err == nil, err
}

func (n rowName) String() string { return fmt.Sprintf("%s/%v/%s", n.collection, n.id, n.reason) }

// key names a row together with its proposals, so that nobody accepts one that has changed unseen.
func (r row) key() string {
	var text []byte
	for _, d := range r.dates {
		text = fmt.Appendln(text, d.label(r.c).EN, d.recordedMS(), d.proposedMS())
	}
	sum := sha256.Sum256(text)
	return fmt.Sprintf("%v@%x", r.rowName, sum[:8])
}

func (s *Service) present(r row) (MisdatedRecord, error) {
	c, before := r.c, r.view.Values
	change, err := s.changes(r, 0)
	if err != nil {
		return MisdatedRecord{}, err
	}
	after := c.WithChange(before, change)
	out := MisdatedRecord{
		Key: r.key(), Collection: c.ID, ID: r.id.String(), Reason: r.reason, Deadlines: []ListedDate{},
		Code: fields.Text(c.CodeField).Get(before), Title: fields.Text(c.TitleField).Get(before),
		TurnsLate: facts.Stored(c, after).Late && !facts.Stored(c, before).Late, Secret: c.IsSecret(before),
	}
	for _, d := range r.dates {
		listed := ListedDate{Label: jsontype.Label(d.label(c)), RecordedMS: d.recordedMS(), ProposedMS: d.proposedMS()}
		if d.field != nil {
			listed.Field, listed.DayOnly = d.field.Name, d.field.Type == schema.Date
		}
		out.Dates, out.Estimated = append(out.Dates, listed), out.Estimated || d.estimated
		if by := (DateAuthor{d.officer, s.cfg.DeviceName(d.at.Log.Device)}); !slices.Contains(out.SavedBy, by) {
			out.SavedBy = append(out.SavedBy, by)
		}
	}
	for _, f := range c.Fields {
		if c.IsDeadline(f.Name) && before[f.Name] != nil {
			out.Deadlines = append(out.Deadlines, ListedDate{
				Field: f.Name, Label: jsontype.Label(f.Label), DayOnly: f.Type == schema.Date,
				RecordedMS: momentOf(c, f.Name, before), ProposedMS: momentOf(c, f.Name, after),
			})
		}
	}
	return out, nil
}
