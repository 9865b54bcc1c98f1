package schema

import "github.com/vungxa/vungxa/node/internal/base/succession"

// HamletList is the code list of an office's hamlets.
const HamletList = "Thon"

// Successors says what has become of renamed and merged communes and hamlets, as of today. A running node adds it to
// its pack, as it does the items of open code lists. The zero value has no changes.
type Successors struct {
	// At a province.
	Communes  *succession.Map
	HamletsOf map[string]*succession.Map // by the code of the office that keeps them

	// At an office.
	Hamlets     *succession.Map
	OfficeName  string   // the commune's name today; empty if it is still the one that the office was founded with
	FormerNames []string // the names that it had before
}

// HamletsIn returns the changes to an office's hamlets, on that office's machines or at its province.
func (s Successors) HamletsIn(commune string) *succession.Map {
	if s.Hamlets != nil {
		return s.Hamlets
	}
	return s.HamletsOf[commune]
}
