package formula

import (
	"errors"
	"fmt"
	"go/token"
	"maps"
	"math"
	"regexp"
	"slices"
	"strings"
)

type function struct {
	usage   string
	takes   []Type // an empty Type is that of the first argument
	repeats bool   // the last argument may be repeated
	build   func(args []term) (term, error)
}

var functions = map[string]function{
	"has":        {"has(field)", []Type{""}, false, has},
	"in":         {`in(field, "a", "b", ...)`, []Type{"", ""}, true, in},
	"matches":    {`matches(text, "pattern")`, []Type{Text, Text}, false, matches},
	"first":      {"first(a, b) with values of one type", []Type{"", ""}, false, fallBack(Unknown)},
	"otherwise":  {"otherwise(number, number)", []Type{Number, Number}, false, fallBack(NotApplicable)},
	"unknown_if": {"unknown_if(number)", []Type{Number}, false, unknownIf},
	"plus_days":  {"plus_days(date, number)", []Type{Moment, Number}, false, pair(Moment, plusDays)},
	"minutes":    {"minutes(date, date)", []Type{Moment, Moment}, false, pair(Number, minutes)},
	"share":      {"share(part, whole)", []Type{Number, Number}, false, pair(Number, share)},
	"min":        {"min(number, number)", []Type{Number, Number}, false, pair(Number, least)},
	"max":        {"max(number, number)", []Type{Number, Number}, false, pair(Number, most)},
	"total":      {"total(number, ...)", []Type{Number}, true, applicable(func(sum, _ Value) Value { return sum })},
	"mean":       {"mean(number, ...)", []Type{Number}, true, applicable(divide)},
}

func call(name string, args []term) (term, error) {
	f, ok := functions[name]
	if !ok {
		return term{}, fmt.Errorf("there is no function %s; there are %s", name, strings.Join(slices.Sorted(maps.Keys(functions)), ", "))
	}
	fits := len(args) == len(f.takes) || f.repeats && len(args) > len(f.takes)
	for i, arg := range args {
		want := f.takes[min(i, len(f.takes)-1)]
		fits = fits && (arg.kind == want || want == "" && arg.kind == args[0].kind)
	}
	if !fits {
		return term{}, fmt.Errorf("wrong arguments; write %s", f.usage)
	}
	return f.build(args)
}

func pair(kind Type, op func(a, b Value) Value) func([]term) (term, error) {
	return func(args []term) (term, error) { return combine(kind, op, args[0], args[1]), nil }
}

func plusDays(at, days Value) Value { return Exactly(at.N + math.Round(days.N*86_400_000)) }
func minutes(from, to Value) Value  { return Exactly(math.Trunc((to.N - from.N) / 60_000)) }

func has(args []term) (term, error) {
	return condition(func(s []Value) bool { return args[0].eval(s).State == Known }), nil
}

// unknownIf is for a share without cases: it is unknown if some records were left out of it.
func unknownIf(args []term) (term, error) {
	return term{kind: Number, eval: func(s []Value) Value {
		if v := args[0].eval(s); v.State == Unknown || v.N > 0 {
			return Value{}
		}
		return inapplicable(true)
	}}, nil
}

func in(args []term) (t term, err error) {
	equals := make([]term, len(args)-1)
	for i, option := range args[1:] {
		if equals[i], err = binary(token.EQL, args[0], option); err != nil {
			return t, err
		}
	}
	return condition(func(s []Value) bool {
		return slices.ContainsFunc(equals, func(t term) bool { return t.eval(s).Holds() })
	}), nil
}

func matches(args []term) (term, error) {
	if args[1].literal == nil {
		return term{}, errors.New("write the pattern of matches as a text in double quotes")
	}
	pattern, err := regexp.Compile("^(?:" + *args[1].literal + ")$")
	return condition(func(s []Value) bool {
		v := args[0].eval(s)
		return v.State == Known && !v.Malformed && (v.Erased || pattern.MatchString(v.Text))
	}), err
}

// fallBack builds a formula function that returns its first argument, or its second if the first has the state when.
func fallBack(when State) func([]term) (term, error) {
	return func(args []term) (term, error) {
		return term{kind: args[0].kind, eval: func(s []Value) Value {
			v := args[0].eval(s)
			if v.State != when {
				return v
			}
			other := args[1].eval(s)
			other.Low, other.High = other.Low+v.Low, other.High+v.High
			return other
		}}, nil
	}
}

// applicable builds a formula function that sums and counts its applicable arguments, and passes both to finish. One
// unknown argument makes the result unknown.
func applicable(finish func(sum, count Value) Value) func([]term) (term, error) {
	return func(args []term) (term, error) {
		return term{kind: Number, eval: func(s []Value) Value {
			sum, count := Exactly(0), 0.0
			for _, arg := range args {
				v := arg.eval(s)
				if v.State == Unknown {
					return v
				}
				if sum = add(sum, v); v.State == Known {
					count++
				}
			}
			if count == 0 {
				return inapplicable(sum.Bounded())
			}
			return finish(sum, Exactly(count))
		}}, nil
	}
}
