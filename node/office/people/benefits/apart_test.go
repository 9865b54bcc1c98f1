package benefits

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) inbox() []findings.Finding {
	return testkit.Must(findings.All(m.t.Context(), m.Part().Findings))
}

// meet syncs two machines, and compares the kinds of the questions that both then have.
func (m *machine) meet(other *machine, want ...string) {
	m.t.Helper()
	m.sync(other)
	var ids [2][]string
	for i, one := range []*machine{m, other} {
		var kinds []string
		for _, f := range one.inbox() {
			kinds, ids[i] = append(kinds, f.Kind), append(ids[i], f.ID())
		}
		testkit.Equal(m.t, "the questions", kinds, want)
		if len(want) == 0 {
			testkit.Equal(m.t, "the rest of the inbox", testkit.Must(one.Waiting(9)), engine.Waiting{})
		}
	}
	testkit.Equal(m.t, "the other machine's questions", ids[1], ids[0])
}

// chooseWithout makes the first question's choice that has some English words, for an officer who lacks a right.
func (m *machine) chooseWithout(withheld schema.Right, words string) error {
	m.t.Helper()
	m.world.Advance(time.Minute)
	caller := route.Caller{Officer: auth.Officer{Name: officer}, Records: visibletest.All(m.Node)}
	caller.Need = func(_ context.Context, right schema.Right) error {
		if right == withheld {
			return node.Errorf(node.Forbidden, "Không có quyền.", "no right")
		}
		return nil
	}
	caller.Move = func(_ context.Context, v *engine.View, move string, values map[string]any) error {
		m.Edit(v.Collection, v.ID, testkit.Must(m.desk().Move(v, v.Version, move, officer, values)))
		return nil
	}
	open := m.inbox()
	for _, choice := range open[0].Choices {
		if strings.Contains(choice.Text.EN, words) {
			return findings.Settle(m.t.Context(), caller, open, open[0].ID(), choice.ID)
		}
	}
	m.t.Fatalf("no choice says %q: %v", words, open[0].Choices)
	return nil
}

func (m *machine) choose(words string) {
	m.t.Helper()
	testkit.Check(m.t, m.chooseWithout("", words))
}

func (m *machine) record(id households.ID, status households.Status, since any) {
	m.world.Advance(time.Minute)
	m.Edit(households.Residents, id, map[string]any{households.FieldStatus: string(status), "TuNgay": since})
}

// preparedOnLaptop returns two machines, of which only the second knows of a resident's prepared dossier.
func preparedOnLaptop(t *testing.T) (a, b *machine, her, dossier households.ID) {
	a = newOffice(t)
	her = a.add(resident{Name: "Khìn", Born: "1941"})
	b = a.laptop()
	dossier = testkit.Must(crdt.ParseRecordID(testkit.Must(b.pension(her, "prepare", "")).Dossier))
	testkit.Equal(t, "questions while apart", len(a.inbox())+len(b.inbox()), 0)
	return a, b, her, dossier
}

func TestPensionPreparedAgainstADeathOrRefusalIsAsked(t *testing.T) {
	for words, act := range map[string]func(*machine, households.ID){
		"Died on 20/11/2026": func(m *machine, id households.ID) { m.record(id, households.Died, "2026-11-20") },
		"Left":               func(m *machine, id households.ID) { m.record(id, households.Left, nil) },
		"declined":           func(m *machine, id households.ID) { testkit.Must(m.pension(id, "declined", "Không cần")) },
		"not eligible":       func(m *machine, id households.ID) { testkit.Must(m.pension(id, "ineligible", "Có lương")) },
		"has deleted": func(m *machine, id households.ID) {
			m.Write(engine.Change{Collection: households.Residents, Record: &id, Delete: true})
		},
	} {
		t.Run(words, func(t *testing.T) {
			for i, status := range []string{"3", newlyRegistered} {
				a, b, her, dossier := preparedOnLaptop(t)
				act(a, her)
				a.meet(b, "pension_request")
				f := a.inbox()[0]
				testkit.Equal(t, f.Question.EN, strings.Contains(f.Question.EN, words), true)
				choice := f.Choices[i].Text.EN
				testkit.Refused(t, "without the right", a.chooseWithout(schema.SeeResidents, choice), node.Forbidden)
				if strings.Contains(choice, "restore") {
					testkit.Refused(t, "a restore", a.chooseWithout(schema.Delete, choice), node.Forbidden)
				}
				a.choose(choice)
				a.meet(b)
				testkit.Equal(t, "the status", dossiers.Status.Get(b.values(dossierCollection, dossier)), status)
			}
		})
	}
}

func TestPensionSettledDifferentlyIsAskedAgain(t *testing.T) {
	a, b, her, dossier := preparedOnLaptop(t)
	a.record(her, households.Died, "2026-11-20")
	a.meet(b, "pension_request")
	b.choose("still lives here")
	a.choose("refuse the dossier, or stop it")
	testkit.Equal(t, "the status", dossiers.Status.Get(a.values(dossierCollection, dossier)), "3")
	a.meet(b, "presence")
	a.choose("Lives here")
	a.meet(b)
	b.expect("due Khìn")
}

func TestDeathInAMergedRecordStopsAReceivedDossier(t *testing.T) {
	a, b, her, dossier := preparedOnLaptop(t)
	b.Edit(dossierCollection, dossier, map[string]any{"TrangThaiHoSo": "2", "NgayTiepNhan": a.world.Now().UnixMilli()})
	a.merge(her, a.add(resident{Name: "Khìn", Born: "1941", Status: households.Died}))
	a.meet(b, "pension_request")
	b.choose("refuse the dossier, or stop it")
	a.meet(b)
	testkit.Equal(t, "the status", dossiers.Status.Get(a.values(dossierCollection, dossier)), "8")
}

func TestPreparedRequestOfSomebodyWhoIsPaidIsAsked(t *testing.T) {
	const number = "099141000001"
	for choice, status := range map[string]string{"refuse the dossier": "3", "somebody else's": newlyRegistered} {
		t.Run(choice, func(t *testing.T) {
			a := newOffice(t)
			her := a.add(resident{Name: "Khìn", Born: "1941", Number: number})
			b := a.laptop()
			dossier := testkit.Must(crdt.ParseRecordID(testkit.Must(b.pension(her, "prepare", "")).Dossier))
			a.add(payment{Name: "Khìn", Number: number, Kind: households.SocialPension})
			a.meet(b, "pension_request")
			testkit.Refused(t, "without the right", a.chooseWithout(schema.SeeResidents, choice), node.Forbidden)
			a.choose(choice)
			a.meet(b)
			if got := dossiers.Status.Get(b.values(dossierCollection, dossier)); got != status {
				t.Errorf("the dossier's status is %s, want %s", got, status)
			}
		})
	}
}

func TestPaymentDoesNotQuestionAReceivedRequest(t *testing.T) {
	const number = "099141000001"
	a := newOffice(t)
	her := a.add(resident{Name: "Khìn", Born: "1941", Number: number})
	dossier := testkit.Must(crdt.ParseRecordID(testkit.Must(a.pension(her, "prepare", "")).Dossier))
	a.Edit(dossierCollection, dossier, map[string]any{"TrangThaiHoSo": "2", "NgayTiepNhan": a.world.Now().UnixMilli()})
	a.add(payment{Name: "Khìn", Number: number, Kind: households.SocialPension})
	a.meet(a.laptop())
}

func TestLapsedIneligibilityDoesNotQuestionARequest(t *testing.T) {
	a := newOffice(t)
	her := a.add(resident{Name: "Khìn", Born: "1954", Household: a.home(2025, households.Poor)})
	testkit.Must(a.pension(her, "ineligible", "Đã thoát nghèo"))
	a.Edit(households.Residents, her, map[string]any{"NamSinh": int64(1941)})
	testkit.Must(a.pension(her, "prepare", ""))
	a.meet(a.laptop())
}

func TestDeathAgainstLeavingIsSettledWithItsDay(t *testing.T) {
	for words, day := range map[string]any{"Died": "2026-11-20", "Left": nil} {
		a := newOffice(t)
		her := a.add(resident{Name: "Khìn"})
		b := a.laptop()
		a.record(her, households.Died, "2026-11-20")
		b.record(her, households.Left, nil)
		a.meet(b, "presence")
		a.choose(words)
		a.meet(b)
		testkit.Equal(t, "the day", b.values(households.Residents, her)["TuNgay"], day)
	}
}

func TestDeclinedAgainstIneligibleIsAsked(t *testing.T) {
	a := newOffice(t)
	her := a.add(resident{Name: "Khìn", Born: "1941"})
	b := a.laptop()
	testkit.Must(a.pension(her, "declined", "Không cần"))
	a.world.Advance(time.Minute)
	testkit.Must(b.pension(her, "ineligible", "Có lương"))
	a.meet(b, "pension_decision")
	b.choose("declined")
	a.meet(b)
	a.expectWords(Declined, "Không cần")
}

// paidOnBoth returns two machines on 27 December 2026, with a resident who is paid.
func paidOnBoth(t *testing.T, status households.Status, until string) (a, b *machine, her, row households.ID) {
	a = newOffice(t)
	her = a.add(resident{Name: "Lò Thị Khìn", Born: "1941", Number: number, Status: status})
	row = a.add(payment{Name: "Lò Thị Khìn", Born: "1941", Number: number, Kind: households.SocialPension, Until: until})
	a.world.Advance(34 * 24 * time.Hour)
	return a, a.laptop(), her, row
}

var keep = PaymentDecision{Action: "keep", Reason: "Chỉ tạm vắng"}

func TestPaymentStoppedAgainstKeptIsAskedUntilBothAgree(t *testing.T) {
	a, b, _, row := paidOnBoth(t, households.Left, "2030-01-15")
	testkit.Check(t, a.payment(row, stopFrom("2026-12")))
	testkit.Check(t, b.payment(row, keep))
	stopped, kept := a.values(households.Payments, row), b.values(households.Payments, row)
	a.meet(b, "payment_decision")
	a.choose(keep.Reason)
	b.choose("11/2026")
	testkit.Equal(t, "the kept row", a.values(households.Payments, row), kept)
	testkit.Equal(t, "the stopped row", b.values(households.Payments, row), stopped)
	a.meet(b, "payment_decision")
	a.choose("11/2026")
	b.choose("11/2026")
	a.meet(b)
	a.expect("stopped Lò Thị Khìn")
}

const decemberList = "Họ và tên;Năm sinh;Số CCCD;Loại trợ cấp;Mức hưởng\n" +
	"Lò Thị Khìn;1941;" + number + ";Hưu trí xã hội;500000\n"

func TestPaymentStoppedAgainstTheNextListIsAsked(t *testing.T) {
	a, b, her, row := paidOnBoth(t, households.Present, "")
	a.record(her, households.Died, "2026-11-20")
	testkit.Check(t, a.payment(row, stopFrom("2026-12")))
	b.importList([]byte(decemberList))
	a.meet(b, "still_paid")
	a.choose("stays stopped")
	b.choose("go on paying")
	testkit.Equal(t, "questions after each has chosen", len(a.inbox())+len(b.inbox()), 0)
	b.expect("gone Lò Thị Khìn")
	a.meet(b, "payment_decision")
	b.choose("11/2026")
	a.meet(b)
}

func TestStopIsNotQuestionedByAListThatWasKnownOrIsEarlier(t *testing.T) {
	for _, order := range []string{"list first", "stop first", "a later month"} {
		a, b, _, row := paidOnBoth(t, households.Died, "")
		switch order {
		case "list first":
			a.importList([]byte(decemberList))
			testkit.Check(t, a.payment(row, stopFrom("2026-12")))
		case "stop first":
			testkit.Check(t, a.payment(row, stopFrom("2026-12")))
			a.importList([]byte(decemberList))
		default:
			testkit.Check(t, a.payment(row, stopFrom("2027-01")))
			b.importList([]byte(decemberList))
		}
		a.meet(b)
		b.expect("stopped Lò Thị Khìn")
	}
}

func TestDeathAgainstKeepingHerPaymentProposesAStop(t *testing.T) {
	a, b, her, row := paidOnBoth(t, households.Left, "")
	a.record(her, households.Died, "2026-11-20")
	testkit.Check(t, b.payment(row, keep))
	b.importList([]byte(decemberList))
	a.meet(b)
	b.expect("gone Lò Thị Khìn")
}

func TestOppositeAnswersAboutARowAreAskedAgain(t *testing.T) {
	a := newOffice(t)
	dead := a.add(resident{Name: "Nhì", Born: "1938", Status: households.Died})
	row := a.add(payment{Name: "Nhì", Born: "1938", Kind: households.SocialPension})
	b := a.laptop()
	for range 2 {
		testkit.Check(t, a.payment(row, answer("same", dead)))
		a.expect("answered Nhì", "gone Nhì")
		testkit.Check(t, b.payment(row, answer("different", dead)))
		b.expect("answered Nhì")
		a.meet(b)
		a.expect("maybe_gone Nhì")
	}
}

func TestRowConfirmedForTwoNamesakesIsAskedAgain(t *testing.T) {
	a := newOffice(t)
	dead := a.add(resident{Name: "Nhì", Born: "1938", Status: households.Died})
	living := a.add(resident{Name: "Nhì", Born: "1938"})
	row := a.add(payment{Name: "Nhì", Born: "1938", Kind: households.SocialPension})
	b := a.laptop()
	testkit.Check(t, a.payment(row, answer("same", dead)))
	testkit.Check(t, b.payment(row, answer("same", living)))
	a.meet(b, "payee")
	a.choose("answer again")
	a.meet(b)
	b.expect("maybe_gone Nhì", "maybe_paid Nhì")
}

func TestOppositeAnswersAboutARowAreAskedWhateverBecameOfHerPension(t *testing.T) {
	expectKinds := func(m *machine, want ...Kind) {
		m.t.Helper()
		var got []Kind
		for _, f := range m.found() {
			got = append(got, f.Kind)
		}
		if !slices.Equal(got, want) {
			m.t.Fatalf("the findings are %v, want %v", got, want)
		}
	}
	for action, state := range map[string]Kind{"declined": Declined, "ineligible": Ineligible, "prepare": InHand} {
		for verdict, settled := range map[string][]Kind{"same": {Answered}, "different": {state, Answered}} {
			t.Run(action+"/"+verdict, func(t *testing.T) {
				a := newOffice(t)
				her := a.add(resident{Name: "Nhì", Born: "1938"})
				row := a.add(payment{Name: "Nhì", Born: "1938", Kind: households.SocialPension})
				b := a.laptop()
				testkit.Check(t, a.payment(row, answer("different", her)))
				decided := testkit.Must(a.pension(her, action, "Không cần"))
				testkit.Check(t, b.payment(row, answer("same", her)))
				a.sync(b)
				expectKinds(a, MaybePaid, state)
				expectKinds(b, MaybePaid, state)
				if state == InHand {
					want := BenefitDecided{Dossier: decided.Dossier, Existed: true}
					if got, err := b.pension(her, "prepare", ""); got != want || err != nil {
						t.Errorf("preparing again returned %v and %v, want %v", got, err, want)
					}
				}

				testkit.Check(t, b.payment(row, answer(verdict, her)))
				a.sync(b)
				expectKinds(a, settled...)
			})
		}
	}
}

func TestDeclinedPensionIsNotQuestionedByARowThatNobodyDisputes(t *testing.T) {
	a := newOffice(t)
	her := a.add(resident{Name: "Nhì", Born: "1938"})
	testkit.Must(a.pension(her, "declined", "Không cần"))
	a.add(payment{Name: "Nhì", Born: "1938", Kind: households.SocialPension})
	if found := a.found(); len(found) != 1 || found[0].Kind != Declined {
		t.Errorf("the findings are %v, want only that she has declined", found)
	}
}
