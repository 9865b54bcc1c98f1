package places

import "sync"

// Country is the centre as a Province, whose members are the provinces.
var Country = Province{Code: "00", Name: "Trung ương"}

// Provinces returns the provinces as members of Country, in the order of the national list.
func Provinces() (all []Commune) {
	for c := range All() {
		if len(all) == 0 || all[len(all)-1].Code != c.Province.Code {
			all = append(all, Commune{c.Province.Code, c.Province.Name, Country})
		}
	}
	return all
}

// Members returns the units that can join the server with a code: a province's communes, or Country's provinces.
func Members(code string) (of Province, members []Commune, ok bool) {
	if code == Country.Code {
		return Country, Provinces(), true
	}
	return FindProvince(code)
}

// Member returns the commune with a code, or for a province's code that province as a member of Country.
func Member(code string) (Commune, bool) {
	if len(placeOf(code)) != provinceCode {
		return Find(code)
	}
	p, _, ok := FindProvince(code)
	return Commune{p.Code, p.Name, Country}, ok
}

// Count returns the number of communes in the province with a code, or in Country.
func Count(code string) int { return counts()[placeOf(code)] }

var counts = sync.OnceValue(func() map[string]int {
	n := map[string]int{}
	for c := range All() {
		n[c.Province.Code]++
		n[Country.Code]++
	}
	return n
})
