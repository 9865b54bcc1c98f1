package form

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/units"
)

// These patterns recognise a column's purpose by its heading, in text normalised by Plain.
var (
	serialHead  = lazyregexp.New(`^(s?tt|so tt|so thu tu)$`)
	unitHead    = lazyregexp.New(`^(dvt|don vi tinh|dv tinh)$`)
	codeHead    = lazyregexp.New(`^(ma|ms)\b`)
	remarkHead  = lazyregexp.New(`^(ghi chu|ly do|nguyen nhan|giai trinh|thuyet minh|kho khan|de xuat|nhan xet|giai phap)\b`)
	textHead    = lazyregexp.New(`^(ten|ho (va )?ten|noi dung|dia (chi|diem)|ma|nam sinh|trich yeu|(so )?(dien thoai|cccd|can cuoc|dinh danh|ky hieu)|so hieu)\b`)
	amountHead  = lazyregexp.New(`\b(so|tong|dien tich|kinh phi|gia tri|tien|khoi luong)\b`)
	rateHead    = lazyregexp.New(`%$|^(t[yi] (le|trong)|don gia|nang suat)\b|\bbinh quan\b`)
	hamletHead  = lazyregexp.New(`^(ten |don vi |dia ban )?(thon|xom|ap|khu pho|to dan pho|khu dan cu|ban$)\b`)
	communeHead = lazyregexp.New(`^(ten |don vi |ubnd |dang uy |mttq )?(xa|xa phuong.*)$`)
	totalLabel  = lazyregexp.New(`^(tong cong\b|toan (xa|tinh)$|(cong|tong|tong so)$)`)
)

var (
	columnMark = lazyregexp.New(`^(\(?(-?\d{1,2}|[A-Za-z]|M[Ss])\)?)(\s*=(?s:.*))?$`)
	numbering  = lazyregexp.New(`^([IVX]+[.)]|[A-Da-h][.)]|\d+(\.\d+)+\.?|\d+[.)]|[-+*–])\s+`)
	roman      = lazyregexp.New(`^([IVX]+|[A-D])$`)
)

func blank(text string) bool { return strings.Trim(text, ".…_ \n") == "" }

func (c *cell) crossed() bool { return strings.EqualFold(c.text, "x") || c.text == "×" }

// worded reports whether a cell has words that could name a row.
func (c *cell) worded() bool {
	_, number := ParseNumber(c.text)
	return c.formula == "" && !c.number && !number && !blank(c.text) && !c.crossed()
}

// block is a run of a sheet's rows while it is analysed as a table, to find its headings and the roles of its columns.
type block struct {
	*sheet
	limits    limits
	nameBytes *int // of the whole form, while its inputs are found
	area
	body    int // its first row under the headings
	columns map[int]*column

	unitsAfter int           // a column of units that stands after the inputs, or 0
	stated     *[]units.Unit // by the lines above it; nil until they are read
	known      labelUnits
}

type column struct {
	heads  []string
	leaf   string // the lowest heading, plain
	role   role
	summed bool
	gaps   bool // it has no figures of its own, beyond an example
	goals  bool // it is headed as a plan, and the template gives several of its figures
	units  bool // it counts as a label, but holds units: see units.go

	addends []area // what its first and last cells add up
}

type role int

const (
	asked role = iota
	serial
	label
	unit
	given // codes and explanations
)

// blocks are the runs of bordered rows or, in a sheet without borders, of rows with text.
func (s *sheet) blocks() []*block {
	if found := s.runs(2, func(c *cell) bool { return c.boxed }); len(found) > 0 {
		return found
	}
	return s.runs(3, func(c *cell) bool { return c.text != "" || c.formula != "" })
}

func (s *sheet) runs(least int, belongs func(*cell) bool) (found []*block) {
	var b *block
	for row := 1; row <= s.rows; row++ {
		cells := slices.DeleteFunc(slices.Clone(s.cells[(row-1)*s.cols:row*s.cols]), func(c *cell) bool { return !belongs(c) })
		switch cells = slices.Compact(cells); {
		case len(cells) == 0:
			b = nil
		case b != nil:
			b.bottom = row
		case len(cells) >= least:
			b = &block{sheet: s, area: area{row, cells[0].left, row, cells[len(cells)-1].right}}
			found = append(found, b)
		}
	}
	return found
}

// numbersColumns recognises the row "A, B, 1, 2, 3=1+2" under the headings.
func (b *block) numbersColumns(row int) bool {
	marks := 0
	for _, c := range b.row(row) {
		if c.formula != "" || c.text == "0" || c.text != "" && !columnMark.MatchString(c.text) {
			return false
		}
		if c.text != "" && !c.crossed() {
			marks++
		}
	}
	return marks >= 2 && 2*marks > len(b.row(row))
}

// continuesHeadings reports whether headings reach down into a row, or are divided in it.
func (b *block) continuesHeadings(row int) bool {
	for col := b.left; col <= b.right; col++ {
		c, above := b.at(row, col), b.at(row-1, col)
		if c == above || col > b.left && c.right < above.right && c.worded() && b.at(row, c.right+1).worded() {
			return true
		}
	}
	return false
}

func (b *block) readHeadings() {
	b.body, b.columns = b.top, map[int]*column{}
	headed := slices.ContainsFunc(b.row(b.top), func(c *cell) bool { return c.left > b.left && c.worded() })
	for headed && b.body <= b.bottom && (b.body == b.top || b.continuesHeadings(b.body) || b.numbersColumns(b.body)) {
		b.body++
	}
	for col := b.left; col <= b.right; col++ {
		k := &column{}
		for row := b.top; row < b.body; row++ {
			if c := b.at(row, col); c.top == row && c.text != "" && !b.numbersColumns(row) {
				k.heads, k.leaf = append(k.heads, oneLine(c.text)), Plain(c.text)
			}
		}
		b.columns[col] = k
	}
}

func (b *block) totals(row int) bool {
	return slices.ContainsFunc(b.row(row), func(c *cell) bool { return c.worded() && totalLabel.MatchString(Plain(c.text)) })
}

func (b *block) adds(row int) bool { return slices.ContainsFunc(b.row(row), (*cell).addsRows) }

// assignRoles decides for each column of a table whether it describes the rows or is to be filled in.
func (b *block) assignRoles() {
	var rows []int
	for row := b.body; row <= b.bottom; row++ {
		if !b.totals(row) && !b.adds(row) {
			rows = append(rows, row)
		}
	}
	leading := true
	for col := b.left; col <= b.right; col++ {
		k, words, filled, zeros := b.columns[col], 0, 0, true
		k.summed = b.at(b.bottom, col).addsRows() || b.at(b.body, col).addsRows()
		for _, sum := range []*cell{b.at(b.bottom, col), b.at(b.body, col)} {
			if sum.addsRows() {
				rewrite(sum.formula, func(u *span) { k.addends = append(k.addends, u.area) })
			}
		}
		for _, row := range rows {
			if c := b.at(row, col); c.worded() {
				words++
			} else if c.text != "" {
				filled, zeros = filled+1, zeros && c.text == "0"
			}
		}
		k.gaps = zeros || 3*filled < 2*len(rows)
		k.goals = !zeros && filled > 1 && planHead.MatchString(k.leaf)
		switch {
		case serialHead.MatchString(k.leaf):
			k.role = serial
		case words > 0 && unitHead.MatchString(k.leaf):
			k.role = unit
		case 2*(words+filled) > len(rows) && codeHead.MatchString(k.leaf):
			k.role = given
		case 2*words < len(rows) || words == 0 || remarkHead.MatchString(k.leaf):
			leading = leading && (b.hiddenCol[col] || codeHead.MatchString(k.leaf))
		case leading:
			k.units = b.first(label) > 0 && b.holdsUnits(col, rows)
			k.role = label
		default:
			if k.role = given; b.holdsUnits(col, rows) {
				b.unitsAfter = col
			}
		}
	}
}

func (b *block) first(r role) int {
	for col := b.left; col <= b.right; col++ {
		if b.columns[col].role == r {
			return col
		}
	}
	return 0
}

// line holds a table row's labels, unit and outline depth, as read from the columns that describe the rows.
type line struct {
	labels []string
	unit   string
	depth  int // 1 for "I", 2 for "1", 3 for "1.1", more for "a)", "-" and "Trong đó"

	endsInUnit bool // its last label is really its unit
}

func (b *block) line(row int) line {
	l := line{depth: 2}
	if c := b.at(row, b.first(unit)); c.left == c.right { // not a label that is merged across it
		l.unit = c.text
	}
	number := b.at(row, b.first(serial)).text
	for col := b.left; col <= b.right; col++ {
		if c := b.at(row, col); b.columns[col].role == label && !blank(c.text) {
			text, before := oneLine(c.text), len(l.labels)
			number = cmp.Or(numbering.FindString(text), number)
			l.labels = slices.Compact(append(l.labels, numbering.ReplaceAllString(text, "")))
			l.endsInUnit = b.columns[col].units && before > 0 && len(l.labels) > before
		}
	}
	switch number = strings.TrimRight(number, ".) "); {
	case roman.MatchString(number):
		l.depth = 1
	case b.totals(row):
		l.depth = 0
	case number != "" && atoi(number[:1]) > 0 || atoi(number) > 0:
		l.depth += strings.Count(number, ".")
	case len(number) == 1 && number >= "a":
		l.depth = 7
	case number == "+":
		l.depth = 9
	case number != "" || b.first(serial) > 0 || strings.HasPrefix(Plain(strings.Join(l.labels, " ")), "trong do"):
		l.depth = 8
	}
	return l
}

// table builds the block's Table, and decides what its rows stand for, such as hamlets or the entries of a list.
func (b *block) table() *Table {
	t := &Table{Sheet: b.index, First: b.body, Last: b.bottom, NameColumn: b.first(label), Caption: b.caption(), top: b.top, left: b.left, right: b.right, serial: b.first(serial)}
	named := t.NameColumn > 0
	for col := b.left; col <= b.right && t.NameColumn == 0; col++ {
		if k := b.columns[col]; k.role == asked && !b.hiddenCol[col] && !codeHead.MatchString(k.leaf) {
			t.NameColumn = col
		}
	}
	if t.NameColumn == 0 {
		return t
	}
	t.RowsAre = b.columns[t.NameColumn].leaf
	first, last, total := b.body, b.bottom, 0
	for ; last > first && (b.totals(last) || b.adds(last)); last-- {
		total = last
	}
	for ; first < last && (b.totals(first) || b.adds(first)); first++ {
		total = first
	}
	switch forCommune := communeHead.MatchString(t.RowsAre) || t.RowsAre == "don vi"; {
	case first == last && (officeDots.MatchString(b.at(first, t.NameColumn).text) || !named && forCommune):
		t.Shape = OwnRow
	case named:
		return t
	case hamletHead.MatchString(t.RowsAre):
		t.Shape = Hamlets
	case first < last || t.serial > 0:
		t.Shape = List
	default:
		return t
	}
	t.First, t.Last, t.total = first, last, total
	return t
}

// caption is the nearest heading above the table.
func (b *block) caption() string {
	for row := b.top - 1; row > 0 && !b.at(row, b.left).boxed; row-- {
		for _, c := range b.row(row) {
			if c.heading() && !periodLine.MatchString(Plain(c.text)) {
				return oneLine(c.text)
			}
		}
	}
	return ""
}

func (f *Form) addTable(b *block, overwrite bool) {
	if b.readHeadings(); b.body > b.bottom {
		return
	}
	b.assignRoles()
	t, before := b.table(), len(f.inputs)
	if t.Grows() {
		b.evenOut(t)
	}
	var path []line
	var cells, idle []*Input
	for row := t.First; row <= t.Last; row++ {
		l := b.line(row)
		path = append(slices.DeleteFunc(path, func(p line) bool { return p.depth >= l.depth || p.depth == 0 }), l)
		computes := slices.ContainsFunc(b.row(row), func(c *cell) bool { return c.formula != "" })
		group := row < t.Last && b.line(row+1).depth > l.depth && l.unit == "" && !computes && (l.depth == 1 || l.depth > 1 && b.line(row+1).unit != "")
		closed := t.Shape == Fixed && (group || b.adds(row))
		for _, c := range b.row(row) {
			k := b.columns[c.left]
			switch {
			case k == nil || b.hiddenRow[row] || t.Shape == OwnRow && c.left == t.NameColumn:
			case c.formula != "":
				f.sums = append(f.sums, b.input(t, c, path))
				cells = append(cells, f.sums[len(f.sums)-1])
			case b.hiddenCol[c.left] && !(t.Shape == Hamlets && codeHead.MatchString(k.leaf)):
			case closed || c.crossed() || c.shaded && !c.unlocked:
				in := b.input(t, c, path)
				in.headsGroup = group && k.role == asked && c.text == "" && !c.shaded
				idle = append(idle, in)
			case k.role == label && len(l.labels) == 0,
				k.role == asked && (!c.number || c.unlocked || k.gaps || overwrite):
				in := b.input(t, c, path)
				in.goal = k.goals && t.Shape == Fixed && c.number && !c.unlocked && !overwrite
				f.inputs, cells = append(f.inputs, in), append(cells, in)
			default:
				idle = append(idle, b.input(t, c, path))
			}
		}
	}
	if t.Shape == OwnRow {
		f.offices = append(f.offices, t.At(0, t.NameColumn))
	}
	if len(f.inputs) > before {
		f.Tables, f.idle = append(f.Tables, t), append(f.idle, idle...)
		f.numberCells = append(f.numberCells, b.numberCells(t)...)
		f.addRelations(b, cells)
		f.addTypedTotals(b, t, cells)
	}
}

// evenOut replaces a list's blank rows that have fewer cells than the others, such as a last row of dots, by copies of
// a complete row. Otherwise their entries, and those of the rows added after them, would lose columns.
func (b *block) evenOut(t *Table) {
	model := t.First
	for row := t.First; row <= t.Last; row++ {
		if len(b.row(row)) > len(b.row(model)) {
			model = row
		}
	}
	tall := func(c *cell) bool { return c.top != c.bottom }
	for row := t.First; row <= t.Last; row++ {
		own, copied := b.cells[(row-1)*b.cols:row*b.cols], b.cells[(model-1)*b.cols:model*b.cols]
		used := slices.ContainsFunc(own, func(c *cell) bool { return !blank(c.text) && !c.number || c.formula != "" })
		if used || len(b.row(row)) == len(b.row(model)) || slices.ContainsFunc(slices.Concat(own, copied), tall) {
			continue
		}
		for i, c := range copied {
			if own[i] = new(*c); c.left <= i {
				own[i] = own[i-1]
			}
			own[i].top, own[i].bottom, own[i].text, own[i].number = row, row, "", false
			own[i].formula = copiedDown(c.formula, row-model)
		}
		b.copied[row] = model
	}
}

func (b *block) input(t *Table, c *cell, path []line) *Input {
	k, own := b.columns[c.left], path[len(path)-1]
	in := b.newInput(c)
	in.Table, in.Heads, in.Unit = t, k.heads, own.unit
	switch {
	case t.Shape != Fixed:
		in.Preset = "" // an example row
	case len(own.labels) == 0 && b.first(label) > 0:
		in.Labels, in.unnamed = []string{"dòng " + strconv.Itoa(c.top)}, true // for the commune to name
	default:
		in.Section, in.Labels = nameRow(path)
	}
	if *b.nameBytes += namesLength(path, k.heads); *b.nameBytes > b.limits.most(nameQuota) {
		return in // Read refuses the form
	}
	name := strings.Join(own.labels, " ")
	if t.Shape == Fixed && own.depth > 0 && (communeHead.MatchString(t.RowsAre) || communeName.MatchString(name)) {
		in.Commune = name
	}
	amount := c.numeric() || k.summed || c.limit != nil
	namedRate := own.unit == "%" || isRate(Plain(name)) || len(k.heads) > 1 && isRate(Plain(k.heads[len(k.heads)-2]))
	in.summed = slices.ContainsFunc(k.addends, c.overlaps)
	in.behindRate = !averageName.MatchString(strings.ToLower(strings.Join(last(k.heads), ""))) &&
		(Plain(own.unit) == "%" || averageName.MatchString(strings.ToLower(name))) && b.holdsCounts(c)
	switch {
	case in.Kind != Number:
	case k.role == label, t.Grows() && c.left == t.NameColumn, !k.summed && remarkHead.MatchString(k.leaf), !amount && textHead.MatchString(k.leaf):
		in.Kind = Text
	case !k.summed && isRate(k.leaf), !k.summed && namedRate && !b.holdsCounts(c):
		in.Kind = Rate
	case !amount && (wordsHead.MatchString(k.leaf) || own.unit == "" && wordsLabel.MatchString(Plain(name))):
		in.Kind = Text
	case !k.summed && (digitsLabel.MatchString(Plain(name)) || digitsLabel.MatchString(k.leaf)):
		in.Kind = Text
	case t.Shape == List && !amount && !amountHead.MatchString(Plain(strings.Join(k.heads, " "))):
		in.Kind, in.textByDefault = Text, true
	}
	in.known = &b.known
	in.refineType(c)
	in.setUnitApart(path)
	b.takeUnitAfter(in)
	b.proposeByUnit(in)
	in.known = nil
	return in
}

// namesLength returns the bytes of the words that are read to understand one input.
func namesLength(path []line, heads []string) (n int) {
	for _, head := range heads {
		n += len(head)
	}
	for _, l := range path {
		for _, label := range l.labels {
			n += len(label)
		}
	}
	return n
}

// nameRow returns a table row's section heading and labels. path holds the rows that it is nested in, then the row.
func nameRow(path []line) (section string, labels []string) {
	for i, l := range path {
		if l.depth == 1 && i < len(path)-1 {
			section = strings.Join(l.labels, ", ")
		} else {
			labels = append(labels, l.labels...)
		}
	}
	return section, labels
}

var (
	communeName = lazyregexp.New(`^(UBND |Đảng (?:ủy|uỷ) |(?:Ủy ban )?MTTQ )?([Xx]ã|[Pp]hường|[Đđ]ặc khu) \p{Lu}`)
	classOfLoss = lazyregexp.New(`\d ?%$`) // "trên 70%" names a class, and its cells are counts
)

func isRate(words string) bool { return rateHead.MatchString(classOfLoss.ReplaceAllString(words, "")) }

// newInput returns the Input for a cell, with the kind that its number format and data validation suggest.
func (s *sheet) newInput(c *cell) *Input {
	in := &Input{Ref: s.ref(c), Kind: Number, Choices: c.choices, Hidden: s.hiddenCol[c.left], formatted: c.numeric(), percent: c.percent()}
	in.whole = c.limit != nil && c.limit.whole
	if c.worded() {
		in.Preset = oneLine(c.text)
	}
	switch {
	case len(c.choices) > 0 || c.takes == Text:
		in.Kind = Text
	case c.dated() || c.takes == Moment:
		in.Kind = Moment
	case c.percent():
		in.Kind = Rate
	}
	return in
}
