// Package places holds the national list of Vietnam's communes, and searches it so that a user can find her own
// commune. A search may be typed with or without accents.
//
// The Party and the Fatherland Front have offices and servers of their own. Their codes are those of the place with
// "/party" or "/front" added, and whatever takes a code returns them under that organisation's names.
package places

import (
	_ "embed" // the list
	"iter"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/vungxa/vungxa/node/base/text/fold"
)

// list is the national list as text: a line with each province's code and name, then one for each of its communes.
//
//go:embed communes.txt
var list string

// Commune is a commune of the national list. Its code is text with leading zeros, such as 00004.
type Commune struct {
	Code     string
	Name     string // including its kind: Xã Bảo Lâm, Phường Ba Đình, Đặc khu Cô Tô
	Province Province
}

// Province is a province of the national list, or a city of that rank.
type Province struct{ Code, Name string }

// provinceCode is the length of a province's code; a commune's is longer.
const provinceCode = 2

// All yields every commune, in the order of the national list.
func All() iter.Seq[Commune] {
	return func(yield func(Commune) bool) {
		for _, c := range each {
			if !yield(c) {
				return
			}
		}
	}
}

// each yields the communes with their line numbers.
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

// Find returns the commune with a code.
func Find(code string) (Commune, bool) {
	if place, id, cut := strings.Cut(code, "/"); cut {
		c, found := Find(place)
		if o, known := organisations[id]; known && found {
			return o.office(c), true
		}
		return Commune{}, false
	}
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

// FindProvince returns the province with a code, and its communes in the order of the national list.
func FindProvince(code string) (p Province, communes []Commune, ok bool) {
	place, id, cut := strings.Cut(code, "/")
	o, known := organisations[id]
	if cut && !known {
		return Province{}, nil, false
	}
	for c := range All() {
		if c.Province.Code != place {
			continue
		}
		if cut {
			c = o.office(c)
		}
		p, communes = c.Province, append(communes, c)
	}
	return p, communes, communes != nil
}

// folded are the list's lines as they are searched. Folding takes longer than a search, and
// a node that is founded already never needs it.
var folded = sync.OnceValue(func() []string {
	return strings.Split(fold.Text(strings.ReplaceAll(list, "\n", " | ")), " | ")
})

// Search returns up to most communes, best first. Each word of text must be a prefix of a word of the commune's name,
// its province's name or its code. Accents and letter case are ignored.
func Search(text string, most int) []Commune {
	words := fold.Words(text)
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
			in = split(fold.Text(c.Province.Name))
		}
		if far, ok := distance(words, split(folded()[line]), in); ok {
			found = append(found, hit{c, far})
		}
	}
	slices.SortStableFunc(found, func(a, b hit) int { return a.far - b.far })
	out := make([]Commune, 0, most)
	for _, h := range found[:min(most, len(found))] {
		out = append(out, h.Commune)
	}
	return out
}

// kinds are the prefixes that give the kind of a commune or province in its name.
var kinds = []string{"xa ", "phuong ", "dac khu ", "tinh ", "thanh pho "}

// called returns a folded name with and without its kind.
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
	return slices.Contains(called(strings.Join(fold.Words(name), " ")), strings.Join(fold.Words(text), " "))
}

// Named returns the communes whose whole name is text, with or without their kind (Xã, Phường, Đặc khu) and their
// province. Accents and letter case are ignored.
func Named(text string) (found []Commune) {
	wanted := strings.Join(fold.Words(text), " ")
	for line, c := range each {
		own := strings.Join(split(folded()[line])[1:], " ") // after the code
		for _, name := range called(own) {
			rest, ok := strings.CutPrefix(wanted, name)
			if ok && (rest == "" || slices.Contains(called(strings.Join(fold.Words(c.Province.Name), " ")), strings.TrimPrefix(rest, " "))) {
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

// distance scores how well search words match the words of a commune's name (own) and its province's; lower is better,
// and ok is false for no match. It prefers whole words to prefixes, and the commune's words to the province's. A prefix
// costs more than a word of the commune's name that wasn't typed.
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
