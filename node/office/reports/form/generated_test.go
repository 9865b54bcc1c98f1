package form

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
)

// A generated form has an allowance in B1 and a table from row 3 on. Its columns C and D are counts, E is a price, F to
// I are random amounts, J is a share of two amounts, and K is a multiple of the price. Its last row has the sums.
const firstCount, priceColumn, firstAmount, shareColumn, unaddedColumn = 3, 5, 6, 10, 11

var (
	allowanceCell = Ref{Row: 1, Col: 2}
	addedColumns  = []int{3, 4, 6, 7, 8, 9}
)

// term is a part of a formula, with the same in Go. A row has its numbers by column, and the allowance at 0.
type term struct {
	formula string
	value   func(row []float64) float64
}

// randomAmount returns an amount that follows from the columns before a column.
func randomAmount(random *rand.Rand, column, depth int) term {
	if depth == 0 {
		col := addedColumns[random.IntN(slices.Index(addedColumns, column))]
		return term{columnName(col) + "#", func(row []float64) float64 { return row[col] }}
	}
	type numbers struct{ x, y, count, price, allowance float64 }
	operations := []struct {
		formula string
		value   func(numbers) float64
	}{
		{"(x+y)", func(n numbers) float64 { return n.x + n.y }},
		{"(x-y)", func(n numbers) float64 { return n.x - n.y }},
		{"SUM(x,y,5)", func(n numbers) float64 { return n.x + n.y + 5 }},
		{"x*C#", func(n numbers) float64 { return n.x * n.count }},
		{"E#*x", func(n numbers) float64 { return n.price * n.x }},
		{"x*$B$1", func(n numbers) float64 { return n.x * n.allowance }},
		{"x/8", func(n numbers) float64 { return n.x / 8 }},
		{"x*E#/4", func(n numbers) float64 { return n.x * n.price / 4 }},
		{"ROUND(x/4,0)", func(n numbers) float64 { return math.Round(n.x / 4) }},
		{"ABS(x-y)", func(n numbers) float64 { return math.Abs(n.x - n.y) }},
		{"MIN(x,12)", func(n numbers) float64 { return min(n.x, 12) }},
		{"IF(x>y,x-y,0)", func(n numbers) float64 { return max(n.x-n.y, 0) }},
		{"AVERAGE(x,y)", func(n numbers) float64 { return (n.x + n.y) / 2 }},
	}
	op := operations[random.IntN(len(operations))]
	x, y := randomAmount(random, column, depth-1), randomAmount(random, column, 0)
	return term{strings.NewReplacer("x", x.formula, "y", y.formula).Replace(op.formula), func(row []float64) float64 {
		return op.value(numbers{x.value(row), y.value(row), row[firstCount], row[priceColumn], row[0]})
	}}
}

// generated is a random form with answers.
type generated struct {
	*Form
	sketch    string
	numerator int // the column of which J is a share of C
	parts     []Part
	truth     [][][]float64 // by commune, row and column
}

func generate(seed uint64) *generated {
	random, shape := rand.New(rand.NewPCG(seed, 0)), Shape(seed%4)
	g := &generated{numerator: addedColumns[random.IntN(len(addedColumns))]}
	var amounts []term
	cells, sums, names := "|{0}|{0}|{0}", "", map[Shape][]string{
		Fixed: {"Loại", "Lúa", "Ngô"}, Hamlets: {"Thôn", "", ""}, List: {"Công trình", "", ""}, OwnRow: {"Tên xã", ""},
	}[shape]
	for col := firstCount; col < shareColumn; col++ {
		if sums += "|"; col != priceColumn {
			sums += fmt.Sprintf("=SUM(%s:%s)", address(4, col), address(2+len(names), col))
		}
		if col >= firstAmount {
			amounts = append(amounts, randomAmount(random, col, 1+random.IntN(2)))
			cells += "|=" + amounts[len(amounts)-1].formula
		}
	}
	share := fmt.Sprintf("|=IF(C#=0,0,%s#/C#*100)", columnName(g.numerator))
	g.sketch = "Đơn giá chung:|{0}\n\n!TT|" + names[0] + "|Giáp|Ất|Đơn giá|Bính|Đinh|Mậu|Kỷ|Canh|Nhâm\n"
	for i, name := range names[1:] {
		g.sketch += fmt.Sprintf("|%d|%s%s%s|=E#*12\n", i+1, name, cells, share)
	}
	g.sketch += "||Tổng cộng" + sums + share + "|=SUM(K4:K4)"
	g.Form = must(Read(drawn(g.sketch), nil))
	for commune := range 3 + random.IntN(2) {
		g.answer(random, fmt.Sprint("Xã ", commune), amounts)
	}
	return g
}

func (g *generated) answer(random *rand.Rand, commune string, amounts []term) {
	t, allowance := g.Tables[0], 1+random.IntN(9)
	v, rows := Values{allowanceCell: strconv.Itoa(allowance)}, make([][]float64, t.Last-t.First+1)
	if t.Grows() {
		rows = make([][]float64, len(rows)+random.IntN(3))
	}
	for i := range rows {
		rows[i] = []float64{float64(allowance), 0, 0}
		for col := firstCount; col <= priceColumn; col++ {
			n := 1 + random.IntN(20)
			rows[i], v[t.At(i, col)] = append(rows[i], float64(n)), strconv.Itoa(n)
		}
		for _, amount := range amounts {
			rows[i] = append(rows[i], amount.value(rows[i]))
		}
	}
	if t.Shape == Fixed { // Its last row is that of the sums.
		maps.DeleteFunc(v, func(r Ref, _ string) bool { return r.Row == t.Last })
		rows = rows[:len(rows)-1]
	}
	g.parts, g.truth = append(g.parts, Part{Commune: commune, At: day, Values: v}), append(g.truth, rows)
}

// want returns the true numbers of a total. Each of the groups is the number of communes that make one part of it.
func (g *generated) want(groups ...int) map[Ref]float64 {
	t, want, commune, listed := g.Tables[0], map[Ref]float64{}, 0, 0
	for part, size := range groups {
		for _, rows := range g.truth[commune : commune+size] {
			for i, row := range rows {
				place := map[Shape]int{Fixed: i, Hamlets: part, OwnRow: part, List: listed}[t.Shape]
				for _, col := range addedColumns {
					want[t.At(place, col)] += row[col]
					want[Ref{Row: max(t.total, t.Last), Col: col}] += row[col]
				}
				listed++
			}
		}
		commune += size
	}
	for r, count := range maps.Clone(want) {
		if r.Col == firstCount {
			want[Ref{0, r.Row, shareColumn, r.Extra}] = 100 * want[Ref{0, r.Row, g.numerator, r.Extra}] / count
		}
	}
	return want
}

// near allows for the six decimals with which a province sends its sums.
func near(got, want float64) bool { return math.Abs(got-want) <= 1e-4+1e-12*math.Abs(want) }

// compare checks the totals of the province, of merged communes and of the centre. If all answers are complete, every
// number must be right. Otherwise it may instead be marked, and ≥ must be true.
func (g *generated) compare(t *testing.T, parts []Part, allKnown bool) {
	test := func(what string, b *Book, groups ...int) {
		for r, want := range g.want(groups...) {
			got, isNumber := b.shown[r].(float64)
			mark := b.gaps[r]
			if !(mark == complete && isNumber && near(got, want)) &&
				(allKnown || mark == complete || mark == atLeast && got != 0 && got > want && !near(got, want)) {
				t.Fatalf("%s has %q in %s, want %v\n%s", what, b.Text(r), r, want, g.sketch)
			}
		}
		unadded := Ref{Row: max(g.Tables[0].total, g.Tables[0].Last), Col: unaddedColumn}
		explained := slices.ContainsFunc(b.WithoutTotal(), func(f Finding) bool { return f.Ref == unadded })
		if b.Text(unadded) != "" || !explained {
			t.Fatalf("%s has %q for a sum of prices, or doesn't say why not", what, b.Text(unadded))
		}
	}
	test("the province", must(g.Total(day, parts, nil)), slices.Repeat([]int{1}, len(parts))...)
	merged := []Part{g.Merge("Xã Mới", parts[:2]), g.Merge("Xã Khác", parts[2:])}
	test("the province after a merger", must(g.Total(day, merged, nil)), 2, len(parts)-2)
	if !g.Tables[0].Grows() {
		provinces := []Part{{Commune: "A", Values: g.Sums(merged[:1])}, {Commune: "B", Values: g.Sums(parts[2:])}}
		test("the centre", must(g.NationalTotal("", day, provinces, nil)), 2, len(parts)-2)
	}
}

func TestGeneratedTotalsAreRightOrMarked(t *testing.T) {
	for seed := range uint64(testsize.Of(60)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			g := generate(seed)
			if got := g.Tables[0].Shape; got != Shape(seed%4) {
				t.Fatalf("the table has the shape %d", got)
			}
			g.compare(t, g.parts, true)
			g.parts[0].Values[Ref{Row: 4, Col: firstCount + int(seed%3)}] = "Đang thống kê"
			g.compare(t, g.parts, false)
		})
	}
}
