package reports

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/records/schema"
)

// storedTie is a rule for filling a form's line from the registers, as a request stores it. Words finds its line again
// in the next form of the same kind.
type storedTie struct {
	sources.Tie
	Words string `json:"words"`
}

// decodeTies reads a request's ties. If a newer program has put anything into them that this one doesn't know, there
// are none, because leaving a part out would count something that nobody confirmed.
func decodeTies(encoded string) (ties []storedTie) {
	decoder := json.NewDecoder(strings.NewReader(encoded))
	if decoder.DisallowUnknownFields(); decoder.Decode(&ties) != nil {
		return nil
	}
	return ties
}

// plan returns how a report's cells are filled from the registers: by its ties, or else by guessing from its headings.
// A request without ties is built in, or older than they are.
func (d *Desk) plan(r *report, f *form.Form) (*sources.Plan, error) {
	if r.ties == "" {
		return sources.Understand(f, d.Pack())
	}
	var ties []sources.Tie
	for _, t := range decodeTies(r.ties) {
		ties = append(ties, t.Tie)
	}
	return sources.Follow(f, d.Pack(), ties)
}

// Listed returns the registers whose records a report shows one by one, and not only as numbers.
func (d *Desk) Listed(ctx context.Context, id string) ([]*schema.Collection, error) {
	r, err := d.find(id)
	if err != nil {
		return nil, err
	}
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	plan, err := d.plan(r, f)
	if err != nil {
		return nil, err
	}
	return plan.Listed(), nil
}

// tying is a template with the clerk's choices, and with proposals for the lines that she hasn't decided.
type tying struct {
	template []byte // as it is sent: see [form.WithListRows]

	form   *form.Form   // with her types
	lines  []*form.Line // of the template without them, so that a line she took out can be put back
	chosen map[string]sources.Tie
	ties   map[string]sources.Tie // chosen and proposed
	kept   string                 // the title of the request from which the choices were taken over
}

// tie parses a template with the clerk's corrections (marks), applies her ties, and proposes ties for the other lines.
// If given is nil, it takes the ties of the last form of the same kind.
func (d *Desk) tie(ctx context.Context, template []byte, marks form.Values, given []sources.Tie) (*tying, error) {
	template, err := cached(&d.kept, "template with rows", downlink.Digest(template), func() ([]byte, error) {
		return form.WithListRows(template)
	})
	if err != nil {
		return nil, err
	}
	base, err := cached(&d.kept, "template", downlink.Digest(template)+marks.Encode(), func() (*form.Form, error) {
		f, err := form.Read(template, marks)
		if err != nil {
			return nil, err
		}
		return f.Proposed(), nil
	})
	if err != nil {
		return nil, err
	}
	t := &tying{template: template, chosen: map[string]sources.Tie{}, ties: map[string]sources.Tie{}}
	if given == nil {
		if given, t.kept, err = d.earlierTies(ctx, base); err != nil {
			return nil, err
		}
	}
	types := map[string]form.Type{}
	for _, tie := range given {
		t.chosen[tie.Line], types[tie.Line] = tie, form.Type(tie.Type)
	}
	t.lines = base.Lines(func(l *form.Line) bool { return t.chosen[l.Key].Line != "" })
	for _, tie := range given {
		known := slices.ContainsFunc(t.lines, func(l *form.Line) bool { return l.Key == tie.Line })
		if !known || tie.Type != "" && !form.Type(tie.Type).Known() {
			return nil, invalid("Biểu không có dòng, cột hay ô %.20q.", "the form has no row, column or cell %.20q",
				tie.Line)
		}
	}
	t.form = base.Retyped(types)
	all, err := sources.Propose(t.form, d.Pack(), given)
	shipped := len(given) == 0 && isStock(template, base)
	for _, tie := range slices.Concat(given, all) {
		if t.ties[tie.Line] = tie; shipped {
			tie.Confirmed = true
			t.ties[tie.Line], t.chosen[tie.Line] = tie, tie
		}
	}
	return t, err
}

// isStock reports whether a template is one of the program's own, whose proposals are tested and need no confirming.
func isStock(template []byte, f *form.Form) bool {
	last, _ := time.Parse(time.DateOnly, f.To)
	monthly, _ := stock.Monthly(last.Year(), last.Month())
	disaster, _ := stock.Disaster()
	return slices.Equal(template, monthly) || slices.Equal(template, disaster)
}

// earlierTies finds the lines of a template in the latest request of the same series. If there is none, a request that
// has most of the same rows and columns gives its choices as proposals.
func (d *Desk) earlierTies(ctx context.Context, f *form.Form) (ties []sources.Tie, title string, err error) {
	all, err := d.all()
	own, errOwn := d.shownOwn(ctx, false)
	all, err = append(all, own...), cmp.Or(err, errOwn)
	slices.SortStableFunc(all, func(a, b *report) int {
		return cmp.Or(cmp.Compare(b.askedMS, a.askedMS), cmp.Compare(b.to, a.to))
	})
	keys, lines := map[string]string{}, 0
	for _, l := range f.Lines(func(*form.Line) bool { return true }) {
		if keys[l.Words] = l.Key; l.Axis == form.Row || l.Axis == form.Column {
			lines++
		}
	}
	for _, r := range all {
		var found []sources.Tie
		same := r.series == f.Series() && f.Title != ""
		for _, t := range decodeTies(r.ties) {
			if t.Line = keys[t.Words]; t.Line != "" && (same || !strings.HasPrefix(t.Line, string(form.WholeTable))) {
				t.Confirmed = t.Confirmed && same
				found = append(found, t.Tie)
			}
		}
		if same && len(found) > 0 {
			return found, r.title, err
		}
		if ties == nil && 2*len(found) > lines {
			ties = found
		}
	}
	return ties, "", err
}

// maxChoices is the most bytes of corrections and ties that fit into a request's entry with room to spare.
const maxChoices = 56_000

// encode serialises the clerk's corrections and ties for a request. Of an unconfirmed tie only the type is sent.
func (t *tying) encode() (marks, ties string, err error) {
	stored := []storedTie{}
	for _, l := range t.lines {
		tie := t.chosen[l.Key]
		if tie.Edited = false; !tie.Confirmed {
			tie = sources.Tie{Line: l.Key, Type: tie.Type}
		}
		if tie.Confirmed || tie.Type != "" {
			stored = append(stored, storedTie{tie, l.Words})
		}
	}
	encoded, err := json.Marshal(stored)
	if marks = t.form.Marks().Encode(); len(marks)+len(encoded) > maxChoices {
		return "", "", node.Errorf(node.TooLarge, "Biểu có quá nhiều ô phải điền. Hãy tách thành vài báo cáo.",
			"the form has too many cells to fill in; divide it into several reports")
	}
	return marks, string(encoded), err
}
