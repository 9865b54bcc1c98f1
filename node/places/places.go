// Package places holds the national list of Vietnam's communes, and searches it so that a user can find her own
// commune. A search may be typed with or without accents.
package places

import (
	_ "embed" // the list
	"iter"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/vungxa/vungxa/internal/order"
	"github.com/vungxa/vungxa/node/schema"
)

//go:embed communes.txt
var list string

// Commune is a commune of the national list. Its code is text: 00004 is one.
type Commune struct {
	Code     string
	Name     string // with what it is: Xã Bảo Lâm, Phường Ba Đình, Đặc khu Cô Tô
	Province Province
}

// Province is a province of the national list, or a city of that rank.
type Province struct{ Code, Name string }

// provinceCode is the length of a province's code; a commune's is longer.
const provinceCode = 2

// All gives every commune, in the order of the list.
func All() iter.Seq[Commune] {
	return func(yield func(Commune) bool) {
		for _, c := range each {
			if !yield(c) {
				return
			}
		}
	}
}

// each gives the communes with their lines' numbers.
func each(yield func(int, Commune) bool) {
	var in Province
	line := -1
	for text := range strings.Lines(list) {
		line++
		code, name, _ := strings.Cut(strings.TrimSuffix(text, "\n"), " ")
		switch {
		case code == "#":
		case len(code) == provinceCode:
			in = Province{code, name}
		case !yield(line, Commune{code, name, in}):
			return
		}
	}
}

// byCode remembers the communes that Find has returned. A province's pages ask for each of its own many times,
// and an office needs only one.
var byCode sync.Map

// Find gives the commune of a code.
func Find(code string) (Commune, bool) {
	if c, known := byCode.Load(code); known {
		return c.(Commune), true
	}
	for c := range All() {
		if c.Code == code {
			byCode.Store(c.Code, c)
			return c, true
		}
	}
	return Commune{}, false
}

// FindProvince gives the province of a code, and its communes in the order of the list.
func FindProvince(code string) (p Province, communes []Commune, ok bool) {
	for c := range All() {
		if c.Province.Code == code {
			p, communes = c.Province, append(communes, c)
		}
	}
	return p, communes, communes != nil
}

// folded are the list's lines as they are searched. Folding takes longer than a search, and
// a node that is founded already never needs it.
var folded = sync.OnceValue(func() []string {
	return strings.Split(schema.Fold(strings.ReplaceAll(list, "\n", " | ")), " | ")
})

// Search gives the communes that a person may mean, best first, at most so many: those where
// each of her words begins one of the name, of the province's name, or the code. Accents and
// letter case don't count.
func Search(text string, most int) []Commune {
	words := schema.Words(text)
	if len(words) == 0 {
		return nil
	}
	type hit struct {
		Commune
		far int
	}
	var found []hit
	var in []string // the province's words
	of := ""
	for line, c := range each {
		if of != c.Province.Code {
			of = c.Province.Code
			in = split(schema.Fold(c.Province.Name))
		}
		if far, ok := distance(words, split(folded()[line]), in); ok {
			found = append(found, hit{c, far})
		}
	}
	order.Stable(found, func(a, b hit) int { return a.far - b.far })
	out := make([]Commune, 0, most)
	for _, h := range found[:min(most, len(found))] {
		out = append(out, h.Commune)
	}
	return out
}

// kinds are what communes and provinces are, as their names begin.
var kinds = []string{"xa ", "phuong ", "dac khu ", "tinh ", "thanh pho "}

// called are the ways in which a folded name is said: with what it is, and without.
func called(name string) []string {
	for _, kind := range kinds {
		if bare, ok := strings.CutPrefix(name, kind); ok {
			return []string{name, bare}
		}
	}
	return []string{name}
}

// IsCalled reports whether a text is a whole name, with or without its kind (Xã, Phường, Đặc khu). Accents and letter
// case don't count.
func IsCalled(name, text string) bool {
	return slices.Contains(called(strings.Join(schema.Words(name), " ")), strings.Join(schema.Words(text), " "))
}

// Named gives the communes whose whole name a text is, with or without what they are (Xã,
// Phường, Đặc khu) and their province. Accents and letter case don't count.
func Named(text string) (found []Commune) {
	wanted := strings.Join(schema.Words(text), " ")
	for line, c := range each {
		own := strings.Join(split(folded()[line])[1:], " ") // after the code
		for _, name := range called(own) {
			rest, ok := strings.CutPrefix(wanted, name)
			if ok && (rest == "" || slices.Contains(called(strings.Join(schema.Words(c.Province.Name), " ")), strings.TrimPrefix(rest, " "))) {
				found = append(found, c)
				break
			}
		}
	}
	return found
}

func split(folded string) []string {
	return strings.FieldsFunc(folded, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
}

// distance takes each word for a whole one where it can, and for one of the commune's own
// rather than the province's. Half a word is farther than a word of its own that nobody typed.
func distance(words, own, province []string) (far int, ok bool) {
	province = slices.Clone(province)
	for _, w := range words {
		whole := func(of string) bool { return of == w }
		begins := func(of string) bool { return strings.HasPrefix(of, w) }
		found := false
		for cost, try := range []struct {
			in   *[]string
			fits func(string) bool
		}{{&own, whole}, {&province, whole}, {&own, begins}, {&province, begins}} {
			if i := slices.IndexFunc(*try.in, try.fits); i >= 0 {
				*try.in, far, found = slices.Delete(*try.in, i, i+1), far+2*cost, true
				break
			}
		}
		if !found {
			return 0, false
		}
	}
	return far + len(own), true
}
