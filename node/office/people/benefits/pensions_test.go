package benefits

import (
	"context"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/people/benefits/pension"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/schema/lineage"
	"github.com/vungxa/vungxa/node/testkit"
)

const day = 24 * time.Hour

func TestDeclaredFieldsAreInThePackAndDecisionsAreErased(t *testing.T) {
	pack := testkit.Pack(t)
	for _, c := range []fields.Collection{
		residentDecisions.Collection, paymentDecisions.Collection, dossiers.Collection, published.Collection,
	} {
		testkit.Check(t, c.Check(pack))
	}
	for _, id := range []string{households.Residents, households.Payments} {
		c, _ := pack.Collection(id)
		personal := map[string]bool{}
		for _, f := range c.PersonalFields() {
			personal[f.Name] = true
		}
		for _, f := range []fields.Text{residentDecisions.Kind, residentDecisions.Why, residentDecisions.Ground} {
			testkit.Equal(t, id+"."+f.Name()+" is personal", personal[f.Name()], true)
		}
	}
}

func TestRoutesNeedTheRightToSeeResidents(t *testing.T) {
	m := newOffice(t)
	caller := route.Caller{Need: func(_ context.Context, right schema.Right) error {
		testkit.Equal(t, "the right", right, schema.SeeResidents)
		return node.Errorf(node.Forbidden, "không", "no")
	}}
	testkit.Equal(t, "the list's right", m.Routes()[0].Right, schema.SeeResidents)
	_, err := m.decidePension(t.Context(), caller, &pensionInput{})
	testkit.Refused(t, "a pension", err, node.Forbidden)
	_, err = m.decidePayment(t.Context(), caller, &paymentInput{})
	testkit.Refused(t, "a payment", err, node.Forbidden)
}

func TestWhoIsDue(t *testing.T) {
	m := newOffice(t)
	paid := func(name, number string, p payment) {
		m.add(resident{Name: name, Born: "1940", Number: number})
		p.Name, p.Number = name, number
		m.add(p)
	}
	m.add(resident{Name: "Next Month", Born: "1951-12-31"})
	m.add(resident{Name: "Too Young", Born: "1952-01-01"})
	m.add(resident{Name: "Dead", Born: "1940", Status: households.Died})
	m.add(resident{Name: "Undated"})
	paid("Served", "099000000001", payment{Kind: households.SocialPension, Amount: 500_000})
	paid("Pensioner", "099000000002", payment{Kind: households.Pension, Amount: 540_000})
	paid("Unknown Amount", "099000000003", payment{Kind: households.Insurance})
	paid("Small Pension", "099000000004", payment{Kind: households.Pension, Amount: 539_000})
	paid("Merit", "099000000005", payment{Kind: households.Merit, Amount: 2_000_000})
	paid("Ended", "099000000006", payment{Kind: households.SocialPension, Until: "2026-10-31"})
	m.expect("due Next Month", "due Small Pension", "due Merit", "due Ended")
	testkit.Equal(t, "without a birth", testkit.Must(m.Findings(t.Context())).Undated, 1)
}

func TestAHouseholdsNewestFinishedRoundCounts(t *testing.T) {
	m := newOffice(t)
	escaped := m.home(2025, households.Poor)
	m.add(households.Review{Household: escaped, Year: 2026, Class: households.NotPoor})
	m.add(resident{Name: "Was Poor", Born: "1955-03-04", Household: escaped})
	m.add(resident{Name: "Is Poor", Born: "1955-03-04", Household: m.home(2026, households.NearPoor)})
	m.expect("due Was Poor")
	m.world.Advance(8 * day)
	m.expect("due Is Poor")
	m.expectWords(Due, "Đã đủ 70 tuổi từ ngày 04/03/2025, thuộc hộ cận nghèo theo đợt rà soát 2026")
}

func TestARoundsFirstResultLeavesOtherHouseholdsTheirLastClass(t *testing.T) {
	m := newOffice(t)
	m.world.Advance(8 * day)
	m.add(resident{Name: "Last Year", Born: "1955", Household: m.home(2025, households.Poor)})
	m.add(resident{Name: "Long Ago", Born: "1955", Household: m.home(2024, households.Poor)})
	m.home(2026, households.Poor)
	m.expect("due Last Year")
	m.expectWords(Due, "theo đợt rà soát 2025")
}

func TestAProvincesRuleIsForeseenFromItsFirstDay(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "Lan", Born: "1953-05-06"})
	m.expect()
	hub := m.world.Province(communeCode)
	book := rules.Book{Pack: m.cfg.Pack(), Engine: hub, Communes: []places.Commune{{Code: communeCode}}, SaveIn: hub.SaveIn}
	testkit.Must(book.Send(t.Context(), "tỉnh", rules.Draft{
		Kind: pension.Collection, From: "2026-12-15", Basis: "NQ 1", Values: map[string]any{"Tuoi": int64(72)},
	}))
	m.world.Sync(hub, m.Node)
	m.expectWords(Due, "Đã đủ 72 tuổi từ ngày 06/05/2025; được hưởng theo quy định mới từ 15/12/2026")
}

func TestMergedRecordsCountOnce(t *testing.T) {
	m := newOffice(t)
	first := m.add(resident{Name: "Vàng Thị Mỷ", Born: "1940", Status: households.Left})
	second := m.add(resident{Name: "Vàng Thị Mi", Born: "1940-02-03", Number: "099140000001"})
	m.merge(first, second)
	m.expect("due Vàng Thị Mỷ")
	m.expectWords(Due, "từ ngày 03/02/2015")
	m.add(payment{Name: "Vàng Thị Mi", Number: "099140000001", Kind: households.SocialPension})
	m.expect()
}

func TestDeclinedStaysAndNotEligibleLapses(t *testing.T) {
	changes := map[string]func(m *machine, home households.ID){
		"the age band": func(m *machine, _ households.ID) { m.world.Advance(3 * day) },
		"the class": func(m *machine, home households.ID) {
			m.world.Advance(time.Minute)
			m.add(households.Review{Household: home, Year: 2025, Class: households.NearPoor})
		},
		"the rule": func(m *machine, _ households.ID) {
			m.Create(pension.Collection, map[string]any{"TuNgay": "2026-11-01", "CanCu": "a", "MucTroCap": int64(600_000)})
		},
	}
	for name, change := range changes {
		t.Run(name, func(t *testing.T) {
			m := newOffice(t)
			home := m.home(2025, households.Poor)
			proud := m.add(resident{Name: "Proud", Born: "1951-11-26", Household: home})
			other := m.add(resident{Name: "Other", Born: "1951-11-26", Household: home})
			_, err := m.pension(proud, "declined", " ")
			testkit.Refused(t, "without a reason", err, node.Invalid)
			testkit.Must(m.pension(proud, "declined", "con cháu lo đủ"))
			testkit.Must(m.pension(other, "ineligible", "có lương hưu ở tỉnh khác"))
			m.world.Advance(day)
			m.expect("declined Proud", "ineligible Other")
			m.expectWords(Declined, "từ chối: con cháu lo đủ · Hà Thị Nhung ghi ngày 23/11/2026")
			_, err = m.pension(proud, "prepare", "")
			testkit.Refused(t, "a request for who has declined", err, node.Conflict)

			change(m, home)
			m.expect("declined Proud", "due Other")
			m.expectWords(Due, "ngày 23/11/2026 đã ghi không đủ điều kiện")
			testkit.Must(m.pension(proud, "undo", ""))
			m.expect("due Proud", "due Other")
		})
	}
}

func (m *machine) prepare(id households.ID) crdt.RecordID {
	m.t.Helper()
	return testkit.Must(crdt.ParseRecordID(testkit.Must(m.pension(id, "prepare", "")).Dossier))
}

func (m *machine) move(dossier crdt.RecordID, move string, said map[string]any) {
	m.t.Helper()
	v := testkit.Must(m.Get(m.t.Context(), dossierCollection, dossier))
	m.Edit(dossierCollection, dossier, testkit.Must(m.desk().Move(v, v.Version, move, officer, said)))
}

func TestOnlyThePaperOfAPreparedRequestHasPovertyAndBenefits(t *testing.T) {
	m := newOffice(t)
	id := m.add(resident{Name: "Sùng Thị Chở", Born: "1955", Household: m.home(2025, households.Poor)})
	m.add(households.Payment{Name: "Sùng Thị Chở", Resident: id, Kind: households.Pension, Amount: 300_000})
	dossier := testkit.Must(m.Get(t.Context(), dossierCollection, m.prepare(id)))
	if dossiers.Class.Has(dossier.Values) || dossiers.Benefits.Has(dossier.Values) {
		t.Errorf("the dossier keeps %v", dossier.Values)
	}
	paper := func(refusal error) map[string]any {
		caller := route.Caller{Need: func(context.Context, schema.Right) error { return refusal }}
		return testkit.Must(m.UnsignedAnswers(t.Context(), caller, dossier))
	}
	got := paper(nil)
	if dossiers.Class.Get(got) != "hộ nghèo" || !strings.Contains(dossiers.Benefits.Get(got), "300") {
		t.Errorf("her paper has %v", got)
	}
	if got := paper(node.Errorf(node.Forbidden, "không", "no")); got != nil {
		t.Errorf("an officer without the right prints %v", got)
	}
}

func TestTheTermBeginsOnlyWhenTheSignedRequestIsReceived(t *testing.T) {
	m := newOffice(t)
	id := m.add(resident{Name: "Sùng Thị Chở", Born: "1955", Hamlet: "Nà Mẫu", Household: m.home(2025, households.Poor)})
	dossier := m.prepare(id)
	values := m.values(dossierCollection, dossier)
	for field, want := range map[string]any{
		"MaTTHC": procedureCode, "TenDuongSu": "Sùng Thị Chở", "NamSinhDuongSu": int64(1955),
		"DiaChi": "Nà Mẫu, Xã A", "NgayTiepNhan": nil, "NgayHenTra": nil,
	} {
		testkit.Equal(t, field, values[field], want)
	}
	var offered []string
	for _, step := range testkit.Must(m.desk().Steps(testkit.Must(m.Get(t.Context(), dossierCollection, dossier)))) {
		offered = append(offered, step.ID)
	}
	testkit.Equal(t, "the steps", offered, []string{"receive-signed", "refuse", "withdraw"})
	m.expectWords(InHand, "chờ người dân ký")

	m.world.Advance(7 * day)
	m.move(dossier, "receive-signed", nil)
	due, _ := m.values(dossierCollection, dossier)["NgayHenTra"].(int64)
	testkit.Equal(t, "ten working days later", time.UnixMilli(due).UTC().Format(time.DateOnly), "2026-12-14")
	m.expectWords(InHand, "đã tiếp nhận ngày 30/11/2026")

	m.move(dossier, "finish", nil)
	m.expect("granted Sùng Thị Chở")
	m.add(households.Copy{Kind: households.PaymentList, Source: "a", Date: "2027-02-01", ImportedMS: 1})
	m.expectWords(Due, "đã có hồ sơ xong ngày 30/11/2026")
}

func TestSheComesBackWhenHerDossierIsWithdrawnOrDeleted(t *testing.T) {
	m := newOffice(t)
	id := m.add(resident{Name: "Pảo", Born: "1940"})
	first := m.prepare(id)
	testkit.Equal(t, "a second click", testkit.Must(m.pension(id, "prepare", "")),
		BenefitDecided{Dossier: first.String(), Existed: true})
	m.move(first, "withdraw", map[string]any{"LyDo": "chưa muốn"})
	m.expect("due Pảo")
	second := m.prepare(id)
	m.expect("in_hand Pảo")
	m.Write(engine.Change{Collection: dossierCollection, Record: &second, Delete: true})
	m.expect("due Pảo")
}

func TestADossierThatWasNeverSignedIsInNoFigure(t *testing.T) {
	m := newOffice(t)
	dossier := m.prepare(m.add(resident{Name: "Pảo", Born: "1940"}))
	counted := m.cfg.Pack().Counted[dossierCollection]
	isPrepared := func() formula.Value {
		row := counted.Row("", schema.Standing{Values: m.values(dossierCollection, dossier)})
		return row.Values[slices.Index(counted.Names, "prepared")]
	}
	forThePortal := func() int {
		work := engine.Work{
			Heap: engine.HeapOfficial, Collections: []string{dossierCollection}, From: math.MinInt64, To: math.MaxInt64,
		}
		return testkit.Must(m.Work(t.Context(), work)).Total
	}
	testkit.Equal(t, "unsigned", []any{isPrepared(), forThePortal()}, []any{formula.Whether(true), 0})
	m.move(dossier, "withdraw", map[string]any{"LyDo": "chưa muốn"})
	testkit.Equal(t, "withdrawn unsigned", []any{isPrepared(), forThePortal()}, []any{formula.Whether(true), 0})
	dossier = m.prepare(m.add(resident{Name: "Khé", Born: "1940"}))
	m.move(dossier, "receive-signed", nil)
	testkit.Equal(t, "received", []any{isPrepared(), forThePortal()}, []any{formula.Whether(false), 1})
}

func TestTwoMachinesDossiersAreNoticed(t *testing.T) {
	box := newOffice(t)
	id := box.add(resident{Name: "Pảo", Born: "1940"})
	laptop := box.laptop()
	box.prepare(id)
	laptop.prepare(id)
	box.sync(laptop)
	testkit.Equal(t, "dossiers", len(box.expectWords(DoubleRequest, "có 2 hồ sơ cùng mở").Dossiers), 2)
}

func TestADossierFromTheCounterCountsByNumberAndIsMentionedByName(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "Pảo", Born: "1940", Number: "099040000001"})
	m.add(resident{Name: "Khé", Born: "1940"})
	for name, number := range map[string]string{"Pảo": "099 040 000 001", "Khé": "không có"} {
		m.Create(dossierCollection, map[string]any{
			"MaTTHC": procedureCode, "ChuHoSo": "Con", "TenDuongSu": name, "SoDinhDanhDuongSu": number, "TrangThaiHoSo": "4",
		})
	}
	m.expect("in_hand Pảo", "due Khé")
	testkit.Equal(t, "dossiers", len(m.expectWords(Due, "có hồ sơ của người cùng tên").Dossiers), 1)
}

func TestADeathRegistrationIsMentionedBesideAProposal(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "Giàng Thị Mỷ", Born: "1940", Number: "002140003333"})
	register := func(applicant, deceased string, year int64, status string) {
		m.Create(dossierCollection, map[string]any{
			"MaTTHC": deathCode, "ChuHoSo": applicant, "TenNguoiMat": deceased, "NamSinhNguoiMat": year,
			"TrangThaiHoSo": status,
		})
	}
	register("Giàng Thị Mỷ", "Vàng Mí Sính", 1940, "2")
	register("Con", "Giàng Thị Mỷ", 1931, "2")
	register("Con", "Giàng Thị Mỷ", 1940, "7")
	testkit.Equal(t, "dossiers of others, or withdrawn", len(m.expectWords(Due, "").Dossiers), 0)

	register("Con", "Giàng Thị Mỷ", 1940, "2")
	testkit.Equal(t, "dossiers", len(m.expectWords(Due, "có hồ sơ khai tử").Dossiers), 1)
	m.Service = New(m.cfg)
	testkit.Equal(t, "dossiers after a restart", len(m.expectWords(Due, "có hồ sơ khai tử").Dossiers), 1)

	for records, want := range map[visible.Source]bool{m.Engine: true, otherFields{}: false} {
		f := testkit.Must(m.list(t.Context(), route.Caller{Records: visibletest.All(records)}, nil)).Findings[0]
		testkit.Equal(t, "linked", len(f.Dossiers) > 0, want)
		testkit.Equal(t, "mentioned", strings.Contains(f.Detail.VI, "khai tử"), want)
	}
}

// otherFields are the records of an officer who is limited to other fields of work.
type otherFields struct{ visible.Source }

func (otherFields) Get(context.Context, string, crdt.RecordID) (*engine.View, error) {
	return nil, node.Errorf(node.NotFound, "Không có.", "no such record")
}

func TestRequestsAndDeathsFollowNewCodesOnceTheRuleArrives(t *testing.T) {
	m := newOffice(t)
	id := m.add(resident{Name: "Giàng Thị Mỷ", Born: "1940"})
	m.Create(dossierCollection, map[string]any{
		"MaTTHC": "9.2", "ChuHoSo": "Con", "TenNguoiMat": "Giàng Thị Mỷ", "TrangThaiHoSo": "2",
	})
	testkit.Equal(t, "dossiers without the rule", len(m.expectWords(Due, "").Dossiers), 0)
	pack := *m.cfg.Pack()
	pack.Successors.Procedures = lineage.New([]lineage.Link{
		{Old: procedureCode, New: "9.1"}, {Old: deathCode, New: "9.2"},
	})
	m.cfg.Pack = func() *schema.Pack { return &pack }
	m.expectWords(Due, "có hồ sơ khai tử")
	testkit.Equal(t, "the request's code", m.values(dossierCollection, m.prepare(id))["MaTTHC"], any("9.1"))
	m.expectWords(InHand, "chờ người dân ký")
}
