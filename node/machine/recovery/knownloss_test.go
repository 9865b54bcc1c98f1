package recovery_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// wantKnownLoss checks that verify reports a loss, and names the step that accepts it, and that no backup expires.
func (o *office) wantKnownLoss(when string) {
	o.t.Helper()
	var advice []string
	testkit.Must(o.Verify(o.t.Context(), func(f recovery.Finding) error {
		advice = append(advice, f.Do.EN)
		return nil
	}))
	if len(advice) != 1 || !strings.Contains(advice[0], "--accept-loss") {
		o.t.Errorf("%s, verify advises %q", when, advice)
	}
	if r := o.backUp(1); len(r.LeftOut) == 0 || r.Expired > 0 {
		o.t.Errorf("%s, the backup leaves out %v, and has removed %d older parts", when, r.LeftOut, r.Expired)
	}
}

func TestALossStaysKnownUntilItIsMendedOrAccepted(t *testing.T) {
	whole := newOffice(t)
	whole.writeEach("own", 5)
	whole.backUp(0)
	all := append(whole.texts(), "later")
	whole.stop()
	for name, harm := range map[string]func(*office) *office{
		"all keys":          func(o *office) *office { o.lose("", "\xff"); return o },
		"from an entry on":  func(o *office) *office { o.lose(entryKey(3), "\xff"); return o },
		"an emptied office": (*office).emptied,
	} {
		t.Run(name, func(t *testing.T) {
			o := harm(whole.copy(t))
			o.mustRepair("")
			o.write("later")
			o.restart().wantKnownLoss("after a repair")
			o.mustRepair("")
			o.wantKnownLoss("after a second repair")
			if len(o.restored(0).damage()) == 0 {
				t.Error("an office that was restored from a backup after the loss calls its store whole")
			}

			accepting := o.copy(t)
			testkit.Must(accepting.repair(t.Context(), recovery.RepairOrder{AcceptLoss: true}))
			accepting.start().wantSound("after accepting the loss")
			accepting.mustRepair("")
			accepting.wantSound("after accepting the loss and another repair")
			if r := accepting.backUp(1); len(r.LeftOut) > 0 || r.Expired == 0 {
				t.Errorf("the backup leaves out %v, and has removed %d older parts", r.LeftOut, r.Expired)
			}

			o.mustRepair(o.set)
			o.wantTexts("after a repair with the backups", all)
			o.wantSound("after a repair with the backups")
		})
	}
}

func TestAKnownLossEndsWhenAPeerHasTheEntries(t *testing.T) {
	o := newOffice(t)
	o.writeEach("own", 5)
	atPeer := o.segments()
	o.lose("", "\xff")
	o.mustRepair("")
	o.wantKnownLoss("after a repair")
	check(t, o.Engine.Ingest(t.Context(), atPeer))
	o.wantSound("after a sync")
	if r := o.backUp(1); len(r.LeftOut) > 0 {
		t.Errorf("after a sync, the backup leaves out %v", r.LeftOut)
	}
}

func TestRepairReportsTheTailOfARolledBackStoreOnlyOnce(t *testing.T) {
	o := newOffice(t)
	o.stop()
	tables := o.path(datadir.DirStore) + "/g1"
	earlier := copyOf(t, tables)
	o.start().writeEach("unsent", 3)
	o.stop()
	check(t, os.RemoveAll(tables))
	check(t, os.CopyFS(tables, os.DirFS(earlier)))
	if r := o.mustRepair(""); len(r.Lost) != 1 || r.Unsettled {
		t.Errorf("the repair reports %+v", r)
	}
	o.wantSound("after a repair")
}

func TestRepairFindsMissingScansInOlderBackups(t *testing.T) {
	o := newOffice(t)
	o.save("second")
	o.backUp(0)
	o = o.emptied()
	for _, text := range []string{"first", "second"} {
		check(t, os.Remove(o.scanFile(text)))
	}
	o.backUp(0)
	r := o.mustRepair(o.set)
	if r.Attached != 2 || len(r.AttachedLost) > 0 || !slices.Equal(r.OlderBackups, []uint64{1}) {
		t.Fatalf("the repair reports %+v", r)
	}
	o.wantPetitions("first", "second")
}
