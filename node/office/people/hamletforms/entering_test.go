package hamletforms

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// answering returns answers from pairs of names and values. Each has its name as its label.
func answering(pairs ...string) (all []answer) {
	for pair := range slices.Chunk(pairs, 2) {
		all = append(all, answer{pair[0], pair[0], pair[1]})
	}
	return all
}

func (n *network) damage(head string, more ...string) crdt.RecordID {
	return n.arrived(DamageForm, answering(append([]string{"ChuHo", head}, more...)...))
}

func (n *network) landslide() crdt.RecordID {
	return n.arrived(DangerForm, answering(DangerKind, "landslide", DangerText, "Sau điểm trường"),
		forms.Danger.Set("landslide"))
}

// meet has the office's two machines sync with each other, obey their orders, and follow their records.
func (n *network) meet() {
	n.t.Helper()
	for range 2 {
		n.Sync(n.box.node, n.laptop.node)
		for _, m := range []*machine{n.box, n.laptop} {
			testkit.Check(n.t, errors.Join(m.eraser.Apply(n.t.Context()), m.Follow(n.t.Context())))
		}
	}
}

func (m *machine) details(id crdt.RecordID) HamletFormDetails {
	m.t.Helper()
	form, err := m.read(m.t.Context(), m.caller, &formInput{id.String()})
	testkit.Check(m.t, err)
	return form
}

func (m *machine) enterTogether(day string, ids ...crdt.RecordID) []HamletOutcome {
	m.t.Helper()
	in := &struct{ Body HamletEntries }{HamletEntries{Day: day}}
	for _, id := range ids {
		in.Body.IDs = append(in.Body.IDs, id.String())
	}
	out, err := m.enterAll(m.t.Context(), m.caller, in)
	testkit.Check(m.t, err)
	return out.Outcomes
}

func (m *machine) enterWith(id crdt.RecordID, entry HamletEntry) (HamletOutcome, error) {
	return m.enterOne(m.t.Context(), m.caller, &formBodyInput[HamletEntry]{id.String(), entry})
}

// entered enters a form as it is proposed, and returns its record.
func (m *machine) entered(id crdt.RecordID) *engine.View {
	m.t.Helper()
	outcome := m.enterTogether("", id)[0]
	if outcome.Refused != nil {
		m.t.Fatalf("the form was refused: %s", outcome.Refused.EN)
	}
	return m.view(outcome.Register, testkit.Must(crdt.ParseRecordID(outcome.Record)))
}

func (m *machine) view(collection string, id crdt.RecordID) *engine.View {
	m.t.Helper()
	v, err := m.Unfiltered.Get(m.t.Context(), collection, id)
	testkit.Check(m.t, err)
	return v
}

func (m *machine) giveFormBack(id crdt.RecordID) error {
	_, err := m.giveBack(m.t.Context(), m.caller, &formBodyInput[HamletReturn]{id.String(), HamletReturn{"unclear"}})
	return err
}

func (m *machine) reopenForm(id crdt.RecordID) error {
	_, err := m.reopen(m.t.Context(), m.caller, &formInput{id.String()})
	return err
}

func (m *machine) remove(v *engine.View) {
	m.node.Write(engine.Change{Collection: v.Collection, Record: &v.ID, Delete: true})
}

func (m *machine) wantState(id crdt.RecordID, want string) {
	m.t.Helper()
	if got := stateOf(m.form(id)); got != want {
		m.t.Errorf("the form is %s, want %s", got, want)
	}
}

func (m *machine) wantRecords(collection string, want int) {
	m.t.Helper()
	if got := len(m.node.All(collection)); got != want {
		m.t.Fatalf("%s has %d records, want %d", collection, got, want)
	}
}

func wantError(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Errorf("got the error %v, want %v", err, want)
	}
}

func wantRefusal(t testing.TB, outcome HamletOutcome, want error) {
	t.Helper()
	if refusal, _ := errors.AsType[*node.Error](want); outcome.Refused == nil || *outcome.Refused != refusal.Message {
		t.Errorf("got the outcome %+v, want the refusal %v", outcome, want)
	}
}

func (n *network) today() string {
	return n.Now().In(n.box.Pack().Zone()).Format(time.DateOnly)
}

func TestAHouseholdIsEnteredOnItsDayOfReceiptAndGradedByTheOfficer(t *testing.T) {
	n := newNetwork(t)
	day, in2009 := n.today(), time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()
	id := n.arrived(DamageForm, answering(
		"ChuHo", "Lý A Chứ", "MatTich", "1", HouseText, "Tốc mái", "Lua", "0.3", "SoTan", "true", "GhiChu", "Ở nhờ",
	), forms.Written.Set(in2009))
	n.box.wantRecords(damages.Collection, 0)
	n.Advance(72 * time.Hour)

	outcome := testkit.Must(n.box.enterWith(id, HamletEntry{Values: values{"Nha": "3"}}))
	got := n.box.node.All(damages.Collection)[0]
	paddy, _ := (&schema.Field{Type: schema.Decimal}).Parse("0.3")
	want := values{
		"ChuHo": "Lý A Chứ", "Thon": naPong, "Ngay": day, "MatTich": int64(1), "Lua": paddy, "SoTan": true,
		"GhiChu": "Nhà: Tốc mái; Ở nhờ", "Nha": "3", "Chet": int64(0), "BiThuong": int64(0),
	}
	if !maps.Equal(got.Values, want) {
		t.Errorf("the record has %v, want %v", got.Values, want)
	}
	if outcome.Record != got.ID.String() || outcome.Casualties != 1 || outcome.Day != day || outcome.Report != "" {
		t.Errorf("the outcome is %+v", outcome)
	}
	n.call(n.box)
	n.server.wantState(id, stateEntered)
	_, err := n.box.enterWith(id, HamletEntry{})
	wantError(t, err, errEntered)
}

func TestHouseholdsGetTheDayOfTheOpenDisasterOrTheOfficers(t *testing.T) {
	n := newNetwork(t)
	firstDay := n.today()
	report := testkit.Must(n.box.reports().BeginDisasterOf(t.Context(), "son", "storm", n.Now(), nil))
	n.Advance(21 * 24 * time.Hour)
	late := n.damage("Lý A Chứ", "Chet", "1")
	if got := n.box.enterTogether("", late)[0]; got.Day != firstDay || got.Report != report || got.Casualties != 1 {
		t.Errorf("after three weeks the outcome is %+v", got)
	}
	if list, _, err := n.box.reports().Households(t.Context(), report); err != nil || len(list.Households) != 1 {
		t.Errorf("the report lists %d households: %v", len(list.Households), err)
	}

	for _, got := range n.box.enterTogether("2026-01-02", n.damage("Hờ A Dơ"), n.damage("Mùa A Chứ")) {
		if got.Day != "2026-01-02" || got.Report != "" {
			t.Errorf("with the officer's day the outcome is %+v", got)
		}
	}
}

func TestTwoMachinesThatEnterOneFormMakeOneRecordWithoutAQuestion(t *testing.T) {
	n := newNetwork(t)
	household, danger := n.damage("Lý A Chứ", "Chet", "2", HouseText, "Sập"), n.landslide()
	receivedMS := n.Now().UnixMilli()
	n.box.enterTogether("", household, danger)
	n.Advance(26 * time.Hour)
	n.laptop.node.Clock.Shift(-400 * 24 * time.Hour)
	n.laptop.enterTogether("", household, danger)
	n.meet()

	for _, collection := range []string{damages.Collection, "petitions"} {
		n.box.wantRecords(collection, 1)
		if v := n.box.view(collection, n.box.node.All(collection)[0].ID); len(v.Conflicts)+len(v.Disputes) > 0 {
			t.Errorf("%s asks about %v and %v", collection, v.Conflicts, v.Disputes)
		}
	}
	got := n.laptop.node.All("petitions")[0].Values
	for field, want := range (values{
		"NoiDung": "Trưởng thôn báo: Sạt lở. Sau điểm trường", "Khan": true, "Kenh": "Qua trưởng thôn", "Thon": naPong,
		"NgayTiepNhan": receivedMS, "TrangThai": "received",
		"MaPhanAnh": "THÔN-" + strings.ToUpper(danger.String()[:6]),
	}) {
		if got[field] != want {
			t.Errorf("the petition's %s is %v, want %v", field, got[field], want)
		}
	}
	if got["HanGiaiQuyet"] == nil {
		t.Error("the petition has no deadline")
	}
}

func TestWorkOnARecordStandsWhenAnotherMachineEntersItsFormLater(t *testing.T) {
	n := newNetwork(t)
	household, danger := n.damage("Lý A Chứ", "MatTich", "1"), n.landslide()
	entry, petition := n.box.entered(household), n.box.entered(danger)
	n.box.node.Edit(entry.Collection, entry.ID, values{"MatTich": int64(0)})
	n.box.node.Edit(petition.Collection, petition.ID, values{"TrangThai": "processing"})
	n.Advance(time.Hour)
	n.laptop.enterTogether("", household, danger)
	n.meet()

	entry, petition = n.laptop.view(entry.Collection, entry.ID), n.laptop.view(petition.Collection, petition.ID)
	if entry.Values["MatTich"] != int64(0) || len(entry.Conflicts) > 0 {
		t.Errorf("the household has %v, and asks about %v", entry.Values, entry.Conflicts)
	}
	if petition.Values["TrangThai"] != "processing" || len(petition.Conflicts)+len(petition.Disputes) > 0 {
		t.Errorf("the petition has %v, and asks about %v", petition.Values, petition.Conflicts)
	}
}

func TestEnteringBeatsALaterReturnOnAnotherMachine(t *testing.T) {
	n := newNetwork(t)
	id := n.damage("Lý A Chứ")
	n.box.entered(id)
	wantError(t, n.box.giveFormBack(id), errEntered)
	n.Advance(time.Hour)
	testkit.Check(t, n.laptop.giveFormBack(id))
	testkit.Check(t, n.laptop.reopenForm(id))
	testkit.Check(t, n.laptop.giveFormBack(id))
	n.meet()
	if form := n.laptop.details(id); form.State != stateEntered || form.Reason != "unclear" || form.MayReopen {
		t.Errorf("the form is %+v", form.HamletForm)
	}
}

func TestAReturnCanBeTakenBack(t *testing.T) {
	n := newNetwork(t)
	id := n.damage("Lý A Chứ")
	testkit.Check(t, n.box.giveFormBack(id))
	if form := n.box.details(id); form.State != stateReturned || form.Reason != "unclear" || !form.MayReopen {
		t.Errorf("the form is %+v", form.HamletForm)
	}
	wantRefusal(t, n.box.enterTogether("", id)[0], errReturned)
	n.meet()
	testkit.Check(t, n.laptop.reopenForm(id))
	n.call(n.laptop)
	n.server.wantState(id, stateWaiting)
}

func TestAFormWhoseRecordWasDeletedCanBeEnteredAgain(t *testing.T) {
	n := newNetwork(t)
	id := n.damage("Lý A Chứ", "Chet", "1")
	testkit.Must(n.box.enterWith(id, HamletEntry{Values: values{"Nha": "5"}}))
	wantError(t, n.box.reopenForm(id), errRecordStands)
	n.box.remove(n.box.view(damages.Collection, n.box.node.All(damages.Collection)[0].ID))
	n.meet()
	if form := n.laptop.details(id); form.State != stateEntered || !form.RecordDeleted || !form.MayReopen {
		t.Errorf("the form is %+v", form.HamletForm)
	}
	testkit.Check(t, n.laptop.reopenForm(id))
	again := n.laptop.entered(id)
	n.meet()
	if got := n.box.view(again.Collection, again.ID).Values; got["Chet"] != int64(1) || got["Nha"] != nil {
		t.Errorf("the second record has %v", got)
	}
}

func TestEnteringAgainBeatsALaterReturnOnAnotherMachine(t *testing.T) {
	n := newNetwork(t)
	id := n.damage("Lý A Chứ")
	n.box.remove(n.box.entered(id))
	n.meet()
	testkit.Check(t, n.box.reopenForm(id))
	n.box.entered(id)
	n.Advance(time.Hour)
	testkit.Check(t, errors.Join(n.laptop.reopenForm(id), n.laptop.giveFormBack(id)))
	n.meet()
	n.box.wantState(id, stateEntered)
	n.laptop.wantState(id, stateEntered)
}

func TestEnteringAgainLeavesARestoredRecordAsItIs(t *testing.T) {
	n := newNetwork(t)
	id := n.damage("Lý A Chứ", "Chet", "1")
	record := n.box.entered(id)
	n.box.node.Edit(record.Collection, record.ID, values{"Chet": int64(2)})
	n.box.remove(record)
	testkit.Check(t, n.box.reopenForm(id))
	n.box.node.Write(engine.Change{Collection: record.Collection, Record: &record.ID, Restore: true})
	if got := n.box.entered(id); got.ID != record.ID || got.Values["Chet"] != int64(2) {
		t.Errorf("the record has %v", got.Values)
	}
}

func TestAListedHouseholdHasToBeCompared(t *testing.T) {
	n := newNetwork(t)
	listed := n.box.node.Create(damages.Collection, values{"ChuHo": "Lò Văn Sơn", "Thon": naPong, "Ngay": n.today()})
	n.box.node.Create(damages.Collection, values{"ChuHo": "Hờ A Dơ", "Thon": "elsewhere", "Ngay": n.today()})
	n.Advance(5 * 24 * time.Hour)
	known, first, second := n.damage("lo van son", "GiaSuc", "2"), n.damage("Hờ A Dơ"), n.damage("Hờ A Dơ")
	if got := n.box.details(known).Listed; got != listed.String() {
		t.Errorf("the form names %q as listed", got)
	}
	outcomes := n.box.enterTogether("", known, first, second)
	wantRefusal(t, outcomes[0], errListed)
	wantRefusal(t, outcomes[2], errListed)
	n.box.wantRecords(damages.Collection, 3)

	version := n.box.view(damages.Collection, listed).Version
	testkit.Must(n.box.enterWith(known, HamletEntry{values{"GiaSuc": 2.0}, listed.String(), version}))
	got := n.box.view(damages.Collection, listed).Values
	if form := n.box.details(known); got["GiaSuc"] != int64(2) || got["ChuHo"] != "Lò Văn Sơn" ||
		form.Record != listed.String() || !form.MayReopen {
		t.Errorf("the record has %v, and the form is %+v", got, form.HamletForm)
	}
	testkit.Must(n.box.enterWith(second, HamletEntry{Values: values{"HoKhac": true}}))
	n.box.wantRecords(damages.Collection, 4)
}

func TestAFormWithAColleaguesDraftIsNotEnteredUnread(t *testing.T) {
	n := newNetwork(t)
	corrected, plain := n.damage("Lý A Chứ"), n.damage("Hờ A Dơ")
	draft := []byte(`{"GiaSuc":"7"}`)
	testkit.Check(t, n.box.Unfiltered.PutDraft(colleague, "hamlet-form."+corrected.String()+"~1", draft))
	wantRefusal(t, n.box.enterTogether("", corrected, plain)[0], errCorrected)
	n.box.wantState(corrected, stateWaiting)
	n.box.wantState(plain, stateEntered)
	testkit.Must(n.box.enterWith(corrected, HamletEntry{}))
}

func TestAFormWithTooManyHectaresIsNotEnteredUnread(t *testing.T) {
	n := newNetwork(t)
	odd, plain := n.damage("Lý A Chứ", "Ao", "30.5"), n.damage("Hờ A Dơ", "Lua", "30", "GiaCam", "200")
	wantRefusal(t, n.box.enterTogether("", odd, plain)[0], errOddArea)
	n.box.wantState(odd, stateWaiting)
	n.box.wantState(plain, stateEntered)
	testkit.Must(n.box.enterWith(odd, HamletEntry{}))
}

func TestTheRegistersChecksRefuseOneFormAndLeaveTheOthers(t *testing.T) {
	n := newNetwork(t)
	bad, good := n.damage("Lý A Chứ", "SoKhau", "500"), n.damage("Hờ A Dơ")
	outcomes := n.box.enterTogether("", bad, good, crdt.RecordID{1})
	if outcomes[0].Refused == nil || outcomes[1].Refused != nil {
		t.Errorf("the outcomes are %+v", outcomes)
	}
	wantRefusal(t, outcomes[2], errNoForm)
	n.box.wantState(bad, stateWaiting)
	_, err := n.box.enterWith(bad, HamletEntry{})
	if refusal, ok := errors.AsType[*node.Error](err); !ok || refusal.Fields[0].Field != "values.SoKhau" {
		t.Errorf("got the error %#v", err)
	}
	testkit.Must(n.box.enterWith(bad, HamletEntry{Values: values{"SoKhau": nil}}))
}

func TestAPhoneCannotGrantReliefOrRestrictARecord(t *testing.T) {
	n := newNetwork(t)
	household := n.damage("Lý A Chứ", "HoTro", "9000000", "Thon", "elsewhere", "Ngay", "2009-01-01")
	danger := n.arrived(DangerForm, answering(DangerKind, "fire", "HanChe", "true", "VeCanBo", "son"),
		forms.Danger.Set("fire"))
	for _, outcome := range n.box.enterTogether("", household, danger) {
		wantRefusal(t, outcome, errUnfit)
	}
	if got := n.box.details(household).Values; got["HoTro"] != nil || got["Thon"] != naPong || got["Ngay"] != n.today() {
		t.Errorf("the proposal is %v", got)
	}
	if got := n.box.details(danger).Values; got["HanChe"] != nil || got["VeCanBo"] != nil {
		t.Errorf("the proposal is %v", got)
	}
}

// herdsNetwork returns a network whose machines have the province's register of herds.
func herdsNetwork(t *testing.T) *network {
	t.Parallel()
	n := &network{World: testkit.NewWorld(t), t: t}
	n.Pack = packDefining(t, herdsDefinition("tinh_dan"))
	n.server = n.serveProvince(n.Province(baoLam))
	n.box, n.laptop = n.serve(n.Box(baoLam)), n.serve(n.Laptop(baoLam))
	return n
}

func TestAnswersThatTheRegisterNoLongerTakesAreShownAndNeverDroppedUnseen(t *testing.T) {
	n := herdsNetwork(t)
	id := n.arrived(RegisterForm+"tinh_dan", []answer{
		{"tinh_chu", "Chủ", "Lý A Chứ"}, {"tinh_loai", "Loại", "tinh_ngua"}, {"tinh_so", "Số", "3"},
		{"tinh_cu", "Ô cũ", "còn dùng"}, {"tinh_ngay", "Ngày", "2027-01-05"}, {"tinh_gia", "Giá", "5000000"},
	})
	want := []HamletFormLine{
		{"tinh_chu", "Chủ hộ", "Lý A Chứ", false}, {"tinh_loai", "Loại", "tinh_ngua", true},
		{"tinh_so", "Số con", "3 con", false}, {"tinh_cu", "Ô cũ", "còn dùng", true},
		{"tinh_ngay", "Ngày tiêm", "05/01/2027", false}, {"tinh_gia", "Giá", "5000000 đồng", false},
	}
	if form := n.box.details(id); !slices.Equal(form.Answers, want) || form.Unfit != 2 {
		t.Errorf("the answers are %v", form.Answers)
	}
	wantRefusal(t, n.box.enterTogether("", id)[0], errUnfit)

	for _, m := range []*machine{n.box, n.laptop} {
		testkit.Must(m.enterWith(id, HamletEntry{Values: values{"tinh_loai": "tinh_trau"}}))
		n.Advance(30 * time.Hour)
	}
	n.meet()
	n.box.wantRecords("tinh_dan", 1)
	record := n.box.view("tinh_dan", n.box.node.All("tinh_dan")[0].ID)
	if fields.Number("tinh_so").Get(record.Values) != 3 || record.Values["tinh_thon"] != naPong ||
		len(record.Conflicts) > 0 {
		t.Errorf("the record has %v, and asks about %v", record.Values, record.Conflicts)
	}
	again := n.arrived(RegisterForm+"tinh_dan", answering("tinh_chu", "Lý A Chứ"))
	wantRefusal(t, n.box.enterTogether("", again)[0], errListed)
}

func TestAFormOfAnUnknownRegisterIsShownAndCanBeReturned(t *testing.T) {
	n := newNetwork(t)
	id := n.arrived(RegisterForm+"tinh_dan", []answer{{"tinh_chu", "Chủ hộ", "Lý A Chứ"}})
	got := n.box.details(id).Answers
	if !slices.Equal(got, []HamletFormLine{{"tinh_chu", "Chủ hộ", "Lý A Chứ", true}}) {
		t.Errorf("the answers are %v", got)
	}
	wantRefusal(t, n.box.enterTogether("", id)[0], errNoRegister)
	testkit.Check(t, n.box.giveFormBack(id))
}

func TestAFormNeedsTheRightToItsRegister(t *testing.T) {
	n := newNetwork(t)
	household, danger, restricted := n.damage("Lý A Chứ"), n.landslide(), n.landslide()
	photo := n.addPhoto(household, "roof")
	testkit.Must(n.box.enterWith(restricted, HamletEntry{Values: values{"HanChe": true}}))
	m := n.box
	m.caller.Records = visibletest.As(m.node, m.Pack(), &schema.Viewer{Names: []string{"lan"}})

	if got := m.list(HamletFormSearch{}); len(got.Forms) != 1 || got.Forms[0].ID != danger.String() ||
		!maps.Equal(got.Counts, map[string]int{stateWaiting: 1}) {
		t.Errorf("she finds %+v", got)
	}
	if got := testkit.Must(m.count(t.Context(), m.caller, &countInput{})); got.Waiting != 1 || !got.InUse {
		t.Errorf("she is told %+v", got)
	}
	_, readErr := m.read(t.Context(), m.caller, &formInput{household.String()})
	_, photoErr := m.photo(t.Context(), m.caller, &photoInput{household.String(), photo})
	_, enterErr := m.enterWith(household, HamletEntry{})
	for _, err := range []error{readErr, photoErr, enterErr, m.giveFormBack(household), m.reopenForm(household)} {
		wantError(t, err, errNoForm)
	}
	wantRefusal(t, m.enterTogether("", household)[0], errNoForm)

	m.caller.Officer.Roles = []string{"quan-tri"}
	if got := testkit.Must(m.count(t.Context(), m.caller, &countInput{})); got.Waiting != 0 {
		t.Errorf("an administrator is told %+v", got)
	}
}

func TestHousesAreGradedWhenFormsAreEnteredTogether(t *testing.T) {
	n := newNetwork(t)
	graded, wrong := n.damage("Lý A Chứ", HouseText, "Sập"), n.damage("Hờ A Dơ", HouseText, "Ngập")
	if got := n.box.details(graded).House; got != "Sập" {
		t.Errorf("the house is described as %q", got)
	}
	out, err := n.box.enterAll(t.Context(), n.box.caller, &struct{ Body HamletEntries }{HamletEntries{
		IDs:    []string{graded.String(), wrong.String()},
		Houses: map[string]string{graded.String(): "5", wrong.String(): "9"},
	}})
	testkit.Check(t, err)
	record := n.box.view("damages", testkit.Must(crdt.ParseRecordID(out.Outcomes[0].Record)))
	if got := record.Values["Nha"]; got != "5" {
		t.Errorf("the house has the grade %v", got)
	}
	if out.Outcomes[1].Refused == nil {
		t.Error("an unknown grade was saved")
	}
	n.box.wantState(wrong, stateWaiting)
}

func TestFlagsOfAFieldWithSeveralChoicesBecomeItsList(t *testing.T) {
	n := herdsNetwork(t)
	id := n.arrived(RegisterForm+"tinh_dan",
		answering("tinh_chu", "Lý A Chứ", "tinh_tiem.tinh_trau", "true", "tinh_tiem.tinh_de", "true"))
	got := fields.List("tinh_tiem").Get(n.box.entered(id).Values)
	if want := []string{"tinh_trau", "tinh_de"}; !slices.Equal(got, want) {
		t.Errorf("the list is %v, want %v", got, want)
	}
}

func TestADangerOfAClosedYearIsEnteredWithAnotherDayOfReceipt(t *testing.T) {
	n := newNetwork(t)
	id := n.landslide()
	year := closedbooks.Key{Register: "petitions", Year: n.Now().Year()}
	n.Advance(60 * 24 * time.Hour)
	event := closedbooks.Event{Key: year, Action: closedbooks.Close, Seq: 1, Leader: "Huệ"}
	testkit.Must(n.box.node.Save(t.Context(), engine.Save{
		Officer: event.Leader, Class: crdt.ClassRecords, Keeper: closedbooks.Keeper,
		Changes: []engine.Change{{Collection: closedbooks.Collection, Values: testkit.Must(event.Values())}},
	}))
	_, err := n.box.enterWith(id, HamletEntry{})
	refusal, _ := errors.AsType[*node.Error](err)
	if refusal == nil || len(refusal.Fields) != 1 || refusal.Fields[0].Field != "values.NgayTiepNhan" {
		t.Fatalf("the refusal doesn't name the day of receipt: %#v", err)
	}
	testkit.Must(n.box.enterWith(id, HamletEntry{Values: values{"NgayTiepNhan": n.Now().Format(time.RFC3339)}}))
	if got := n.box.node.All("petitions")[0].Values["NgayTiepNhan"]; got != n.Now().UnixMilli() {
		t.Errorf("it was received at %v, want %d", got, n.Now().UnixMilli())
	}
}
