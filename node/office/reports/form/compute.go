package form

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file computes formulas as LibreOffice does. The workbook library's own calculator differs from it on empty
// cells, texts and rounding. Whatever isn't certain to come out the same is left to the spreadsheet.
//
// A value is nil (an empty cell), a float64, a string, a bool or a failure.

type failure int

const (
	errorValue failure = iota // such as #DIV/0!, which IFERROR catches
	uncertain                 // only the spreadsheet knows
)

// arity has the functions that are computed, with their least and greatest number of arguments.
var arity = map[string][2]int{
	"SUM": {1, 255}, "SUBTOTAL": {2, 255}, "COUNT": {1, 255}, "COUNTA": {1, 255}, "COUNTBLANK": {1, 1},
	"AVERAGE": {1, 255}, "MIN": {1, 255}, "MAX": {1, 255}, "AND": {1, 255}, "OR": {1, 255}, "SUMPRODUCT": {1, 255},
	"COUNTIF": {2, 2}, "COUNTIFS": {2, 254}, "SUMIF": {2, 3}, "SUMIFS": {3, 255},
	"IF": {2, 3}, "IFERROR": {2, 2}, "ISERROR": {1, 1}, "ISNUMBER": {1, 1}, "ISBLANK": {1, 1}, "NOT": {1, 1},
	"ABS": {1, 1}, "INT": {1, 1}, "ROUND": {1, 2}, "ROUNDUP": {1, 2}, "ROUNDDOWN": {1, 2},
	"TRUE": {0, 0}, "FALSE": {0, 0}, "ROW": {0, 1}, "UPPER": {1, 1}, "N": {1, 1}, "TRIM": {1, 1}, "VALUE": {1, 1},
	"VLOOKUP": {3, 4}, "MATCH": {2, 3}, "INDEX": {2, 3}, "DATE": {3, 3}, "DAY": {1, 1}, "MONTH": {1, 1}, "YEAR": {1, 1},
}

// Limits to the work on one book. What lies beyond them is left to the spreadsheet.
const (
	maxSteps = 50 * maxCells // cells that are read, and parts of formulas that are computed
	maxDepth = 10_000        // parts of formulas that wait for one another
)

// calculator computes the formulas of a book, each once.
type calculator struct {
	*Book
	results map[Ref]any
	rows    [][]Ref // for each sheet, the template's row behind each row of the book
	room    int     // how many more steps may be taken
	depth   int
}

func newCalculator(b *Book) *calculator {
	c := &calculator{Book: b, results: map[Ref]any{}, room: maxSteps}
	for _, s := range b.form.sheets {
		rows := []Ref{{}}
		for row := 1; row <= s.rows; row++ {
			for extra := range b.rowOf(s.index, row+1) - b.rowOf(s.index, row) {
				rows = append(rows, Ref{Sheet: s.index, Row: row, Extra: extra})
			}
		}
		c.rows = append(c.rows, rows)
	}
	return c
}

// expression returns a cell's parsed formula, or nil if it is left to the spreadsheet.
func (c *calculator) expression(r Ref) *expression {
	if a := c.form.cell(r).array; a.bottom > a.top || a.right > a.left {
		return nil
	}
	formula := c.formulas[r]
	if _, known := c.parsed[formula]; !known {
		c.parsed[formula] = parse(formula)
	}
	return c.parsed[formula]
}

func (c *calculator) valueAt(r Ref) any {
	if _, computed := c.formulas[r]; !computed {
		return c.stored(r)
	}
	if _, known := c.results[r]; !known {
		c.results[r] = uncertain // which is what a circle of formulas gets
		if c.room <= 0 {
			return uncertain
		}
		if e := c.expression(r); e != nil {
			c.results[r] = cmp.Or(c.value(e, r), any(0.0))
		}
		if c.isTotal && c.results[r] == errorValue { // Bytes guards the formula, so that others get an empty text
			c.broken[r], c.results[r] = true, ""
		}
	}
	return c.results[r]
}

// cells returns the cells of reference u in the formula at at, row by row. Those beyond the sheet's end have the row 0.
// ok is false if u is invalid or exceeds the limit on work.
func (c *calculator) cells(u span, at Ref) (all []Ref, ok bool) {
	sheet := at.Sheet
	if u.sheet != "" {
		sheet = c.form.sheetNamed(u.sheet)
	}
	if sheet < 0 || u.top < 1 || u.bottom < u.top || u.right < u.left || u.bottom > 1<<20 {
		return nil, false
	}
	size := (u.bottom - u.top + 1) * (u.right - u.left + 1)
	if size > c.room {
		return nil, false
	}
	c.room -= size
	for row := u.top; row <= u.bottom; row++ {
		r := Ref{Sheet: sheet}
		if row < len(c.rows[sheet]) {
			r = c.rows[sheet][row]
		}
		for r.Col = u.left; r.Col <= u.right; r.Col++ {
			all = append(all, r)
		}
	}
	return all, true
}

// list evaluates an argument of the formula at at: to all values of a range, or else to a single value.
func (c *calculator) list(e *expression, at Ref) (values []any, isRange bool) {
	u, isRange := e.value.(span)
	if !isRange {
		return []any{c.value(e, at)}, false
	}
	cells, ok := c.cells(u, at)
	if !ok {
		return []any{uncertain}, true
	}
	for _, r := range cells {
		values = append(values, c.valueAt(r))
	}
	return values, true
}

func (c *calculator) value(e *expression, at Ref) any {
	c.depth, c.room = c.depth+1, c.room-1
	defer func() { c.depth-- }()
	switch _, isReference := e.value.(span); {
	case c.depth > maxDepth:
		return uncertain
	case isReference:
		if values, _ := c.list(e, at); len(values) == 1 {
			return values[0]
		}
		return uncertain
	case e.op == "":
		return e.value
	}
	switch e.op {
	case "TRUE", "FALSE":
		return e.op == "TRUE"
	case "ROW":
		if len(e.args) == 0 {
			return float64(c.rowOf(at.Sheet, at.Row) + at.Extra)
		}
		if u, ok := e.args[0].value.(span); ok && !u.ranged {
			return float64(u.top)
		}
		return uncertain
	case "IF", "IFERROR":
		return c.choose(e, at)
	case "SUM", "SUBTOTAL", "COUNT", "COUNTA", "COUNTBLANK", "AVERAGE", "MIN", "MAX", "AND", "OR":
		return c.aggregate(e, at)
	case "COUNTIF", "COUNTIFS", "SUMIF", "SUMIFS":
		return c.conditional(e, at)
	case "SUMPRODUCT":
		return c.sumProduct(e, at)
	case "VLOOKUP", "MATCH", "INDEX":
		return c.lookUp(e, at)
	case "DATE":
		return serialDay(c.value(e.args[0], at), c.value(e.args[1], at), c.value(e.args[2], at))
	}
	x, y := c.value(e.args[0], at), any(nil)
	if len(e.args) > 1 {
		y = c.value(e.args[1], at)
	}
	return apply(e.op, x, y)
}

func (c *calculator) choose(e *expression, at Ref) any {
	first := c.value(e.args[0], at)
	if e.op == "IFERROR" {
		if first == errorValue {
			return c.value(e.args[1], at)
		}
		return first
	}
	switch condition := numberOf(first); {
	case worst(condition) != nil:
		return condition
	case condition != 0.0:
		return c.value(e.args[1], at)
	case len(e.args) == 3:
		return c.value(e.args[2], at)
	}
	return false
}

// worst returns the failure that a formula inherits from its arguments: uncertain before errorValue, or nil if none.
func worst(values ...any) any {
	for _, f := range []any{uncertain, errorValue} {
		if slices.Contains(values, f) {
			return f
		}
	}
	return nil
}

// numberOf converts a value for arithmetic. How a text with digits is read depends on the spreadsheet's settings.
func numberOf(v any) any {
	switch v := v.(type) {
	case nil:
		return 0.0
	case bool:
		if v {
			return 1.0
		}
		return 0.0
	case string:
		if strings.ContainsAny(v, "0123456789") {
			return uncertain
		}
		return errorValue
	}
	return v
}

// significant rounds to the 15 digits within which a spreadsheet takes two numbers for equal.
func significant(n float64) float64 {
	n, _ = strconv.ParseFloat(strconv.FormatFloat(n, 'e', 14, 64), 64)
	return n
}

func add(a, b float64) float64 {
	if significant(a) == -significant(b) {
		return 0
	}
	return a + b
}

// apply computes an operator or a function of one or two single values.
func apply(op string, x, y any) any {
	_, isNumber := x.(float64)
	text, isText := x.(string)
	switch _, isBool := x.(bool); {
	case worst(x, y) == uncertain:
		return uncertain
	case op == "ISERROR":
		return x == errorValue
	case op == "ISNUMBER":
		return isNumber || isBool
	case op == "ISBLANK":
		return x == nil
	case worst(x, y) != nil:
		return errorValue
	case op == "N" && isText:
		return 0.0
	case op == "UPPER" && isText:
		return strings.ToUpper(text)
	case op == "TRIM" && isText:
		return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r == ' ' }), " ")
	case op == "VALUE" && plainDigits.MatchString(text):
		return float64(atoi(text))
	case op == "VALUE" && !isNumber && !isText:
		return uncertain
	case op == "&" || op == "UPPER" || op == "TRIM":
		return joined(x, y)
	case strings.ContainsAny(op, "=<>"):
		return compare(op, x, y)
	}
	x, y = numberOf(x), numberOf(y)
	if f := worst(x, y); f != nil {
		return f
	}
	result := arithmetic(op, x.(float64), y.(float64))
	if n, is := result.(float64); is && (math.IsInf(n, 0) || math.IsNaN(n)) {
		return errorValue
	}
	return result
}

var plainDigits = lazyregexp.New(`^\d{1,9}$`)

// joined concatenates values, as the operator & does. How a fraction is written depends on the spreadsheet's language.
func joined(values ...any) any {
	var out string
	for _, v := range values {
		if n, is := v.(float64); is && n == math.Trunc(n) && math.Abs(n) < 1e15 {
			v = strconv.FormatInt(int64(n), 10)
		}
		text, is := v.(string)
		if out += text; !is && v != nil || len(out) > 4*MaxText {
			return uncertain
		}
	}
	return out
}

func arithmetic(op string, a, b float64) any {
	if strings.HasPrefix(op, "ROUND") && math.Abs(b) > 15 {
		return uncertain
	}
	scale := math.Pow10(int(b))
	switch op {
	case "+":
		return add(a, b)
	case "-":
		return add(a, -b)
	case "*":
		return a * b
	case "/":
		return a / b
	case "^":
		if a <= 0 && (b <= 0 || b != math.Trunc(b)) {
			return uncertain
		}
		return math.Pow(a, b)
	case "ABS":
		return math.Abs(a)
	case "INT":
		return math.Floor(significant(a))
	case "ROUND":
		return math.Round(significant(a*scale)) / scale
	case "ROUNDDOWN":
		return math.Trunc(significant(a*scale)) / scale
	case "ROUNDUP":
		return math.Copysign(math.Ceil(significant(math.Abs(a)*scale)), a) / scale
	case "DAY", "MONTH", "YEAR":
		return partOfDay(op, a)
	case "NOT":
		return a == 0
	}
	return a // N and VALUE
}

// compare evaluates a comparison operator. Numbers sort before texts, and an empty cell equals both 0 and "".
func compare(op string, x, y any) any {
	a, aIsText := x.(string)
	b, bIsText := y.(string)
	var order int
	switch {
	case !aIsText && !bIsText:
		order = cmp.Compare(significant(numberOf(x).(float64)), significant(numberOf(y).(float64)))
	case !aIsText && x != nil:
		order = -1
	case !bIsText && y != nil:
		order = 1
	case strings.EqualFold(a, b):
	case op == "=" || op == "<>" || a == "" || b == "":
		order = cmp.Compare(a, b)
	default:
		return uncertain // the alphabet's order depends on the language
	}
	return strings.Contains(op, []string{"<", "=", ">"}[order+1])
}

func (c *calculator) aggregate(e *expression, at Ref) any {
	args := e.args
	if e.op == "SUBTOTAL" {
		if args[0].value != 9.0 {
			return uncertain
		}
		args = args[1:]
	}
	var all []any
	for _, arg := range args {
		values, isRange := c.arrayOrList(arg, at)
		if _, isText := values[0].(string); !isRange && (isText || values[0] == nil) {
			return uncertain
		}
		if u, ok := arg.value.(span); e.op == "SUBTOTAL" && ok {
			cells, _ := c.cells(u, at)
			for i, r := range cells[:min(len(cells), len(values))] {
				if strings.Contains(strings.ToUpper(c.formulas[r]), "SUBTOTAL(") {
					values[i] = nil
				}
			}
		}
		all = append(all, values...)
	}
	return summarise(e.op, all)
}

// summarise computes an aggregate function such as SUM. Texts and empty cells don't count as numbers.
func summarise(op string, values []any) any {
	var numbers []float64
	sum, empty, blank := 0.0, 0, 0
	for _, v := range values {
		switch v.(type) {
		case nil:
			empty++
		case float64, bool:
			n := numberOf(v).(float64)
			numbers, sum = append(numbers, n), add(sum, n)
		}
		if v == nil || v == "" {
			blank++
		}
	}
	switch failed := worst(values...); {
	case failed == uncertain:
		return failed
	case op == "COUNT":
		return float64(len(numbers))
	case op == "COUNTA":
		return float64(len(values) - empty)
	case op == "COUNTBLANK":
		return float64(blank)
	case failed != nil, len(numbers) == 0 && (op == "AVERAGE" || op == "AND" || op == "OR"):
		return errorValue
	case len(numbers) == 0:
		return 0.0
	case op == "AVERAGE":
		return sum / float64(len(numbers))
	case op == "MIN":
		return slices.Min(numbers)
	case op == "MAX":
		return slices.Max(numbers)
	case op == "AND":
		return !slices.Contains(numbers, 0)
	case op == "OR":
		return slices.Min(numbers) != 0 || slices.Max(numbers) != 0
	}
	return sum
}

// conditional computes COUNTIF, SUMIF and their plurals.
func (c *calculator) conditional(e *expression, at Ref) any {
	pairs, added := e.args, e.args[0]
	switch {
	case e.op == "SUMIFS":
		pairs = pairs[1:]
	case e.op == "SUMIF":
		pairs, added = pairs[:2], pairs[len(pairs)/3*2]
	}
	values, _ := c.list(added, at)
	if len(pairs)%2 == 1 || worst(values...) != nil {
		return uncertain
	}
	if strings.HasPrefix(e.op, "COUNT") {
		values = slices.Repeat([]any{1.0}, len(values))
	}
	for pair := range slices.Chunk(pairs, 2) {
		tested, isRange := c.list(pair[0], at)
		if !isRange || len(tested) != len(values) {
			return uncertain
		}
		criterion := c.value(pair[1], at)
		for i, v := range tested {
			if met := meets(v, criterion); met == uncertain {
				return met
			} else if met == false {
				values[i] = nil
			}
		}
	}
	return summarise("SUM", values)
}

var criterionText = lazyregexp.New(`^(<>|<=|>=|<|>|=)?(?:(-?\d+)|([^\d*?~]*))$`)

// meets reports whether a value meets a criterion such as "Có" or ">0". Wildcards are left to the spreadsheet.
func meets(v, criterion any) any {
	text, _ := joined(criterion).(string)
	m := criterionText.FindStringSubmatch(text)
	if _, isBool := v.(bool); m == nil || text == "" || worst(v) != nil || isBool {
		return uncertain
	}
	op := cmp.Or(m[1], "=")
	switch _, isNumber := v.(float64); {
	case m[2] != "" && isNumber:
		return compare(op, v, float64(atoi(m[2])))
	case m[2] != "" && numberOf(v) != uncertain:
		return op == "<>"
	case m[2] != "" || op != "=" && op != "<>" || m[3] == "" && v == "":
		return uncertain
	}
	return compare(op, v, m[3])
}

func (c *calculator) sumProduct(e *expression, at Ref) any {
	var products []any
	for i, arg := range e.args {
		values, isRange := c.list(arg, at)
		if i == 0 {
			products = slices.Repeat([]any{1.0}, len(values))
		}
		if !isRange || len(values) != len(products) {
			return uncertain
		}
		for k, v := range values {
			products[k] = apply("*", products[k], apply("N", v, nil))
		}
	}
	return summarise("SUM", products)
}
