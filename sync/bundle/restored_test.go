package bundle_test

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// An office that lives by sticks lost its box, and with it how many bundles it had written.
// It is heard all the same, and has everything again when the stick has gone there and back
// once. A stick from before, found and read later, is old news.
func TestARestoredOffice(t *testing.T) {
	office, province := newDesk(t, "laptop", identity.RoleLaptop), newDesk(t, "hub", identity.RoleHub)
	know(t, office, province)
	first, s := stick(t, t.TempDir()), stick(t, t.TempDir())
	office.swap(first, province) // says that it holds nothing
	province.imports(first)
	const before = 12
	for range before {
		office.save(1)
		province.save(1)
		office.swap(s, province)
		province.swap(s, office)
	}
	office.swap(s, province)

	again := newDesk(t, "laptop", identity.RoleLaptop) // the same device, with nothing
	know(t, again, province)
	again.Renew(crdt.Incarnation{7})
	fresh := stick(t, t.TempDir())
	again.swap(fresh, province)
	province.swap(fresh, again)
	again.swap(fresh, province)
	if n := again.entries(); n != 2*before {
		t.Errorf("the restored office has %d of %d entries", n, 2*before)
	}
	province.imports(fresh)
	province.imports(first)
	if out := province.export(stick(t, t.TempDir()), bundle.Order{}, again); out.Entries != 0 {
		t.Errorf("after a stick from before %d entries are written again", out.Entries)
	}
}

// The office believes that the province still has all that it had signed for, and so doesn't write that again. Until it
// does, no new receipt replaces the one that it holds.
func TestRestoredProvinceSignsAgainByDrive(t *testing.T) {
	for _, c := range []struct {
		name     string
		lostOwn  int  // the office's own entries that the province has lost, besides one of the laptop's
		wasQuiet bool // the office knew that the province had its receipt, as after a sync session
		byDrive  bool // the province's last receipt before the backup went by drive, so its next isn't a delta
		trips    int
	}{
		{name: "the new entry follows a lost one", lostOwn: 1, wasQuiet: true, byDrive: true, trips: 2},
		{name: "the office's receipt names a lost entry", trips: 2},
		{name: "the province's receipt is a delta", wasQuiet: true, trips: 3},
		{name: "the province's receipt covers less than before", wasQuiet: true, byDrive: true, trips: 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			office, province := newDesk(t, "box", identity.RoleBox), newDesk(t, "hub", identity.RoleHub)
			laptop := newDesk(t, "laptop", identity.RoleLaptop)
			know(t, office, province, laptop)
			work := func(own int) {
				office.save(own)
				laptop.save(1)
				carry(t, laptop, office)
				carry(t, office, province)
			}
			work(1)
			if !c.byDrive {
				connect(t, office, province)
			}
			restored := province.twin()
			restored.Renew(crdt.Incarnation{7})
			work(c.lostOwn)
			if c.wasQuiet {
				connect(t, office, province)
			}

			office.save(1)
			s := stick(t, t.TempDir())
			office.swap(s, restored)
			for range c.trips {
				restored.swap(s, office)
				office.save(1) // Its officers go on working.
				office.swap(s, restored)
			}
			signed := uint64(0)
			for _, h := range office.receiptOf(restored).Heads {
				signed += h.Head.Seq
			}
			if sent := office.entries() - 1; signed != sent {
				t.Errorf("the office has a receipt for %d of the %d entries that it had sent", signed, sent)
			}
		})
	}
}

// receiptOf returns the receipt that a desk has from a signer.
func (d *desk) receiptOf(signer *desk) *identity.Receipt {
	d.t.Helper()
	all, err := d.Receipts(scope)
	must(d.t, err)
	return all[slices.IndexFunc(all, func(r *identity.Receipt) bool { return r.Signer == signer.Claims.Device })]
}

// connect leaves two desks as a sync session would: each knows what the other holds, and b's next receipt is a delta.
func connect(t *testing.T, a, b *desk) {
	t.Helper()
	for _, pair := range [][2]*desk{{a, b}, {b, a}, {a, b}} {
		from, to, s := pair[0], pair[1], stick(t, t.TempDir())
		from.export(s, bundle.Order{Heads: true}, to)
		to.imports(s)
	}
	note := a.Claims.Device.String() + "memory"
	memory, err := reconcile.DecodeMemory(b.notes[note])
	must(t, err)
	memory.Base = map[crdt.Scope]*identity.Receipt{scope: a.receiptOf(b)}
	b.notes[note], err = memory.Encode()
	must(t, err)
}
