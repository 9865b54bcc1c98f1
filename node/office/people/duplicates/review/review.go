// Package review finds people who may be recorded twice, and lets an officer compare them and decide.
//
// It only proposes: nothing is merged until an officer says so, and package duplicates keeps what she has said. Pairs
// are found by blocking (finder.go) and weighed by a few rules that can be put into words (evidence.go).
//
// The pairs are found among all records, once for all officers. An officer is shown a pair only if she may see a record
// on each side, and its reason uses nothing but those two records. Restricted records are in no pair.
package review

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxListed is how many pairs or decisions one answer holds.
const maxListed = 200

// Config is what a Service works with.
type Config struct {
	part.Env
	Index *duplicates.Index
}

// Service serves an office's page of duplicates.
type Service struct {
	cfg Config
	// The households' page asks only about residents, so that opening it never reads all dossiers.
	everybody, residents finder
}

// New returns a Service, which reads nothing until it is asked.
func New(cfg Config) *Service { return &Service{cfg: cfg, residents: finder{residentsOnly: true}} }

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	release := loop.Loop{Name: "duplicates.release", Every: 15 * time.Minute, Run: func(context.Context) error {
		s.everybody.releaseIfIdle()
		s.residents.releaseIfIdle()
		return nil
	}}
	return part.Part{Name: "duplicates", Loops: []loop.Loop{release}}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	operation := func(method, path string, right schema.Right, id, summary string) route.Operation {
		return route.Operation{Method: method, Path: "/duplicates" + path, Right: right, ID: id, Summary: summary}
	}
	return route.Group(route.TagPeople, route.Office,
		route.New(operation(http.MethodGet, "", schema.Read, "duplicates",
			"People who may be recorded twice, and merges on which machines disagree."), s.Pairs),
		route.New(operation(http.MethodGet, "/comparison", schema.Read, "compare-duplicates",
			"Two people side by side, with what speaks for and against merging them."), s.Compare),
		route.New(operation(http.MethodGet, "/decisions", schema.Read, "duplicate-decisions",
			"The decisions in force, of the office or about one person."), s.Decisions),
		route.New(operation(http.MethodPost, "/decisions", schema.Write, "decide-duplicate",
			"Decide that two records are one person, or are not. No record is changed."), s.Decide),
		route.New(operation(http.MethodDelete, "/decisions/{id}", schema.Write, "undo-duplicate-decision",
			"Take a decision back."), s.Undo),
		route.New(operation(http.MethodGet, "/residents", schema.Read, "merged-residents",
			"The residents' records that were merged into another, and aren't counted."), s.MergedResidents),
	)
}

// DuplicatePerson names one side of a pair.
type DuplicatePerson struct {
	Ref    string `json:"ref" doc:"COLLECTION/ID."`
	Name   string `json:"name"`
	Born   string `json:"born" doc:"As 1996-12-23, or the year alone; empty: unknown."`
	Hamlet string `json:"hamlet" doc:"The code of her hamlet as it is today; empty: unknown."`
	Place  string `json:"place" doc:"That hamlet's name, or else her address."`
}

// DuplicatePair is two people whom an officer should compare.
type DuplicatePair struct {
	A        DuplicatePerson `json:"a"`
	B        DuplicatePerson `json:"b"`
	Reason   node.Text       `json:"reason"`
	Sureness node.Text       `json:"sureness"`
	Disputed bool            `json:"disputed" doc:"Machines have decided differently."`
}

// DuplicatePairs are the pairs that an officer may see.
type DuplicatePairs struct {
	Pairs    []DuplicatePair `json:"pairs" nullable:"false" doc:"At most 200: the disputed, then the likeliest."`
	Total    int             `json:"total"`
	ByHamlet map[string]int  `json:"by_hamlet" doc:"All pairs, by the hamlet of their first person."`
}

// PairsRequest narrows the pairs.
type PairsRequest struct {
	Hamlet    string `query:"hamlet" maxLength:"200" doc:"Only pairs whose first person lives in this hamlet."`
	Residents bool   `query:"residents" doc:"Only pairs of two residents."`
}

// Pairs returns what waits for an officer.
func (s *Service) Pairs(ctx context.Context, caller route.Caller, in *PairsRequest) (DuplicatePairs, error) {
	out := DuplicatePairs{Pairs: []DuplicatePair{}, ByHamlet: map[string]int{}}
	v, err := s.viewOf(ctx, caller)
	if err != nil {
		return out, err
	}
	finder := &s.everybody
	if in.Residents {
		finder = &s.residents
	}
	candidates, err := finder.candidates(ctx, s.cfg.Unfiltered, v.pack, v.groups)
	if err != nil {
		return out, err
	}
	add := func(a, b *record, pair DuplicatePair) {
		pair.A, pair.B = v.brief(a), v.brief(b)
		out.ByHamlet[pair.A.Hamlet]++
		if in.Hamlet == "" || in.Hamlet == pair.A.Hamlet {
			if out.Total++; out.Total <= maxListed {
				out.Pairs = append(out.Pairs, pair)
			}
		}
	}
	for _, q := range v.groups.Questions {
		if in.Residents && !(q.A.IsResident() && q.B.IsResident()) {
			continue
		}
		if a, b := v.record(q.A), v.record(q.B); a != nil && b != nil {
			add(a, b, DuplicatePair{Reason: doubts[q.Doubt].reason, Sureness: doubts[q.Doubt].meanwhile, Disputed: true})
		}
	}
	shown := map[people]bool{}
	for _, c := range candidates {
		pair := peopleOf(c.a, c.b)
		if pair.in(shown) {
			continue
		}
		if a, b := v.firstOf(c.a.records), v.firstOf(c.b.records); a != nil && b != nil {
			shown[pair] = true
			add(a, b, DuplicatePair{Reason: c.evidence.reason(), Sureness: c.evidence.sureness()})
		}
	}
	return out, v.err
}

var countedApart = node.Text{
	VI: "đang tạm tính là hai người, cần cán bộ quyết định lại", EN: "counted as two until an officer decides again",
}

var doubts = map[duplicates.Doubt]struct{ reason, meanwhile node.Text }{
	duplicates.DoubtVerdict: {node.Text{
		VI: "Máy này gộp, máy khác lại tách hoặc ghi là không phải một người",
		EN: "One machine merged them, and another kept them apart",
	}, countedApart},
	duplicates.DoubtNumbers: {node.Text{
		VI: "Các lần gộp sẽ đưa hai số định danh khác nhau vào một người",
		EN: "The merges would give one person two different identity numbers",
	}, countedApart},
	duplicates.DoubtKept: {
		node.Text{VI: "Hai máy cùng gộp, nhưng mỗi máy giữ một mục", EN: "Two machines each kept another record"},
		node.Text{VI: "đã tính là một người, cần chọn mục giữ lại", EN: "counted as one; choose the record to keep"},
	},
}

// DuplicateDecision is a decision in force.
type DuplicateDecision struct {
	ID      string          `json:"id"`
	Same    bool            `json:"same" doc:"They are one person. Otherwise they are different people."`
	Kept    DuplicatePerson `json:"kept"`
	Other   DuplicatePerson `json:"other"`
	Officer string          `json:"officer"`
	AtMS    int64           `json:"at_ms"`
}

// DuplicateDecisions are the decisions whose records an officer may see.
type DuplicateDecisions struct {
	Decisions []DuplicateDecision `json:"decisions" nullable:"false" doc:"At most 200, the newest first."`
	More      bool                `json:"more" doc:"There are older ones, which each person's own list has."`
}

// DecisionsRequest narrows the decisions.
type DecisionsRequest struct {
	Of string `query:"of" maxLength:"120" doc:"Only those about the person of this record, as COLLECTION/ID."`
}

// Decisions returns past decisions, so that they can be taken back.
func (s *Service) Decisions(
	ctx context.Context, caller route.Caller, in *DecisionsRequest,
) (DuplicateDecisions, error) {
	out := DuplicateDecisions{Decisions: []DuplicateDecision{}}
	v, err := s.viewOf(ctx, caller)
	if err != nil {
		return out, err
	}
	all := v.groups.Decisions()
	if in.Of != "" && len(all) > 0 {
		hers, err := v.recordsOf(in.Of)
		if err != nil {
			return out, err
		}
		all = slices.DeleteFunc(all, func(d duplicates.Decision) bool { return !hers[d.Kept] && !hers[d.Other] })
	}
	for _, d := range all {
		kept, other := v.recordEvenDeleted(d.Kept), v.recordEvenDeleted(d.Other)
		if kept == nil || other == nil {
			continue
		}
		if out.More = len(out.Decisions) == maxListed; out.More {
			break
		}
		out.Decisions = append(out.Decisions, DuplicateDecision{
			ID: d.ID.String(), Same: d.Verdict == duplicates.Same, Kept: v.brief(kept), Other: v.brief(other),
			Officer: d.Officer, AtMS: d.AtMS,
		})
	}
	return out, v.err
}

// DuplicateVerdict is an officer's decision on a comparison.
type DuplicateVerdict struct {
	Same    bool   `json:"same" doc:"They are one person. Otherwise they are different people."`
	Kept    string `json:"kept" maxLength:"120" doc:"Whose details are shown. A resident's always go before a dossier's."`
	Other   string `json:"other" maxLength:"120"`
	Checked bool   `json:"checked,omitempty" doc:"Needed to merge in spite of the comparison's warnings."`
}

// DecideRequest carries a verdict.
type DecideRequest struct{ Body DuplicateVerdict }

// DuplicateDecided is the empty answer to a decision, and to taking one back.
type DuplicateDecided struct{}

var errUnchecked = node.Errorf(node.Conflict,
	"Có dấu hiệu đây là hai người. Hãy xem lại các cảnh báo và xác nhận đã kiểm tra trước khi gộp.",
	"there are signs that these are two people; read the warnings, and confirm that you have checked")

// Decide saves an officer's verdict.
func (s *Service) Decide(ctx context.Context, caller route.Caller, in *DecideRequest) (DuplicateDecided, error) {
	v, err := s.viewOf(ctx, caller)
	if err != nil {
		return DuplicateDecided{}, err
	}
	c, err := v.compare(in.Body.Kept, in.Body.Other)
	switch {
	case err != nil:
	case !in.Body.Same && c.isOne:
		err = duplicates.ErrAlreadyOne
	case !in.Body.Same:
		err = s.cfg.Index.KeepApart(ctx, caller.Officer, c.a.Ref, c.b.Ref)
	case c.refusal != nil:
		err = c.refusal
	case len(c.warnings) > 0 && !in.Body.Checked:
		err = errUnchecked
	default:
		err = s.cfg.Index.Merge(ctx, caller.Officer, c.a.Ref, c.b.Ref)
	}
	return DuplicateDecided{}, err
}

// UndoRequest names a decision.
type UndoRequest struct {
	ID string `path:"id" maxLength:"64"`
}

// Undo takes a decision back, if the officer may see both of its records.
func (s *Service) Undo(ctx context.Context, caller route.Caller, in *UndoRequest) (DuplicateDecided, error) {
	v, err := s.viewOf(ctx, caller)
	if err != nil {
		return DuplicateDecided{}, err
	}
	for _, d := range v.groups.Decisions() {
		if d.ID.String() == in.ID && v.recordEvenDeleted(d.Kept) != nil && v.recordEvenDeleted(d.Other) != nil {
			return DuplicateDecided{}, s.cfg.Index.Undo(ctx, caller.Officer, d.ID)
		}
	}
	return DuplicateDecided{}, v.errOr(duplicates.ErrNoDecision)
}

// MergedResidents lists records of the register of residents.
type MergedResidents struct {
	IDs []string `json:"ids" nullable:"false"`
}

// MergedResidents returns the records that the register's list marks as merged.
func (s *Service) MergedResidents(ctx context.Context, caller route.Caller, _ *struct{}) (MergedResidents, error) {
	out := MergedResidents{IDs: []string{}}
	if err := caller.Need(ctx, schema.SeeResidents); err != nil {
		return out, err
	}
	groups, err := s.cfg.Index.Groups()
	if err != nil {
		return out, err
	}
	for _, members := range groups.Merged() {
		for _, m := range members[1:] {
			if m.IsResident() {
				out.IDs = append(out.IDs, m.ID.String())
			}
		}
	}
	return out, nil
}
