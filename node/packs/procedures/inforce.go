package procedures

import (
	"cmp"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Known returns the built-in list with the successors that a node's pack knows. It is for looking up stored codes.
func Known(pack *schema.Pack) (*List, error) {
	list, _, err := InForce(pack, "", nil)
	return list, err
}

// InForce applies the replacements that a node's pack knows to the built-in list, and to the versions own that hold on
// a day. A successor takes from its predecessors whatever it doesn't state itself. A replaced procedure is no longer
// offered, but [List.Get] still returns it.
func InForce(pack *schema.Pack, day string, own []Own) (*List, []Own, error) {
	shipped, err := All()
	lineage := pack.Successors.Procedures
	if err != nil || lineage == nil {
		return shipped, own, err
	}
	l := &List{
		entries: slices.Clone(shipped.entries), successors: maps.Clone(shipped.successors),
		byCode: maps.Clone(shipped.byCode), said: maps.Clone(shipped.said), english: shipped.english,
	}
	versions := slices.Clone(own)
	for _, code := range lineage.Successors() {
		chain := lineage.Chain(code)
		p, version, err := shipped.inherit(chain, own)
		if err != nil {
			return nil, nil, err
		}
		_, ships := shipped.byCode[code]
		if i := indexOf(own, code); i >= 0 {
			versions[i] = version
		} else if ships {
			continue // Until the rule begins, it is a procedure like any other.
		} else {
			version.Ended = true
			versions = append(versions, version)
		}
		l.said[code] = nil
		for _, former := range chain {
			l.said[code] = append(l.said[code], shipped.said[former]...)
		}
		l.addSuccessor(p, cmp.Or(version.Name, p.Name))
	}
	replaced := lineage.ReplacedOn(day)
	for old, next := range l.successors {
		l.successors[old] = Replacement{cmp.Or(replaced[next.Code].New, next.Code), next.From}
	}
	for _, old := range slices.Sorted(maps.Keys(replaced)) {
		l.replace(old, Replacement{replaced[old].New, replaced[old].From})
		if i := indexOf(versions, old); i >= 0 {
			versions[i].Ended = true
		}
	}
	return l, versions, nil
}

func indexOf(own []Own, code string) int {
	return slices.IndexFunc(own, func(o Own) bool { return o.Code == code })
}

// inherit returns the first procedure of a chain with what it takes from the others: its built-in parts, and the
// version that overrides them.
func (l *List) inherit(chain []string, own []Own) (*Procedure, Own, error) {
	p, version := Procedure{}, Own{Code: chain[0], Province: true}
	for _, code := range slices.Backward(chain) {
		next, ships, err := l.Get(code)
		if err != nil {
			return nil, version, err
		}
		if ships {
			p, version = next.after(p, version)
		}
		if i := indexOf(own, code); i >= 0 {
			version = version.Then(own[i])
		}
	}
	p.Code, p.Replaced = chain[0], nil
	return &p, version, nil
}

// after fills the gaps of a built-in procedure from its predecessor, and drops from that one's version what p states.
func (p Procedure) after(former Procedure, version Own) (Procedure, Own) {
	version.Name, version.Field = "", ""
	p.MostUsed = p.MostUsed || former.MostUsed
	if p.Term == nil {
		p.Term = former.Term
	} else {
		version.Unit = ""
	}
	if len(p.Fees) == 0 {
		p.Fees = former.Fees
	} else {
		version.Fee = ""
	}
	if len(p.Cases) > 0 {
		version.Papers = nil
	} else if len(former.Cases) > 0 {
		p.Cases, p.PapersIncomplete = former.Cases, former.PapersIncomplete
	}
	if len(p.Asks) == 0 {
		p.Asks = former.Asks
	}
	return p, version
}

func (l *List) addSuccessor(p *Procedure, name string) {
	if name != p.Name {
		if former := cmp.Or(p.Short, p.Name); former != "" { // People go on using it.
			l.said[p.Code] = append(l.said[p.Code], former)
		}
		p.Name, p.Short = name, ""
	}
	l.add(entry{code: p.Code, name: p.Name, short: p.Short, field: p.Field, whole: p})
}

// replace retires a code, and gives its place in the list to its successor if that is the earlier one.
func (l *List) replace(old string, next Replacement) {
	l.successors[old] = next
	delete(l.successors, next.Code)
	i, listed := l.byCode[old]
	if j := l.byCode[next.Code]; listed && i < j {
		l.entries[i], l.entries[j] = l.entries[j], l.entries[i]
		l.byCode[old], l.byCode[next.Code] = j, i
	}
}
