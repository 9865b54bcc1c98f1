// Package formula compiles the expressions in a figure's definition: filters on a record's fields, and arithmetic on
// computed figures.
//
// The syntax is a subset of Go's expressions, parsed by go/parser. Types are checked at compile time and there are no
// loops, so evaluation can neither fail nor take long. A comparison with a missing value is false. Numbers carry lower
// and upper bounds through the arithmetic.
package formula

import (
	"cmp"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"strconv"
)

// Type is the kind of value that a formula gives, as error messages name it.
type Type string

// The types of value that a formula can have.
const (
	Number    Type = "a number"
	Moment    Type = "a date"
	Text      Type = "a text"
	Condition Type = "a condition"
)

// Name describes a variable that a formula may use: where its value is found, its type, and which texts it allows.
type Name struct {
	Slot int // its place among the values that the formula is evaluated on
	Type Type
	// Takes reports whether a text is a possible value. Nil accepts any.
	Takes func(string) bool
}

// Names looks up a variable that a formula uses, or returns an error that explains why it can't be used.
type Names func(string) (Name, error)

// Formula evaluates an expression on the values of its names.
type Formula func(slots []Value) Value

// MaxLength is the longest formula, in bytes.
const MaxLength = 2000

// Compile parses and type-checks a formula, whose result must have the type want.
func Compile(source string, want Type, names Names) (Formula, error) {
	if len(source) > MaxLength {
		return nil, fmt.Errorf("the formula is longer than %d bytes; split it into several figures", MaxLength)
	}
	tree, err := parser.ParseExpr(source)
	if err != nil {
		return nil, fmt.Errorf("the formula can't be read at %w", err)
	}
	t, err := names.compile(tree)
	if err == nil && t.kind != want {
		err = fmt.Errorf("the formula gives %s, but %s is needed here", t.kind, want)
	}
	return t.eval, err
}

type term struct {
	kind    Type
	eval    Formula
	literal *string // set for a quoted text
	takes   func(string) bool
}

func constant(kind Type, v Value) term {
	return term{kind: kind, eval: func([]Value) Value { return v }}
}

func (names Names) compile(e ast.Expr) (term, error) {
	switch e := e.(type) {
	case *ast.ParenExpr:
		return names.compile(e.X)
	case *ast.BasicLit:
		return literal(e)
	case *ast.Ident:
		return names.lookUp(e.Name)
	case *ast.SelectorExpr:
		if of, ok := e.X.(*ast.Ident); ok {
			return names.lookUp(of.Name + "." + e.Sel.Name)
		}
	case *ast.UnaryExpr:
		return names.apply(func(args []term) (term, error) { return unary(e.Op, args[0]) }, e.X)
	case *ast.BinaryExpr:
		return names.apply(func(args []term) (term, error) { return binary(e.Op, args[0], args[1]) }, e.X, e.Y)
	case *ast.CallExpr:
		if name, ok := e.Fun.(*ast.Ident); ok && !e.Ellipsis.IsValid() {
			return names.apply(func(args []term) (term, error) { return call(name.Name, args) }, e.Args...)
		}
	}
	return term{}, fmt.Errorf("column %d: a formula has only names, numbers, texts, operators and functions", e.Pos())
}

func (names Names) apply(join func([]term) (term, error), operands ...ast.Expr) (t term, err error) {
	args := make([]term, len(operands))
	for i, e := range operands {
		if args[i], err = names.compile(e); err != nil {
			return t, err
		}
	}
	return join(args)
}

func (names Names) lookUp(name string) (term, error) {
	switch name {
	case "unknown":
		return constant(Number, Value{}), nil
	case "not_applicable":
		return constant(Number, inapplicable(true)), nil
	}
	n, err := names(name)
	return term{kind: n.Type, takes: n.Takes, eval: func(slots []Value) Value { return slots[n.Slot] }}, err
}

func literal(e *ast.BasicLit) (term, error) {
	if text, err := strconv.Unquote(e.Value); err == nil && e.Kind == token.STRING {
		t := constant(Text, Saying(text))
		t.literal = &text
		return t, nil
	}
	n, err := strconv.ParseFloat(e.Value, 64)
	if err != nil {
		return term{}, fmt.Errorf("%s is neither a number nor a text in double quotes", e.Value)
	}
	return constant(Number, Exactly(n)), nil
}

func condition(holds func([]Value) bool) term {
	return term{kind: Condition, eval: func(s []Value) Value { return Whether(holds(s)) }}
}

func unary(op token.Token, a term) (term, error) {
	switch {
	case op == token.NOT && a.kind == Condition:
		return condition(func(s []Value) bool { return !a.eval(s).Holds() }), nil
	case op == token.SUB && a.kind == Number:
		return combine(Number, subtract, constant(Number, Exactly(0)), a), nil
	}
	return term{}, fmt.Errorf("%s can't stand before %s", op, a.kind)
}

var arithmetic = map[token.Token]func(a, b Value) Value{token.ADD: add, token.SUB: subtract, token.MUL: multiply, token.QUO: divide}

// comparisons gives each comparison operator's result when its left operand is less than, equal to or above its right.
var comparisons = map[token.Token][3]bool{
	token.EQL: {false, true, false}, token.NEQ: {true, false, true},
	token.LSS: {true, false, false}, token.LEQ: {true, true, false},
	token.GTR: {false, false, true}, token.GEQ: {false, true, true},
}

func binary(op token.Token, a, b term) (term, error) {
	both := func(kind Type) bool { return a.kind == kind && b.kind == kind }
	results, compares := comparisons[op]
	switch {
	case op == token.LAND && both(Condition):
		return condition(func(s []Value) bool { return a.eval(s).Holds() && b.eval(s).Holds() }), nil
	case op == token.LOR && both(Condition):
		return condition(func(s []Value) bool { return a.eval(s).Holds() || b.eval(s).Holds() }), nil
	case compares && a.kind == b.kind:
		return condition(func(s []Value) bool {
			x, y := a.eval(s), b.eval(s)
			return x.State == Known && y.State == Known && results[1+cmp.Or(cmp.Compare(x.N, y.N), cmp.Compare(x.Text, y.Text))]
		}), errors.Join(possible(a, b), possible(b, a))
	case arithmetic[op] != nil && both(Number):
		return combine(Number, arithmetic[op], a, b), nil
	}
	return term{}, fmt.Errorf("%s can't stand between %s and %s", op, a.kind, b.kind)
}

// possible refuses a comparison with a code that the field can never have.
func possible(field, code term) error {
	if field.takes != nil && code.literal != nil && !field.takes(*code.literal) {
		return fmt.Errorf("%q is not in the field's code list", *code.literal)
	}
	return nil
}

func combine(kind Type, op func(a, b Value) Value, a, b term) term {
	op = strict(op)
	return term{kind: kind, eval: func(s []Value) Value { return op(a.eval(s), b.eval(s)) }}
}
