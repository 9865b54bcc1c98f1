package updates_test

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/records/engine"
)

const commune = "01290"

// world is a province and one machine that see the same records. Engines, lines and processes
// are in node/testkit/systemtest.
type world struct {
	*testing.T
	records  map[string]map[crdt.RecordID]engine.Placed
	revision uint64
	now      time.Time
	province *updates.Province
	machine  *updates.Machine
	older    []string

	working, locked, connected, again bool
	greeting                          error
}

func key(b byte) ed25519.PrivateKey { return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{b}, 32)) }
func public(b byte) []ed25519.PublicKey {
	return []ed25519.PublicKey{key(b).Public().(ed25519.PublicKey)}
}

const provinceKey, releaseKey, otherKey = 1, 2, 3

func (w *world) EachPlaced(collection string, f func(engine.Placed) error) (err error) {
	for _, p := range w.records[collection] {
		err = errors.Join(err, f(p))
	}
	return err
}

func (w *world) save(_ context.Context, s engine.Save) ([]crdt.RecordID, error) {
	c := s.Changes[0]
	id := crdt.RefByKey("", c.Collection, c.Key).ID()
	if c.Record != nil {
		id = *c.Record
	}
	values := map[string]any{}
	maps.Copy(values, w.records[c.Collection][id].Values)
	maps.Copy(values, c.Values)
	w.records[c.Collection][id] = engine.Placed{ID: id, Scope: "c/" + commune, Values: values}
	w.revision++
	return nil, nil
}

func (w *world) saveIn(ctx context.Context, all []engine.Save) ([][]crdt.RecordID, error) {
	for _, s := range all {
		_, _ = w.save(ctx, s)
	}
	return nil, nil
}

func (w *world) Revision(string) uint64                       { return w.revision }
func (w *world) ProvinceKeys() []ed25519.PublicKey            { return public(provinceKey) }
func (w *world) Working() (bool, error)                       { return w.working, nil }
func (w *world) Reopens() bool                                { return !w.locked }
func (w *world) Connected() bool                              { return w.connected }
func (w *world) Greet(context.Context, *update.Program) error { return w.greeting }
func (w *world) Again()                                       { w.again = true }

func (w *world) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

func program(version string) []byte {
	b := []byte(version)
	for i := range 200 {
		b = fmt.Appendf(b, " %x", i*i*i*7919)
	}
	return b
}

func newWorld(t *testing.T) *world {
	w := &world{T: t, now: time.Unix(1e9, 0), records: map[string]map[crdt.RecordID]engine.Placed{updates.Offers: {}, updates.Reports: {}}}
	now := func() time.Time { return w.now }
	w.province = &updates.Province{Records: w, SaveIn: w.saveIn, Shelf: update.OpenShelf(t.TempDir(), now), Keys: public(provinceKey), Now: now}
	w.must(w.province.Trust(key(provinceKey), public(releaseKey)))
	w.machine = &updates.Machine{Carrier: &updates.Carrier{Records: w, Shelf: update.OpenShelf(t.TempDir(), now), Device: "d", Arrived: func() {}}}
	w.start("1.0.0", nil)
	w.older = []string{w.release("1.0.0", releaseKey, nil)}
	return w
}

// start is a new process of a version, whose page fails or not.
func (w *world) start(version string, page error) {
	file := filepath.Join(w.TempDir(), "program")
	w.must(os.WriteFile(file, program(version), 0o600))
	w.again = false
	w.machine = &updates.Machine{
		Records: w, Save: w.save, Carrier: w.machine.Carrier, Slots: w.machine.Slots, Node: w, Now: func() time.Time { return w.now }, Wake: func() {},
		Self: updates.Report{Device: "d", System: "linux/amd64"}, Dir: "/home/somebody", Version: version, File: file, Format: 1,
	}
	_, err := w.machine.Prove(w.Context(), func(context.Context) error { return page })
	w.must(err)
}

func (w *world) release(version string, signer byte, change func(*update.Manifest)) string {
	folder := w.TempDir()
	f, err := update.Pack(folder, "linux/amd64", program(version), w.older)
	w.must(err)
	m := update.Manifest{Version: version, Reads: []uint32{1}, Files: []update.File{f}}
	if change != nil {
		change(&m)
	}
	signed, err := m.Sign(key(signer))
	w.must(errors.Join(err, os.WriteFile(filepath.Join(folder, update.ManifestFile), signed, 0o600)))
	return folder
}

func (w *world) offer(version string, signer byte, change func(*update.Manifest)) {
	_, err := w.province.Add(w.release(version, signer, change))
	w.must(errors.Join(err, w.province.Offer(w.Context(), "admin", version, []string{commune}, false)))
}

// hears lets the machine work and fetch, and holds what the province then hears of a version.
func (w *world) hears(version string, state updates.State, why updates.Reason) updates.Report {
	w.Helper()
	for more := true; more && !w.again; {
		_, err := w.machine.Step(w.Context())
		w.must(err)
		wanted, err := w.machine.Carrier.Lacks(nil)
		if w.must(err); wanted != nil {
			p, _ := w.machine.Carrier.Part(wanted.Hash)
			b, err := w.province.Shelf.Piece(p, int64(wanted.Have), 100)
			w.must(errors.Join(err, w.machine.Carrier.Append(p, wanted.Have, uint64(p.Size), b)))
		}
		more = wanted != nil
	}
	all, err := w.province.Outcomes(version)
	if w.must(err); len(all) != 1 || all[0].State != state || all[0].Reason != why {
		w.Fatalf("the province hears %+v; want %s, %q", all, state, why)
	}
	return all[0].Machines[0]
}

func (w *world) givesWay() {
	w.Helper()
	if _, err := w.machine.Step(w.Context()); err != nil || !w.again {
		w.Fatalf("the program doesn't give way (%v)", err)
	}
}

// waiting is a machine that has staged 1.1.0 during office hours.
func waiting(t *testing.T) *world {
	w := newWorld(t)
	w.working = true
	w.offer("1.1.0", releaseKey, nil)
	if r := w.hears("1.1.0", updates.Waiting, update.Hours); r.Bytes > 100 || w.again {
		t.Fatalf("%d bytes were fetched, and it gives way: %v; want a delta, and to wait", r.Bytes, w.again)
	}
	w.working = false
	return w
}

func TestUpAndBack(t *testing.T) {
	w := waiting(t)
	w.locked = true
	w.hears("1.1.0", updates.Waiting, update.Locked)
	w.locked = false
	w.givesWay()
	w.start("1.1.0", nil)
	w.hears("1.1.0", updates.Running, "")

	w.working = true
	w.must(w.province.Withdraw(t.Context(), "admin", "1.1.0", nil))
	w.machine.Format = 2
	w.hears("1.1.0", updates.Running, update.Format)
	w.machine.Format = 1
	w.givesWay()
	w.start("1.0.0", nil)
	w.hears("1.1.0", updates.Back, "")
	if err := w.machine.Ask(); node.CodeOf(err) != node.Conflict {
		t.Errorf("asking for what is withdrawn: %v", err)
	}

	w.must(w.province.Offer(t.Context(), "admin", "1.1.0", []string{commune}, false))
	w.hears("1.1.0", updates.Waiting, update.Hours)
	w.must(w.machine.Ask())
	w.givesWay()
}

func TestAHoldRestartsNobodyInOfficeHours(t *testing.T) {
	for name, then := range map[string]func(*world){
		"the office closes": func(w *world) { w.working = false },
		"it is withdrawn":   func(w *world) { w.must(w.province.Withdraw(w.Context(), "admin", "1.1.0", nil)) },
	} {
		t.Run(name, func(t *testing.T) {
			w := waiting(t)
			w.givesWay()
			w.start("1.1.0", nil)
			w.working = true
			w.must(w.province.Hold(t.Context(), "admin", "1.1.0", nil))
			if waits, err := w.machine.Step(t.Context()); err != nil || !waits || w.again {
				t.Fatalf("it waits: %v, and gives way: %v (%v)", waits, w.again, err)
			}
			then(w)
			w.givesWay()
		})
	}
}

func TestTwoReleasesAtOnce(t *testing.T) {
	w := waiting(t)
	w.offer("1.2.0", releaseKey, func(m *update.Manifest) { m.Minimum = "1.1.0" })
	w.hears("1.2.0", updates.Waiting, update.Minimum)
	w.start("1.1.0", nil)
	w.hears("1.2.0", updates.Fetching, "")
	w.start("1.2.0", nil)
	w.hears("1.2.0", updates.Running, "")
}

func TestWhatAMachineRefuses(t *testing.T) {
	for why, offer := range map[updates.Reason]func(*world){
		update.Minimum: func(w *world) { w.offer("1.1.0", releaseKey, func(m *update.Manifest) { m.Minimum = "1.0.5" }) },
		update.Format:  func(w *world) { w.offer("1.1.0", releaseKey, func(m *update.Manifest) { m.Reads = []uint32{2} }) },
		update.System: func(w *world) {
			w.offer("1.1.0", releaseKey, func(m *update.Manifest) { m.Files[0].System = "windows/amd64" })
		},
		update.Damaged: func(w *world) { w.offer("1.1.0", releaseKey, func(m *update.Manifest) { m.Files[0].Hash[0]++ }) },
		update.Start: func(w *world) {
			w.greeting = errors.New("/home/somebody/programs/x: exec format error")
			w.offer("1.1.0", releaseKey, nil)
		},
		update.Signature: func(w *world) { // a server without the province's key
			w.province.Keys = public(otherKey)
			w.must(w.province.Trust(key(otherKey), public(otherKey)))
			w.offer("1.1.0", otherKey, nil)
		},
	} {
		t.Run(string(why), func(t *testing.T) {
			w := newWorld(t)
			offer(w)
			if r := w.hears("1.1.0", updates.Failed, why); w.again || bytes.Contains([]byte(r.Detail), []byte("somebody")) {
				t.Errorf("it gives way: %v, and says %q", w.again, r.Detail)
			}
		})
	}
}

func TestAKeyThatIsTrustedNoLonger(t *testing.T) {
	w := waiting(t)
	w.working = true
	w.must(w.province.Trust(key(provinceKey), public(otherKey)))
	if _, err := w.province.Add(w.release("1.3.0", releaseKey, nil)); node.CodeOf(err) != node.Forbidden {
		t.Errorf("adding a release by the former key: %v", err)
	}
	w.offer("1.2.0", otherKey, nil)
	w.hears("1.2.0", updates.Waiting, update.Hours)
	w.must(w.province.Withdraw(t.Context(), "admin", "1.2.0", nil))
	w.hears("1.1.0", updates.Failed, update.Signature)
}

func TestTheWholeProgramWaitsOnAMeteredLine(t *testing.T) {
	w := newWorld(t)
	w.machine.Carrier.Metered, w.working, w.older = true, true, nil
	w.offer("1.1.0", releaseKey, nil)
	w.hears("1.1.0", updates.Waiting, update.Metered)
	_, _, err := w.machine.Add(w.release("1.1.0", releaseKey, nil))
	w.must(err)
	w.hears("1.1.0", updates.Waiting, update.Hours)
}

func TestAPausedDownloadSaysWhyAndStaysNeeded(t *testing.T) {
	w := newWorld(t)
	w.working = true
	w.offer("1.1.0", releaseKey, nil)
	for _, why := range []updates.Reason{update.Allowance, "", update.Allowance} {
		w.machine.Carrier.Paused = func() bool { return why != "" }
		_, err := w.machine.Step(w.Context())
		w.must(err)
		all, err := w.province.Outcomes("1.1.0")
		if w.must(err); all[0].State != updates.Fetching || all[0].Reason != why {
			t.Errorf("the province hears %+v; want the reason %q", all, why)
		}
	}
	w.hears("1.1.0", updates.Waiting, update.Hours) // This brings what the machine asks for, as a USB drive would.
}

func TestAFailedTrialIsNotRepeated(t *testing.T) {
	w := waiting(t)
	w.givesWay()
	if w.start("1.1.0", errors.New("404")); !w.again {
		t.Fatal("a program without a page goes on")
	}
	w.start("1.0.0", nil)
	w.now = w.now.Add(48 * time.Hour)
	if w.hears("1.1.0", updates.Failed, update.Page); w.again {
		t.Error("it is tried again")
	}
}

func TestAnInterruptedTrialIsTriedThreeTimes(t *testing.T) {
	w := waiting(t)
	for _, state := range []updates.State{updates.Waiting, updates.Waiting, updates.Failed} {
		w.now = w.now.Add(time.Hour)
		w.givesWay()
		w.start("1.0.0", nil)
		w.hears("1.1.0", state, update.Interrupted)
	}
}

func TestAMachineWithoutAProvince(t *testing.T) {
	w := newWorld(t)
	w.working, w.province.Shelf = true, w.machine.Carrier.Shelf
	w.must(w.province.Trust(key(provinceKey), public(releaseKey)))
	_, err := w.province.Add(w.release("1.1.0", releaseKey, nil))
	w.must(errors.Join(err, w.machine.Ask()))
	w.givesWay()
}

func TestAnImageGoesIntoASlot(t *testing.T) {
	w, dir := newWorld(t), t.TempDir()
	w.machine.Slots = update.Ordering{Shelf: update.OpenShelf(dir, nil)}
	var orders []string
	take := func() {
		o, err := update.TakeOrder(dir)
		w.must(err)
		if b, _ := os.ReadFile(o.File); o.Do == "install" && !bytes.Equal(b, program(o.Version)) {
			t.Errorf("%s isn't the image of %s", o.File, o.Version)
		}
		orders = append(orders, o.Do)
	}
	w.offer("1.1.0", releaseKey, nil)
	w.hears("1.1.0", updates.Fetching, "")
	take()
	w.start("1.1.0", nil)
	take()
	w.working = true
	w.offer("1.2.0", releaseKey, nil)
	w.hears("1.2.0", updates.Waiting, update.Hours)
	w.working = false
	w.givesWay()
	take()
	w.start("1.2.0", nil)
	take()
	w.must(w.province.Withdraw(t.Context(), "admin", "1.2.0", nil))
	w.givesWay()
	take()
	if want := []string{"install", "good", "install", "good", "back"}; !slices.Equal(orders, want) {
		t.Errorf("the orders are %v; want %v", orders, want)
	}
}

func TestAnImageIsWrittenAgainOnlyAfterAPowerCut(t *testing.T) {
	w, slots := waiting(t), update.Ordering{Shelf: update.OpenShelf(t.TempDir(), nil)}
	w.machine.Slots = slots
	w.givesWay()
	w.start("1.0.0", nil)
	w.hears("1.1.0", updates.Waiting, update.Interrupted)
	w.now = w.now.Add(time.Hour)
	w.givesWay()
	slots.Failed = "start exit status 2"
	w.machine.Slots = slots
	w.start("1.0.0", nil)
	w.now = w.now.Add(time.Hour)
	if r := w.hears("1.1.0", updates.Failed, update.Start); r.Detail != "exit status 2" || w.again {
		t.Errorf("the detail is %q, and it is tried again: %v", r.Detail, w.again)
	}
}

func TestAProgramThatMeetsNobodyGivesWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := waiting(t)
		w.connected = true
		w.givesWay()
		w.connected = false
		if w.start("1.1.0", nil); !w.again {
			t.Fatal("it goes on")
		}
		w.start("1.0.0", nil)
		w.hears("1.1.0", updates.Waiting, update.Peer)
	})
}
