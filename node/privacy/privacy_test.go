package privacy

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const name, number = "Lò Thị Mẫu", "004190000001"

var (
	check, equal, refused = testkit.Check, testkit.Equal, testkit.Refused
	admin                 = auth.Officer{ID: "minh", Name: "Trần Minh"}
)

type office struct {
	*Service
	*testkit.World
	t    *testing.T
	box  *testkit.Node
	told []notices.Notice
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	return newSerialOffice(t)
}

// newSerialOffice is for a test that counts allocations.
func newSerialOffice(t *testing.T) *office {
	o := &office{World: testkit.NewWorld(t), t: t}
	o.box = o.Box("00001")
	pack := testkit.Pack(t)
	o.Service = New(Config{
		Env: part.Env{
			Unfiltered: o.box.Engine,
			Pack:       func() *schema.Pack { return pack },
			Now:        o.Now, Audit: (&audit.Log{Engine: o.box.Engine}).Note,
		},
		OfficeScope: "c/00001",
		Erasures: erasures.New(erasures.Config{
			Env:        part.Env{Unfiltered: o.box.Engine, Now: o.Now, Pack: func() *schema.Pack { return o.cfg.Pack() }},
			LoadedPack: pack, Device: o.box.ID,
			Machines: func(crdt.Scope) []erasures.Machine { return []erasures.Machine{{Device: o.box.ID}} },
		}),
		Notify:         func(_ context.Context, n notices.Notice) error { o.told = append(o.told, n); return nil },
		Administrators: func() []string { return []string{admin.ID} },
		Machine: func(crdt.Device) (MachineFacts, bool) {
			lost := testkit.Start.Add(time.Hour).UnixMilli()
			return MachineFacts{Scopes: []crdt.Scope{"c/00001"}, LostMS: lost, Protection: Protected}, true
		},
	})
	return o
}

// add saves a record, at a province if only that can create it.
func (o *office) add(collection string, values map[string]any) string {
	if c, known := o.cfg.Pack().Collection(collection); known && c.Erasable() && c.WrittenBy(schema.FromProvince) {
		province := o.Province("00001")
		ids := testkit.Must(province.SaveIn(o.t.Context(), []engine.Save{{
			Keeper: c.KeptBy, Class: crdt.ClassRecords, Scope: o.cfg.OfficeScope,
			Changes: []engine.Change{{Collection: collection, Values: values}},
		}}))
		o.Sync(o.box, province)
		return collection + "/" + ids[0][0].String()
	}
	return collection + "/" + o.box.Create(collection, values).String()
}

// dossier saves a finished dossier, with further fields and values in pairs.
func (o *office) dossier(applicant string, more ...any) string {
	now := o.Now().UnixMilli()
	values := map[string]any{
		"ChuHoSo": applicant, "MaTTHC": "1.001193", "TrangThaiHoSo": "10", "NgayTiepNhan": now, "NgayKetThucXuLy": now,
	}
	for i := 0; i < len(more); i += 2 {
		values[more[i].(string)] = more[i+1]
	}
	return o.add("dossiers", values)
}

func (o *office) erase(reason string, refs ...string) error {
	_, err := o.Order(o.t.Context(), admin, refs, testkit.Must(o.Plan(o.t.Context(), refs)).Mark, reason)
	return err
}

func (o *office) record(ref string) record { return testkit.Must(o.get(ref)) }

func asJSON(v any) string { return string(testkit.Must(json.Marshal(v))) }

func seesAll(record) bool { return true }

func TestAnOrderErasesWhatItsPlanShowsAndLeavesWhatFiguresRead(t *testing.T) {
	o := newOffice(t)
	file := schema.File{Size: 1, Type: "image/png", Name: "a.png"}.Item()
	ref := o.dossier(name, "DiaChi", "Bản Cũ", "Phi", int64(8000), "TepDinhKem", []string{file})
	o.box.Edit("dossiers", o.record(ref).ID, map[string]any{"DiaChi": nil})
	row := func() string {
		counted := o.cfg.Pack().Counted["dossiers"]
		return fmt.Sprint(counted.Row("c/00001", schema.Standing{Values: o.record(ref).Values}))
	}
	before, plan := row(), testkit.Must(o.Plan(t.Context(), []string{ref}))
	equal(t, "fields", asJSON(plan.Records[0].Fields),
		`[{"vi":"Chủ hồ sơ","en":"Applicant"},{"vi":"Địa chỉ","en":"Address"}]`)
	equal(t, "files", plan.Records[0].Files, 1)
	equal(t, "the plan names her", strings.Contains(asJSON(plan), name), false)

	for _, reason := range []string{" ", "theo đơn của lo thi mau", "số 0912 345 678"} {
		refused(t, "the reason "+reason, o.erase(reason, ref), node.Invalid)
	}
	o.box.Edit("dossiers", o.record(ref).ID, map[string]any{"Email": "mau@example.org"})
	_, err := o.Order(t.Context(), admin, []string{ref}, plan.Mark, "theo đơn")
	refused(t, "an outdated plan", err, node.Conflict)
	equal(t, "notices of refused orders", len(o.told), 0)

	check(t, o.erase("theo đơn ngày 3/12/2026", ref))
	for _, f := range o.record(ref).c.PersonalFields() {
		equal(t, f.Name, o.record(ref).Values[f.Name], nil)
	}
	equal(t, "what figures read", row(), before)
	equal(t, "the leaders are told", len(o.told) == 1 && o.told[0].Leaders, true)
	event := o.box.All(audit.Collection)[0].Values
	equal(t, "the audit event", []any{event["NguoiLam"], event["LyDo"]}, []any{admin.Name, "theo đơn ngày 3/12/2026"})
	refused(t, "erasing it again", o.erase("lại", ref), node.Conflict)
}

func TestOpenComplaintsAndBooksAreRefusedAndTasksGoWithTheirOrigin(t *testing.T) {
	o := newOffice(t)
	letter := o.add("letters", map[string]any{"NoiDung": "Tố cáo", "Loai": "denunciation"})
	book := o.add("copies", map[string]any{"NguoiYeuCau": name, "GiayTo": "Bằng", "SoBan": int64(1)})
	task := o.add("tasks", map[string]any{"NoiDung": "Tố cáo", "TuDonThu": o.record(letter).ID.String()})
	refused(t, "an open complaint", o.erase("theo đơn", letter), node.Conflict)
	refused(t, "a book", o.erase("theo đơn", book), node.Conflict)

	o.box.Edit("letters", o.record(letter).ID, map[string]any{"TrangThai": "resolved"})
	o.box.Write(engine.Change{Collection: "tasks", Record: new(o.record(task).ID), Delete: true})
	check(t, o.erase("theo đơn", letter, book))
	equal(t, "the deleted task", o.record(task).Values["NoiDung"], nil)
	equal(t, "the book", o.record(book).Values["NguoiYeuCau"], name)
}

func TestAHamletGetsANewHeadAfterTheOldOneIsErased(t *testing.T) {
	o := newOffice(t)
	hamlet := o.add("hamlets", map[string]any{"Ten": "Bản Mới", "TruongThon": name})
	check(t, o.erase("theo đơn", hamlet))
	equal(t, "the old head", o.record(hamlet).Values["TruongThon"], nil)
	o.box.Edit("hamlets", o.record(hamlet).ID, map[string]any{"TruongThon": "Vàng A Sử"})
	equal(t, "the new head", o.record(hamlet).Values["TruongThon"], "Vàng A Sử")
}

func TestOnlyThePersonsOwnRecordsAreSure(t *testing.T) {
	o := newOffice(t)
	own := o.dossier(name, "MaDoiTuong", number, "SoDienThoai", "0912345678", "TenTre", "Lò Văn Bé")
	want := map[string]string{
		own: matchSame, o.dossier(name, "SoDienThoai", "0912 345 678"): matchSame, o.dossier(name): matchNamesake,
		o.dossier("Vàng A Sử", "TenMe", name, "SoDinhDanhMe", number): matchMentioned,
	}
	o.dossier(name, "MaDoiTuong", "004190000002")
	o.add("letters", map[string]any{
		"NoiDung": "Tố cáo", "Loai": "denunciation", "NguoiGui": name, "SoDienThoai": "0912345678",
	})
	var refs []string
	for _, found := range [][]Candidate{testkit.Must(o.Find(t.Context(), number)),
		testkit.Must(o.Holdings(t.Context(), own, seesAll))} {
		got := map[string]string{}
		refs = nil
		for _, c := range found {
			got[c.Ref], refs = c.Match, append(refs, c.Ref)
			equal(t, c.Match+" is sure", c.Sure, c.Match == matchSame)
		}
		equal(t, "matches", got, want)
	}
	extract := asJSON(testkit.Must(o.Extract(t.Context(), own, refs, seesAll)))
	for text, there := range map[string]bool{number: true, "Lò Văn Bé": false, "Vàng A Sử": false, "Tố cáo": false} {
		equal(t, "the extract has "+text, strings.Contains(extract, text), there)
	}
	_, err := o.Holdings(t.Context(), own, func(r record) bool { return r.ref() == own })
	refused(t, "an officer who doesn't see all of them", err, node.Forbidden)

	o.dossier("Người Khác", "MaDoiTuong", number)
	for _, c := range testkit.Must(o.Find(t.Context(), number)) {
		equal(t, "a number with two names is sure", c.Sure, false)
	}
}

func TestARequestWaitsUntilItIsErasedOrDismissed(t *testing.T) {
	o := newOffice(t)
	first, second := o.dossier(name), o.dossier("Vàng A Sử")
	refused(t, "another's record", o.PassOn(t.Context(), admin, first, []string{second}, seesAll), node.Conflict)
	for _, ref := range []string{first, second} {
		check(t, o.PassOn(t.Context(), admin, ref, []string{ref}, seesAll))
	}
	check(t, o.erase("theo đơn", first))
	waiting := testkit.Must(o.Requests())
	equal(t, "the waiting record", []any{len(waiting), waiting[0].Records[0].Ref}, []any{1, second})
	check(t, o.Dismiss(t.Context(), admin, waiting[0].ID))
	equal(t, "requests", len(testkit.Must(o.Requests())), 0)
	equal(t, "the dismissed record", o.record(second).Values["ChuHoSo"], "Vàng A Sử")
}

func TestTheCommandNeedsAPasswordEvenWithAToken(t *testing.T) {
	o := newOffice(t)
	command := Command{Find: []string{o.dossier(name)}, Reason: "theo đơn"}
	command.Mark = testkit.Must(o.Run(t.Context(), command)).Plan.Mark
	token := cmdguard.WithOperator(t.Context(), cmdguard.Operator{Name: "program:x"})
	equal(t, "a token needs", testkit.Must(o.Run(token, command)).Needs, cmdguard.NeedsPassword)
	admitted := cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: admin.ID, Name: admin.Name})
	equal(t, "records erased", testkit.Must(o.Run(admitted, command)).Ordered.Records, 1)
}

func TestWhatIsPastItsTermIsOnlyProposed(t *testing.T) {
	o := newOffice(t)
	old := o.dossier(name)
	o.dossier(name, "TrangThaiHoSo", "4", "NgayKetThucXuLy", nil)
	o.Advance(6 * 366 * 24 * time.Hour)
	o.dossier(name)
	equal(t, "without a term", len(testkit.Must(o.Overview(t.Context())).Expired), 0)

	pack := testkit.Must(packs.Commune(fstest.MapFS{})) // An overlay makes it a pack of its own.
	dossiers, _ := pack.Collection("dossiers")
	dossiers.Privacy.Years = 5
	o.cfg.Pack = func() *schema.Pack { return pack }
	expired := testkit.Must(o.Overview(t.Context())).Expired
	equal(t, "proposed", []any{len(expired), expired[0].Ref}, []any{1, old})
	equal(t, "the proposed record", o.record(old).Values["ChuHoSo"], name)

	m := clocktest.New(t, o.cfg.Now())
	m.SetSystem(m.Now().AddDate(1, 0, 0))
	o.cfg.Clock = m.Clock
	equal(t, "proposed while the time is in doubt", len(testkit.Must(o.Overview(t.Context())).Expired), 0)
}

func TestWhatIsPastItsTermIsErasedInAClosedBook(t *testing.T) {
	o := newOffice(t)
	old := o.dossier(name, "TepDinhKem", []string{schema.File{Size: 1, Type: "image/png", Name: "a.png"}.Item()})
	o.Advance(6 * 366 * 24 * time.Hour)
	pack := testkit.Must(packs.Commune(fstest.MapFS{}))
	dossiers, _ := pack.Collection("dossiers")
	dossiers.Privacy.Years = 5
	o.cfg.Pack = func() *schema.Pack { return pack }
	book := testkit.Must(o.box.CloseBook(t.Context(), dossiers, testkit.Start.Year()))

	check(t, o.erase("hết hạn lưu", testkit.Must(o.Overview(t.Context())).Expired[0].Ref))
	equal(t, "her name", o.record(old).Values["ChuHoSo"], nil)
	check(t, o.box.EachBookEntry(dossiers, func(e closedbooks.Entry) {
		_, differs := book.Compare(e)
		equal(t, "it waits for a leader", differs, false)
		equal(t, "it is still locked in its book", book.Locks(e) && closedbooks.YearOf(dossiers, e.Values) == book.Year, true)
	}))
}

func TestTheReportCountsWhatALostMachineHeld(t *testing.T) {
	o := newOffice(t)
	o.dossier(name, "MaDoiTuong", number, "SoDienThoai", "0912345678", "TenTre", "Lò Văn Bé")
	o.dossier(name, "SoDienThoai", "0912345678")
	check(t, o.erase("theo đơn", o.dossier("Vàng A Sử"))) // The machine hasn't confirmed it.
	o.add("letters", map[string]any{"NoiDung": "Tố cáo", "Loai": "denunciation", "NguoiGui": "Người Tố"})
	o.Advance(2 * time.Hour)
	o.dossier("Người Đến Sau")

	r := testkit.Must(o.Report(t.Context(), o.box.ID.String()))
	equal(t, "people, unnamed, protection", []any{r.People, r.Unnamed, r.Protection}, []any{2, 2, Protected})
	equal(t, "dossiers and restricted letters", []int{r.Registers[0].Records, r.Registers[1].Restricted}, []int{3, 1})
	equal(t, "the report names her", strings.Contains(asJSON(r), name), false)
}

func TestEveryBuiltInRegisterMarksItsPersonalFields(t *testing.T) {
	for _, office := range []string{"00001", "00001/front", "00001/party"} {
		for _, c := range testkit.Must(packs.Of(office)).Collections {
			if c.Erasable() && len(c.Privacy.Personal)+len(c.Privacy.People) == 0 {
				t.Errorf("%s marks no personal field", c.ID)
			}
		}
	}
}
