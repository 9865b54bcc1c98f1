package duplicates

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// Groups says which records are one person. It never changes, and its zero value knows of no merges.
type Groups struct {
	// Questions are what only an officer can settle.
	Questions []Question

	decisions []link // those that stand and whose records are here, the oldest first
	people    map[Ref]Person
	merged    [][]Person
	members   map[party][]Person
	byName    map[string][][]Person
	inForce   graph
	nameless  *Groups // as if every resident had lost her details

	homes    map[households.ID]households.ID   // of the merged households
	mayEmpty map[households.ID][]households.ID // those that merge only once nobody is left, and what their spouses head
	stayers  map[households.ID]bool            // the residents who are left in those
}

// Doubt is the reason for a question.
type Doubt string

// The doubts. With DoubtKept the two are merged, and with the others they are apart.
const (
	DoubtVerdict Doubt = "verdict" // one machine merged what another kept apart or separated
	DoubtNumbers Doubt = "numbers" // merges would join two different identity numbers
	DoubtKept    Doubt = "kept"    // machines kept different records
)

// Question is a pair on which the decisions contradict each other.
type Question struct {
	A, B  Ref
	Doubt Doubt
}

// link is a decision with the parties at its ends.
type link struct {
	Decision
	kept, other party
	suspended   bool
}

// Kept returns the record whose details stand for the person of a record. That is the record itself unless it was
// merged. For a resident who isn't deleted it is always such a resident.
func (g *Groups) Kept(ref Ref) Ref {
	if members := g.Members(ref); len(members) > 0 {
		return members[0].Ref
	}
	return ref
}

// statusOrder says which status counts if merged records disagree. She has left only if no record has her here.
var statusOrder = []households.Status{households.Died, households.Present, households.Left, households.Unlisted}

// Whereabouts returns the record that has a resident's status and her household. It is the kept one, unless the status
// of another counts for more, as it does after she has moved from one household to the next.
func (g *Groups) Whereabouts(resident crdt.RecordID) crdt.RecordID {
	best := len(statusOrder)
	for _, m := range g.Members(Resident(resident)) {
		if rank := slices.Index(statusOrder, m.status); rank >= 0 && rank < best && !m.Deleted {
			resident, best = m.ID, rank
		}
	}
	return resident
}

// Members returns the records that were merged with a record, itself included and the kept one first, or nil. Of an
// applicant they are only those that decisions name. The caller must not change the slice.
func (g *Groups) Members(ref Ref) []Person {
	if p, named := g.people[ref]; named {
		return g.members[p.party()]
	}
	return nil
}

// MembersOnceErased is like Members for a resident who is erased, or is about to be. It includes erased rows, and those
// that only a differing identity number holds apart, which nobody can see afterwards.
func (g *Groups) MembersOnceErased(ref Ref) []Person {
	if g.nameless == nil {
		return nil
	}
	return g.nameless.Members(ref)
}

// MembersOf is like Members, and also recognises an applicant by a record that no decision names.
func (g *Groups) MembersOf(p Person) []Person {
	if len(g.members) == 0 {
		return nil
	}
	return g.members[p.party()]
}

// WithName returns the merged people of whom some record has a name, whatever its accents.
func (g *Groups) WithName(name string) [][]Person {
	if len(g.byName) == 0 {
		return nil
	}
	return g.byName[names.Key(name)]
}

// IsNamed reports whether any decision names a record.
func (g *Groups) IsNamed(ref Ref) bool {
	_, named := g.people[ref]
	return named
}

// Merged returns the members of every merged person. The caller must not change the slices.
func (g *Groups) Merged() [][]Person { return g.merged }

// Decisions returns the merges in force and the decisions that two are different people, the newest first.
func (g *Groups) Decisions() (all []Decision) {
	for _, l := range slices.Backward(g.decisions) {
		if l.Verdict == Different || l.Verdict == Same && !l.suspended {
			all = append(all, l.Decision)
		}
	}
	return all
}

// Verdicts returns what was decided about any two people, by their kept records in either order. It is Different only
// if no merge contradicts that.
func (g *Groups) Verdicts() map[[2]Ref]Verdict {
	verdicts := map[[2]Ref]Verdict{}
	for _, l := range g.decisions {
		a, b := g.Kept(l.Kept), g.Kept(l.Other)
		if verdict, known := verdicts[[2]Ref{a, b}]; !known || verdict != Same && l.Verdict != Withdrawn {
			verdicts[[2]Ref{a, b}], verdicts[[2]Ref{b, a}] = l.Verdict, l.Verdict
		}
	}
	return verdicts
}

// resolve works out the groups. Its result doesn't depend on the order of the decisions.
func resolve(decisions []Decision, people map[Ref]Person) *Groups {
	g := &Groups{people: people, members: map[party][]Person{}, byName: map[string][][]Person{}}
	for _, d := range decisions {
		kept, hasKept := people[d.Kept]
		other, hasOther := people[d.Other]
		if hasKept && hasOther && kept.party() != other.party() {
			g.decisions = append(g.decisions, link{Decision: d, kept: kept.party(), other: other.party()})
		}
	}
	slices.SortFunc(g.decisions, func(a, b link) int { return cmp.Or(cmp.Compare(a.AtMS, b.AtMS), compareIDs(a.ID, b.ID)) })
	for g.suspendContradictions() {
	}
	g.eachGroup(func(members []Person) {
		g.putKeptFirst(members)
		g.merged = append(g.merged, members)
		for i, m := range members {
			g.members[m.party()] = members
			name := names.Key(m.Name)
			if !slices.ContainsFunc(members[:i], func(p Person) bool { return names.Key(p.Name) == name }) {
				g.byName[name] = append(g.byName[name], members)
			}
		}
	})
	return g
}

func compareIDs(a, b crdt.RecordID) int { return bytes.Compare(a[:], b[:]) }

// suspendContradictions suspends the merges on a path between any two people who must stay apart, and reports whether
// there were any. It can't know which merge of a path is the wrong one, so it suspends them all.
func (g *Groups) suspendContradictions() (found bool) {
	g.inForce = graph{}
	for i := range g.decisions {
		if l := &g.decisions[i]; l.Verdict == Same && !l.suspended {
			g.inForce.add(l)
		}
	}
	suspend := func(a, b party, doubt Doubt) {
		for _, l := range g.inForce.path(a, b, nil) {
			if !l.suspended {
				l.suspended, found = true, true
				g.Questions = append(g.Questions, Question{l.Kept, l.Other, doubt})
			}
		}
	}
	for _, l := range g.decisions {
		if l.Verdict != Same {
			suspend(l.kept, l.other, DoubtVerdict)
		}
	}
	g.eachGroup(func(members []Person) {
		for i, a := range members {
			for _, b := range members[:i] {
				if households.NumbersDiffer(a.Number, b.Number) {
					suspend(a.party(), b.party(), DoubtNumbers)
				}
			}
		}
	})
	return found
}

// eachGroup calls f with the records of each connected part of the graph.
func (g *Groups) eachGroup(f func(members []Person)) {
	done := map[party]bool{}
	for _, first := range g.decisions {
		if done[first.kept] || len(g.inForce[first.kept]) == 0 {
			continue
		}
		var members []Person
		for _, p := range g.inForce.reach(first.kept) {
			done[p] = true
			for _, l := range g.inForce[p] {
				for _, ref := range []Ref{l.Kept, l.Other} {
					if !slices.Contains(members, g.people[ref]) {
						members = append(members, g.people[ref])
					}
				}
			}
		}
		f(members)
	}
}

// putKeptFirst orders a group's records. A record that isn't deleted comes before one that is, a resident before an
// applicant, and then a record that no merge gave up. If that leaves a choice, an officer is asked.
func (g *Groups) putKeptFirst(members []Person) {
	rank := func(p Person) (rank int) {
		givenUp := slices.ContainsFunc(g.inForce[p.party()], func(l *link) bool { return l.other == p.party() })
		for _, worse := range []bool{p.Deleted, !p.IsResident(), givenUp} {
			if rank *= 2; worse {
				rank++
			}
		}
		return rank
	}
	slices.SortStableFunc(members, func(a, b Person) int { return cmp.Compare(rank(a), rank(b)) })
	kept := members[0]
	for _, rival := range members[1:] {
		if !kept.Deleted && rank(rival) == rank(kept) && rival.party() != kept.party() {
			g.Questions = append(g.Questions, Question{kept.Ref, rival.Ref, DoubtKept})
			return
		}
	}
}

// graph holds the merges at each party, the oldest first.
type graph map[party][]*link

func (g graph) add(l *link) {
	g[l.kept], g[l.other] = append(g[l.kept], l), append(g[l.other], l)
}

func (l *link) across(from party) party {
	if from == l.kept {
		return l.other
	}
	return l.kept
}

// walk visits what is connected to a party, the nearest first, without using some merges. It returns the merge by which
// it came to each.
func (g graph) walk(from party, without []*link) (visited []party, via map[party]*link) {
	visited, via = []party{from}, map[party]*link{from: nil}
	for i := 0; i < len(visited); i++ {
		for _, l := range g[visited[i]] {
			next := l.across(visited[i])
			if _, seen := via[next]; !seen && !slices.Contains(without, l) {
				visited, via[next] = append(visited, next), l
			}
		}
	}
	return visited, via
}

// reach returns a party and all that are connected to it, the nearest first.
func (g graph) reach(from party) []party {
	visited, _ := g.walk(from, nil)
	return visited
}

// path returns the merges on a shortest path, beginning with the one at its end, or nil if there is none.
func (g graph) path(from, to party, without []*link) (links []*link) {
	_, via := g.walk(from, without)
	for at := to; via[at] != nil; at = via[at].across(at) {
		links = append(links, via[at])
	}
	return links
}
