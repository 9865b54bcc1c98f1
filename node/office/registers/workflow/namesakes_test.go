package workflow_test

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAMachineNeverSavesAHamletTwice(t *testing.T) {
	world := testkit.NewWorld(t)
	box, laptop := world.Box("01290"), world.Laptop("01290")
	save := func(changes ...engine.Change) error {
		_, err := box.Save(t.Context(), engine.Save{Officer: "hoa", Class: crdt.ClassRecords, Changes: changes})
		return err
	}
	named := func(name string, id *crdt.RecordID) engine.Change {
		return engine.Change{Collection: "hamlets", Record: id, Values: map[string]any{"Ten": name}}
	}
	first := box.Create("hamlets", map[string]any{"Ten": "Nà Pó"})
	second := box.Create("hamlets", map[string]any{"Ten": "Nà Pò", "Ma": "Bản Cũ"}) // Another tone is another name.
	testkit.Refused(t, "the same name", save(named("nà  pó", nil)), node.Invalid)
	testkit.Refused(t, "twice in one save", save(named("Pác Hai", nil), named("Pác Hai", nil)), node.Invalid)
	testkit.Refused(t, "renaming", save(named("Nà Pó", &second)), node.Invalid)
	testkit.Refused(t, "another's original name", save(named("Bản Cũ", nil)), node.Invalid)

	version := testkit.Must(box.Get(t.Context(), "hamlets", first)).Version
	box.Write(engine.Change{Collection: "hamlets", Record: &first, Seen: version, Delete: true})
	third := box.Create("hamlets", map[string]any{"Ten": "Nà Pó"})
	restore := engine.Change{Collection: "hamlets", Record: &first, Restore: true}
	testkit.Refused(t, "restoring", save(restore), node.Invalid)

	laptop.Create("hamlets", map[string]any{"Ten": "Nà Pó"})
	world.Sync(box, laptop)
	box.Edit("hamlets", third, map[string]any{"Ten": "Nà Pó", "SoHo": int64(40)})
	testkit.Equal(t, "hamlets, with the other machine's", len(box.All("hamlets")), 3)
}
