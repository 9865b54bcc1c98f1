package templates

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const aYear = 365 * 24 * time.Hour

// sign signs a document as a leader does. An earlier release notes no version.
func (o *office) sign(id crdt.RecordID, asEarlierRelease bool) {
	rules := workflow.Office{
		Engine: o.Node, Whole: o.Node, Desk: &reception.Desk{Engine: o.Node, Pack: o.Service.Pack, Now: o.Clock.Now},
		Me: auth.Officer{ID: "thang", Name: "Hoàng Văn Thắng", Roles: []string{"lanh-dao"}},
	}
	c, _ := testkit.Pack(o.t).Collection("outgoing")
	v := testkit.Must(o.Node.Get(o.t.Context(), c.ID, id))
	change := engine.Change{Collection: c.ID, Record: &id, Values: testkit.Must(rules.Move(v, v.Version, "sign", nil))}
	change = testkit.Must(rules.Complete(o.t.Context(), c, change))[0]
	if asEarlierRelease {
		delete(change.Values, "PhienBanKhiKy")
	}
	o.Write(change)
}

func twoMachines(t *testing.T) (box, laptop *office, sync func()) {
	world := testkit.NewWorld(t)
	box, laptop = serve(t, world, world.Box("01279"), "c/01279"), serve(t, world, world.Laptop("01279"), "c/01279")
	return box, laptop, func() { world.Sync(box.Node, laptop.Node) }
}

func (o *office) draftFrom(meeting crdt.RecordID, kind string) crdt.RecordID {
	return o.Create("outgoing", draft(kind, "Họp", values{"TrangThai": "draft", "TuCuocHop": meeting.String()}))
}

func TestInvitationDraftedAYearAheadAndSignedElsewhereKeepsItsDayAndPlace(t *testing.T) {
	for _, asEarlierRelease := range []bool{false, true} {
		box, laptop, sync := twoMachines(t)
		box.Clock.Shift(aYear)
		id := box.draftFrom(box.meeting(), "GM")
		sync()
		laptop.sign(id, asEarlierRelease)
		invitation := ofRecord("outgoing", id, "")
		contains(t, laptop.text(invitation), "02 tháng 11", "Hội trường xã")
		testkit.Equal(t, "left out", laptop.file(invitation).Changed, "[]")
	}
}

func TestSignatureCoversWhatItsMachineHadWhateverTheClocksSay(t *testing.T) {
	box, laptop, sync := twoMachines(t)
	meeting := box.meeting()
	id := box.draftFrom(meeting, "TB")
	box.Clock.Shift(aYear)
	box.Create("conclusions", values{"CuocHop": meeting.String(), "ThuTu": int64(3), "NoiDung": "Earlier"})
	sync()
	laptop.sign(id, false)
	box.Clock.Shift(-aYear)
	box.Create("conclusions", values{"CuocHop": meeting.String(), "ThuTu": int64(4), "NoiDung": "Later"})
	box.Edit("meetings", meeting, values{"ChuTri": "Later", "DiaDiem": "Later"})
	sync()
	text := box.text(ofRecord("outgoing", id, ""))
	if contains(t, text, "Rà soát hộ", "Earlier"); strings.Contains(text, "Later") {
		t.Errorf("a later text stands above a signature in:\n%s", text)
	}
}

func TestNobodyIsAskedToChooseBetweenTheVersionsOfTwoSignings(t *testing.T) {
	box, laptop, sync := twoMachines(t)
	meeting := box.meeting()
	id := box.draftFrom(meeting, "GM")
	sync()
	box.Clock.Shift(2 * aYear)
	box.Edit("meetings", meeting, values{"ThuKy": "Vi Văn Lợi"})
	box.sign(id, false)
	laptop.sign(id, false)
	sync()
	laptop.Node.Obey(crdt.Checkpoint{}) // It makes the box's stamp suspect.
	cell := testkit.Must(laptop.Node.Get(t.Context(), "outgoing", id)).Cells["PhienBanKhiKy"]
	testkit.Equal(t, "they differ, and need a person", []bool{cell.Conflict, cell.Review}, "[true false]")
}
