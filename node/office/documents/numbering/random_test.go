package numbering

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

// history is a random sequence of documents, contacts, restores and hand-overs in one series.
type history struct {
	*office
	random *rand.Rand
	// careful people read the last number from the paper register, and never declare a running holder dead.
	careful  bool
	machines []*machine
	retired  []*machine // switched off by a restore; what they wrote may turn up in the end
	backups  map[*machine]func() *machine

	documents []crdt.RecordID
	printed   map[string][]crdt.RecordID // by number: every document that ever showed it, on any machine
}

func TestNoNumberIsGivenTwiceUnreported(t *testing.T) { play(t, 0, 2) }

// play plays the random histories of some seeds. With careful people no number is given twice at all. With careless
// ones, every machine reports each repeat once it has heard of it, and renumbering ends the reports.
func play(t *testing.T, from, to uint64) {
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := &history{
				office: newOffice(t), random: rand.New(rand.NewPCG(seed, 0)), careful: seed%4 == 0,
				backups: map[*machine]func() *machine{}, printed: map[string][]crdt.RecordID{},
			}
			h.machines = []*machine{h.add("A"), h.add("B"), h.add("C")}
			h.machines[0].appoint(outgoing, h.machines[0])
			h.machines[0].confirm(outgoing, 0)
			h.gather()
			for range 50 {
				h.step()
				h.observe()
			}
			h.machines = append(h.machines, h.retired...)
			h.gather()
			repeats := h.checkReports()
			t.Logf("%d documents, %d numbers, %d given twice", len(h.documents), len(h.printed), repeats)
			h.mend()
		})
	}
}

func (h *history) anyMachine() *machine { return h.machines[h.random.IntN(len(h.machines))] }

func (h *history) step() {
	m := h.anyMachine()
	switch dice := h.random.IntN(20); {
	case dice < 8:
		h.documents = append(h.documents, m.issue([]string{"QĐ", "TB"}[h.random.IntN(2)]))
	case dice < 10:
		m.meet(h.anyMachine())
	case dice < 11:
		h.Push(m.node, h.anyMachine().node) // The line is cut half way.
	case dice < 13 && (!h.careful || m.series(outgoing).State == Ready):
		m.appoint(outgoing, h.machines[h.random.IntN(2)*h.random.IntN(len(h.machines))])
	case dice == 13:
		h.backupOrRestore(m)
	default:
		h.confirm(m)
	}
}

func (h *history) backupOrRestore(m *machine) {
	restore, exists := h.backups[m]
	if delete(h.backups, m); !exists {
		h.backups[m] = m.backup()
		return
	}
	i := slices.Index(h.machines, m)
	h.machines[i] = restore()
	if h.careful {
		h.retired = append(h.retired, m)
	} else {
		h.machines = append(h.machines, m) // It was a copy, and both go on.
	}
}

func (h *history) confirm(m *machine) {
	sr := m.series(outgoing)
	said := NumberConfirmation{Last: sr.Last, PreviousStopped: !h.careful}
	if h.careful {
		said.Last = int64(len(h.printed))
		if slices.ContainsFunc(h.machines, func(o *machine) bool { return o.series(outgoing).State == Ready }) {
			return // Another machine says that it gives the numbers.
		}
	} else if !sr.Confirmable {
		m.appoint(outgoing, m)
	}
	if err := m.tryConfirm(outgoing, said); err != nil && node.CodeOf(err) != node.Conflict {
		h.t.Fatal(err)
	}
}

// observe notes what the machines show, which officers may have printed.
func (h *history) observe() {
	for _, m := range h.machines {
		for _, r := range m.node.All(outgoing) {
			number, _, _ := strings.Cut(fields.Text("SoDi").Get(r.Values), "/")
			if number != "" && !slices.Contains(h.printed[number], r.ID) {
				h.printed[number] = append(h.printed[number], r.ID)
			}
		}
	}
}

// gather lets all machines hear everything before any gives further numbers, and then again.
func (h *history) gather() {
	for range 2 {
		for _, m := range slices.Concat(h.machines, h.machines) {
			h.Push(m.node, h.machines[0].node)
			h.Push(h.machines[0].node, m.node)
		}
		h.observe()
		for _, m := range h.machines {
			if !h.careful || !slices.Contains(h.retired, m) {
				m.give()
			}
		}
	}
	for _, m := range slices.Concat(h.machines, h.machines) {
		h.Push(m.node, h.machines[0].node)
		h.Push(h.machines[0].node, m.node)
	}
	h.observe()
}

// checkReports wants every two documents that showed one number reported together on every machine, unless one of them
// got a second number too, and waits for a person because of that.
func (h *history) checkReports() (repeats int) {
	for number, ids := range h.printed {
		if len(ids) == 1 {
			continue
		}
		if repeats++; h.careful {
			h.t.Errorf("careful people gave %s twice", number)
		}
		for _, m := range h.machines {
			settled := slices.DeleteFunc(slices.Clone(ids), func(id crdt.RecordID) bool {
				return slices.Contains(m.view(outgoing, id).Conflicts, "SoDi")
			})
			together := func(d DuplicateNumber) bool {
				return !slices.ContainsFunc(settled, func(id crdt.RecordID) bool {
					return !strings.Contains(fmt.Sprint(d.Documents), id.String())
				})
			}
			if len(settled) > 1 && !slices.ContainsFunc(m.status().Duplicates, together) {
				h.t.Errorf("%d documents have the number %s, and a machine doesn't say so", len(settled), number)
			}
		}
	}
	return repeats
}

// mend renumbers documents on one machine until nothing is reported. Then all have different numbers.
func (h *history) mend() {
	m := h.machines[0]
	m.appoint(outgoing, m)
	check(h.t, m.tryConfirm(outgoing, NumberConfirmation{Last: m.series(outgoing).Last, PreviousStopped: true}))
	for range h.documents {
		if duplicates := m.status().Duplicates; len(duplicates) > 0 {
			check(h.t, m.renumber(outgoing, testkit.Must(crdt.ParseRecordID(duplicates[0].Documents[0].ID)), ""))
		}
	}
	places := map[string]bool{}
	for _, id := range h.documents {
		place, _, _ := strings.Cut(fields.Text("SoDi").Get(m.view(outgoing, id).Values), "/")
		if place == "" || places[place] {
			h.t.Errorf("after mending, the number %q is missing or repeated", place)
		}
		places[place] = true
	}
}
