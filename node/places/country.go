package places

import "sync"

// Country stands to the provinces as each of them does to its communes.
var Country = Province{Code: "00", Name: "Trung ương"}

// Provinces gives the provinces as the members of the Country, in the order of the list.
func Provinces() (all []Commune) {
	for c := range All() {
		if len(all) == 0 || all[len(all)-1].Code != c.Province.Code {
			all = append(all, Commune{c.Province.Code, c.Province.Name, Country})
		}
	}
	return all
}

// Members gives who can join the server of a code: a province's communes, or the Country's provinces.
func Members(code string) (of Province, members []Commune, ok bool) {
	if code == Country.Code {
		return Country, Provinces(), true
	}
	return FindProvince(code)
}

// Member gives the commune of a code, or the province as a member of the Country.
func Member(code string) (Commune, bool) {
	if len(code) != provinceCode {
		return Find(code)
	}
	p, _, ok := FindProvince(code)
	return Commune{p.Code, p.Name, Country}, ok
}

// Count gives the number of communes in the province of a code, or in the Country.
func Count(code string) int { return counts()[code] }

var counts = sync.OnceValue(func() map[string]int {
	n := map[string]int{}
	for c := range All() {
		n[c.Province.Code]++
		n[Country.Code]++
	}
	return n
})
