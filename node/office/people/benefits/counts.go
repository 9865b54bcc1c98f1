package benefits

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The pack's figures add up records by day. These counts follow from several registers and from today's date, and a
// province may not read those registers, so the office counts them and sends the result.

// The states of a commune's counts. Only the first has numbers.
const (
	counted    = "counted"
	noList     = "no_list"
	noPayments = "no_payments"
)

// PensionCount is the people of a hamlet or a commune who are old enough today, and aren't known to be served.
type PensionCount struct {
	Unserved int `json:"unserved" doc:"Eligible, and not yet served."`
	InHand   int `json:"in_hand" doc:"Of those, how many have an open dossier."`
	Unsure   int `json:"unsure" doc:"Not among them: a row of the payment list may be theirs."`
	Declined int `json:"declined" doc:"Not among them: they don't want it."`
}

func (c *PensionCount) add(more PensionCount) {
	c.Unserved += more.Unserved
	c.InHand += more.InHand
	c.Unsure += more.Unsure
	c.Declined += more.Declined
}

// HamletPensions is one hamlet's count.
type HamletPensions struct {
	Name string `json:"name" doc:"Empty for the people whose hamlet isn't known."`
	PensionCount
}

// CommunePensions is one commune's counts.
type CommunePensions struct {
	Code     string           `json:"code" doc:"Empty in the office itself."`
	Name     string           `json:"name"`
	State    string           `json:"state" enum:"counted,no_list,no_payments" doc:"Unless it is counted, the numbers are unknown."`
	ListDate string           `json:"list_date" doc:"Of its oldest list of residents that holds; may be empty."`
	Total    *PensionCount    `json:"total,omitempty" doc:"Absent if it is unknown."`
	Hamlets  []HamletPensions `json:"hamlets" nullable:"false" doc:"Those with anybody, the most unserved first."`
}

// PensionCounts names nobody.
type PensionCounts struct {
	Communes []CommunePensions `json:"communes" nullable:"false" doc:"The office's own, or all of the province."`
	Waiting  int               `json:"waiting" doc:"In an office: the findings that wait for an officer."`
}

func countsRoute(counts func(context.Context) (PensionCounts, error)) route.Route {
	return route.New(route.Get("/benefits/counts", schema.Figures, "pension-counts",
		"How many are eligible for the social pension and not yet served, by commune and hamlet.").
		With(route.Policy{On: route.Office | route.Province}),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (PensionCounts, error) { return counts(ctx) })
}

var countOf = map[Kind]PensionCount{
	Due: {Unserved: 1}, InHand: {Unserved: 1, InHand: 1}, DoubleRequest: {Unserved: 1, InHand: 1},
	MaybePaid: {Unsure: 1}, Declined: {Declined: 1},
}

// Counts returns the office's own counts.
func (s *Service) Counts(ctx context.Context) (all PensionCounts, err error) {
	found, err := s.Findings(ctx)
	if err != nil {
		return all, err
	}
	var hamlets []HamletPensions
	pack, last := s.cfg.Pack(), ""
	for _, f := range found.Findings {
		// An unconfirmed death and the payment that goes on after it are one matter.
		isHerPayment := func(other Finding) bool { return other.isPaidAfterGoing(f.Resident) }
		repeats := f.Kind == SaidDead && slices.ContainsFunc(found.Findings, isHerPayment)
		if slices.Contains(needsOfficer, f.Kind) && !repeats {
			all.Waiting++
		}
		// One person's questions follow each other.
		if count, ok := countOf[f.Kind]; ok && f.From == found.Today && f.Resident != last {
			hamlets, last = append(hamlets, HamletPensions{households.HamletName(pack, f.Hamlet), count}), f.Resident
		}
	}
	own := CommunePensions{Name: cmp.Or(pack.Successors.OfficeName, s.cfg.Commune), ListDate: found.ListDate}
	switch {
	case !found.HasList:
		own.State = noList
	case !found.HasPayments:
		own.State = noPayments
	default:
		own.State = counted
	}
	all.Communes = []CommunePensions{own.with(hamlets)}
	return all, nil
}

// with returns the commune with some counts added up by hamlet, if its state allows numbers.
func (c CommunePensions) with(counts []HamletPensions) CommunePensions {
	c.Hamlets = []HamletPensions{}
	if c.State != counted {
		return c
	}
	c.Total = &PensionCount{}
	for _, count := range counts {
		c.Total.add(count.PensionCount)
		if i := slices.IndexFunc(c.Hamlets, func(h HamletPensions) bool { return h.Name == count.Name }); i >= 0 {
			c.Hamlets[i].add(count.PensionCount)
		} else {
			c.Hamlets = append(c.Hamlets, count)
		}
	}
	slices.SortFunc(c.Hamlets, func(a, b HamletPensions) int {
		return cmp.Or(cmp.Compare(b.Unserved, a.Unserved), compareNames(a.Name, b.Name), cmp.Compare(a.Name, b.Name))
	})
	return c
}

// published has each office's counts. ByHamlet has a line for each hamlet, in the form of lineFormat.
var published = fields.Declare[struct {
	fields.Collection
	ListDate fields.Text `field:"NgayBanSao"`
	State    fields.Text `field:"TinhTrang"`
	ByHamlet fields.Text `field:"TheoThon"`
}]("benefit_counts", keeper)

const (
	publishedKey = "pensions"
	lineFormat   = "%d %d %d %d %q"
	maxLines     = 7900 // characters, which leaves room in the field for the sum of any further hamlets
)

func encodeHamlets(hamlets []HamletPensions) string {
	line := func(h HamletPensions) string {
		return fmt.Sprintf(lineFormat, h.Unserved, h.InHand, h.Unsure, h.Declined, h.Name)
	}
	var lines []string
	var rest HamletPensions
	length := 0
	for _, h := range hamlets {
		if length += utf8.RuneCountInString(line(h)) + 1; length <= maxLines {
			lines = append(lines, line(h))
		} else {
			rest.add(h.PensionCount)
		}
	}
	if length > maxLines {
		lines = append(lines, line(rest))
	}
	return strings.Join(lines, "\n")
}

func decodeHamlets(text string) (hamlets []HamletPensions, ok bool) {
	for line := range strings.Lines(text) {
		var h HamletPensions
		if _, err := fmt.Sscanf(line, lineFormat, &h.Unserved, &h.InHand, &h.Unsure, &h.Declined, &h.Name); err != nil {
			return nil, false
		}
		hamlets = append(hamlets, h)
	}
	return hamlets, true
}

// Publish writes the office's counts for its province, if they differ from what was written last. An office that has
// never had a list writes nothing.
func (s *Service) Publish(ctx context.Context) error {
	counts, err := s.Counts(ctx)
	if err != nil {
		return err
	}
	own := counts.Communes[0]
	records, err := published.List(s.cfg.Unfiltered)
	if err != nil || len(records) == 0 && own.State == noList {
		return err
	}
	values := []fields.Value{
		published.ListDate.Set(own.ListDate), published.State.Set(own.State),
		published.ByHamlet.Set(encodeHamlets(own.Hamlets)),
	}
	if len(records) > 0 && !slices.ContainsFunc(values, func(v fields.Value) bool { return !v.In(records[0].Values) }) {
		return nil
	}
	return published.Save(ctx, s.cfg.Unfiltered, keeper, published.Put(publishedKey, values...))
}

// Province reads the counts that its offices have sent. It never reads their registers.
type Province struct {
	part.Env
	Communes []places.Commune // whether or not they have joined
}

// Routes returns a province's route.
func (p Province) Routes() []route.Route {
	return route.Group(route.TagPeople, route.Province, countsRoute(p.Counts))
}

// Counts returns every commune's counts. Each office has its own list, so merged communes stay apart here.
func (p Province) Counts(context.Context) (all PensionCounts, err error) {
	records, err := published.List(p.Unfiltered)
	sent := map[crdt.Scope]map[string]any{}
	for _, record := range records {
		sent[record.Scope] = record.Values
	}
	all.Communes = []CommunePensions{}
	names := p.Pack().Successors.Communes
	for _, commune := range p.Communes {
		values := sent[downlink.ScopeOf(commune.Code)]
		c := CommunePensions{
			Code: commune.Code, Name: names.PartName(commune.Code, commune.Name), State: noList,
			ListDate: published.ListDate.Get(values),
		}
		hamlets, readable := decodeHamlets(published.ByHamlet.Get(values))
		if state := published.State.Get(values); readable && (state == counted || state == noPayments) {
			c.State = state
		}
		all.Communes = append(all.Communes, c.with(hamlets))
	}
	return all, err
}
