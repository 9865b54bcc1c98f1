package sources

import (
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Trial shows the clerk what ties would count, including those that she hasn't confirmed yet.
type Trial struct {
	*Plan
	confirmed *Plan
}

// NewTrial prepares a preview of a form in which all ties to the registers count as confirmed.
func NewTrial(f *form.Form, pack *schema.Pack, ties []Tie) (*Trial, error) {
	confirmed, err := Follow(f, pack, ties)
	if err != nil {
		return nil, err
	}
	ties = slices.Clone(ties)
	for i := range ties {
		ties[i].Confirmed = true
	}
	p := *confirmed
	p.followAll(ties)
	maps.Copy(p.sources, confirmed.sources)
	return &Trial{&p, confirmed}, nil
}

// Fills reports whether the confirmed ties fill a cell.
func (t *Trial) Fills(r form.Ref) bool { return t.confirmed.Of(r) != nil }

// Obstacle returns why a cell's ties don't fill it, or nil if they do or leave it to the commune on purpose.
func (t *Trial) Obstacle(r form.Ref) *node.Text { return t.reasons[r] }

// OfLine returns what a line counts by itself within its table, or nil.
func (t *Trial) OfLine(l *form.Line) *Source {
	own := t.ties[l.Key]
	if l.Axis == form.OneCell || own.Shows != "" {
		return t.Of(l.Inputs[0].Ref)
	}
	ties := []Tie{t.ties[l.Inputs[0].Key(form.WholeTable)], own}
	if l.Axis == form.WholeTable {
		ties = ties[:1]
	}
	if own.Hand || ties[0].Hand || !own.Confirmed {
		return nil
	}
	s, _ := t.combine(ties, l.Table)
	if s != nil && s.register != nil {
		for name, ids := range s.register.Books {
			if s.namesSector(name) {
				s.books = books{t.known(ids), name}
			}
		}
	}
	return s
}

// Numbers counts some sources in an office's records. A column of a list gives the number of its rows, and a column of
// hamlets gives the number for all of them. Figures aren't counted here.
func (t *Trial) Numbers(records Records, period Period, all []*Source) (map[*Source]string, error) {
	c, err := t.newCounter(records, period)
	if err != nil {
		return nil, err
	}
	var tallies []*tally
	for i, s := range all {
		if s.register != nil {
			tallies = append(tallies, &tally{Source: s, ref: form.Ref{Row: i}})
		}
	}
	if err := c.countAll(tallies); err != nil {
		return nil, err
	}
	numbers := map[*Source]string{}
	for r, found := range c.found {
		numbers[all[r.Row]] = found.Value
	}
	return numbers, nil
}
