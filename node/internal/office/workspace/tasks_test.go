package workspace

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/registers"
	"github.com/vungxa/vungxa/node/schema"
)

func TestARowOffersNoStepIfThisMachineCannotReadItsRecord(t *testing.T) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	box, leader := world.Box("03646"), auth.Officer{ID: "pao", Name: "Páo", Roles: []string{"lanh-dao"}}
	desk := &reception.Desk{Engine: box, Pack: func() *schema.Pack { return pack }, Now: world.Now}
	w := New(box, Workspace{
		Pack: desk.Pack, Now: world.Now, Desk: func() *reception.Desk { return desk },
		MayStep: func(context.Context) bool { return true },
		Registers: func(context.Context) *registers.Office {
			return &registers.Office{Engine: box, Whole: box, Desk: desk, Officers: []auth.Officer{leader}, Me: leader}
		},
	})
	c, _ := pack.Collection("petitions")
	id := box.Create(c.ID, desk.Start(c, map[string]any{"NoiDung": "Đường hỏng"}))
	for _, locked := range []bool{false, true} {
		v := testkit.Must(box.Get(t.Context(), c.ID, id))
		v.Locked = locked
		task := testkit.Must(w.TaskOf(t.Context(), v))
		testkit.Equal(t, "it has a next step", task.Next.Value != nil, !locked)
	}
}
