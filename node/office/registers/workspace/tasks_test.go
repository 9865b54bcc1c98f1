package workspace

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// leadersWorkspace returns an office's workspace as its leader sees it.
func leadersWorkspace(t *testing.T) (*Workspace, *testkit.Node) {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	box, leader := world.Box("03646"), auth.Officer{ID: "pao", Name: "Páo", Roles: []string{"lanh-dao"}}
	desk := &reception.Desk{Engine: box, Pack: func() *schema.Pack { return pack }, Now: world.Now}
	return New(box, Workspace{
		Pack: desk.Pack, Now: world.Now, Desk: func() *reception.Desk { return desk },
		MayStep: func(context.Context) bool { return true },
		Registers: func(context.Context) *workflow.Office {
			return &workflow.Office{Engine: box, Whole: box, Desk: desk, Officers: []auth.Officer{leader}, Me: leader}
		},
	}), box
}

func TestARowOffersToSendBackOnlyWhatWaitsForApproval(t *testing.T) {
	type values = map[string]any
	w, box := leadersWorkspace(t)
	now := w.Now().UnixMilli()
	for _, tc := range []struct {
		name, register string
		values         values
		back           string
	}{
		{"a submitted task", "tasks", values{"NoiDung": "Nạo vét", "TrangThai": "approval"}, "return"},
		{"a task in hand", "tasks", values{"NoiDung": "Nạo vét", "TrangThai": "doing"}, ""},
		{"a finished task", "tasks", values{"NoiDung": "Nạo vét", "TrangThai": "done", "NgayXong": now}, ""},
		{"a submitted dossier", "dossiers", values{
			"MaTTHC": "1.000894", "ChuHoSo": "Mai", "TrangThaiHoSo": "4", "TrinhKyLuc": now,
		}, "send-back"},
		{"a dossier in hand", "dossiers", values{"MaTTHC": "1.000894", "ChuHoSo": "Mai", "TrangThaiHoSo": "4"}, ""},
	} {
		c, _ := w.Pack().Collection(tc.register)
		id := box.Create(c.ID, w.Desk().Start(c, tc.values))
		task := testkit.Must(w.TaskOf(t.Context(), testkit.Must(box.Get(t.Context(), c.ID, id))))
		var back string
		if task.Back != nil {
			back = task.Back.ID
		}
		if back != tc.back {
			t.Errorf("%s is sent back by %q, want %q", tc.name, back, tc.back)
		}
	}
}

func TestARowOffersNoStepIfThisMachineCannotReadItsRecord(t *testing.T) {
	w, box := leadersWorkspace(t)
	pack, desk := w.Pack(), w.Desk()
	c, _ := pack.Collection("petitions")
	id := box.Create(c.ID, desk.Start(c, map[string]any{"NoiDung": "Đường hỏng"}))
	for _, locked := range []bool{false, true} {
		v := testkit.Must(box.Get(t.Context(), c.ID, id))
		v.Locked = locked
		task := testkit.Must(w.TaskOf(t.Context(), v))
		testkit.Equal(t, "it has a next step", task.Next.Value != nil, !locked)
	}
}
