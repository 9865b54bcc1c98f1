package restore

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// loseQuestion sends a question to all communes, of which only some get it before the server is restored.
func loseQuestion(t *testing.T, reached ...string) *server {
	s := newServer(t)
	restore := s.backUp()
	s.send(asks, "q1", question(), a, b, c)
	s.contact(reached...)
	restore()
	return s
}

func TestReturnedMessageGoesOnOnlyToTheCommunesThatAreConfirmed(t *testing.T) {
	s := loseQuestion(t, a)
	s.contact(a, b, c)
	testkit.Equal(t, "the list", s.listed(), "sent Cầu? [01290] [01294 01297]")
	testkit.Equal(t, "unconfirmed", testkit.Must(s.Unconfirmed(asks)), map[string][]crdt.Scope{"q1": {"c/" + b, "c/" + c}})
	testkit.Equal(t, "before the confirmation", s.shown(b, asks, "NoiDung"), "")

	s.decide(true, b)
	s.contact(a, b, c)
	testkit.Equal(t, "at the chosen commune", s.shown(b, asks, "NoiDung", "Han"), "Cầu? 2027-01-01")
	testkit.Equal(t, "at the other", s.shown(c, asks, "NoiDung"), "")
	testkit.Equal(t, "the list afterwards", s.listed(), "")
	testkit.Equal(t, "unconfirmed afterwards", len(testkit.Must(s.Unconfirmed(asks))), 0)
	testkit.Equal(t, "the audit log", s.audited, []string{"mau: Xác nhận việc xã gửi trả: Tỉnh hỏi: Cầu?"})
}

func TestCopyThatRepeatsWhatTheServerHasIsNotListed(t *testing.T) {
	s := loseQuestion(t, a)
	s.AddKnown(asks, func(record engine.Placed) (bool, error) { return record.Values["Dot"] == "q1", nil })
	s.contact(a)
	testkit.Equal(t, "the list", s.listed(), "")
}

func TestConfirmedMessageIsNotListedAgainForALaterOffice(t *testing.T) {
	s := loseQuestion(t, a, b, c)
	s.contact(a)
	s.decide(true, b)
	s.closeNotice()
	s.contact(b, c)
	testkit.Equal(t, "the list", s.listed(), "")
	testkit.Equal(t, "the notice is open", s.rollback.Open(), false)
	testkit.Equal(t, "at the office that got it twice", s.shown(b, asks, "NoiDung"), "Cầu?")
}

func TestWithdrawalReachesAllHoldersAndALaterOneIsListed(t *testing.T) {
	s := loseQuestion(t, a, b, c)
	s.contact(a, b)
	s.decide(false)
	s.contact(a, b, c)
	testkit.Equal(t, "withdrawn", s.shown(a, asks, "DaRut")+s.shown(b, asks, "DaRut"), "truetrue")
	testkit.Equal(t, "the list", s.listed(), "sent Cầu? [01297] []")
}

func TestReturnedWithdrawalGoesOnToThoseThatMissedIt(t *testing.T) {
	s := newServer(t)
	s.send(asks, "q1", question(), a, b)
	s.contact(a, b)
	restore := s.backUp()
	s.send(asks, "q1", values{"DaRut": true}, a, b)
	s.contact(a)
	restore()
	s.contact(a, b, c)
	testkit.Equal(t, "the list", s.listed(), "withdrawn Cầu? [01290] [01294]")
	id := testkit.Must(s.List()).Decisions[0].ID
	testkit.Refused(t, "withdrawing it", s.Decide(t.Context(), "mau", id, HandBackVerdict{}), node.Invalid)
	s.decide(true, b, c)
	s.contact(b, c)
	testkit.Equal(t, "at the office that missed it", s.shown(b, asks, "DaRut"), "true")
	testkit.Equal(t, "at an office that was never asked", s.shown(c, asks, "NoiDung"), "")
}

func TestPassingOnDoesNotUndoAWithdrawalThatIsStillToComeBack(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.send(offers, "1.2.0", offer(), a, b)
	s.contact(a)
	s.send(offers, "1.2.0", values{"DaRut": true}, a, b)
	s.contact(b)
	restore()
	s.contact(a)
	s.decide(true, b)
	s.contact(b)
	testkit.Equal(t, "at the office that knew more", s.shown(b, offers, "DaRut"), "true")
	testkit.Equal(t, "the list", s.listed(), "withdrawn 1.2.0 [01294] [01290]")
}

func TestRuleForEveryoneAlsoWaitsForCommunesThatJoinLater(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	rule := values{"Loai": "days_off", "TuNgay": "2027-02-08", "CanCu": "QĐ 12", "NoiDung": "{}"}
	s.send(rules.Collection, rules.KeyOf(rule), rule, a, b, c, late)
	s.contact(a)
	restore()
	s.contact(a)
	s.decide(true, b, c)
	var keyed []crdt.Scope
	for _, record := range s.All(rules.Collection) {
		if record.ID == crdt.RefByKey(record.Scope, rules.Collection, rules.KeyOf(rule)).ID() {
			keyed = append(keyed, record.Scope)
		}
	}
	testkit.Equal(t, "its copies", len(keyed), 4)
}

func TestWithdrawnRuleEndsBeforeItsFirstDay(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	rule := values{"Loai": "days_off", "TuNgay": "2027-03-01", "NoiDung": "{}"}
	s.send(rules.Collection, rules.KeyOf(rule), rule, a)
	s.contact(a)
	restore()
	s.contact(a)
	s.decide(false)
	s.contact(a)
	testkit.Equal(t, "its last day", s.shown(a, rules.Collection, "DenNgay"), "2027-02-28")
}

func TestFileGoesOnWithItsMessage(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	files, content := downlink.DeclareFiles("report_forms", "reports"), bytes.Repeat([]byte("biểu"), 20_000)
	for _, piece := range files.Pieces(content) {
		s.send(files.Name(), piece.Key, piece.Values, a)
	}
	s.send("report_requests", "r1", values{"Ma": "r1", "Ten": "Hộ nghèo", "Mau": downlink.Digest(content)}, a)
	s.contact(a)
	restore()
	s.contact(a)
	testkit.Equal(t, "the list", s.listed(), "sent Hộ nghèo [01290] [01294 01297]")
	s.decide(true, b)
	s.contact(b)
	arrived := testkit.Must(files.Read(t.Context(), s.boxes[b], "c/"+b, downlink.Digest(content), maxFile))
	testkit.Equal(t, "the form is whole", bytes.Equal(arrived, content), true)
}

func TestDirectiveGoesOnWithoutAnotherCommunesBaseline(t *testing.T) {
	v := values{"MucTieu": `[{"figure":"f","target":95,"baseline":61,"together":70}]`}
	dropBaselines(v)
	testkit.Equal(t, "the aims", v["MucTieu"], `[{"figure":"f","target":95,"together":70}]`)
}

func TestReminderOfADirectiveDoesNotGoOnToOtherCommunes(t *testing.T) {
	const directives = "province_directives"
	s := newServer(t)
	restore := s.backUp()
	s.send(directives, "d1", values{
		"Ma": "d1", "NoiDung": "Rà soát", "ChuTri": "Chủ tịch", "NgayGiao": "2026-11-02", "Han": int64(1), "MucTieu": "[]",
	}, a, b)
	s.send(directives, "d1", values{"Nhac": int64(2)}, a)
	s.contact(a)
	restore()
	s.contact(a)
	s.decide(true, b)
	s.contact(b)
	copies := s.boxes[b].All(directives)
	if len(copies) != 1 || copies[0].Values["Nhac"] != nil {
		t.Errorf("the commune that wasn't reminded has %+v, want the directive without a reminder", copies)
	}
}

func TestCollectionWithoutRulesIsListedAndSpared(t *testing.T) {
	s := newServer(t)
	restore := s.backUp()
	s.send("submission_offer", "offer", values{"BoChuyen": "new"}, a)
	s.contact(a)
	restore()
	s.contact(a)
	testkit.Equal(t, "the list", s.listed(), "sent  [01290] []")
	s.wantHeld("the older value", s.derive("submission_offer", "offer", values{"BoChuyen": "old"}, a))
}

func TestInterruptedConfirmationStaysListedAndCanBeRepeated(t *testing.T) {
	s := loseQuestion(t, a)
	s.contact(a)
	id, verdict := testkit.Must(s.List()).Decisions[0].ID, HandBackVerdict{Accept: true, Communes: []string{b, c}}
	s.FailAfter(1)
	if err := s.Decide(t.Context(), "mau", id, verdict); !errors.Is(err, testkit.ErrInterrupted) {
		t.Fatal(err)
	}
	s.follow()
	testkit.Equal(t, "the list", s.listed(), "sent Cầu? [01290] [01297]")
	testkit.Check(t, s.Decide(t.Context(), "mau", id, verdict))
	testkit.Equal(t, "the copies", len(s.All(asks)), 3)
	testkit.Refused(t, "a third time", s.Decide(t.Context(), "mau", id, verdict), node.NotFound)
}

func TestCommuneThatHasNotJoinedIsRefused(t *testing.T) {
	s := loseQuestion(t, a)
	s.contact(a)
	id := testkit.Must(s.List()).Decisions[0].ID
	err := s.Decide(t.Context(), "mau", id, HandBackVerdict{Accept: true, Communes: []string{b, late}})
	testkit.Refused(t, "passing it on", err, node.Invalid)
	testkit.Equal(t, "the copies", len(s.All(asks)), 1)
}

func TestMarkIsNotSettledBeforeItsEntryIsCommitted(t *testing.T) {
	s := newServer(t)
	s.send(asks, "q1", question(), a, b)
	restore := s.backUp()
	s.send(asks, "q1", values{"DaRut": true}, a)
	s.contact(a)
	restore()
	for log, head := range testkit.Must(s.boxes[a].Heads("c/" + a)) {
		segments := []*wire.Segment{testkit.Must(s.boxes[a].Segment(log, 0, head.Seq))}
		testkit.Check(t, s.Service.Ingest(t.Context(), segments, func(ctx context.Context, _ []*wire.Segment) error {
			s.follow()
			return s.Node.Ingest(ctx, segments)
		}))
	}
	testkit.Equal(t, "the list", s.listed(), "withdrawn Cầu? [01290] [01294]")
}

func TestKindsNameOnlyWhatThePackHas(t *testing.T) {
	pack := testkit.Pack(t)
	testkit.Check(t, probes.Check(pack))
	for name, kind := range kinds {
		c, ok := pack.Collection(name)
		if !ok || !c.WrittenBy(schema.FromProvince) {
			t.Fatalf("a province doesn't write %s", name)
		}
		named, all := slices.Concat(kind.title, kind.own), values{}
		if kind.files != "" {
			testkit.Check(t, downlink.DeclareFiles(kind.files, c.KeptBy).Check(pack))
			named = append(named, kind.digest)
		}
		if kind.withdrawal != nil {
			named = slices.AppendSeq(named, maps.Keys(kind.withdrawal(nil, "")))
		}
		for _, field := range c.Fields {
			all[field.Name] = "x"
		}
		for _, field := range named {
			if all[field] == nil {
				t.Errorf("%s has no field %s", name, field)
			}
		}
		if kind.key != nil && strings.Contains(kind.key(all), "nil") {
			t.Errorf("the key of %s names a missing field", name)
		}
	}
}
