package suggestapi

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAPaperSuggestsTheCodeThatIsInForce(t *testing.T) {
	w := testkit.NewWorld(t)
	box, pack := w.Box(testkit.Commune), *testkit.Pack(t)
	desk := &reception.Desk{Engine: box, Pack: func() *schema.Pack { return &pack }, Now: w.Now}
	h := Handlers{Workspace: &workspace.Workspace{
		Records: visible.New(visible.Config{Unfiltered: box, Pack: desk.Pack}),
		Pack:    desk.Pack, Now: w.Now, Desk: func() *reception.Desk { return desk },
	}}
	var in paperInput
	in.Body.Text = "TỜ KHAI ĐĂNG KÝ KHAI TỬ\n"
	for from, want := range map[string]string{"2026-11-23": "9.000656", "2026-11-24": "1.000656"} {
		pack.Successors.Procedures = lineage.New([]lineage.Link{{Old: "1.000656", New: "9.000656", From: from}})
		read := testkit.Must(h.readPaper(t.Context(), route.Caller{}, &in))
		testkit.Equal(t, "with a rule from "+from, read[0].Value, want)
	}
}
