package saving

import (
	"errors"
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

const (
	birth         = "1.001193"
	certifiedCopy = "2.000815" // 2,000 đồng for each of the first two pages
)

var (
	clerk    = auth.Officer{ID: "hoa", Name: "Hoa", Roles: []string{"mot-cua"}}
	chairman = auth.Officer{ID: "pao", Name: "Páo", Roles: []string{"lanh-dao"}}
	errNoFee = errors.New("the right to change fees is withheld")
)

// office is one machine with a real engine.
type office struct {
	*testkit.Node
	t    *testing.T
	desk *reception.Desk
}

func newOffice(t *testing.T) office {
	world, pack := testkit.NewWorld(t), testkit.Pack(t)
	box := world.Box("03646")
	return office{box, t, &reception.Desk{Engine: box, Pack: func() *schema.Pack { return pack }, Now: world.Now}}
}

func (o office) as(me auth.Officer) Saver {
	return Saver{SaveUnfiltered: o.Save, Unfiltered: o.Engine, Author: me.Name, Office: &workflow.Office{
		Engine: o.Node, Whole: o.Node, Desk: o.desk, Officers: []auth.Officer{clerk, chairman}, Me: me,
	}}
}

func (o office) collection(id string) *schema.Collection {
	c, _ := o.desk.Pack().Collection(id)
	return c
}

func (o office) create(s Saver, collection string, said values) (*engine.View, error) {
	return s.Save(o.t.Context(), o.collection(collection), engine.Change{Values: said})
}

func (o office) dossier(more values) (*engine.View, error) {
	said := values{"MaTTHC": birth, "ChuHoSo": "Vàng Thị Thử"}
	maps.Copy(said, more)
	return o.create(o.as(clerk), "dossiers", said)
}

func (o office) edit(s Saver, v *engine.View, said values) (*engine.View, error) {
	change := engine.Change{Record: &v.ID, Seen: v.Version, Values: said}
	return s.Save(o.t.Context(), o.collection(v.Collection), change)
}

func (o office) move(me auth.Officer, v *engine.View, move string) (*engine.View, error) {
	change := engine.Change{Record: &v.ID, Seen: v.Version}
	return o.as(me).Move(o.t.Context(), o.collection(v.Collection), move, change)
}

// refusedAt checks that an error blames one field.
func refusedAt(t *testing.T, err error, field string) {
	t.Helper()
	refusal, ok := errors.AsType[*node.Error](err)
	if !ok || len(refusal.Fields) != 1 || refusal.Fields[0].Field != field {
		t.Fatalf("got %#v, want a refusal at %s", err, field)
	}
}

func TestANewDossierGetsItsStatusDateAndCode(t *testing.T) {
	v := testkit.Must(newOffice(t).dossier(nil))
	testkit.Equal(t, "its status", v.Values["TrangThaiHoSo"], "2")
	testkit.Equal(t, "when it was received", v.Values["NgayTiepNhan"], testkit.Start.UnixMilli())
	testkit.Equal(t, "it has a code", v.Values["MaHoSo"] != nil, true)
	testkit.Equal(t, "its author", v.UpdatedBy, "Hoa")
}

func TestASlipTemplateThatCannotBeRenderedIsRefused(t *testing.T) {
	o := newOffice(t)
	_, err := o.create(o.as(chairman), "slip_forms", values{"NoiDung": "{{"})
	refusedAt(t, err, "NoiDung")
	testkit.Equal(t, "templates", len(o.All("slip_forms")), 0)
}

func TestThePortalsCodeIsNormalisedAndGivenOnce(t *testing.T) {
	o := newOffice(t)
	v := testkit.Must(o.dossier(values{"MaTrenCong": "h15.50-261118-0975"}))
	testkit.Equal(t, "the code", v.Values["MaTrenCong"], "H15.50-261118-0975")
	_, err := o.dossier(values{"MaTrenCong": "H15.50-261118-0975"})
	refusedAt(t, err, "MaTrenCong")
	testkit.Equal(t, "dossiers", len(o.All("dossiers")), 1)
}

func TestAStatusThatIsSetOnTheFormBringsItsDate(t *testing.T) {
	o := newOffice(t)
	v := testkit.Must(o.dossier(values{"TrangThaiHoSo": "4"}))
	v = testkit.Must(o.edit(o.as(chairman), v, values{"TrangThaiHoSo": "9"}))
	testkit.Equal(t, "when it was finished", v.Values["NgayKetThucXuLy"], testkit.Start.UnixMilli())
}

func TestAChangeToASignedDossierIsRefusedOrSendsItBack(t *testing.T) {
	o := newOffice(t)
	v := testkit.Must(o.move(clerk, testkit.Must(o.dossier(nil)), "submit"))
	v = testkit.Must(o.move(chairman, v, "sign"))
	testkit.Equal(t, "the status after signing", v.Values["TrangThaiHoSo"], "9")

	careful := o.as(clerk)
	careful.Office.KeepSignature = true
	_, err := o.edit(careful, v, values{"ChuHoSo": "Lò Thị Khác"})
	testkit.Equal(t, "it is refused as signed", errors.Is(err, workflow.ErrSigned), true)

	v = testkit.Must(o.edit(o.as(clerk), v, values{"ChuHoSo": "Lò Thị Khác"}))
	testkit.Equal(t, "the status after the change", v.Values["TrangThaiHoSo"], "4")
}

func TestARecordThatIsNotHereIsNotFound(t *testing.T) {
	o, missing := newOffice(t), &engine.View{ID: crdt.RecordID{1}, Collection: "dossiers"}
	_, err := o.edit(o.as(clerk), missing, values{"TrangThaiHoSo": "4"})
	testkit.Refused(t, "a change", err, node.NotFound)
	_, err = o.move(clerk, missing, "submit")
	testkit.Refused(t, "a step", err, node.NotFound)
}

func TestACorrectedSuggestionIsNotedUntilTheOfficerAgrees(t *testing.T) {
	o := newOffice(t)
	v := testkit.Must(o.create(o.as(clerk), "petitions", values{
		"NoiDung": "Rác thải ở chợ phiên không được thu gom nhiều ngày, bốc mùi hôi thối", "LinhVuc": "roads",
	}))
	testkit.Equal(t, "the model's answer", v.Values["GoiYLinhVuc"], "waste")
	v = testkit.Must(o.edit(o.as(clerk), v, values{"LinhVuc": "waste"}))
	testkit.Equal(t, "after agreeing", v.Values["GoiYLinhVuc"], nil)
}

func TestACollectionOfOneRecordGetsNoSecond(t *testing.T) {
	o := newOffice(t)
	first := testkit.Must(o.create(o.as(chairman), "suggestions", values{"PhanAnh": false}))
	second := testkit.Must(o.create(o.as(chairman), "suggestions", values{"PhanAnh": true}))
	testkit.Equal(t, "the record", second.ID, first.ID)
	testkit.Equal(t, "its value", second.Values["PhanAnh"], true)
}

func TestARepeatedRequestCreatesOneRecord(t *testing.T) {
	o := newOffice(t)
	saver := o.as(clerk)
	saver.Request = &engine.Request{Key: [16]byte{1}, Content: [16]byte{2}}
	first := testkit.Must(o.create(saver, "dossiers", values{"MaTTHC": birth, "ChuHoSo": "Vàng Thị Thử"}))
	_, err := o.create(saver, "dossiers", values{"MaTTHC": birth, "ChuHoSo": "Vàng Thị Thử"})
	testkit.Refused(t, "the repeat", err, node.Conflict)
	id, _, err := o.CreatedBy(*saver.Request)
	testkit.Equal(t, "the request's record", *testkit.Must(id, err), first.ID)
	testkit.Equal(t, "dossiers", len(o.All("dossiers")), 1)
}

func TestOnlyAnOfficerWithTheRightChangesAFee(t *testing.T) {
	o := newOffice(t)
	limited := o.as(clerk)
	limited.Fees = &FeeGuard{
		Desk: o.desk, Unfiltered: o.Node, Refuse: func(*schema.Collection) error { return errNoFee },
	}
	copies := func(fee int64) values {
		return values{"MaTTHC": certifiedCopy, "ChuHoSo": "A", "SoTrang": int64(2), "Phi": fee}
	}
	_, err := o.create(limited, "dossiers", copies(1000))
	testkit.Equal(t, "another fee than the computed one", err, errNoFee)
	testkit.Equal(t, "dossiers", len(o.All("dossiers")), 0)

	v := testkit.Must(o.create(limited, "dossiers", copies(4000)))
	v = testkit.Must(o.edit(limited, v, values{"SoDienThoai": "0912345678"}))
	_, err = o.edit(limited, v, values{"Phi": int64(0)})
	testkit.Equal(t, "waiving it", err, errNoFee)

	v = testkit.Must(o.edit(o.as(clerk), v, values{"Phi": int64(0)}))
	testkit.Equal(t, "the fee, waived with the right", v.Values["Phi"], 0)
}

func TestClockHoursNeedUpdatedMachinesAndNoCutOff(t *testing.T) {
	o, older := newOffice(t), []string{"Máy một cửa"}
	s := o.as(chairman)
	s.OlderMachines = func(uint64) []string { return older }
	v := testkit.Must(o.create(s, "own_procedures",
		values{"Ma": birth, "Ten": "Khai sinh", "DonVi": "working_days", "ThoiHan": int64(24), "GioChot": "15:00"}))
	_, err := o.edit(s, v, values{"DonVi": "clock_hours"})
	refusedAt(t, err, "GioChot")
	_, err = o.edit(s, v, values{"DonVi": "clock_hours", "GioChot": nil})
	refusedAt(t, err, "DonVi")
	testkit.Equal(t, "the machine is named", strings.Contains(err.Error(), older[0]), true)
	older = nil
	v = testkit.Must(o.edit(s, v, values{"DonVi": "clock_hours", "GioChot": nil}))
	_, err = o.edit(s, v, values{"GioChot": "15:00"})
	refusedAt(t, err, "GioChot")
}

func TestACertificationWithoutAnAmountGetsNoFee(t *testing.T) {
	o := newOffice(t)
	for _, said := range []values{{}, {"Phi": nil}} {
		maps.Copy(said, values{"NguoiYeuCau": "Lý Thị Thử", "GiayTo": "Học bạ", "SoBan": int64(2), "SoTrang": int64(1)})
		testkit.Equal(t, "the fee", testkit.Must(o.create(o.as(clerk), "copies", said)).Values["Phi"], nil)
	}
}

func TestInheritedAnswersFollowCorrections(t *testing.T) {
	o := newOffice(t)
	pack := *o.desk.Pack()
	pack.Successors.Procedures = lineage.New([]lineage.Link{{Old: birth, New: "9.1"}, {Old: "1.000656", New: "9.2"}})
	o.desk.Pack = func() *schema.Pack { return &pack }
	s := o.as(clerk)
	s.Office.History = o.History
	v := testkit.Must(o.dossier(values{"TenMe": "Vàng Thị Thử", "TenTre": "Páo"}))
	for _, step := range []struct {
		said values
		want []any
	}{
		{values{"MaTTHC": "9.1"}, []any{"Vàng Thị Thử", "Páo"}},
		{values{"ChuHoSo": "Vàng Thị Thu"}, []any{"Vàng Thị Thu", "Páo"}},
		{values{"MaTTHC": "9.2"}, []any{nil, nil}},
		{values{"MaTTHC": "9.1"}, []any{"Vàng Thị Thu", "Páo"}},
	} {
		v = testkit.Must(o.edit(s, v, step.said))
		testkit.Equal(t, "mother and child", []any{v.Values["TenMe"], v.Values["TenTre"]}, step.want)
	}
}
