package procedures

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/base/deadline"
)

// Own is the province's or the office's version of a procedure: a new one, or a correction of the built-in one.
type Own struct {
	Code, Name, Field string
	Amount            int
	Unit              deadline.Unit // "" where the office leaves the term open
	CutOff            string
	Fee               string
	Papers            []string
	Ended             bool // no longer accepted
	Basis             string
	Province          bool // only the province has set it
}

// Then returns o overridden by a later version. What that leaves empty stays as it was.
func (o Own) Then(later Own) Own {
	o.Name, o.Field, o.Fee = cmp.Or(later.Name, o.Name), cmp.Or(later.Field, o.Field), cmp.Or(later.Fee, o.Fee)
	if later.Unit != "" {
		o.Amount, o.Unit, o.CutOff = later.Amount, later.Unit, later.CutOff
	}
	if len(later.Papers) > 0 {
		o.Papers = later.Papers
	}
	o.Ended, o.Basis, o.Province = later.Ended, cmp.Or(later.Basis, o.Basis), o.Province && later.Province
	return o
}

// Over returns the built-in procedure p, which may be nil, overridden by o. What o leaves empty stays as it was.
// A fee replaces only the usual amounts, and comes after the free period and the exemptions.
func (o Own) Over(p *Procedure) *Procedure {
	out := Procedure{Code: o.Code}
	if p != nil {
		out = *p
	}
	out.Own, out.Province, out.Source = !o.Province, o.Province, maps.Clone(out.Source)
	if out.Source == nil {
		out.Source = map[string]string{"default": o.Basis}
	}
	from := func(part string) { out.Source[part] = cmp.Or(o.Basis, out.Source[part]) }
	if o.Name != "" && o.Name != out.Name {
		out.Name, out.Short = o.Name, ""
	}
	if o.Field != "" {
		out.Field = o.Field
	}
	if o.Unit != "" {
		term := Term{Amount: o.Amount, Unit: o.Unit, CutOff: o.CutOff}
		if out.Term != nil {
			term.If = out.Term.If
		}
		out.Term = &term
		from("term")
	}
	if o.Fee != "" {
		isUsual := func(f Fee) bool { return f.WithinDays == 0 && !f.Exemption }
		out.Fees = append(slices.DeleteFunc(slices.Clone(out.Fees), isUsual), Fee{Text: o.Fee})
		from("fee")
	}
	if len(o.Papers) > 0 {
		c := Case{}
		for _, name := range o.Papers {
			c.Papers = append(c.Papers, Paper{Name: name})
		}
		out.Cases, out.PapersIncomplete = []Case{c}, false
		from("cases")
	}
	return &out
}
