package schema

import (
	"maps"

	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
)

// HamletList is the code list of an office's hamlets.
const HamletList = "Thon"

// Successors says what has become of renamed and merged communes and hamlets, as of today. A running node adds it to
// its pack, as it does the items of open code lists. The zero value has no changes.
type Successors struct {
	Procedures *lineage.Map // those that rules have replaced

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

// AsAsked returns a record's values with the code of the procedure whose questions and checks apply to it. That is a
// predecessor's, if a rule has introduced the record's code.
//
// Never read or write the lines of answers with the result. A record has to read the same whichever rules a machine
// has heard of, so under a new code the lines bear the labels of their fields.
func (s Successors) AsAsked(c *Collection, values map[string]any) (asked map[string]any, inherited bool) {
	if c.Answers == nil || len(c.Questions(values)) > 0 {
		return values, false
	}
	for _, code := range s.Procedures.Chain(c.procedureOf(values)) {
		if _, asks := c.Answers.Procedures[code]; asks {
			asked = maps.Clone(values)
			asked[c.Clock.Procedure] = code
			return asked, true
		}
	}
	return values, false
}
