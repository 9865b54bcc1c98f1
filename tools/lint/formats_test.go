package lint

import (
	"fmt"
	"strings"
	"testing"
)

const printingPackage = `package words

import "fmt"

func Both(vi, en string, args ...any) string { return fmt.Sprintf(vi, args...) + fmt.Sprintf(en, args...) }

func Fail(code, vi, en string, args ...any) (error, error) {
	return fmt.Errorf(vi, args...), fmt.Errorf(en, args...)
}

type Console struct{ english bool }

func (c *Console) Warn(vi, en string, args ...any) { c.write(vi, en, args) }

func (c *Console) write(vi, en string, args []any) {
	if c.english {
		vi = en
	}
	fmt.Printf(vi+"\n", args...)
}

type Log struct{}

func (Log) Warn(message string, pairs ...any) { fmt.Println(pairs...) }
`

const callingPackage = `package user

import (
	"time"

	"example.org/other"
	"` + Module + `/words"
)

type cause struct{ kind, vi, en string }

func (c cause) found(args ...any) { words.Both(c.vi, c.en, args...) }

var good, bad, keyed = cause{"%", "%d", "%d"}, cause{"", "%d", "none"}, cause{vi: "none", en: "%d"}

func fixed(vi, en string) { words.Both(vi, en, 1) } // wrong

func fill(s string) string { return s }

func use(c *words.Console, log words.Log, err error, unknown string) {
	words.Both("%d %s", "%d %q", 1, "a")
	words.Both("%[2]s", "%[1]d", 1, "a")
	words.Both("%*s 100%%", "%*s", 1, "a")
	words.Both("%s %x %s %.1f", "%d %s %q %g", time.Second, []byte{}, struct{ A string }{}, 0.5)
	words.Both("%d", "%s", other.Value)
	words.Both("none", "%d", 1) // wrong
	words.Both("%d", "%d %d", 1) // wrong
	words.Both("%[2]d", "%d", 1) // wrong
	words.Both("%s %d", "%d %s", int64(1), "a") // wrong
	words.Both("%d", "%s", time.Now().Format("")) // wrong
	words.Both("%s", "%d", []string{}) // wrong
	words.Both("%s", "%v", new(string)) // wrong
	words.Both("100%", "all") // wrong
	words.Both("%w", "%v", err) // wrong
	words.Fail("%", "%w", "%s", err)
	words.Fail("", "%w", "%s", "a") // wrong
	c.Warn("%d", "none", 1) // wrong
	log.Warn("none", "key", 1)
	row := func(vi, en string, args ...any) { c.Warn(" "+vi, " "+en, args...) }
	row("%d", "none", 1) // wrong
	good.found(1)
	bad.found(1) // wrong
	keyed.found(1) // wrong
	table := map[int]cause{1: good, 2: {en: "%d", vi: "none"}}
	words.Both(table[1].en, good.vi, 1)
	table[1].found(1) // wrong
	fixed("%d", "none")
	format := "%d"
	format = fill(format)
	words.Both(fill("%d"), "%d"+unknown, 1)
	words.Both(format, "") // wrong
	words.Both(unknown, "%d", 1) // wrong
}
`

func TestMessageFormatsAreCheckedThroughWrappers(t *testing.T) {
	var want []string
	for i, line := range strings.Split(callingPackage, "\n") {
		if strings.HasSuffix(line, "// wrong") {
			want = append(want, fmt.Sprint("user/a_windows.go:", i+1))
		}
	}
	files := map[string]string{"words/a.go": printingPackage, "user/a_windows.go": callingPackage}
	planted(t, messageFormats, files, want...)
}
