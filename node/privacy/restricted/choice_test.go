package restricted

import (
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// newOffice returns a protected office that has only its main machine.
func newOffice(t *testing.T) (*world, *machine) {
	w, main := newWorld(t)
	config := main.cfg.Self.Config
	config.Protected, config.Practice, config.Demo = true, false, false
	return w, main
}

// join adds a machine as an inviter does, and gives it the main machine's entries.
func (m *machine) join(name string) *machine {
	m.w.t.Helper()
	check(m.w.t, m.CheckNewcomer(m.w.t.Context()))
	added := m.w.laptop(name)
	check(m.w.t, m.Admit(m.w.t.Context(), added.cfg.Self.Claims.Device))
	m.push(added)
	return added
}

func (m *machine) choose(choice Choice) {
	m.w.t.Helper()
	check(m.w.t, m.Choose(m.w.t.Context(), admin, choice))
}

func (m *machine) wantUnchosen() {
	m.w.t.Helper()
	if err := m.CheckNewcomer(m.w.t.Context()); !errors.Is(err, ErrUnchosen) || m.Active() {
		m.w.t.Errorf("got %v, and encrypting is %t; want a refusal and no mark", err, m.Active())
	}
}

func TestOnlyTheChosenMachinesReadComplaints(t *testing.T) {
	for choice, want := range map[Choice][3]bool{
		MainMachine: {true, false, false}, BothMachines: {true, true, false}, NewMachine: {false, true, false},
	} {
		t.Run(string(choice), func(t *testing.T) {
			w, main := newOffice(t)
			province := w.province()
			main.wantUnchosen()
			main.choose(choice)
			main.Vault = testkit.Must(Open(main.cfg)) // The node opens again before its first invitation.
			all := []*machine{main, main.join("second"), main.join("third")}
			id := main.complain("one")
			w.meet(append(all, province)...)
			for i, m := range all {
				if reads := m.text(id) == "one"; reads != want[i] || m.holdsMarker() {
					t.Errorf("machine %d reads it: %t, and stores it readable: %t", i+1, reads, m.holdsMarker())
				}
			}
			if testkit.Must(main.question()).MustChoose || main.lacksMachine() {
				t.Error("the office is asked again")
			}
		})
	}
}

func TestEarlierComplaintsNeverReachTheSecondMachineReadable(t *testing.T) {
	w, main := newOffice(t)
	w.province()
	id := main.complain("one")
	refused(t, "only the new machine", main.Choose(t.Context(), admin, NewMachine), node.Conflict)
	main.choose(MainMachine)
	if second := main.join("second"); second.holdsMarker() || !second.get(id).Locked || main.text(id) != "one" {
		t.Errorf("the second machine stores the name: %t; the main one reads %v", second.holdsMarker(), main.text(id))
	}
}

func TestAComplaintThatCannotBeEncryptedHoldsTheSecondMachineBackUntilItsFileIsOff(t *testing.T) {
	_, main := newOffice(t)
	id := main.complain("one")
	missing := schema.File{Hash: [32]byte{1}, Size: 5, Type: "text/plain", Name: marker + ".txt"}
	main.edit(id, map[string]any{"TepDinhKem": []string{missing.Item()}})
	main.choose(MainMachine)
	if err := main.CheckNewcomer(t.Context()); !strings.Contains(node.Reason(err).EN, "take it off") {
		t.Errorf("got %v; want the way to go on", err)
	}
	main.edit(id, map[string]any{"TepDinhKem": []string{}})
	if main.join("second").holdsMarker() {
		t.Error("the second machine stores the name")
	}
}

func TestTheNewMachineIsNotTheOnlyOneWithTheKey(t *testing.T) {
	_, main := newOffice(t)
	refused(t, "without a province", main.Choose(t.Context(), admin, NewMachine), node.Conflict)
	refused(t, "an unknown choice", main.Choose(t.Context(), admin, "none"), node.Invalid)
	main.wantUnchosen()
}

func TestAComplaintThatIsSavedAfterChoosingTheNewMachineReopensTheChoice(t *testing.T) {
	w, main := newOffice(t)
	w.province()
	main.choose(NewMachine)
	main.complain("one")
	main.wantUnchosen()
}

func TestAnAbandonedChoiceIsAskedAgainAndMarksNoOtherMachine(t *testing.T) {
	_, main := newOffice(t)
	main.choose(BothMachines)
	if !testkit.Must(main.question()).MustChoose {
		t.Error("the next machine would be marked unasked")
	}
	main.choose(MainMachine)
	if main.IsMarked(main.join("counter").cfg.Self.Claims.Device) {
		t.Error("the counter's PC is marked")
	}
	main.choose(MainMachine) // A script may repeat it for each machine.
	refused(t, "a choice for a third machine", main.Choose(t.Context(), admin, BothMachines), node.Conflict)
}

func TestOtherOfficesAddMachinesWithoutChoosing(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(*world, *machine, *datadir.Config)
		isAsked bool
	}{
		"several machines": {func(w *world, _ *machine, _ *datadir.Config) { w.laptop("earlier") }, true},
		"unprotected":      {func(_ *world, _ *machine, c *datadir.Config) { c.Protected = false }, true},
		"practice":         {func(_ *world, _ *machine, c *datadir.Config) { c.Practice = true }, false},
		"no complaints": {func(_ *world, m *machine, _ *datadir.Config) {
			m.cfg.LoadedPack = &schema.Pack{}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			w, main := newOffice(t)
			c.prepare(w, main, main.cfg.Self.Config)
			added := main.join("added")
			if main.Active() || main.lacksMachine() != c.isAsked {
				t.Errorf("encrypting is %t, and being asked %t", main.Active(), main.lacksMachine())
			}
			if main.mark(added); main.lacksMachine() {
				t.Error("it is asked after it has marked a machine")
			}
		})
	}
}

func TestAComplaintIsSavedWhileNoMarkedMachineIsLeft(t *testing.T) {
	for name, hasMain := range map[string]bool{"the main machine keeps the key": true, "every PC does": false} {
		t.Run(name, func(t *testing.T) {
			w, main := newOffice(t)
			safe, counter, spare := w.laptop("safe"), w.laptop("counter"), w.laptop("spare")
			all := []*machine{main, counter, spare}
			if hasMain {
				all = append(all, w.add("box", identity.RoleBox, scope))
			}
			main.mark(safe)
			w.meet(append(all, safe)...)
			w.lose(safe)
			id := counter.complain("one")
			w.meet(all...)
			for _, m := range all {
				if m.holdsMarker() || !m.get(id).Locked || !m.lacksMachine() {
					t.Errorf("%s can read it, or doesn't ask for a machine", m.cfg.Self.Claims.Name)
				}
			}
			if holds := counter.own().hasAllKeys(counter.cfg.Self.Claims.Device); holds == hasMain {
				t.Errorf("the counter's PC holds the key: %t", holds)
			}
			w.lose(counter)
			main.mark(spare)
			w.meet(append(all[2:], main)...)
			if got := spare.text(id); got != "one" {
				t.Errorf("the next marked machine reads %v", got)
			}
		})
	}
}
