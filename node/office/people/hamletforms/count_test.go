package hamletforms

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

var seeds = flag.Uint64("nights", 9, "how many random storm nights to play")

// people are a household's dead, missing and injured.
type people [3]int64

// saying returns the stored values of a form with all three numbers.
func saying(head string, p people) []fields.Value {
	items := []string{answer{Name: "ChuHo", Value: head}.item()}
	more := []fields.Value{forms.Form.Set(DamageForm), forms.Hamlet.Set(naPong), forms.Name.Set(head)}
	for i, field := range casualtyFields {
		items = append(items, answer{Name: field.Name(), Value: strconv.FormatInt(p[i], 10)}.item())
		more = append(more, field.Set(p[i]))
	}
	return append(more, forms.Answers.Set(items))
}

func correcting(old crdt.RecordID) fields.Value { return forms.Corrects.Set(old.String()) }

func (n *network) reported(head string, p people, more ...fields.Value) crdt.RecordID {
	return n.arrived(DamageForm, answering("ChuHo", head), append(saying(head, p), more...)...)
}

// accept enters a form as the page proposes: into the listed record if there is one.
func (m *machine) accept(id crdt.RecordID) {
	m.t.Helper()
	var entry HamletEntry
	if form := m.details(id); form.Listed != "" {
		entry = HamletEntry{form.Update, form.Listed, m.view(form.Register, idIn(form.Listed)).Version}
	}
	for name, value := range entry.Values {
		if n, isNumber := value.(int64); isNumber {
			entry.Values[name] = float64(n)
		}
	}
	testkit.Must(m.enterWith(id, entry))
}

// acceptAsOrdinary enters a form as 1.3.0 does when it finds no such household, knowing nothing of corrections.
func (m *machine) acceptAsOrdinary(id crdt.RecordID) {
	f := testkit.Must(m.load(id))
	entry := values{"Thon": naPong, "Ngay": m.dayAt(forms.Received.Get(f.values))}
	for _, a := range answersOf(f.values) {
		f.take(a, entry)
	}
	testkit.Must(m.node.Save(m.t.Context(), forms.NewSave("Hoa",
		engine.Change{Collection: damages.Collection, Key: f.ownKey(), Values: entry},
		forms.Update(id, forms.Record.Set(f.ownID(m.Scope).String())))))
}

func (m *machine) runLoops() {
	m.t.Helper()
	testkit.Check(m.t, errors.Join(m.Follow(m.t.Context()), m.dangersService().NoteReported(m.t.Context())))
}

func (m *machine) toll() (sum toll) {
	if rows := m.dangers(); len(rows) > 0 {
		return rows[0].toll
	}
	return sum
}

// home is a household as it really is.
type home struct {
	name    string
	now     people
	written []letter
}

// letter is a form on its way. Its place among its household's says which is true, and the program never learns that.
type letter struct {
	home, order int
	key         string
	id          crdt.RecordID
	says        people
	values      []fields.Value
}

// storm plays one hamlet's night.
type storm struct {
	*network
	*rand.Rand
	homes            []*home
	onPhone, arrived []letter
}

// write has something happen to a household, and the head send it again or correct any of its earlier forms.
func (s *storm) write() {
	which := s.IntN(len(s.homes))
	h := s.homes[which]
	l := letter{home: which, order: len(h.written), key: fmt.Sprintf("%032x", s.Uint64())}
	switch s.IntN(4) {
	case 0:
		h.now[s.IntN(3)]++
	case 1:
		h.now[0], h.now[1] = h.now[0]+min(h.now[1], 1), max(h.now[1]-1, 0) // Found dead.
	case 2:
		h.now[1], h.now[2] = max(h.now[1]-1, 0), h.now[2]+min(h.now[1], 1) // Found alive.
	}
	l.id, l.says, l.values = forms.IDOf(officeScope, l.key), h.now, saying(h.name, h.now)
	if l.order > 0 && s.IntN(3) > 0 {
		l.values = append(l.values, correcting(h.written[s.IntN(l.order)].id))
	}
	h.written, s.onPhone = append(h.written, l), append(s.onPhone, l)
}

// deliver takes any form from the phone, and gives it a time of receipt that says nothing about the order.
func (s *storm) deliver() {
	i := s.IntN(len(s.onPhone))
	l := s.onPhone[i]
	s.saveAtProvince(forms.Put(l.key, append(l.values, forms.Received.Set(s.Now().UnixMilli()-s.Int64N(1000)))...))
	s.onPhone, s.arrived = slices.Delete(s.onPhone, i, i+1), append(s.arrived, l)
}

// truth adds up each household's last form among those that a machine has.
func (s *storm) truth(m *machine) (sum people) {
	for which := range s.homes {
		for i, n := range s.latest(m, which, func(values) bool { return true }).says {
			sum[i] += n
		}
	}
	return sum
}

func (s *storm) latest(m *machine, which int, wanted func(form values) bool) (last letter) {
	for _, l := range s.homes[which].written {
		if f, err := m.load(l.id); err == nil && wanted(f.values) {
			last = l
		} else if err != nil && !errors.Is(err, errNoForm) {
			s.t.Fatal(err)
		}
	}
	return last
}

// work has an officer enter a waiting form. She asks the hamlet, and so puts no older news over newer.
func (s *storm) work(m *machine, older bool) {
	waiting := m.list(HamletFormSearch{State: stateWaiting}).Forms
	if len(waiting) == 0 {
		return
	}
	id := idIn(waiting[s.IntN(len(waiting))].ID)
	l := s.arrived[slices.IndexFunc(s.arrived, func(l letter) bool { return l.id == id })]
	if entered := s.latest(m, l.home, forms.Record.Has); entered.order > l.order {
		testkit.Check(s.t, m.giveFormBack(id))
	} else if older {
		m.acceptAsOrdinary(id)
	} else {
		m.accept(id)
	}
	if !older {
		m.runLoops()
	}
}

func (s *storm) check(when string, exact bool) {
	for _, m := range []*machine{s.server, s.box, s.laptop} {
		got, want := m.toll(), s.truth(m)
		for i, n := range got {
			if n.Low > float64(want[i]) || n.High < float64(want[i]) || exact && n.IsRange() {
				s.t.Fatalf("%s: %s counts %v, and the truth is %v", when, m.caller.Officer.ID, got, want)
			}
		}
	}
}

// settle has the box's officer enter the rest, and answer the list's questions as the hamlet tells her.
func (s *storm) settle() {
	for len(s.onPhone) > 0 {
		s.deliver()
	}
	s.call(s.laptop, s.box)
	for s.box.list(HamletFormSearch{State: stateWaiting}).Total > 0 {
		s.work(s.box, false)
	}
	s.box.runLoops()
	for _, h := range testkit.Must(damages.Read(s.t.Context(), s.box.node, s.box.Pack(), officeScope,
		[]damages.Disaster{{FirstDay: s.today(), Wanted: true}})).Households {
		now := s.homes[slices.IndexFunc(s.homes, func(own *home) bool { return own.name == h.Values["ChuHo"] })].now
		for _, e := range h.Entries {
			if len(h.Differing) > 0 {
				s.box.node.Edit(damages.Collection, e.ID, values{"Chet": now[0], "MatTich": now[1], "BiThuong": now[2]})
			}
		}
	}
	s.box.runLoops()
	s.call(s.box, s.laptop)
}

func TestTheTrueCasualtiesLieInTheRangeAndEqualItOnceAllIsEntered(t *testing.T) {
	for seed := range *seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s := &storm{network: newNetwork(t), Rand: rand.New(rand.NewPCG(seed, 1))}
			s.homes = []*home{{name: "Lý A Chứ"}, {name: "Hờ A Dơ", now: people{0, 2, 0}}, {name: "Cà Văn Muôn"}}
			older := seed%3 == 0 // The laptop runs 1.3.0.
			for step := range 60 {
				switch m := []*machine{s.box, s.laptop}[s.IntN(2)]; s.IntN(4) {
				case 0:
					s.write()
				case 1:
					if len(s.onPhone) > 0 {
						s.deliver()
					}
				case 2:
					s.work(m, older && m == s.laptop)
				default:
					if s.call(m); !older || m == s.box {
						m.runLoops()
					}
				}
				s.check(fmt.Sprint("step ", step), false)
			}
			s.settle()
			s.check("at the end", true)
		})
	}
}
