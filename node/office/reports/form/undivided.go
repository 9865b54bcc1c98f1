package form

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file puts records that fit no cell into the formulas that add up all the cells in which they could be. So a
// total of the channels is right although nobody knows some dossiers' channel, and no cell by channel has a guess.

// Undivided is a number of records, each of which belongs in one of some cells, and nobody knows in which.
type Undivided struct {
	Cells   []Ref
	Count   int64
	Inexact bool // there may be more of them
}

// maxUndividedCells is how many cells fit into the bits of a [reading].
const maxUndividedCells = 16

// reading is what a formula has read of the undivided records' cells.
type reading struct {
	added, subtracted map[int]uint // by the index of an Undivided, a bit for each of its cells, unless it has them all
	included          int64        // how many undivided records a sum includes
	isSum             bool
	isDerived         bool // it reads some of the cells otherwise than by adding or subtracting them
}

// undivider completes the formulas of a book.
type undivider struct {
	*calculator
	all    []Undivided
	places map[Ref]map[int]uint // as in a reading
	read   map[Ref]*reading
}

// AddUndivided adds some records to each formula that adds up all their cells, and subtracts them likewise. If their
// number is inexact, such a formula is marked as incomplete. So is a ratio that reads only some of the cells.
func (b *Book) AddUndivided(all []Undivided) {
	u := undivider{newCalculator(b), sumUndivided(all), map[Ref]map[int]uint{}, map[Ref]*reading{}}
	for i, records := range u.all {
		for bit, r := range records.Cells {
			if u.places[r] == nil {
				u.places[r] = map[int]uint{}
			}
			u.places[r][i] = 1 << bit
		}
	}
	if len(u.places) == 0 {
		return
	}
	b.undivided, b.leastGaps = map[Ref]int64{}, map[Ref]gap{}
	for _, r := range slices.SortedFunc(maps.Keys(b.formulas), Ref.compare) {
		u.complete(r)
	}
	b.compute()
}

// sumUndivided adds up those that have the same cells, and leaves out the empty ones.
func sumUndivided(all []Undivided) (sums []Undivided) {
	found := map[string]int{}
	for _, one := range all {
		key := fmt.Sprint(one.Cells)
		if i, ok := found[key]; ok {
			sums[i].Count, sums[i].Inexact = sums[i].Count+one.Count, sums[i].Inexact || one.Inexact
		} else if (one.Count > 0 || one.Inexact) && len(one.Cells) <= maxUndividedCells {
			found[key], sums = len(sums), append(sums, one)
		}
	}
	return sums
}

// complete extends a cell's formula, after those that it reads.
func (u undivider) complete(r Ref) *reading {
	if _, isFormula := u.formulas[r]; !isFormula {
		return &reading{added: u.places[r]}
	}
	if u.read[r] != nil {
		return u.read[r]
	}
	u.read[r] = &reading{} // which is what a circle of formulas gets
	got := &reading{added: map[int]uint{}, subtracted: map[int]uint{}, isSum: true}
	if e := u.expression(r); e != nil {
		u.readTerm(got, e, r, +1)
	}
	if n := u.takeWhole(got.added, r, atLeast); n > 0 {
		u.formulas[r], got.included = u.formulas[r]+undividedTerm('+', n), got.included+n
	}
	if n := u.takeWhole(got.subtracted, r, eitherWay); n > 0 {
		u.formulas[r] += undividedTerm('-', n)
	}
	if _, isNumber := u.shown[r].(float64); got.isDerived && (isNumber || u.hidesSum(r)) {
		u.leastGaps[r] = eitherWay
	}
	if !got.isSum {
		got.included = 0
	}
	u.undivided[r], u.read[r] = got.included, got
	return got
}

// undividedTerm ends a formula with a number of records. The label counts as 0. It tells the term from a template's own
// numbers when a filled report serves as the next template.
func undividedTerm(sign rune, n int64) string { return fmt.Sprintf(`%c%d+N("chưa rõ")`, sign, n) }

var undividedTerms = lazyregexp.New(`[+-]\d+\+N\("chưa rõ"\)`)

// hidesSum reports whether a formula is blank in place of a number from the cells, as IF(B2+C2=0,"",B2+C2) can be.
func (u undivider) hidesSum(r Ref) bool {
	e, branches := u.expression(r), &reading{}
	if u.shown[r] != "" || e.op != "IF" {
		return false
	}
	for _, branch := range e.args[1:] {
		u.readTerm(branches, branch, r, 0)
	}
	return branches.isDerived
}

// takeWhole removes the records of which a formula has read all cells, and returns their number. If that is inexact,
// the formula gets a gap.
func (u undivider) takeWhole(read map[int]uint, formula Ref, g gap) (n int64) {
	for i, cells := range read {
		if cells != 1<<len(u.all[i].Cells)-1 {
			continue
		}
		delete(read, i)
		if n += u.all[i].Count; u.all[i].Inexact {
			u.leastGaps[formula] = max(u.leastGaps[formula], g)
		}
	}
	return n
}

// readTerm notes the cells in a part of the formula at at. Its sign is 0 if it is neither added nor subtracted.
func (u undivider) readTerm(got *reading, e *expression, at Ref, sign int) {
	u.depth++
	defer func() { u.depth-- }()
	if u.depth > maxDepth {
		return
	}
	got.isSum = got.isSum && sign > 0
	if area, isReference := e.value.(span); isReference {
		cells, _ := u.cells(area, at) // A formula that exceeds the limits isn't computed either.
		for _, r := range cells {
			got.take(u.complete(r), sign)
		}
	}
	for i, arg := range e.args {
		switch {
		case e.op == "-" && i > 0:
			u.readTerm(got, arg, at, -sign)
		case slices.Contains([]string{"+", "-", "SUM", "N"}, e.op), e.op == "SUBTOTAL" && onlyAdds(u.formulas[at]):
			u.readTerm(got, arg, at, sign)
		default:
			u.readTerm(got, arg, at, 0)
		}
	}
}

func (got *reading) take(cell *reading, sign int) {
	if sign == 0 {
		got.isDerived = got.isDerived || len(cell.added)+len(cell.subtracted) > 0
		return
	}
	same, opposite := got.added, got.subtracted
	if sign < 0 {
		same, opposite = opposite, same
	}
	for i, cells := range cell.added {
		same[i] |= cells
	}
	for i, cells := range cell.subtracted {
		opposite[i] |= cells
	}
	got.included += cell.included
}

// undividedOf returns the parts' undivided records, in the cells that these have in the total.
func (a *adder) undividedOf() (all []Undivided) {
	for i := range a.parts {
		for _, office := range a.parts[i].forms() {
			for _, records := range office.Undivided {
				records.Cells = slices.Clone(records.Cells)
				for j, r := range records.Cells {
					if t := a.form.stackAt(r); t != nil {
						records.Cells[j] = t.At(i, r.Col)
					}
				}
				all = append(all, records)
			}
		}
	}
	return all
}

// UndividedIn returns how many records a sum includes that are in none of the cells which it adds up.
func (b *Book) UndividedIn(r Ref) int64 { return b.undivided[r] }

const undividedMark = " (chưa rõ: "

// formatUndivided makes each such sum show them beside its number.
func (b *Book) formatUndivided() {
	for r, n := range b.undivided {
		if n == 0 {
			continue
		}
		format, _, _ := strings.Cut(cmp.Or(b.form.cell(r).format, "General"), ";")
		if b.isMarked(r) {
			format, _, _ = strings.Cut(*b.gaps[r].format(format), ";")
		}
		format = fmt.Sprintf(`%s"%s%d)"`, format, undividedMark, n)
		b.restyle(r, func(s *excelize.Style) {
			s.CustomNumFmt, s.DecimalPlaces, s.Alignment.ShrinkToFit, s.Alignment.WrapText = &format, nil, true, false
		})
	}
}
