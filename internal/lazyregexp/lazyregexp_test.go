package lazyregexp

import (
	"bytes"
	"reflect"
	"regexp"
	"strings"
	"sync"
	"testing"
)

func panics(f func()) (panicked bool) {
	defer func() { panicked = recover() != nil }()
	f()
	return false
}

func TestInvalidPatternFailsATestProgramAtOnce(t *testing.T) {
	if !panics(func() { New("(") }) {
		t.Error("an invalid pattern was accepted")
	}
}

func TestPatternIsNotCompiledBeforeItsFirstUse(t *testing.T) {
	r := uncompiled("(")
	if !panics(func() { r.MatchString("") }) {
		t.Error("an invalid pattern was used")
	}
}

func TestConcurrentFirstUsesCompileOnce(t *testing.T) {
	r := uncompiled("a+")
	var got [8]*regexp.Regexp
	var users sync.WaitGroup
	for i := range got {
		users.Go(func() { got[i] = r.compiled() })
	}
	users.Wait()
	for _, one := range got {
		if one != r.compiled() {
			t.Fatal("the pattern was compiled again")
		}
	}
}

func TestEveryMethodAgreesWithPackageRegexp(t *testing.T) {
	const pattern = `(a+)(b)?`
	// An argument depends on its position, so that swapped ones show.
	argument := func(of reflect.Type, position int) reflect.Value {
		text := strings.Repeat("x aab $1 ", 1+position)
		for _, v := range []any{text, []byte(text), -1, []int{2, 5, 2, 4}, strings.ToUpper, bytes.ToUpper} {
			if reflect.TypeOf(v) == of {
				return reflect.ValueOf(v)
			}
		}
		t.Fatalf("add a sample of the type %v", of)
		return reflect.Value{}
	}
	for method, lazy := range reflect.ValueOf(uncompiled(pattern)).Methods() {
		var args []reflect.Value
		for i := range lazy.Type().NumIn() {
			args = append(args, argument(lazy.Type().In(i), i))
		}
		want := reflect.ValueOf(regexp.MustCompile(pattern)).MethodByName(method.Name).Call(args)[0].Interface()
		if got := lazy.Call(args)[0].Interface(); !reflect.DeepEqual(got, want) {
			t.Errorf("%s returns %v, want %v", method.Name, got, want)
		}
	}
}
