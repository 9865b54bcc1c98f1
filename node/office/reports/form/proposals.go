package form

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// Every machine reads a request's template for itself, so what Read finds can't change between releases. What this file
// proposes is shown to the sender, and reaches the communes as her corrections.

var (
	// averageName matches lower-case text. "Trung bình" alone is a grade.
	averageName = lazyregexp.New(`(^|[\s(])(bq|bình quân)($|[\s)/])|\S (trung bình|tb)($|[\s)/])|^trung bình \pL|` +
		`^((định )?mức|mật độ|hệ số) `)
	// gradeName matches the name of a class whose members are counted, which sounds like that of an average.
	gradeName = lazyregexp.New(`^mức (độ )?(\d|[ivx]+($|\PL))|(loại|học lực) (trung bình|tb)($|\PL)`)
	// These match text normalised by Plain.
	identifierName = lazyregexp.New(`^(so )?(sdt|dien thoai|di dong|cmnd|cmtnd|cccd|can cuoc|dinh danh)\b|^so dt\b`)
	spanOfTime     = lazyregexp.New(`^(nam|quy|thang|tuan|ngay|vu)?$`)
)

// Proposed returns the form with the inputs and types that are proposed to whoever sends it.
func (f *Form) Proposed() *Form {
	p := f.clone()
	for _, in := range f.idle {
		name := strings.ToLower(strings.Join(last(in.Labels), ""))
		if in.headsGroup && in.Kind == Number && f.marks[in.Ref] == "" && countHead.MatchString(name) {
			p.inputs = append(p.inputs, new(*in))
		}
	}
	slices.SortFunc(p.inputs, func(a, b *Input) int { return a.compare(b.Ref) })
	ofThings := map[*Table]bool{} // the lists whose rows aren't just communes with their numbers
	for _, in := range p.inputs {
		if t, head := in.Table, Plain(strings.Join(last(in.Heads), "")); t.Grows() {
			ofThings[t] = ofThings[t] || !communeHead.MatchString(t.RowsAre) ||
				in.Col != t.NameColumn && (textHead.MatchString(head) || hamletHead.MatchString(head))
		}
	}
	for _, in := range p.inputs {
		switch {
		case in.Mark != "" || in.Type != TypeText:
		case in.unformatted == Rate:
			in.setType(TypeRate)
		case in.unformatted == Number, in.textByDefault && (in.statedUnit().Base != "" || !ofThings[in.Table]):
			in.setType(TypeAmount)
		}
		switch {
		case in.Mark != "":
		case in.Kind == Number && in.looksLikeIdentifier():
			in.setType(TypeText)
		case in.Kind == Number && in.looksLikeRate():
			in.setType(TypeRate)
		}
	}
	p.proposeFactors()
	return p
}

// ownNames returns the lowest of a cell's headings and of its row's labels.
func (in *Input) ownNames() []string { return slices.Concat(last(in.Heads), last(in.Labels)) }

// statedUnit returns the unit in a cell's heading, or else that of its row.
func (in *Input) statedUnit() units.Unit {
	if own := in.overridingUnit(); own != "" {
		return units.Parse(own)
	}
	return cmp.Or(in.known.unitIn(strings.Join(in.Heads, ", ")), units.Parse(strings.Trim(in.Unit, "()")),
		in.known.unitIn(strings.Join(last(in.Labels), "")))
}

func (in *Input) looksLikeIdentifier() bool {
	return !in.summed && in.Unit == "" && in.statedUnit().Base == "" &&
		slices.ContainsFunc(in.ownNames(), func(name string) bool { return identifierName.MatchString(Plain(name)) })
}

// looksLikeRate reports whether a cell's unit or name is that of a share, an average or a price. A cell that the
// template itself adds up is none.
func (in *Input) looksLikeRate() bool {
	isShare := units.Own(in.Heads...) == units.Percent &&
		!countHead.MatchString(strings.ToLower(strings.Join(last(in.Heads), ""))) // such as its numerator
	return !in.summed && !in.behindRate && (Plain(in.Unit) == "%" || isShare || in.looksLikeAverage())
}

func (in *Input) looksLikeAverage() bool {
	unit := in.statedUnit()
	if !spanOfTime.MatchString(Plain(unit.Per)) {
		return true
	}
	return slices.ContainsFunc(in.ownNames(), func(name string) bool {
		name = strings.ToLower(name)
		if in.Type == TypeCount &&
			(gradeName.MatchString(name) || strings.HasPrefix(name, "mức độ ") && in.isIndivisible()) {
			return false
		}
		isClass := unit.Base == "hộ" || strings.HasPrefix(Plain(name), "so ho ") // of households of average means
		return averageName.MatchString(name) && !(isClass && strings.HasSuffix(Plain(name), "trung binh"))
	})
}

// proposeFactors leaves one factor of each product to be added up, such as the people in people × allowance × months.
// That is the one which the template adds up, or else the first that isn't money.
func (f *Form) proposeFactors() {
	numbers := map[Ref]*Input{}
	for _, in := range f.inputs {
		if in.Kind == Number {
			numbers[in.Ref] = in
		}
	}
	rank := func(in *Input) int {
		return slices.Index([]bool{in.summed, in.Table != nil && in.statedUnit().Base != units.Dong, true}, true)
	}
	for _, product := range f.sums {
		var factors []*Input
		for _, u := range parse(f.cell(product.Ref).formula).factors() {
			if in := numbers[Ref{Sheet: product.Sheet, Row: u.top, Col: u.left}]; in != nil {
				factors = append(factors, in)
			}
		}
		slices.SortFunc(factors, func(a, b *Input) int { return cmp.Or(rank(a)-rank(b), a.compare(b.Ref)) })
		for _, in := range factors {
			if in != factors[0] && !in.summed && in.Mark == "" {
				in.setType(TypeRate)
			}
		}
	}
}

// factors returns the cells of its own sheet that a formula multiplies, even if it rounds or scales the product.
func (e *expression) factors() []span {
	if e == nil {
		return nil
	}
	switch u, isReference := e.value.(span); {
	case isReference && !u.ranged && u.sheet == "":
		return []span{u}
	case e.op == "*":
		return append(e.args[0].factors(), e.args[1].factors()...)
	case e.op == "/":
		if _, byNumber := e.args[1].value.(float64); byNumber {
			return e.args[0].factors()
		}
	case e.op == "IFERROR" || strings.HasPrefix(e.op, "ROUND"):
		return e.args[0].factors()
	case e.op == "IF":
		if found := e.args[1].factors(); found != nil || len(e.args) == 2 {
			return found
		}
		return e.args[2].factors()
	}
	return nil
}
