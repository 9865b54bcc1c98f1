package form

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

// Finding is a cell whose number is at odds with the form. It is pointed out, and never keeps a report from being sent.
type Finding struct {
	Ref
	Name string // of the cell
	Says node.Text
}

// limit is the range of numbers that a cell's data validation allows.
type limit struct {
	least, most float64
	whole       bool
}

// relation says how some cells stand to another: they add up to it, or the one of them is a part of it.
type relation struct {
	whole    Ref
	parts    []Ref
	equation string // as the form prints it; empty for a part
	total    bool   // whole is a typed total under its parts
}

var (
	wholeHead   = lazyregexp.New(`^tong( so| cong)?$`)
	ofWhich     = lazyregexp.New(`^(trong do|chia ra)\b`)
	changeName  = lazyregexp.New(`\b(tang\W+(hoac )?giam|chenh lech|bien dong|thay doi|so (voi|sanh))\b`)
	sumOfMarks  = lazyregexp.New(`^\d+(=\d+(\+\d+)+)+$`)
	markPadding = strings.NewReplacer("(", "", ")", "", " ", "", "\n", "", "\r", "")
)

// addRelations notes what a table's headings and formulas say of its cells, which are given in reading order.
func (f *Form) addRelations(b *block, cells []*Input) {
	rows, byRef := map[int][]*Input{}, map[Ref]*Input{}
	for _, in := range cells {
		if byRef[in.Ref] = in; in.Kind == Number {
			rows[in.Row] = append(rows[in.Row], in)
		}
	}
	above, equations := map[string]*Input{}, b.equations()
	for _, in := range cells {
		c := b.at(in.Row, in.Col)
		if part, whole, ok := b.quotient(c); ok && (in.Kind == Rate || timesHundred.MatchString(c.formula) ||
			isRate(Plain(strings.Join(in.Labels, " ")))) &&
			!in.looksLikeAverage() && sameUnit(byRef[b.ref(part)], byRef[b.ref(whole)]) {
			f.relations = append(f.relations, relation{whole: b.ref(whole), parts: []Ref{b.ref(part)}})
		}
		if in.Kind != Number {
			continue
		}
		key := func(labels []string) string { return fmt.Sprint(in.Col, in.Section, labels) }
		wholes := []*Input{wholeBeside(in, rows[in.Row])}
		if n := len(in.Labels); n > 1 {
			wholes = append(wholes, above[key(in.Labels[:n-1])])
		}
		above[key(in.Labels)] = in
		for _, whole := range wholes {
			if whole != nil && whole.Type == in.Type && (in.Unit == "" || strings.EqualFold(in.Unit, whole.Unit)) {
				f.relations = append(f.relations, relation{whole: whole.Ref, parts: []Ref{in.Ref}})
			}
		}
		for _, e := range equations[in.Col] {
			r := relation{whole: in.Ref, equation: e.text}
			for _, col := range e.columns {
				r.parts = append(r.parts, Ref{Sheet: in.Sheet, Row: in.Row, Col: col})
			}
			f.relations = append(f.relations, r)
		}
	}
}

// sameUnit reports whether the numbers of two cells can be compared. A printed number is nil, and has any unit.
func sameUnit(a, b *Input) bool {
	if a == nil || b == nil {
		return true
	}
	x, y := a.statedUnit(), b.statedUnit()
	if x.Base != "" && y.Base != "" {
		return x == y
	}
	return a.Type == b.Type || x == y
}

// addTypedTotals notes the sums in a table's last row, if that is its only row of totals and has no formula for them.
func (f *Form) addTypedTotals(b *block, t *Table, cells []*Input) {
	if t.Shape != Fixed || !b.totals(t.Last) {
		return
	}
	byRef := map[Ref]*Input{}
	for _, in := range cells {
		byRef[in.Ref] = in
	}
	for _, in := range cells {
		if in.Row != t.Last || in.Kind != Number || b.at(in.Row, in.Col).formula != "" {
			continue
		}
		if parts := b.addends(t, in.Col, byRef); parts != nil {
			f.relations = append(f.relations, relation{whole: in.Ref, parts: parts, total: true})
		}
	}
}

// addends returns the cells of a column that its last row adds up, without those that are part of a row above. It
// returns nil if the rows have subtotals or several units, hold other things than amounts, or are different communes'.
func (b *block) addends(t *Table, col int, inputs map[Ref]*Input) (parts []Ref) {
	outer, units := math.MaxInt, map[string]bool{} // outer is the depth of the row that was last added
	for row := t.First; row < t.Last; row++ {
		c, l := b.at(row, col), b.line(row)
		if l.depth > outer {
			continue
		}
		outer = math.MaxInt
		in := inputs[b.ref(c)]
		inCapitals := cell{area: c.area, formula: strings.ToUpper(c.formula)}
		isSubtotal := b.totals(row) || inCapitals.addsRows() && b.line(row+1).depth <= l.depth
		if isSubtotal || in != nil && (in.Kind != Number || in.Commune != "") {
			return nil
		}
		if (in != nil || c.number) && c.top == row {
			parts, outer = append(parts, b.ref(c)), l.depth
			units[Plain(cmp.Or(in, &Input{Unit: l.unit}).Unit)] = true
		}
	}
	if len(units) > 1 {
		return nil
	}
	return parts
}

// wholeBeside returns the cell of a row of which another is a part: the one before "Trong đó" (of which), or else the
// "Tổng số" (total) under the same heading.
func wholeBeside(in *Input, row []*Input) (whole *Input) {
	level := slices.IndexFunc(in.Heads, func(head string) bool { return ofWhich.MatchString(Plain(head)) })
	for _, other := range row {
		n := len(other.Heads)
		switch {
		case other.Col >= in.Col || n == 0:
		case level >= 0:
			beside := n == level+1 && slices.Equal(other.Heads[:level], in.Heads[:level])
			if beside && !ofWhich.MatchString(Plain(other.Heads[level])) {
				whole = other
			}
		case n > 1 && n <= len(in.Heads) && slices.Equal(other.Heads[:n-1], in.Heads[:n-1]):
			if isTotal(other) {
				whole = other
			}
		}
	}
	return whole
}

func isTotal(in *Input) bool { return wholeHead.MatchString(Plain(in.Heads[len(in.Heads)-1])) }

type equation struct {
	text    string
	columns []int
}

// equations reads the sums that the numbers of the columns state, such as "6=8+9+10", by the column of their result.
func (b *block) equations() map[int][]equation {
	found, columns := map[int][]equation{}, map[string]int{}
	if b.body == b.top || !b.numbersColumns(b.body-1) {
		return nil
	}
	for _, c := range b.row(b.body - 1) {
		number, _, _ := strings.Cut(markPadding.Replace(c.text), "=")
		columns[strings.TrimPrefix(number, "-")] = c.left
	}
	for _, c := range b.row(b.body - 1) {
		if text := markPadding.Replace(c.text); sumOfMarks.MatchString(text) {
			sides := strings.Split(text, "=")
			for _, side := range sides[1:] {
				e := equation{text: sides[0] + "=" + side}
				for number := range strings.SplitSeq(side, "+") {
					e.columns = append(e.columns, columns[number])
				}
				if !slices.Contains(e.columns, 0) {
					found[c.left] = append(found[c.left], e)
				}
			}
		}
	}
	return found
}

// Findings returns the cells that are outside the limits of their validation, counts below zero, larger than the whole
// of which they are a part, or not the sum that their column's number or their row of totals states. It also returns
// the rows of totals that were typed into a list, and the sums that miss a row of theirs.
func (b *Book) Findings() (all []Finding) {
	cells := map[Ref]*Input{}
	for _, in := range append(b.form.expand(b.form.sums, b.values), b.form.Inputs(b.values)...) {
		cells[in.Ref] = in
	}
	point := func(r Ref, vi, en string) {
		if in := cells[r]; in != nil && !slices.ContainsFunc(all, func(f Finding) bool { return f.Ref == r }) {
			all = append(all, Finding{r, b.nameOf(in), node.Text{VI: vi, EN: en}})
		}
	}
	for _, in := range b.form.Inputs(b.values) {
		l := b.form.cell(in.Ref).limit
		if n, is := b.shown[in.Ref].(float64); is && l != nil && n < l.least {
			least := b.form.cell(in.Ref).value(l.least)
			point(in.Ref, "biểu chỉ nhận số từ "+least+" trở lên", "the form takes only numbers from "+least)
		} else if is && l != nil && n > l.most {
			most := b.form.cell(in.Ref).value(l.most)
			point(in.Ref, "biểu chỉ nhận số đến "+most, "the form takes only numbers up to "+most)
		} else if n < 0 && l == nil && in.Type == TypeCount && !changeName.MatchString(Plain(in.Name())) {
			point(in.Ref, "số đếm đang nhỏ hơn 0", "the count is below zero")
		}
	}
	for _, t := range b.form.Tables {
		if !t.Grows() || b.isTotal {
			continue
		}
		_, names := b.form.withoutOwnTotals(t, b.values)
		for _, name := range names {
			point(name, "dòng này lặp lại số của các dòng khác; hãy xóa đi, vì tỉnh tự cộng các dòng",
				"this row repeats the other rows' numbers; remove it, since the province adds up the rows")
		}
	}
	for _, rel := range b.form.relations {
		last := 0
		if t := b.form.tableAt(rel.whole); t != nil && rel.whole.Row == t.Last {
			last = b.extra[t]
		}
		for rel.whole.Extra = 0; rel.whole.Extra <= last; rel.whole.Extra++ {
			b.test(rel, cells[rel.whole], point)
		}
	}
	return append(all, b.shortSums()...)
}

// shortSums returns the sums of lists whose formulas leave out a row that has a number.
func (b *Book) shortSums() (all []Finding) {
	sums, missed := map[Ref]float64{}, map[Ref]*Input{}
	for _, in := range b.form.Inputs(b.values) {
		if n, _ := b.shown[in.Ref].(float64); n != 0 && in.Kind == Number && in.Table.Grows() && in.Table.total > 0 {
			under := Ref{Sheet: in.Sheet, Row: in.Table.total, Col: in.Col}
			if sums[under] += n; !in.summed {
				missed[under] = in
			}
		}
	}
	for _, r := range slices.SortedFunc(maps.Keys(missed), Ref.compare) {
		if n, ok := b.shown[r].(float64); ok && b.form.cell(r).addsRows() && significant(n) != significant(sums[r]) {
			all = append(all, Finding{r, missed[r].Name(), node.Textf(
				"công thức của biểu bỏ sót dòng: ô tổng là %s, nhưng các dòng cộng lại là %s",
				"the form's formula leaves out a row: the total is %s, but the rows add up to %s",
				FormatNumber(n), FormatNumber(sums[r]))})
		}
	}
	return all
}

// Uncounted names the number cells that hold words, each with its words, as in "Trâu: vài con". A sum leaves them out.
// Words that stand for a number still to come aren't among them, since they mark the sum with ≥.
func (b *Book) Uncounted() (cells []string) {
	for _, in := range b.form.Inputs(b.values) {
		value := b.values[in.Ref]
		_, number := ParseNumber(value)
		if in.Kind == Number && !number && value != "" && value != in.Preset && !unknown(value) {
			cells = append(cells, b.nameOf(in)+": "+value)
		}
	}
	return cells
}

func (b *Book) test(rel relation, whole *Input, point func(r Ref, vi, en string)) {
	n, known := b.stored(rel.whole).(float64)
	empty := rel.total && b.values[rel.whole] == ""
	sum, part, known := 0.0, Ref{}, known || empty
	for _, part = range rel.parts {
		part.Extra = rel.whole.Extra
		value, _ := b.stored(part).(float64)
		sum, known = sum+value, known && b.gaps[part] == complete && !b.left[part] && !b.lacksTotal(part)
	}
	x, y := FormatNumber(sum), FormatNumber(n)
	switch {
	case !known || whole == nil || b.gaps[rel.whole] != complete:
	case rel.total && (whole.Kind != Number || math.Abs(sum-n) <= 1e-6):
	case empty:
		point(rel.whole, "ô tổng còn trống, các dòng trên cộng lại là "+x,
			"the total is empty, and the rows above add up to "+x)
	case rel.total:
		point(rel.whole, fmt.Sprintf("ô tổng ghi %s, nhưng các dòng trên cộng lại là %s", y, x),
			fmt.Sprintf("the total is %s, but the rows above add up to %s", y, x))
	case rel.equation != "" && math.Abs(sum-n) > 1e-6:
		point(rel.whole, fmt.Sprintf("biểu ghi %s, nhưng %s khác %s", rel.equation, y, x),
			fmt.Sprintf("the form says %s, but %s isn't %s", rel.equation, y, x))
	case rel.equation == "" && sum > n+1e-6 && n >= 0:
		point(part, fmt.Sprintf("%s lớn hơn %s ở ô “%s”", x, y, b.nameOf(whole)),
			fmt.Sprintf("%s is more than the %s of “%s”", x, y, b.nameOf(whole)))
	}
}

// lacksTotal reports whether a total has no number for a cell that the communes' forms may have one for.
func (b *Book) lacksTotal(r Ref) bool {
	return b.isTotal && (b.shown[r] == seeEachCommune || b.shown[r] == nil && b.form.cell(r).formula != "")
}

// nameOf names a cell, and in a list also its row.
func (b *Book) nameOf(in *Input) string {
	if t := in.Table; t.Grows() {
		i := t.Index(in.Ref)
		return cmp.Or(b.values[t.At(i, t.NameColumn)], strconv.Itoa(i+1)) + ", " + in.Name()
	}
	return cmp.Or(in.Name(), in.Cell())
}

var (
	checkHead = lazyregexp.New(`^(kiem tra|kt|check|doi chieu)\b`)
	failed    = lazyregexp.New(`^(sai|loi|lech|false|error|(kiem tra|xem|nhap) lai|` +
		`(khong|chua) (khop|dung|hop le|can|bang))\b`)
)

// Doubts name the rows that fail the form's own checks: a formula says "SAI" (wrong) or the like, or a column of checks
// isn't 0. So does a closing balance below zero. A check that subtracts also says by how much the row is off.
func (b *Book) Doubts() (rows []string) {
	described := map[Ref]*Input{}
	for _, in := range b.form.expand(b.form.sums, b.values) {
		described[in.Ref] = in
	}
	asked := map[Ref]bool{}
	for _, in := range b.form.Inputs(b.values) {
		asked[Ref{in.Sheet, in.Row, 0, in.Extra}] = true
	}
	for r, formula := range b.formulas {
		in := cmp.Or(described[r], &Input{})
		heads := Plain(strings.Join(in.Heads, " "))
		n, _ := b.shown[r].(float64)
		words, _ := b.shown[r].(string)
		differs := checkHead.MatchString(heads) && math.Abs(n) > 1e-6 && (in.Hidden || strings.Contains(formula, "-"))
		wrong := differs || n < 0 && closing.MatchString(heads)
		if failed.MatchString(Plain(words)) || wrong && asked[Ref{r.Sheet, r.Row, 0, r.Extra}] {
			name := b.rowName(r)
			if differs && isDifference(formula) {
				name += " lệch " + strings.TrimPrefix(b.Text(r), "-")
			}
			rows = append(rows, name)
		}
	}
	slices.Sort(rows)
	return slices.Compact(rows)
}

// isDifference reports whether a formula's result is a difference, and not a flag such as that of IF(B2-C2=0,0,1).
func isDifference(formula string) bool {
	e := parse(formula)
	return e != nil && (e.op == "-" || e.op == "+") && strings.Contains(formula, "-")
}

// rowName returns the name of a cell's row in a table. Elsewhere it returns the words before the cell, and its own.
func (b *Book) rowName(r Ref) string {
	if t := b.form.tableAt(r); t != nil && t.NameColumn > 0 {
		name := r
		name.Col = t.NameColumn
		return cmp.Or(oneLine(b.Text(name)), name.Cell())
	}
	for _, c := range b.form.sheets[r.Sheet].row(r.Row) {
		if c.left < r.Col && c.worded() {
			return strings.TrimSuffix(oneLine(c.text), ":") + ": " + b.Text(r)
		}
	}
	return r.Cell() + ": " + b.Text(r)
}
