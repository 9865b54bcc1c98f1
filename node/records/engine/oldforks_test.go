package engine

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/identity"
)

// testdata/forked.tar.gz is three stores that a program kept which let a log have two histories:
// of a box, of a copy of its disk, and of a laptop that had both and has edited a record of each.
// They are opened, one history stands, and when they have met everybody has all that was saved.
func TestAStoreWithForksIsConverted(t *testing.T) {
	dir := t.TempDir()
	// Git's tar on Windows would read backslashes as escapes.
	untar := exec.Command("tar", "-xzf", "testdata/forked.tar.gz", "-C", filepath.ToSlash(dir))
	if out, err := untar.CombinedOutput(); err != nil {
		t.Fatal(string(out), err)
	}
	others := map[crdt.Device]identity.Role{}
	w := newTown(t)
	at := func(name, place string, role identity.Role) *townsman {
		p := newPeer(t, name, role, filepath.Join(dir, place), others)
		p.opened = byte(20 + len(w.nodes)) // draws otherwise
		p.open()
		t.Cleanup(p.close)
		p.sound()
		return w.join(place, p)
	}
	box, twin, laptop := at("box", "box", identity.RoleBox), at("box", "twin", identity.RoleBox), at("laptop", "laptop", identity.RoleLaptop)
	hub := w.join("hub", testEngine(t, "hub", identity.RoleHub, others))
	for _, n := range w.nodes {
		for _, o := range w.nodes {
			n.learn(o.certificate)
		}
	}
	for range 3 {
		for _, l := range [][2]*townsman{{hub, box}, {hub, twin}, {laptop, hub}, {laptop, box}} {
			w.meet(l[0], l[1], toTheEnd)
		}
	}
	for _, n := range w.nodes {
		found := map[string]int{}
		for _, v := range n.search(Query{}).Items {
			found[fmt.Sprint(v.Values["subject"])]++
		}
		if len(found) != 4 || found["Ở máy một"] != 1 || found["Ở máy hai"] != 1 || found["Nữa ở máy hai"] != 1 {
			t.Errorf("%s has %v", n.place, found)
		}
		if n.stateHash() != hub.stateHash() {
			t.Errorf("%s shows something else than the province", n.place)
		}
		n.sound()
	}
	for _, item := range hub.inbox() { // the laptop's edit of what was made in the other history
		if item.Device != laptop.device {
			t.Errorf("%+v waits for a person", item)
		}
	}
}
