package handout

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	baoLam, lyBon, namQuang = "01290", "01294", "01297"
	houses, secret          = "tinh_nha", "tinh_kin"
	payments, coBa          = "tinh_chi_tra", "01327"
	owner, people           = "tinh_chu_ho", "tinh_so_nguoi"
)

const list = `DANH SÁCH NHÀ CÓ NGUY CƠ SẠT LỞ,,,,
STT,Xã/Phường,Chủ hộ,Thôn,Số người
1,Xã Bảo Lâm,Nông Văn Mẫu,na pong,4
2,LÝ BÔN,Lò Thị Thử,Khuổi Vin,3
3,bao lam,Vàng A Mẫu,,5
4,Mông Ân,Hoàng Văn Thử,,2
5,,Ma Thị Mẫu,,1
6,Nam Quang,Lý Văn Mẫu,,6
7,Lý Bôn,Sùng A Thử,,nhiều
`

type fixture struct {
	*Service
	t        *testing.T
	world    *testkit.World
	province *testkit.Node
}

// newFixture returns a province that has sent its register to all communes but Nam Quang.
func newFixture(t *testing.T) *fixture {
	d := definitions.Definition{ID: houses, Label: "Nhà", Fields: []definitions.Field{
		{ID: 1, Name: owner, Label: "Chủ hộ", Type: definitions.Name, Required: true},
		{ID: 2, Name: "tinh_thon", Label: "Thôn", Type: definitions.Hamlet},
		{ID: 3, Name: people, Label: "Số người", Type: definitions.Integer},
		{ID: 4, Name: "tinh_ghi_chu", Label: "Ghi chú", Type: definitions.Multiline},
	}}
	restricted := d
	restricted.ID, restricted.Restricted = secret, true
	f := &fixture{t: t, world: testkit.NewWorld(t)}
	paid := definitions.Definition{ID: payments, Label: "Chi trả", Fields: []definitions.Field{
		{ID: 1, Name: "tinh_ho_ten", Label: "Họ và tên", Type: definitions.Name},
		{ID: 2, Name: "tinh_dien_tich", Label: "Diện tích", Type: definitions.Decimal, Unit: "ha"},
		{ID: 3, Name: "tinh_so_tien", Label: "Số tiền", Type: definitions.Money},
	}}
	builtIn := testkit.Must(packs.Commune())
	overlays := definitions.Files(string(definitions.Overlay(d, builtIn)),
		string(definitions.Overlay(restricted, builtIn)), string(definitions.Overlay(paid, builtIn)))
	f.world.Pack = testkit.Must(packs.Commune(overlays))
	f.province = f.world.Province(baoLam, lyBon, namQuang, coBa)
	sent := definitions.Detail{Communes: []definitions.Delivery{
		{Code: baoLam, Sent: 1}, {Code: lyBon, Sent: 1}, {Code: coBa, Sent: 1},
	}}
	f.Service = &Service{
		Env: part.Env{
			Unfiltered: f.province.Engine,
			Pack:       func() *schema.Pack { return f.world.Pack },
			Audit:      (&audit.Log{Engine: f.province.Engine}).Note, Now: f.world.Now,
		},
		SaveIn:   f.province.SaveIn,
		Communes: func() *communes.Index { return communes.AtProvince(testkit.ProvinceCode, nil) },
		Detail:   func(string) (definitions.Detail, error) { return sent, nil },
	}
	return f
}

func (f *fixture) try(register, file string, send bool) (communes.Distribution, error) {
	return f.Distribute(f.t.Context(), "Long", register, communes.CommuneList{Content: []byte(file), Send: send})
}

func (f *fixture) send(file string) communes.Distribution {
	return testkit.Must(f.try(houses, file, true))
}

// importAt imports a file at an office that has the hamlet Nà Pồng.
func (f *fixture) importAt(office *testkit.Node, code, collection, file string) *imports.Report {
	hamlet := schema.Item{Code: "Nà Pồng", Label: node.Text{VI: "Nà Pồng"}}
	pack := f.world.Pack.WithItems([]schema.ListItem{{List: schema.HamletList, Item: hamlet}})
	c, _ := pack.Collection(collection)
	job := imports.Job{
		File: sheet.Bytes([]byte(file)), Collection: c, CodeLists: pack.CodeLists, Now: f.world.Now(),
		Communes: communes.AtOffice(code, pack.Successors),
	}
	return testkit.Must(job.Run(f.t.Context(), imports.EngineSink{Engine: office, Officer: "Lan", Collection: c.ID}))
}

func owners(n *testkit.Node) (all []string) {
	for _, record := range n.All(houses) {
		all = append(all, fmt.Sprint(record.Values[owner], " ", record.Values[people]))
	}
	slices.Sort(all)
	return all
}

func recordOf(n *testkit.Node, name string) crdt.RecordID {
	all := n.All(houses)
	return all[slices.IndexFunc(all, func(r engine.Placed) bool { return r.Values[owner] == name })].ID
}

func TestPreviewCountsEachCommuneNamesTheRestAndStoresNothing(t *testing.T) {
	f := newFixture(t)
	d := testkit.Must(f.try(houses, list, false))
	testkit.Equal(t, "shares", d.Communes, "[{01290 Xã Bảo Lâm 2 0 0} {01294 Xã Lý Bôn 1 0 0}]")
	var omitted []string
	for _, group := range d.Omitted {
		omitted = append(omitted, fmt.Sprint(group.Rows, group.Value))
	}
	slices.Sort(omitted)
	testkit.Equal(t, "omitted", omitted, "[[6]Mông Ân [7] [8]Xã Nam Quang [9]Số người]")
	testkit.Equal(t, "records", owners(f.province), "[]")
}

func TestPreviewNamesTheColumnsThatTheRegisterLacks(t *testing.T) {
	d := testkit.Must(newFixture(t).try(houses, "STT,Xã,Chủ hộ,Loại mái\n1,Bảo Lâm,Nông Văn Mẫu,tôn\n", false))
	testkit.Equal(t, "note", d.Notes[len(d.Notes)-1].EN, "these columns aren't in the register, and aren't sent: Loại mái")
}

func TestEachCommuneGetsOnlyItsRowsAndKeepsItsWorkWhenTheyAreSentAgain(t *testing.T) {
	f := newFixture(t)
	f.send(list)
	first, second := f.world.Box(baoLam), f.world.Box(lyBon) // Both join afterwards.
	f.world.Sync(f.province, first)
	f.world.Sync(f.province, second)
	testkit.Equal(t, "at Bảo Lâm", owners(first), "[Nông Văn Mẫu 4 Vàng A Mẫu 5]")
	testkit.Equal(t, "at Lý Bôn", owners(second), "[Lò Thị Thử 3]")

	first.Edit(houses, recordOf(first, "Nông Văn Mẫu"), map[string]any{people: int64(9)})
	first.Write(engine.Change{Collection: houses, Record: new(recordOf(first, "Vàng A Mẫu")), Delete: true})
	first.Create(houses, map[string]any{owner: "Đàm Thị Mẫu", people: int64(1)})
	f.world.Sync(f.province, first)
	again := f.send(strings.Replace(list, "Mông Ân", "Bảo Lâm", 1))
	testkit.Equal(t, "shares", again.Communes, "[{01290 Xã Bảo Lâm 1 2 1} {01294 Xã Lý Bôn 0 1 0}]")
	testkit.Equal(t, "at the province", owners(f.province),
		"[Hoàng Văn Thử 2 Lò Thị Thử 3 Nông Văn Mẫu 9 Đàm Thị Mẫu 1]")
	testkit.Equal(t, "audit events", len(testkit.Must((&audit.Log{Engine: f.Unfiltered}).List())), 2)
}

func TestAnInterruptedHandOutOfLongRowsIsFinishedBySendingAgain(t *testing.T) {
	f, file := newFixture(t), "Mã xã,Chủ hộ,Ghi chú\n"
	for i := range 140 {
		file += fmt.Sprintf("%d,Hộ %d,%s\n", 1290+i%2*4, i, strings.Repeat("dài ", i/70*800))
	}
	f.province.FailAfter(2)
	_, err := f.try(houses, file, true)
	testkit.Refused(t, "the interrupted attempt", err, node.Unavailable)
	if share := f.send(file).Communes[0]; share.Known == 0 || share.Known+share.New != 70 {
		t.Errorf("the second attempt found %+v", share)
	}
	testkit.Equal(t, "records", len(f.province.All(houses)), 140)
}

func TestListsAndRegistersThatCannotBeHandedOutAreRefused(t *testing.T) {
	f := newFixture(t)
	for register, code := range map[string]node.Code{
		secret: node.Invalid, "petitions": node.NotFound, "tinh_x": node.NotFound,
	} {
		_, err := f.try(register, list, true)
		testkit.Refused(t, register, err, code)
	}
	_, err := f.try(houses, "Chủ hộ,Số người\nNông Văn Mẫu,4\n", true)
	testkit.Equal(t, "a list without communes", node.Reason(err), node.Reason(communes.ErrNoColumn))
}

func TestEngineLetsAHandOutEditNothingAndReachOnlyAnOpenRegister(t *testing.T) {
	f := newFixture(t)
	save := func(change engine.Change) error {
		_, err := f.province.SaveIn(t.Context(), []engine.Save{
			{Keeper: engine.KeeperHandout, Scope: testkit.CommuneScope, Changes: []engine.Change{change}},
		})
		return err
	}
	for _, name := range []string{"Nông Văn Mẫu", "Ai Khác"} {
		testkit.Check(t, save(engine.Change{Collection: houses, Key: "1", Values: map[string]any{owner: name}}))
	}
	id := recordOf(f.province, "Nông Văn Mẫu")
	for what, change := range map[string]engine.Change{
		"an edit":             {Collection: houses, Key: "1", Record: &id, Values: map[string]any{people: int64(1)}},
		"a restricted record": {Collection: secret, Key: "1"},
		"an officer":          {Collection: "officers", Key: "1"},
	} {
		testkit.Refused(t, what, save(change), node.Forbidden)
	}
}

func TestOfficesThatImportTheWholeListTakeOnlyTheirOwnRows(t *testing.T) {
	f := newFixture(t)
	for _, code := range []string{baoLam, lyBon} {
		office := f.world.Box(code)
		report := f.importAt(office, code, houses, list)
		if !strings.Contains(fmt.Sprint(report.Notes), "rows of other communes are held back") {
			t.Errorf("the notes are %v", report.Notes)
		}
		f.world.Sync(f.province, office)
	}
	testkit.Equal(t, "records", owners(f.province), "[Lò Thị Thử 3 Nông Văn Mẫu 4 Vàng A Mẫu 5]")
}

func TestAnImportAfterAHandOutAddsNothingAndUndoesNoEdit(t *testing.T) {
	f := newFixture(t)
	f.send(list)
	office := f.world.Box(baoLam)
	f.world.Sync(f.province, office)
	office.Edit(houses, recordOf(office, "Vàng A Mẫu"), map[string]any{people: int64(9)})
	f.importAt(office, baoLam, houses, list) // It spells one hamlet its own way.
	testkit.Equal(t, "records", owners(office), "[Nông Văn Mẫu 4 Vàng A Mẫu 9]")
}

func TestAnOfficesOwnListAndItsBuiltInRegistersAreImportedWhole(t *testing.T) {
	f := newFixture(t)
	office := f.world.Box(baoLam)
	own := f.importAt(office, baoLam, houses, "Xã,Chủ hộ\nBảo Lâm,Hộ Một\nMông Ân,Hộ Hai\n,Hộ Ba\n")
	testkit.Equal(t, "rows of its own list", own.Created, 3)
	var doubted []int
	for _, finding := range own.Remarks {
		if finding.Kind == "unknown-commune" {
			doubted = append(doubted, finding.Row)
		}
	}
	testkit.Equal(t, "rows whose commune is pointed out", doubted, "[3]")
	days := f.importAt(office, baoLam, "office_days", "Ngày,Tên gọi,Xã\n30/04/2027,Nghỉ lễ,Lý Bôn\n")
	testkit.Equal(t, "rows of a built-in register", days.Created, 1)
}
