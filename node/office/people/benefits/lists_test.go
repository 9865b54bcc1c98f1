package benefits

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/households/lists"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// highlandOffice returns an office on 27 December 2026 that has imported its three lists, with no answer from anybody.
func highlandOffice(t *testing.T) *machine {
	m := newOffice(t)
	m.world.Advance(34 * 24 * time.Hour)
	var hamlets []schema.ListItem
	for _, name := range []string{"Thôn Agrồng", "Thôn A Hu"} {
		item := schema.Item{Code: name, Label: node.Text{VI: name, EN: name}}
		hamlets = append(hamlets, schema.ListItem{List: schema.HamletList, Item: item})
	}
	pack := testkit.Pack(t).WithItems(hamlets)
	m.cfg.Pack = func() *schema.Pack { return pack }
	for _, name := range []string{"residents", "poor", "payments"} {
		m.importList(testkit.Must(os.ReadFile("testdata/highland-" + name + ".xlsx")))
	}
	return m
}

func (m *machine) importList(content []byte) {
	m.t.Helper()
	s := lists.Service{
		Env: part.Env{Unfiltered: m.Engine, Pack: m.cfg.Pack, Scope: "c/" + communeCode, Now: m.world.Now},
	}
	upload := lists.ListUpload{Content: content, Source: "UBND xã", Choices: lists.ListChoices{Date: "2026-12-15"}}
	_, err := s.Import(m.t.Context(), officer, upload)
	testkit.Check(m.t, err)
}

func (m *machine) named(name string) Finding {
	m.t.Helper()
	all := testkit.Must(m.Findings(m.t.Context()))
	findings := slices.Concat(all.Unmatched, all.Findings)
	i := slices.IndexFunc(findings, func(f Finding) bool { return f.Name == name })
	if i < 0 {
		m.t.Fatalf("no finding names %s", name)
	}
	return findings[i]
}

func (m *machine) expectUnmatched(want ...string) {
	m.t.Helper()
	var got []string
	for _, f := range testkit.Must(m.Findings(m.t.Context())).Unmatched {
		got = append(got, string(f.Kind)+" "+f.Name)
	}
	testkit.Equal(m.t, "the rows that match nobody", got, want)
}

func TestHighlandListsProposeTheSevenWhoAreOwedAPension(t *testing.T) {
	m := highlandOffice(t)
	// Ađhir's payment has no identity number, so that it is hers stays a question.
	m.expect("due Bhling Thị Nhứt", "due Y-Thông Byă", "due H’Nhung Mlô", "due Pơloong Nhiêu", "due Cơlâu Nâm",
		"due Ríah Thị Mơ", "due Bríu Pố", "maybe_paid Zơrâm Thị Ađhir", "gone Ka Hiền", "said_dead Ka Hiền")
	m.expectUnmatched()
	testkit.Equal(t, "Nhiêu's note", m.named("Pơloong Nhiêu").Note, "Hưu trí")
	dead := m.expectWords(Gone, "ghi là đã mất, vẫn có tên")
	testkit.Equal(t, "Hiền's note", dead.Note, "Đã chết 10/2026")
	testkit.Equal(t, "the first month without her payment", dead.StopFrom, "2026-11")
}

func TestAnUnconfirmedDeathIsAQuestion(t *testing.T) {
	m := highlandOffice(t)
	m.importList([]byte("Họ và tên;Năm sinh;Quan hệ;Thôn;Ghi chú\nAlăng Thị Bhơi;1940;Chủ hộ;Ahu;Ông đã mất\n" +
		"Alăng Tin;1980;Con;Ahu;\n"))
	f := m.named("Alăng Thị Bhơi")
	testkit.Equal(t, "the finding", f.Kind, SaidDead)
	testkit.Equal(t, "it warns", strings.Contains(f.Reason.VI, "chưa ai xác nhận"), true)
}

func TestSomebodyWhomAPovertyListNotesAsDeadIsOwedNothingUntilThatIsSettled(t *testing.T) {
	m := newOffice(t)
	m.world.Advance(30 * day)
	home := m.add(households.Household{Head: "Arất Bhlóo"})
	id := m.add(resident{Name: "Arất Bhlóo", Born: "1947", Household: home, Relation: households.RelationHead})
	m.add(payment{Name: "Ama Sen", Born: "1950", Kind: households.SocialPension})
	unserved := func() int { return testkit.Must(m.Counts(t.Context())).Communes[0].Total.Unserved }

	m.importList([]byte("Chủ hộ;Năm sinh;Phân loại;Ghi chú\nA Rất Bhlóo;1947;Cận nghèo;chết 12/2026\n"))
	m.expect("said_dead Arất Bhlóo")
	testkit.Equal(t, "unserved while it is open", unserved(), 0)
	_, err := m.pension(id, "prepare", "")
	testkit.Refused(t, "a request for him", err, node.Conflict)

	m.Edit(households.Residents, id, map[string]any{households.FieldStatus: "died"})
	m.expect()
	m.Edit(households.Residents, id, map[string]any{households.FieldStatus: "present", "GhiChu": "Còn sống"})
	m.expect("due Arất Bhlóo")
	testkit.Equal(t, "unserved once he is known to live", unserved(), 1)
}

func TestPovertyRowIsGivenToAHouseholdAndTakenBack(t *testing.T) {
	m := highlandOffice(t)
	nam := m.named("Cơlâu Nâm").Resident
	poor := []byte("Chủ hộ;Năm sinh;Thôn;Phân loại\nAma Sen;1953;Ahu;Nghèo\n")
	m.importList([]byte("Chủ hộ;Năm sinh;Thôn;Phân loại\nBríu Pố;1949;Ahu;Nghèo\n")) // Nâm is then not poor.
	m.importList(poor)
	isDue := func() bool {
		return slices.ContainsFunc(m.found(), func(f Finding) bool { return f.Kind == Due && f.Resident == nam })
	}
	decide := func(review, action, resident string) error {
		m.world.Advance(time.Minute)
		return m.DecideReview(t.Context(), officer, review, ReviewDecision{Action: action, Resident: resident})
	}
	m.expectUnmatched("unmatched_review Ama Sen")
	testkit.Equal(t, "due before", isDue(), false)

	row, homeless := m.named("Ama Sen").Review, m.add(resident{Name: "Bríu Lâm"}).String()
	testkit.Refused(t, "nobody", decide(row, "same", ""), node.Invalid)
	testkit.Refused(t, "a resident without a household", decide(row, "same", homeless), node.Invalid)
	testkit.Check(t, decide(row, "same", nam))
	testkit.Refused(t, "a second click", decide(row, "same", nam), node.Conflict)
	for _, again := range [][]byte{poor, append(poor, "Bríu Pố;1949;Ahu;Nghèo\n"...)} {
		m.importList(again)
		m.expectUnmatched()
		testkit.Equal(t, "due once the row is his", isDue(), true)
	}

	given := m.expectWords(Answered, "của hộ Cơlâu Nâm")
	testkit.Check(t, decide(given.Review, "forget", ""))
	m.expectUnmatched("unmatched_review Ama Sen")
	testkit.Equal(t, "due after that was taken back", isDue(), false)
}

func TestPayeeWhoMatchesNobodyIsGivenToAResident(t *testing.T) {
	m := newOffice(t)
	po := m.add(resident{Name: "Bríu Pố", Born: "1949", Number: "049049006666"}).String()
	row := m.add(payment{Name: "Ama Sen", Born: "1950", Kind: households.SocialPension})
	other := m.add(payment{Name: "Ama Tí", Number: "049049007777", Kind: households.SocialPension})
	m.add(payment{Name: "Ama Xưa", Born: "1930", Kind: households.SocialPension, Until: "2025-01-31"})
	m.expect("due Bríu Pố")
	m.expectUnmatched("unmatched_payment Ama Sen", "unmatched_payment Ama Tí")

	give := PaymentDecision{Action: "same", Resident: po}
	testkit.Refused(t, "a row with another number", m.payment(other, give), node.Invalid)
	testkit.Check(t, m.payment(row, give))
	m.expect("answered Bríu Pố")
	m.expectUnmatched("unmatched_payment Ama Tí")

	testkit.Check(t, m.payment(row, PaymentDecision{Action: "forget"}))
	m.expect("due Bríu Pố")
}

func TestPaymentThatItsOwnListNotesAsDeadCanBeStopped(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "Ka Hiền", Born: "1990", Number: "068190008901"})
	row := m.add(payment{
		Name: "Ka Hiền", Number: "068190008901", Kind: households.SocialAllowance, Note: "chết 9/2026",
	})
	f := m.expectWords(Gone, "Danh sách chi trả ghi là đã mất")
	if f.StopFrom != "2026-10" || !strings.Contains(f.Detail.VI, "chết 9/2026") {
		t.Errorf("got %+v", f)
	}
	testkit.Check(t, m.payment(row, PaymentDecision{Action: "stop", From: f.StopFrom}))
	m.expect("stopped Ka Hiền")
}

func TestAnUnconfirmedDeathInAPovertyListQuestionsThePaymentAndCountsOnce(t *testing.T) {
	for kind, number := range map[Kind]string{Gone: "068044007777", MaybeGone: ""} {
		m := newOffice(t)
		m.world.Advance(30 * day)
		home := m.add(households.Household{Head: "K'Brêu"})
		id := m.add(resident{
			Name: "K'Brêu", Born: "1944", Number: "068044007777", Household: home, Relation: households.RelationHead,
		})
		row := m.add(payment{Name: "K'Brêu", Born: "1944", Number: number, Kind: households.SocialPension})
		m.importList([]byte("Chủ hộ;Năm sinh;Phân loại;Ghi chú\nKBrêu;1944;Cận nghèo;ông chết 10/2026\n"))

		m.expect(string(kind)+" K'Brêu", "said_dead K'Brêu")
		m.expectWords(kind, "Danh sách hộ nghèo ghi là đã mất")
		m.expectWords(SaidDead, "có thể vẫn đang được chi trả")
		testkit.Equal(t, "waiting", testkit.Must(m.Counts(t.Context())).Waiting, 1)
		if kind != Gone {
			continue
		}
		f := m.expectWords(Gone, "hãy hỏi trưởng thôn trước khi dừng")
		testkit.Equal(t, "the first month without his payment", f.StopFrom, "2026-11")
		testkit.Check(t, m.payment(row, PaymentDecision{Action: "stop", From: f.StopFrom}))
		m.expect("stopped K'Brêu", "said_dead K'Brêu")
		testkit.Equal(t, "waiting after the stop", testkit.Must(m.Counts(t.Context())).Waiting, 1)
		m.Edit(households.Residents, id, map[string]any{"GhiChu": "Còn sống"})
		m.expectWords(Unfounded, "có thể vẫn ở xã")
	}
}
