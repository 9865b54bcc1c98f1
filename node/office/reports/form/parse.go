package form

import (
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// expression is a parsed formula. Its op is an operator, the name of a function, or empty for a value or a reference.
type expression struct {
	op    string
	args  []*expression
	value any // a float64, a string or a span
}

var token = lazyregexp.New(`^(?:"(?:[^"]|"")*"|[A-Za-z]+\(|` +
	`(?:(?:'[^']+'|[\pL\d_.]+)!)?\$?[A-Z]{1,2}\$?\d+(?::\$?[A-Z]{1,2}\$?\d+)?\b|` +
	`\d*\.?\d+|TRUE|FALSE|<>|<=|>=|[-+*/^&=<>%(),])`)

// precedence lists the operators between two values, the weakest first.
var precedence = []string{" = <> < > <= >= ", " & ", " + - ", " * / ", " ^ "}

const maxTokens = 2000

type parser struct {
	tokens []string
	failed bool
}

// parse parses a formula, or returns nil if it has anything but operators, references and the supported functions.
func parse(formula string) *expression {
	p := &parser{}
	for rest := strings.TrimLeft(formula, "= \n"); rest != ""; {
		next := token.FindString(rest)
		if next == "" || len(p.tokens) > maxTokens {
			return nil
		}
		p.tokens, rest = append(p.tokens, next), strings.TrimSpace(rest[len(next):])
	}
	if e := p.binary(0); !p.failed && len(p.tokens) == 0 {
		return e
	}
	return nil
}

// take consumes and returns the next token if it is in among, a list with spaces around each token.
func (p *parser) take(among string) (taken string) {
	if len(p.tokens) > 0 && strings.Contains(among, " "+p.tokens[0]+" ") {
		taken, p.tokens = p.tokens[0], p.tokens[1:]
	}
	return taken
}

func (p *parser) binary(level int) *expression {
	if level == len(precedence) {
		return p.signed()
	}
	e := p.binary(level + 1)
	for op := p.take(precedence[level]); op != ""; op = p.take(precedence[level]) {
		e = &expression{op: op, args: []*expression{e, p.binary(level + 1)}}
	}
	return e
}

func (p *parser) signed() *expression {
	switch p.take(" + - ") {
	case "+":
		return p.signed()
	case "-":
		return &expression{op: "-", args: []*expression{{value: 0.0}, p.signed()}}
	}
	e := p.operand()
	for p.take(" % ") != "" {
		e = &expression{op: "/", args: []*expression{e, {value: 100.0}}}
	}
	return e
}

func (p *parser) operand() *expression {
	e := &expression{}
	if len(p.tokens) == 0 {
		p.failed = true
		return e
	}
	first := p.tokens[0]
	p.tokens = p.tokens[1:]
	switch n, err := strconv.ParseFloat(first, 64); {
	case err == nil:
		e.value = n
	case first[0] == '"':
		e.value = strings.ReplaceAll(first[1:len(first)-1], `""`, `"`)
	case first == "TRUE" || first == "FALSE":
		e.op = first
	case first == "(":
		e = p.binary(0)
		p.failed = p.take(" ) ") == "" || p.failed
	case strings.HasSuffix(first, "("):
		e.op, e.args = strings.ToUpper(strings.TrimSuffix(first, "(")), p.arguments()
		takes, known := arity[e.op]
		p.failed = p.failed || !known || len(e.args) < takes[0] || len(e.args) > takes[1]
	default:
		rewrite(first, func(s *span) { e.value = *s })
		p.failed = p.failed || e.value == nil
	}
	return e
}

func (p *parser) arguments() (args []*expression) {
	for !p.failed && p.take(" ) ") == "" {
		if len(args) > 0 && p.take(" , ") == "" {
			p.failed = true
		}
		args = append(args, p.binary(0))
	}
	return args
}
