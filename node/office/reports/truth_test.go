package reports

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/testkit"
)

var storms = flag.Int("storms", 12, "how many seeds TestEveryLevelShowsTheTruth plays")

// A storm has two disasters a day apart, and people who are hit by them. Officers learn of these people in the hamlets
// and from what their machine shows, and report all whom they know. The test keeps the truth as sets of people.
type storm struct {
	*land
	random   *rand.Rand
	isFlood  map[string]bool // which of the two a report's ID is really about
	reported map[victim]bool
	found    map[victim]bool          // missing people who have turned up
	knows    map[*site]map[news]bool  // what each machine's officer has learnt herself
	carries  map[string]map[news]bool // what each answer's author knew, by its ID
	style    []int                    // each commune's way of reporting
}

// The ways in which a commune's officers report.
const (
	typing = iota
	listing
	mixing // The first machine types, and the others list.
)

// victim is one person, in a household of her own.
type victim struct {
	commune, number int
	flood           bool
	topic           topic
}

type news struct {
	victim
	found bool
}

var (
	casualties = []topic{topicDead, topicMissing, topicInjured}
	cellOf     = map[topic]string{topicDead: "D8", topicMissing: "D9", topicInjured: "D10"}
	fieldOf    = map[topic]string{topicDead: "Chet", topicMissing: "MatTich", topicInjured: "BiThuong"}
)

func (v victim) head() string { return fmt.Sprintf("Lò %c %c", 'A'+rune(v.topic), 'G'+rune(v.number)) }

func TestEveryLevelShowsTheTruth(t *testing.T) {
	for seed := range uint64(testsize.Of(*storms)) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			s := &storm{
				land: newLand(t, 3, 2), random: rand.New(rand.NewPCG(seed, 0)), isFlood: map[string]bool{},
				reported: map[victim]bool{}, found: map[victim]bool{}, knows: map[*site]map[news]bool{},
				carries: map[string]map[news]bool{}, style: []int{int(seed % 3), int(seed / 3 % 3)},
			}
			if s.random.IntN(2) == 0 {
				s.isFlood[s.askFromCentre("flood", s.ago(3))] = true
			}
			for range 40 {
				s.step()
			}
			s.settle()
			s.tellAll()
			s.checkRedLines()
			s.sortDisasters()
			s.check(false)
			s.answerQuestions()
			s.check(true)
		})
	}
}

func (s *storm) step() {
	commune := s.random.IntN(len(s.communes))
	machines := s.communes[commune]
	i := s.random.IntN(len(machines))
	m, other := machines[i], append(slices.Clone(machines), s.province)[s.random.IntN(len(machines)+1)]
	s.Advance(time.Minute)
	action := s.random.IntN(10)
	if action >= 5 {
		s.Logf("commune %d, machine %d: carrier %d to %d", commune, i, action, slices.Index(machines, other))
	}
	switch {
	case action < 5:
		v := victim{commune, s.random.IntN(4), s.random.IntN(4) > 0, casualties[s.random.IntN(5)%3]}
		s.report(m, v, s.style[commune] == listing || s.style[commune] == mixing && i > 0)
	case other == m:
		m.node.Clock.Shift(time.Duration(s.random.IntN(50)) * time.Minute)
	case action == 5:
		s.pushUrgent(m, other, m.scope)
	case action == 6:
		s.Push(m.node, other.node) // a USB drive
	case action == 7:
		s.sort(m)
	default:
		s.Sync(m.node, other.node)
	}
	for _, m := range machines {
		if s.random.IntN(2) == 0 {
			m.recounts()
		}
	}
}

// pick returns a report on one of the disasters that the machine knows, or begins one.
func (s *storm) pick(m *site, flood bool) string {
	s.sort(m)
	for _, r := range testkit.Must(m.List()) {
		if s.isFlood[r.ID] == flood {
			return r.ID
		}
	}
	id := m.begin("", s.ago(map[bool]int{true: 1, false: 25}[flood]+s.random.IntN(3)))
	s.isFlood[id] = flood
	return id
}

// known returns what an officer knows: her own news, and what is behind the answers on her machine.
func (s *storm) known(m *site) map[news]bool {
	all := maps.Collect(maps.All(s.knows[m]))
	for _, record := range m.node.All(answersCollection) {
		maps.Copy(all, s.carries[record.ID.String()])
	}
	return all
}

func (s *storm) report(m *site, v victim, lists bool) {
	id, known := s.pick(m, v.flood), s.known(m)
	// A person is found only once all have heard that she is missing. Otherwise a later report of her would be untrue.
	found := v.topic == topicMissing && s.style[v.commune] != mixing &&
		!slices.ContainsFunc(s.communes[v.commune], func(o *site) bool { return !s.known(o)[news{v, false}] })
	if known[news{v, found}] {
		return
	}
	s.Logf("machine %d, %s: %+v, found: %v, listed: %v", slices.Index(s.communes[v.commune], m), id, v, found, lists)
	known[news{v, found}], s.knows[m] = true, known
	s.reported[v], s.found[v] = true, s.found[v] || found
	count := 0
	for n := range known {
		if n.flood == v.flood && n.topic == v.topic && !known[news{n.victim, true}] {
			count++
		}
	}
	typed := fmt.Sprint(cellOf[v.topic], "=", count)
	if lists {
		s.enterHousehold(m, id, v)
		m.enter(id, "")
		// She corrects a draft that she can see is too low, as when the list lacks people who were only typed.
		pending := testkit.Must(m.fill(s.Context(), testkit.Must(m.find(id)))).pending
		if pending[testkit.Must(form.ParseRef(cellOf[v.topic]))].span().High >= float64(count) ||
			s.style[v.commune] == listing {
			typed = ""
		}
	}
	m.send(id, typed)
	s.carries[testkit.Must(m.find(id)).own().latest().id.String()] = known
}

// enterHousehold lists a person as the officer knows her, or corrects all her entries.
func (s *storm) enterHousehold(m *site, id string, v victim) {
	n, listed := map[bool]int{false: 1}[s.found[v]], false
	for _, entry := range m.node.All("damages") {
		if entry.Values["ChuHo"] == v.head() && s.isFlood[strings.Fields(entry.Values["Dot"].(string))[0]] == v.flood {
			m.correct(entry.ID, fieldOf[v.topic], n)
			listed = true
		}
	}
	if !listed {
		m.list(id, v.head(), fieldOf[v.topic], n)
	}
}

// sort answers truthfully all of a machine's proposals to merge.
func (s *storm) sort(m *site) {
	all := testkit.Must(m.all())
	for _, i := range s.random.Perm(len(all)) {
		if r, near := all[i], all[i].near(all); len(near) > 0 {
			same := s.isFlood[r.id] == s.isFlood[near[0].id]
			m.file(r.id, map[bool]string{true: "merge", false: "separate"}[same], "", near[0].id)
			s.sort(m)
			return
		}
	}
}

func (s *storm) tellAll() {
	for _, r := range testkit.Must(s.province.List()) {
		s.tell(r.ID, true)
	}
}

func (s *storm) sortDisasters() {
	for _, m := range []*site{s.communes[0][0], s.communes[1][0], s.province, s.centre} {
		s.sort(m)
		s.settle()
	}
}

// answerQuestions settles the cells that the page marks, and no others.
func (s *storm) answerQuestions() {
	for commune, machines := range s.communes {
		m := machines[s.random.IntN(len(machines))]
		for _, r := range testkit.Must(m.List()) {
			ours := func(v victim) bool { return v.commune == commune && v.flood == s.isFlood[r.ID] }
			for _, open := range m.page(r.ID).Ranges {
				for _, topic := range filter(casualties, func(t topic) bool { return cellOf[t] == open.Ref }) {
					if s.style[commune] != listing {
						m.send(r.ID, fmt.Sprint(open.Ref, "=", s.truth(topic, ours)))
						continue
					}
					for _, v := range filter(slices.Collect(maps.Keys(s.reported)), ours) {
						s.enterHousehold(m, r.ID, v)
					}
					m.sendList(r.ID)
				}
			}
		}
	}
	s.settle()
}

func (s *storm) truth(t topic, among func(victim) bool) (n float64) {
	for v := range s.reported {
		if v.topic == t && among(v) && !s.found[v] {
			n++
		}
	}
	return n
}

func (s *storm) compare(where string, toll Toll, exact bool, among func(victim) bool) {
	s.Helper()
	for _, topic := range casualties {
		got, want := toll.of(topic), s.truth(topic, among)
		if want < got.Low || want > got.High || got.AtLeast || exact && got.IsRange() {
			s.Fatalf("%s shows %+v %s, and the truth is %v", where, *got, topicNames[topic].EN, want)
		}
	}
}

// checkRedLines compares the sums over all disasters, before the servers have been told which are the same.
func (s *storm) checkRedLines() {
	for name, server := range map[string]*site{"the province": s.province, "the centre": s.centre} {
		toll := testkit.Must(server.toll(s.Context(), testkit.Must(server.all())...))
		s.compare("the red line of "+name, toll, false, func(victim) bool { return true })
	}
}

func (s *storm) check(exact bool) {
	for commune, sites := range append(slices.Clone(s.communes), []*site{s.province, s.centre}) {
		for i, m := range sites {
			tolls := map[bool]Toll{}
			for _, r := range testkit.Must(m.List()) {
				if _, twice := tolls[s.isFlood[r.ID]]; twice {
					s.Fatalf("site %d.%d has two reports on one disaster", commune, i)
				}
				tolls[s.isFlood[r.ID]] = m.page(r.ID).Disaster.Toll
			}
			for _, flood := range []bool{false, true} {
				where := fmt.Sprintf("site %d.%d (flood: %v)", commune, i, flood)
				s.compare(where, tolls[flood], exact, func(v victim) bool {
					return v.flood == flood && (v.commune == commune || commune == len(s.communes))
				})
			}
		}
	}
}
