package workspace

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func workspaceWithoutRecords(t *testing.T) *Workspace {
	pack := testkit.Pack(t)
	desk := &reception.Desk{Pack: func() *schema.Pack { return pack }, Now: func() time.Time { return testkit.Start }}
	return &Workspace{Pack: desk.Pack, Now: desk.Now, Desk: func() *reception.Desk { return desk }}
}

func TestTaskNamesADossiersSubject(t *testing.T) {
	const birth, death, land, applicant = "1.001193", "1.000656", "1.013978", "Quàng Văn Sơn"
	w := workspaceWithoutRecords(t)
	c, _ := w.Pack().Collection("dossiers")
	for _, test := range []struct {
		name, procedure, field, answer, want string
		unnamed                              bool
	}{
		{"the dead", death, "TenNguoiMat", "Quàng Văn Pâng", "Quàng Văn Pâng", false},
		{"the child, under the portal's code", birth + ".000.00.00.H14", "TenTre", "Quàng An", "Quàng An", false},
		{"no name yet", birth, "TenMe", "Lò Thị Mai", applicant, true},
		{"an unknown dead", death, "TenNguoiMat", "không rõ", applicant, true},
		{"his own land", land, "SoThua", "12", applicant, false},
		{"an answer that another procedure has left", "9.999999", "TenTre", "Quàng An", applicant, false},
	} {
		values := map[string]any{"MaTTHC": test.procedure, "ChuHoSo": applicant, test.field: test.answer}
		task := w.TaskWords(c, &engine.View{Collection: c.ID, Values: values})
		if task.Subject != test.want || task.Unnamed != test.unnamed || task.Who != applicant {
			t.Errorf("%s: got %+v, want the subject %q", test.name, task, test.want)
		}
	}
}

func TestTaskNamesADocumentsSender(t *testing.T) {
	testkit.Check(t, incoming.Check(testkit.Pack(t)))
	w := workspaceWithoutRecords(t)
	for register, want := range map[string]string{"documents": "Sở Xây dựng", "tasks": ""} {
		c, _ := w.Pack().Collection(register)
		view := &engine.View{Collection: c.ID, Values: map[string]any{"CoQuan": "Sở Xây dựng"}}
		if got := w.TaskWords(c, view).Sender; got != want {
			t.Errorf("%s: got the sender %q, want %q", register, got, want)
		}
	}
}

func TestTaskShortensOnlyABuiltInProceduresName(t *testing.T) {
	w := workspaceWithoutRecords(t)
	c, _ := w.Pack().Collection("dossiers")
	for name, want := range map[string]string{"Đăng ký khai tử": "Khai tử", "": "Khai tử", "Khai tử quá hạn": ""} {
		values := map[string]any{"MaTTHC": "1.000656", "TenTTHC": name}
		if got := w.TaskWords(c, &engine.View{Collection: c.ID, Values: values}).Short; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestMovesThatSignOrFinishConclude(t *testing.T) {
	w := workspaceWithoutRecords(t)
	for register, want := range map[string][]string{
		"dossiers": {"sign", "finish", "hand-over"},
		"tasks":    {"approve", "pass"},
		"outgoing": {"sign"},
	} {
		c, _ := w.Pack().Collection(register)
		var got []string
		for _, m := range c.Moves {
			if w.moveTo(c, &engine.View{}, reception.Step{Move: m}).Concludes {
				got = append(got, m.ID)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", register, got, want)
		}
	}
}

func TestCaptionOfARestrictedRecordIsItsNumber(t *testing.T) {
	w := workspaceWithoutRecords(t)
	c, _ := w.Pack().Collection("petitions")
	for restricted, want := range map[bool]string{false: "Ông Thử nhận tiền", true: "PA 2-1/2027"} {
		values := map[string]any{"NoiDung": "Ông Thử nhận tiền", "MaPhanAnh": "2-1/2027", "HanChe": restricted}
		if got := w.CaptionOf(c, values); got != want {
			t.Errorf("restricted %t: got %q, want %q", restricted, got, want)
		}
	}
}
