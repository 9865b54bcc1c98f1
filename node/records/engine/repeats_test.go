package engine

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

var importedID = crdt.RefByKey(testScope, "cases", "1").ID()

// importers runs a test on three machines, with the clocks of the last two behind the first one's, and then ahead.
func importers(t *testing.T, test func(a, b, c *peer)) {
	for _, offset := range []time.Duration{-time.Hour, time.Hour} {
		t.Run(offset.String(), func(t *testing.T) {
			others := map[crdt.Device]identity.Role{}
			var all []*peer
			for i, name := range []string{"a", "b", "c"} {
				p := newPeer(t, name, identity.RoleLaptop, t.TempDir(), others)
				p.now = p.now.Add(time.Duration(i) * offset)
				p.openWith(setPack)
				t.Cleanup(p.close)
				all = append(all, p)
			}
			test(all[0], all[1], all[2])
		})
	}
}

// importRow imports a row whose time of receipt each machine fills in differently.
func (p *peer) importRow(subject, note string) {
	p.t.Helper()
	row := Row{
		Key: "1", Values: map[string]any{"subject": subject, "note": note, "tags": []string{"land"}},
		Defaults: map[string]any{"received": p.now.UnixMilli()},
	}
	if o, err := p.Upsert(p.t.Context(), "importer", "cases", []Row{row}, false); err != nil || o[0].Err != nil {
		p.t.Fatal(o, err)
	}
}

// meetAndExpect syncs machines, and checks the imported record and the index on each.
func meetAndExpect(want string, machines ...*peer) {
	t := machines[0].t
	t.Helper()
	for _, p := range machines {
		for _, other := range machines {
			p.pull(other)
		}
		if got := p.describeImported(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
		if err := p.Verify(t.Context(), func(f Finding) { t.Errorf("inconsistent store: %+v", f) }); err != nil {
			t.Fatal(err)
		}
	}
}

func (p *peer) describeImported() string {
	if d, err := p.DeletedRecord(p.t.Context(), "cases", importedID); err == nil {
		return fmt.Sprintf("deleted by %s, asks %v", d.Officer, d.Edited)
	}
	v := p.get(importedID)
	if subjects := v.Cells["subject"]; subjects.Conflict || len(v.Conflicts) > 0 {
		return fmt.Sprint(len(subjects.Siblings), " subjects, asks ", v.Conflicts)
	}
	return fmt.Sprintf("%v %v %v", v.Values["subject"], v.Values["note"], v.Values["tags"])
}

func TestRepeatedImportKeepsEachMachinesCorrections(t *testing.T) {
	importers(t, func(a, b, c *peer) {
		for _, p := range []*peer{a, b, c} {
			p.importRow("rode", "old")
		}
		a.edit(importedID, "", map[string]any{"subject": "raod"})
		a.edit(importedID, "", map[string]any{"subject": "road", "tags": []string{"urgent"}})
		b.edit(importedID, "", map[string]any{"note": "new"})
		meetAndExpect("road new [urgent]", c, b, a)
		c.importRow("rode", "old")
		meetAndExpect("road new [urgent]", a, b, c)
		c.edit(importedID, "", map[string]any{"subject": "rode"})
		meetAndExpect("rode new [urgent]", a, b, c)
	})
}

func TestRepeatedImportKeepsADeletion(t *testing.T) {
	importers(t, func(a, b, c *peer) {
		for _, p := range []*peer{a, b, c} {
			p.importRow("rode", "old")
		}
		a.edit(importedID, "", map[string]any{"subject": "road"})
		a.change(Change{Record: &importedID, Delete: true})
		meetAndExpect("deleted by a, asks false", a, b, c)
		b.change(Change{Record: &importedID, Restore: true})
		meetAndExpect("road old [land]", a, b, c)

		a.importRow("bridge", "next")
		b.importRow("bridge", "next")
		a.change(Change{Record: &importedID, Delete: true})
		meetAndExpect("deleted by a, asks false", a, b, c)
	})
}

func TestRepeatedImportStillCountsRealDifferences(t *testing.T) {
	correct := func(p *peer) { p.edit(importedID, "", map[string]any{"subject": p.device.String()}) }
	remove := func(p *peer) { p.change(Change{Record: &importedID, Delete: true}) }
	next := func(p *peer) { p.importRow("bridge", "old") }
	back := func(p *peer) { p.importRow("road", "old") }
	nothing := func(*peer) {}
	const conflict, edited = "2 subjects, asks [subject]", "deleted by a, asks true"
	for name, test := range map[string]struct {
		onA           func(*peer)
		subject, note string // in B's file
		onB           func(*peer)
		want          string
	}{
		"another value against a correction": {correct, "bridge", "old", nothing, conflict},
		"two corrections":                    {correct, "road", "old", correct, conflict},
		"another value against a deletion":   {remove, "bridge", "old", nothing, "bridge old [land]"},
		"a correction against a deletion":    {remove, "road", "old", correct, edited},
		"files in opposite orders":           {next, "bridge", "old", back, conflict},
		"a third file with the first value":  {next, "road", "third", nothing, conflict},
	} {
		t.Run(name, func(t *testing.T) {
			importers(t, func(a, b, _ *peer) {
				a.importRow("road", "old")
				test.onA(a)
				b.importRow(test.subject, test.note)
				test.onB(b)
				meetAndExpect(test.want, a, b)
			})
		})
	}
}

func TestRepeatedImportGivesWayToTheNextFile(t *testing.T) {
	importers(t, func(a, b, c *peer) {
		for _, p := range []*peer{a, b, c} {
			p.importRow("road", "first")
		}
		a.importRow("bridge", "second")
		b.importRow("bridge", "second")
		a.edit(importedID, "", map[string]any{"subject": "ford"})
		meetAndExpect("ford second [land]", a, b, c)
	})
}

func TestRepeatedImportKeepsARecordThatAnEarlierReleaseWentOnWith(t *testing.T) {
	importers(t, func(a, b, _ *peer) {
		a.importRow("road", "old")
		a.change(Change{Record: &importedID, Delete: true})
		b.importRow("road", "old")
		b.pull(a)
		// Earlier releases showed the record at this point, and saved an edit like this.
		err := b.compose("b", crdt.ClassRecords, func(w *writer) error {
			stored, err := w.tx.Record("cases", importedID)
			c, _ := b.cfg.Pack.Collection("cases")
			note, _ := c.Field("note")
			w.add(stored.Assign(note.ID, note.Encode("new"), nil))
			return err
		})
		if err != nil {
			a.t.Fatal(err)
		}
		meetAndExpect("road new [land]", a, b)
	})
}

func TestRepeatedImportIsErasedFromTheIndex(t *testing.T) {
	importers(t, func(a, b, c *peer) {
		a.importRow("road", "old")
		b.importRow("road", "old")
		c.pull(a)
		c.edit(importedID, "", map[string]any{"note": idNumber})
		meetAndExpect("road "+idNumber+" [land]", a, b, c)
		for _, p := range []*peer{a, b, c} {
			if p.eraseNote(importedID); bytes.Contains(p.plain(), []byte(idNumber)) {
				p.t.Error("the store still has the number")
			}
		}
		meetAndExpect("road <nil> [land]", a, b, c)
	})
}

func TestRepeatedImportLeavesNoStaleIndexWhenItsLogLosesAFork(t *testing.T) {
	importers(t, func(a, b, _ *peer) {
		copied := a.twin()
		if _, err := copied.Upsert(t.Context(), "a", "cases", []Row{{Key: "2", Values: map[string]any{"subject": "x"}}},
			false); err != nil {
			a.t.Fatal(err)
		}
		a.close()
		a.openWith(setPack)
		a.importRow("rode", "old")
		a.edit(importedID, "", map[string]any{"subject": "road", "note": "new"})
		b.importRow("rode", "old")
		meetAndExpect("road new [land]", a, b)
		if err := b.GiveWay(must(copied.segmentsAll())[0]); err != nil {
			b.t.Fatal(err)
		}
		meetAndExpect(b.describeImported(), b)
	})
}

func TestAnImportDoesNotReplaceAValueThatWasTypedMeanwhile(t *testing.T) {
	importers(t, func(a, b, c *peer) {
		a.importRow("road", "old")
		b.pull(a)
		a.edit(importedID, "", map[string]any{"note": "typed"})
		b.importRow("bridge", "listed")
		meetAndExpect("bridge typed [land]", c, b, a)
	})
}
