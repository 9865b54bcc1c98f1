package engine

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

var packWithFiles = strings.Replace(testPack, "    checks:\n",
	"      - {id: 9, name: files, label: {vi: Tệp, en: Files}, type: files, kind: set, kept_by: files}\n    checks:\n", 1)

// attacher is a machine at which somebody keeps attaching files to one record.
type attacher struct {
	*peer
	id   crdt.RecordID
	made int
}

// newFiles returns files with long names, each different from all others of any machine.
func (a *attacher) newFiles(n int) (items []string) {
	for range n {
		a.made++
		file := schema.File{Size: 1, Type: "application/pdf", Name: strings.Repeat("ế", 40) + ".pdf"}
		copy(file.Hash[:], fmt.Sprint(a.made, a.cfg.Device))
		items = append(items, file.Item())
	}
	return items
}

func (a *attacher) set(items []string) error {
	change := Change{
		Collection: "cases", Record: &a.id, Seen: a.get(a.id).Version, Values: map[string]any{"files": items},
	}
	_, err := a.Save(a.t.Context(), Save{Officer: "a", Keeper: schema.KeeperFiles, Changes: []Change{change}})
	return err
}

// fill attaches files and takes them off again until that is refused, and returns how many were accepted.
func (a *attacher) fill() (accepted int) {
	const atOnce = 32
	for ; accepted < 5000; accepted += atOnce {
		if err := a.set(a.newFiles(atOnce)); node.CodeOf(err) == node.TooLarge {
			break
		} else if err != nil {
			a.t.Fatal(err)
		}
		if err := a.set(nil); err != nil {
			a.t.Fatal(err)
		}
	}
	return accepted
}

func attachers(t *testing.T, names ...string) (all []*attacher) {
	roles := map[crdt.Device]identity.Role{}
	for _, name := range names {
		p := newPeer(t, name, identity.RoleLaptop, t.TempDir(), roles)
		p.openWith(packWithFiles)
		t.Cleanup(p.close)
		all = append(all, &attacher{peer: p})
	}
	all[0].id = all[0].create(map[string]any{"subject": "Nhiều tệp"})
	for _, a := range all[1:] {
		a.id = all[0].id
		a.pull(all[0].peer)
	}
	return all
}

func TestMachinesThatEachFillARecordWithFilesApartAgree(t *testing.T) {
	all := attachers(t, "a", "b", "c", "d")
	for _, a := range all {
		if accepted := a.fill(); accepted != 256 {
			t.Errorf("%d files were accepted; want 256", accepted)
		}
	}
	for i, a := range all {
		for _, other := range slices.Concat(all[i+1:], all[:i]) {
			a.pull(other.peer)
		}
	}
	for _, a := range all {
		a.namesOverfull(a.id, false)
		if a.stateHash() != all[0].stateHash() {
			t.Error("a machine differs")
		}
		a.sound()
	}
	all[0].edit(all[0].id, "", map[string]any{"note": "Vẫn sửa được"})
}

func TestAFullRecordsFilesCanBeReplacedAndTakenOff(t *testing.T) {
	all := attachers(t, "a", "b")
	a, b := all[0], all[1]
	kept := a.newFiles(2)
	if err := a.set(kept); err != nil {
		t.Fatal(err)
	}
	b.fill()
	a.pull(b.peer)
	if err := a.set(append(a.newFiles(1), kept...)); node.CodeOf(err) != node.TooLarge {
		t.Errorf("another file gives %v; want it refused", err)
	}
	copies := a.newFiles(2)
	for _, items := range [][]string{copies, copies[:1]} {
		if err := a.set(items); err != nil {
			t.Fatal(err)
		}
	}
	if got, _ := a.get(a.id).Values["files"].([]string); !slices.Equal(got, copies[:1]) {
		t.Errorf("%d files are left; want one copy", len(got))
	}
}
