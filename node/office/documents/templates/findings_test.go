package templates

import (
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnAdministratorChoosesBetweenTwoFilesOfOneName(t *testing.T) {
	world := testkit.NewWorld(t)
	box := serve(t, world, world.Box("01279"), "c/01279")
	laptop := serve(t, world, world.Laptop("01279"), "c/01279")
	box.caller.Officer.Roles = []string{"quan-tri"}
	files := [][]byte{docxtest.File(t, "a {{NoiDung}}"), docxtest.File(t, "b {{NoiDung}}")}
	for i, name := range []string{"Thư", "Giấy mời"} {
		id := testkit.Must(box.save(WordUpload{Name: name, Register: "tasks", Content: files[0]})).ID
		testkit.Must(laptop.save(WordUpload{Name: name, Register: "tasks", Content: files[1]}))
		world.Sync(box.Node, laptop.Node)
		open := testkit.Must(findings.All(t.Context(), box.Part().Findings))
		testkit.Equal(t, "findings", len(open), 1)
		testkit.Check(t, findings.Settle(t.Context(), box.caller, open, open[0].ID(), downlink.Digest(files[i])))
		world.Sync(box.Node, laptop.Node)
		testkit.Equal(t, "findings afterwards", len(testkit.Must(laptop.differingFiles(t.Context()))), 0)
		testkit.Equal(t, "the file", testkit.Must(laptop.Download(t.Context(), "tasks", id)).Content, files[i])
	}
}
