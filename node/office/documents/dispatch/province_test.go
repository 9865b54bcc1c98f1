package dispatch

import (
	"context"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func subject(text string) []fields.Value { return []fields.Value{incoming.Subject.Set(text)} }

func decision(to ...string) ProvinceDocument {
	return ProvinceDocument{
		Number: "905/QĐ-UBND", Date: "2026-11-18", Issuer: "UBND tỉnh Cao Bằng", Kind: "Quyết định",
		Subject: "Phòng chống rét", Files: []DispatchFile{{Name: signedCopy, Content: []byte(signedCopy)}}, Communes: to,
	}
}

// sendDecision has a province send its one decision.
func (m *machine) sendDecision(to ...string) crdt.RecordID {
	m.t.Helper()
	return testkit.Must(m.Issue(m.t.Context(), m.caller, decision(to...)))
}

func TestProvinceSeesTheAnswerBesideItsDocument(t *testing.T) {
	n := newNetwork(t)
	id := n.server.sendDecision(baoLam, second)
	n.call(n.a, n.c)
	testkit.Equal(t, "the issuer", n.a.only().Values["CoQuan"], "UBND tỉnh Cao Bằng")
	testkit.Equal(t, "the sender", *n.a.origin().Sender, "{04 Tỉnh Cao Bằng}")
	testkit.Equal(t, "what another commune has", len(n.c.node.All("documents")), 0)

	n.a.edit(values{"SoDen": "07"})
	reply := n.a.issue(values{"TuVanBan": n.a.only().ID.String(), "SoDi": "30/BC-UBND"})
	n.call(n.a)
	testkit.Equal(t, "before the reply is sent", n.server.states(id), "01273 queued; 01290 registered 07")
	testkit.Equal(t, "the first choice", n.a.status(reply).Choices[0].Code, caoBang)
	testkit.Check(t, n.a.send(reply, caoBang))
	testkit.Equal(t, "the reply at first", n.a.states(reply), "04 queued")
	n.call(n.a)
	testkit.Equal(t, "afterwards", n.server.states(id), "01273 queued; 01290 registered 07 reply 30/BC-UBND")
	testkit.Equal(t, "the reply", n.a.states(reply), "04 arrived")
}

func TestDecisionWithALongFileNameArrives(t *testing.T) {
	n := newNetwork(t)
	d := decision(second)
	d.Files[0].Name = strings.Repeat("ệ", 150) + ".pdf"
	testkit.Must(n.server.Issue(t.Context(), n.server.caller, d))
	n.call(n.b)
	arrived := testkit.Must(schema.ParseFile(files.Get(n.b.only().Values)[0]))
	testkit.Equal(t, "the name", arrived.Name, strings.Repeat("ệ", 44)+"…"+strings.Repeat("ệ", 12)+".pdf")
}

func TestSendingADecisionAgainReachesOnlyThoseThatLackIt(t *testing.T) {
	n := newNetwork(t)
	n.server.node.FailAfter(2)
	id, err := n.server.Issue(t.Context(), n.server.caller, decision(baoLam, second))
	testkit.Equal(t, "the error", err, testkit.ErrInterrupted)
	n.call(n.a, n.b)
	testkit.Equal(t, "after the interruption", n.server.states(id), "01273 arrived; 01290 unsent")
	n.b.edit(values{"TrangThai": "returned", "LyDo": "Gửi nhầm"})
	n.call(n.b)

	testkit.Equal(t, "the record", n.server.sendDecision(third), id)
	testkit.Equal(t, "the record for all", n.server.sendDecision(), id)
	n.call(n.a, n.b, n.c)
	testkit.Equal(t, "the states", n.server.states(id), "01273 returned Gửi nhầm; 01279 arrived; 01290 arrived")
	testkit.Equal(t, "the entries", len(n.server.node.All("documents")), 3)
}

func TestRestoredProvinceSendsNothingToACommuneThatItHasNotHeardFrom(t *testing.T) {
	n := newNetwork(t)
	n.server.Province.SaveIn = func(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
		if downlink.IsDerived(ctx) {
			return nil, downlink.ErrHeld
		}
		return n.server.node.SaveIn(ctx, saves)
	}
	id := n.server.sendDecision(baoLam)
	testkit.Equal(t, "while it is held", n.server.states(id), "01290 unsent")
	n.server.Province.SaveIn = n.server.node.SaveIn
	testkit.Equal(t, "when it is sent again", n.server.states(n.server.sendDecision(baoLam)), "01290 queued")
}

func TestWithdrawalOfADecisionIsToldOnce(t *testing.T) {
	n := newNetwork(t)
	id := n.server.sendDecision(baoLam, second)
	withdrawn := func() any { return n.server.node.All("province_documents")[0].Values["DaThuHoi"] }
	n.server.node.FailAfter(1)
	testkit.Equal(t, "the error", n.server.Withdraw(t.Context(), n.server.caller, id), testkit.ErrInterrupted)
	testkit.Equal(t, "the mark after the interruption", withdrawn(), nil)
	testkit.Check(t, n.server.Withdraw(t.Context(), n.server.caller, id))
	testkit.Equal(t, "the mark", withdrawn(), true)
	n.call(n.a, n.b)
	for _, m := range []*machine{n.a, n.b} {
		testkit.Equal(t, "the notices", m.notices(), "[Tỉnh Cao Bằng has withdrawn its document 905/QĐ-UBND. <nil>]")
	}
	_, err := n.server.Issue(t.Context(), n.server.caller, decision())
	testkit.Refused(t, "sending it again", err, node.Conflict)
}

func TestBadDecisionIsRefusedAndNothingIsSent(t *testing.T) {
	n := newNetwork(t)
	for name, spoil := range map[string]func(*ProvinceDocument){
		"no number":           func(d *ProvinceDocument) { d.Number = " " },
		"no subject":          func(d *ProvinceDocument) { d.Subject = "" },
		"no such day":         func(d *ProvinceDocument) { d.Date = "2026-02-30" },
		"a program":           func(d *ProvinceDocument) { d.Files[0].Name = "a.exe" },
		"an empty file":       func(d *ProvinceDocument) { d.Files[0].Content = nil },
		"an unjoined commune": func(d *ProvinceDocument) { d.Communes = []string{baoLam, latecomer} },
	} {
		d := decision()
		spoil(&d)
		_, err := n.server.Issue(t.Context(), n.server.caller, d)
		testkit.Refused(t, name, err, node.Invalid)
	}
	_, err := n.a.Issue(t.Context(), n.a.caller, decision())
	testkit.Refused(t, "at an office", err, node.NotFound)
	testkit.Refused(t, "withdrawing none", n.server.Withdraw(t.Context(), n.server.caller, idIn("")), node.NotFound)
	testkit.Equal(t, "the records", len(n.server.node.All("documents"))+len(n.server.node.All("province_documents")), 0)
}
