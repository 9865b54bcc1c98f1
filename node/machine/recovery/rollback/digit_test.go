package rollback_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/testkit"
)

// desk is a machine that numbers dossiers.
type desk struct {
	*testkit.Node
	*rollback.Digit
	t     *testing.T
	alone bool
}

func newDesk(t *testing.T, n *testkit.Node) *desk {
	d := &desk{Node: n, t: t}
	d.Digit = &rollback.Digit{
		Engine: n.Engine, Numbers: &reception.Numbers{Engine: n.Engine, Device: n.ID.String()}, Scope: scope,
		Alone: func() bool { return d.alone },
		Announce: func() error {
			n.Create("petitions", map[string]any{"NoiDung": "Rác thải"})
			return nil
		},
	}
	return d
}

func (d *desk) give(device string, digit int) {
	check(d.t, d.Numbers.Give(d.t.Context(), "Mẫu", device, digit))
}

// renew makes a pass of the loop, and returns the machine's digit.
func (d *desk) renew() int {
	check(d.t, d.Renew(d.t.Context()))
	return testkit.Must(d.Numbers.Series()).Digit
}

// restored returns a box that had the digit 1 and was restored, and the province that it had synced with.
func restored(t *testing.T) (w *testkit.World, box *desk, province *testkit.Node) {
	w = newWorld(t)
	box, province = newDesk(t, w.Box(testkit.Commune)), w.Province(testkit.Commune)
	box.give(box.ID.String(), 1)
	w.Sync(box.Node, province)
	return w, newDesk(t, box.Backup()()), province
}

func TestARestoredMachineTakesAFreshDigitAtItsFirstContact(t *testing.T) {
	w, box, province := restored(t)
	other := newDesk(t, w.Laptop(testkit.Commune)) // It has given digits away since the backup.
	for digit := 2; digit <= 8; digit++ {
		other.give(fmt.Sprint("pc ", digit), digit)
	}
	w.Sync(other.Node, province)

	equal(t, "the digit before a contact", box.renew(), 0)
	wantWords(t, testkit.Must(box.WhyTemporary()).EN, "TẠM", "as soon as it has synced")
	w.Push(box.Node, province)
	equal(t, "the digit while nothing has come back", box.renew(), 0)
	w.Sync(box.Node, province)
	equal(t, "the digit", box.renew(), 9)
	equal(t, "there is a reason for temporary codes", testkit.Must(box.WhyTemporary()) != nil, false)
}

func TestTheFormerDigitIsTakenOnlyIfNoOtherIsFree(t *testing.T) {
	w, box, province := restored(t)
	for digit := 2; digit <= 9; digit++ {
		box.give(fmt.Sprint("pc ", digit), digit)
	}
	equal(t, "the digit before a contact", box.renew(), 0)
	w.Sync(box.Node, province)
	equal(t, "the digit", box.renew(), 1)
}

func TestWithoutAFreeDigitAnAdministratorIsAsked(t *testing.T) {
	w, box, province := restored(t)
	other := newDesk(t, w.Laptop(testkit.Commune))
	for digit := 1; digit <= 9; digit++ {
		other.give(fmt.Sprint("pc ", digit), digit)
	}
	w.Sync(other.Node, province)
	box.renew()
	w.Sync(box.Node, province)
	equal(t, "the digit", box.renew(), 0)
	wantWords(t, testkit.Must(box.WhyTemporary()).EN, "another machine", "Settings › Machines")
}

func TestASoleMachineNeedsNoContactAndUsesAllDigitsBeforeOneAgain(t *testing.T) {
	_, box, _ := restored(t)
	had := map[int]bool{1: true}
	for range 8 {
		box.alone = true
		had[box.renew()] = true
		box = newDesk(t, box.Backup()())
	}
	if box.alone = true; len(had) != 9 || had[0] || box.renew() != 1 {
		t.Errorf("it had %v, and then %d", had, box.renew())
	}
}

func TestTwoRunningCopiesDoNotTakeTurnsForEver(t *testing.T) {
	w, first, province := restored(t)
	second := newDesk(t, first.Backup()())
	first = newDesk(t, first.Node)
	rounds := func() (entries uint64) {
		for range 4 {
			for _, d := range []*desk{first, second} {
				w.Advance(time.Second)
				d.renew()
				w.Sync(d.Node, province)
			}
		}
		for _, head := range testkit.Must(province.Heads(scope)) {
			entries += head.Seq
		}
		return entries
	}
	equal(t, "entries after further rounds", rounds(), rounds())
	if (first.renew() == 0) == (second.renew() == 0) {
		t.Errorf("their digits are %d and %d, want one with a digit", first.renew(), second.renew())
	}
}

func TestAMachineThatNeverHadADigitTakesNone(t *testing.T) {
	laptop := newDesk(t, newWorld(t).Laptop(testkit.Commune).Backup()())
	laptop.alone = true
	equal(t, "the digit", laptop.renew(), 0)
	equal(t, "there is a reason for temporary codes", testkit.Must(laptop.WhyTemporary()) != nil, false)
}
