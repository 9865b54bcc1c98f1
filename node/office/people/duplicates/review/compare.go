package review

import (
	"context"
	"errors"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// DuplicateFact is one row of a comparison.
type DuplicateFact struct {
	Label   node.Text `json:"label"`
	A       node.Text `json:"a"`
	B       node.Text `json:"b"`
	Differs bool      `json:"differs" doc:"Both are known, and they differ."`
}

// DuplicateComparison is two people side by side.
type DuplicateComparison struct {
	A        DuplicatePerson `json:"a" doc:"By the record that stands for her, which may not be the one asked for."`
	B        DuplicatePerson `json:"b"`
	Facts    []DuplicateFact `json:"facts" nullable:"false"`
	Reason   node.Text       `json:"reason"`
	Sureness *node.Text      `json:"sureness,omitempty" doc:"Absent if the program wouldn't propose them."`
	Dispute  *node.Text      `json:"dispute,omitempty" doc:"How machines have decided differently."`
	Warnings []node.Text     `json:"warnings" nullable:"false"`
	Refusal  *node.Text      `json:"refusal,omitempty" doc:"Why they can't be merged."`
	One      bool            `json:"one" doc:"They count as one person already."`
	Kept     string          `json:"kept,omitempty" doc:"The record that is kept in any case: a resident's."`
}

// CompareRequest names two people, each by one of her records.
type CompareRequest struct {
	A string `query:"a" required:"true" maxLength:"120" doc:"COLLECTION/ID."`
	B string `query:"b" required:"true" maxLength:"120"`
}

// Compare returns what an officer needs to decide on two people.
func (s *Service) Compare(ctx context.Context, caller route.Caller, in *CompareRequest) (DuplicateComparison, error) {
	v, err := s.viewOf(ctx, caller)
	if err != nil {
		return DuplicateComparison{}, err
	}
	c, err := v.compare(in.A, in.B)
	if err != nil {
		return DuplicateComparison{}, err
	}
	out := DuplicateComparison{
		A: v.brief(c.a.record), B: v.brief(c.b.record), Facts: v.rows(c.a, c.b), Reason: c.evidence.reason(),
		Warnings: append([]node.Text{}, c.warnings...), One: c.isOne,
	}
	if sureness := c.evidence.sureness(); c.evidence.proposes() {
		out.Sureness = &sureness
	}
	if doubt, asked := doubts[c.doubt]; asked {
		out.Dispute, out.Sureness = &doubt.reason, &doubt.meanwhile
	}
	var refusal *node.Error
	if errors.As(c.refusal, &refusal) {
		out.Refusal = &refusal.Message
	}
	switch {
	case c.a.IsResident() && !c.b.IsResident():
		out.Kept = out.A.Ref
	case c.b.IsResident() && !c.a.IsResident():
		out.Kept = out.B.Ref
	}
	return out, v.err
}

// side is one person of a comparison.
type side struct {
	*record                  // by which a decision names her
	facts   facts            // from all of her records that the officer sees
	records []duplicates.Ref // those records, without the ones that were merged with them
}

type comparison struct {
	a, b     side
	evidence evidence
	doubt    duplicates.Doubt
	isOne    bool
	warnings []node.Text
	refusal  error
}

var errNotAllSeen = node.Errorf(node.Conflict,
	"Không gộp được hai người này với quyền hiện có của bạn. Hãy nhờ lãnh đạo xem giúp.",
	"these two can't be merged with the rights that you have; ask a leader to look at them")

func (v *view) compare(refA, refB string) (c comparison, err error) {
	if c.a, err = v.side(refA); err != nil {
		return c, err
	}
	if c.b, err = v.side(refB); err != nil {
		return c, err
	}
	if c.doubt = v.groups.Doubt(c.a.Person, c.b.Person); c.doubt != duplicates.DoubtKept {
		if c.a, err = v.representative(c.a, c.doubt != ""); err != nil {
			return c, err
		}
		if c.b, err = v.representative(c.b, c.doubt != ""); err != nil {
			return c, err
		}
		c.doubt = v.groups.Doubt(c.a.Person, c.b.Person)
	}
	c.evidence = weigh(c.a.facts, c.b.facts)
	c.refusal = v.groups.Refusal(c.a.Person, c.b.Person)
	c.isOne = c.doubt == duplicates.DoubtKept || errors.Is(c.refusal, duplicates.ErrAlreadyOne)
	switch {
	case c.doubt == duplicates.DoubtKept:
	case c.isOne || slices.Contains(c.a.records, c.b.Ref) || slices.Contains(c.b.records, c.a.Ref):
		c.isOne, c.refusal = true, duplicates.ErrAlreadyOne
	case c.evidence.refusal() != nil:
		c.refusal = c.evidence.refusal()
	case c.refusal != nil && (v.hasHiddenMember(c.a) || v.hasHiddenMember(c.b)):
		c.refusal = errNotAllSeen // The true reason would tell her something of a record that she may not see.
	case c.refusal == nil:
		c.warnings = append(c.evidence.warnings(), presenceWarnings(c.a, c.b)...)
	}
	return c, v.err
}

func (v *view) hasHiddenMember(s side) bool {
	return slices.ContainsFunc(v.groups.MembersOf(s.Person), func(m duplicates.Person) bool {
		return v.recordEvenDeleted(m.Ref) == nil
	})
}

// presenceWarnings keeps a living person from being merged unawares with a namesake who has died.
func presenceWarnings(a, b side) []node.Text {
	hasDied := func(s side) bool { return s.IsResident() && s.resident().Status == households.Died }
	if hasDied(a) == hasDied(b) {
		return nil
	}
	return []node.Text{{
		VI: "Một mục ghi là đã mất, mục kia thì không. Gộp nhầm có thể làm một người còn sống mất trợ cấp.",
		EN: "Only one is recorded as dead. A wrong merge could cost a living person her pension.",
	}}
}

func (s side) resident() households.Resident { return households.ResidentOf(s.ID, s.view.Values) }

func (v *view) side(text string) (side, error) {
	ref, ok := duplicates.ParseRef(text)
	if r := v.record(ref); ok && r != nil {
		return v.sideOf(r)
	}
	return side{}, v.errOr(duplicates.ErrNoPerson)
}

func (v *view) sideOf(r *record) (side, error) {
	s := side{record: r, records: []duplicates.Ref{r.Ref}}
	if s.facts, _ = factsOf(r.c, r.ID, r.view.Values); r.IsResident() {
		return s, nil
	}
	desk := reception.Desk{Engine: v.caller.Records, Pack: func() *schema.Pack { return v.pack }}
	p, views, err := desk.PersonOf(v.ctx, r.view)
	s.facts = facts{name: p.Name, number: p.Number, phone: p.Phone, address: p.Address, born: p.Born}
	for _, other := range slices.Backward(views) { // the oldest first
		if ref := (duplicates.Ref{Collection: other.Collection, ID: other.ID}); ref != r.Ref && !ref.IsResident() {
			s.records = append(s.records, ref)
		}
	}
	return s, err
}

// representative returns the side by the record that a decision should name: the kept one if she was merged before, and
// otherwise one that has her identity number or that an earlier decision names, so that contradictions are noticed. A
// question has to be answered about the records that it names, so these give way only to a kept one.
func (v *view) representative(s side, asked bool) (side, error) {
	own := s.records
	if asked {
		own = own[:1]
	}
	for _, ref := range own {
		members := v.groups.Members(ref)
		if ref == s.Ref {
			members = v.groups.MembersOf(s.Person)
		}
		for _, m := range members {
			if kept := v.record(m.Ref); kept != nil {
				return v.sideOf(kept)
			}
		}
	}
	for _, ref := range own {
		if s.facts.number == "" && !v.groups.IsNamed(ref) {
			continue
		}
		if r := v.record(ref); r != nil && (r.Number != "") == (s.facts.number != "") {
			return v.sideOf(r)
		}
	}
	return s, nil
}

// recordsOf returns all records of a person that decisions may name.
func (v *view) recordsOf(ref string) (map[duplicates.Ref]bool, error) {
	s, err := v.side(ref)
	if errors.Is(err, duplicates.ErrNoPerson) { // The page of a restricted record's sender asks too.
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	hers := map[duplicates.Ref]bool{}
	for _, own := range s.records {
		hers[own] = true
		for _, m := range v.groups.Members(own) {
			hers[m.Ref] = true
		}
	}
	person := s.facts.asVisitor()
	person.Last = s.view
	for _, m := range person.MergedWith(v.groups) {
		hers[m.Ref] = true
	}
	return hers, nil
}

// shownFact is one cell of a comparison. Two cells differ if their keys do.
type shownFact struct {
	label, value node.Text
	key          string
}

// rows returns the facts that either person has.
func (v *view) rows(a, b side) (rows []DuplicateFact) {
	right := v.shownFacts(b)
	for i, x := range v.shownFacts(a) {
		if y := right[i]; x.value.VI != "" || y.value.VI != "" {
			rows = append(rows, DuplicateFact{x.label, x.value, y.value, x.key != "" && y.key != "" && x.key != y.key})
		}
	}
	return rows
}

// shownFacts returns the same rows for everybody, some of them empty.
func (v *view) shownFacts(s side) []shownFact {
	var r households.Resident
	var head, household, source, count string
	if s.IsResident() {
		r = s.resident()
		head, household = v.headOf(r), s.facts.household
	} else {
		count = strconv.Itoa(len(s.records))
		source = s.text(s.c.CodeField)
	}
	born := households.ShowDay(s.facts.born)
	hamlet := v.brief(s.record)
	if hamlet.Hamlet == "" {
		hamlet.Place = ""
	}
	fact := func(vi, en string, value node.Text, key string) shownFact {
		return shownFact{node.Text{VI: vi, EN: en}, value, key}
	}
	register := s.c.Label
	if source != "" {
		register = node.Text{VI: register.VI + " " + source, EN: register.EN + " " + source}
	}
	return []shownFact{
		fact("Họ và tên", "Name", plain(s.facts.name), s.facts.name),
		fact("Ngày sinh", "Date of birth", plain(born), born),
		fact("Giới tính", "Sex", v.label(s.c, "GioiTinh", r.Sex), r.Sex),
		fact("Số định danh", "Identity number", plain(s.facts.number), schema.Number(s.facts.number)),
		fact("Số điện thoại", "Telephone", plain(s.facts.phone), schema.Number(s.facts.phone)),
		fact("Thôn", "Hamlet", plain(hamlet.Place), hamlet.Hamlet),
		fact("Địa chỉ", "Address", plain(s.facts.address), fold.Text(s.facts.address)),
		fact("Chủ hộ", "Head of the household", plain(head), household),
		fact("Quan hệ với chủ hộ", "Relation to the head", v.label(s.c, "QuanHe", r.Relation), r.Relation),
		fact("Tình trạng", "Presence", v.label(s.c, households.FieldStatus, string(r.Status)), string(r.Status)),
		fact("Số lần đến", "Visits", plain(count), ""),
		fact("Ghi ở", "Recorded in", register, ""),
	}
}
