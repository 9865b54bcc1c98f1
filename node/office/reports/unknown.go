package reports

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/facts"
)

// This file carries a report's unknown part, the records that lack a fact, from the office to the centre.

// ReportUnknown is how many of the records behind a report lack a fact.
type ReportUnknown struct {
	Fact  string     `json:"fact" enum:"channel,status,receipt,ending"`
	Count int64      `json:"count"`
	Says  ReportText `json:"says" doc:"The number, and where the form has these records."`
}

// unknownPart is that of an answer or of a total. An answer stores it as lines of text, which have only numbers, the
// names of facts, and the addresses of cells:
//
//	silent 2          so many communes have a release that says only how many dossiers lack a channel
//	channel 10        so many records lack this fact
//	channel 7 D6 E6   so many of those belong in one of these cells; "7?" means at least 7
//	channel ?         some of them may belong in any cells that this fact divides
type unknownPart struct {
	counts    map[facts.Fact]int64
	undivided []undivided
	unplaced  map[facts.Fact]bool
	silent    int64
}

type undivided struct {
	fact facts.Fact
	form.Undivided
}

const (
	// maxUnknown is far more than any office has, and less than an identity number, which mustn't reach the centre.
	maxUnknown = 1e7
	// maxUnknownBytes is what the lines may add to an answer. Beyond it they name no cells.
	maxUnknownBytes = 3000
)

func newUnknownPart() *unknownPart {
	return &unknownPart{counts: map[facts.Fact]int64{}, unplaced: map[facts.Fact]bool{}}
}

// unknown returns a draft's unknown part. Cells that she has typed over may have some of the records already.
func (w *filling) unknown() *unknownPart {
	isTyped := func(r form.Ref) bool { return w.cells[r] != nil && w.cells[r].Origin != fromRegister }
	u := newUnknownPart()
	if u.counts = w.plan.Unknown(isTyped); len(u.counts) == 0 {
		return u
	}
	for _, d := range w.plan.Divisions(w.inputs) {
		switch n := w.plan.Lacking(d); {
		case n == 0 || len(filter(d.Cells, isTyped)) == len(d.Cells):
		case slices.ContainsFunc(d.Cells, isTyped):
			u.undivided = append(u.undivided, undivided{d.Fact, form.Undivided{Cells: d.Cells, Inexact: true}})
		default:
			u.undivided = append(u.undivided, undivided{d.Fact, form.Undivided{Cells: d.Cells, Count: n}})
		}
	}
	return u
}

// unknown returns an answer's unknown part.
func (a answer) unknown() *unknownPart {
	u := decodeUnknown(a.unknownLines)
	if a.unknownLines == "" && a.isCounted {
		u.silent = 1
	}
	if a.unknownLines == "" && a.noChannel > 0 {
		u.counts[facts.Channel], u.unplaced[facts.Channel] = min(a.noChannel, maxUnknown-1), true
	}
	return u
}

// unknown returns the unknown part of a commune's latest answer. If its values combine several answers, they may have
// another machine's typed numbers.
func (p *part) unknown(isMerged bool) *unknownPart {
	u := p.latest().unknown()
	if isMerged {
		u.forgetCells()
	}
	return u
}

func (u *unknownPart) forgetCells() {
	for _, records := range u.undivided {
		u.unplaced[records.fact] = true
	}
	u.undivided = nil
}

func (u *unknownPart) add(other *unknownPart) {
	for _, fact := range facts.All {
		if n := other.counts[fact]; n > 0 {
			u.counts[fact] += n
		}
		u.unplaced[fact] = u.unplaced[fact] || other.unplaced[fact]
	}
	for _, records := range other.undivided {
		isSame := func(o undivided) bool { return o.fact == records.fact && slices.Equal(o.Cells, records.Cells) }
		if i := slices.IndexFunc(u.undivided, isSame); i >= 0 {
			u.undivided[i].Count += records.Count
			u.undivided[i].Inexact = u.undivided[i].Inexact || records.Inexact
		} else {
			u.undivided = append(u.undivided, records)
		}
	}
	u.silent += other.silent
}

// encode returns at least one line, by which a reader knows that its release has looked for unknown facts.
func (u *unknownPart) encode() string {
	lines := []string{fmt.Sprint("silent ", u.silent)}
	for _, fact := range facts.All {
		if n := u.counts[fact]; n > 0 {
			lines = append(lines, fmt.Sprint(fact, " ", n))
		}
		if u.unplaced[fact] {
			lines = append(lines, fmt.Sprint(fact, " ?"))
		}
	}
	for _, records := range u.undivided {
		line := fmt.Sprint(records.fact, " ", records.Count)
		if records.Inexact {
			line += "?"
		}
		for _, r := range records.Cells {
			line += " " + r.String()
		}
		lines = append(lines, line)
	}
	text := strings.Join(lines, ";")
	if len(text) > maxUnknownBytes {
		short := newUnknownPart()
		short.add(u)
		short.forgetCells()
		return short.encode()
	}
	return text
}

// decodeUnknown leaves out the lines that it can't read, such as a later release's.
func decodeUnknown(text string) *unknownPart {
	u := newUnknownPart()
	for line := range strings.SplitSeq(text, ";") {
		words := strings.Fields(line)
		if len(words) < 2 {
			continue
		}
		fact := facts.Fact(words[0])
		digits, isInexact := strings.CutSuffix(words[1], "?")
		n, err := strconv.ParseInt(digits, 10, 64)
		switch cells := parseRefs(words[2:]); {
		case words[1] == "?" && slices.Contains(facts.All, fact):
			u.unplaced[fact] = true
		case err != nil || n < 0 || n >= maxUnknown || len(cells) < len(words[2:]):
		case fact == "silent":
			u.silent = n
		case !slices.Contains(facts.All, fact):
		case len(cells) > 0:
			u.undivided = append(u.undivided, undivided{fact, form.Undivided{Cells: cells, Count: n, Inexact: isInexact}})
		case n > 0:
			u.counts[fact] = n
		}
	}
	return u
}

// parseRefs returns those of some words that are addresses of cells.
func parseRefs(words []string) (cells []form.Ref) {
	for _, word := range words {
		if r, err := form.ParseRef(word); err == nil {
			cells = append(cells, r)
		}
	}
	return cells
}

// unknownReader places unknown parts in a report's form.
type unknownReader struct {
	divisions    []sources.Division
	canBeUnknown bool
}

func (d *Desk) unknownReader(ctx context.Context, r *report) (unknownReader, error) {
	if r.disaster {
		return unknownReader{}, nil
	}
	f, err := d.form(ctx, r)
	if err != nil {
		return unknownReader{}, err
	}
	key := fmt.Sprintf("%p %s %s %s", d.Pack(), r.template, r.marks, r.ties)
	return cached(&d.kept, "divisions", key, func() (unknownReader, error) {
		plan, err := d.plan(r, f)
		if err != nil {
			return unknownReader{}, err
		}
		return unknownReader{plan.Divisions(f.Inputs(nil)), plan.CanBeUnknown()}, nil
	})
}

// place returns the records of an unknown part that a form's sums have to include.
func (x unknownReader) place(u *unknownPart) (all []form.Undivided) {
	for _, records := range u.undivided {
		all = append(all, records.Undivided)
	}
	for _, d := range x.divisions {
		if u.unplaced[d.Fact] {
			all = append(all, form.Undivided{Cells: d.Cells, Inexact: true})
		}
	}
	return all
}

// ofTotal returns the unknown part of a province's total. An earlier release sends none, and leaves the dossiers
// without a channel out of its sums.
func (x unknownReader) ofTotal(total receivedTotal) *unknownPart {
	u := decodeUnknown(total.unknown)
	if total.unknown == "" && x.canBeUnknown {
		u.silent, u.unplaced[facts.Channel] = total.coverage.Answered, true
	}
	return u
}

// unknownOf adds up the unknown parts of the communes that a total includes, which are given by their codes.
func (d *Desk) unknownOf(ctx context.Context, r *report, included map[string]form.Part) (*unknownPart, error) {
	sum := newUnknownPart()
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		code, name := p.commune(d.Pack())
		if _, ok := included[code]; !ok {
			continue
		}
		s, err := d.summand(ctx, r, p, name)
		if err != nil {
			return nil, err
		}
		sum.add(p.unknown(s.merged))
	}
	return sum, nil
}

// forCentre encodes a province's unknown part, without the cells whose numbers never leave the province.
func (x unknownReader) forCentre(f *form.Form, u *unknownPart) string {
	if !x.canBeUnknown && len(u.counts) == 0 {
		return ""
	}
	isSummed := map[form.Ref]bool{}
	for _, in := range f.Inputs(nil) {
		isSummed[in.Ref] = in.Withheld() == ""
	}
	u.undivided = filter(u.undivided, func(records undivided) bool {
		return !slices.ContainsFunc(records.Cells, func(r form.Ref) bool { return !isSummed[r] })
	})
	return u.encode()
}

// whereUnknown says where a form has the records that lack each fact.
var whereUnknown = map[facts.Fact]ReportText{
	facts.Channel: {VI: "không tính vào kênh nào", EN: "they count for no channel"},
	facts.Status:  {VI: "chỉ tính theo ngày kết thúc đã ghi", EN: "they count only by their dates of ending"},
	facts.Receipt: {
		VI: "không tính vào số trong kỳ hay số từ kỳ trước", EN: "they count as neither new nor carried over",
	},
	facts.Ending: {
		VI: "không tính vào số đã giải quyết hay đang giải quyết", EN: "they count as neither resolved nor open",
	},
}

// list returns an unknown part as pages show it.
func (u *unknownPart) list() (all []ReportUnknown) {
	for _, fact := range facts.All {
		if n, label, where := u.counts[fact], fact.Label(), whereUnknown[fact]; n > 0 {
			all = append(all, ReportUnknown{string(fact), n, ReportText{
				VI: fmt.Sprintf("%s: %d (%s).", label.VI, n, where.VI),
				EN: fmt.Sprintf("%s: %d (%s).", label.EN, n, where.EN),
			}})
		}
	}
	return all
}

func (p *ReportPage) setUnknown(u *unknownPart) {
	p.Unknown, p.NoChannel = u.list(), u.counts[facts.Channel]
}

// setUnknownOfTotal also says how many communes' unknown parts are missing.
func (p *ReportPage) setUnknownOfTotal(x unknownReader, u *unknownPart) {
	if p.setUnknown(u); x.canBeUnknown {
		p.UnknownUntold = u.silent
	}
}
