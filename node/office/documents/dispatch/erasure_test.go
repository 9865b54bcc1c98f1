package dispatch

import (
	"context"
	"crypto/sha256"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const password = "the right one"

// allowErasure gives the province an administrator, and returns its audit log.
func (m *machine) allowErasure() *[]string {
	var audited []string
	m.Province.Erase = privacy.New(privacy.Config{
		Env: part.Env{
			Unfiltered: m.Unfiltered, Pack: m.Pack,
			Audit: func(_ context.Context, event audit.Act) error {
				audited = append(audited, event.About+": "+event.Why)
				return nil
			},
		},
		Erasures: m.eraser,
	}).EraseProvinceDocument
	m.caller.Confirm = func(_ context.Context, typed string) error {
		if typed != password {
			return node.Errorf(node.Forbidden, "Sai mật khẩu.", "wrong password")
		}
		return nil
	}
	return &audited
}

func TestProvinceErasesItsDocumentAndTellsTheAddressees(t *testing.T) {
	n := newNetwork(t)
	audited, id := n.server.allowErasure(), n.server.sendDecision(baoLam, second)
	erase := func() error {
		return n.server.Erase(t.Context(), n.server.caller, id, ProvinceErasure{"Gửi nhầm", password})
	}
	n.server.node.FailAfter(1)
	testkit.Equal(t, "the first attempt", erase(), testkit.ErrInterrupted)
	testkit.Check(t, erase())
	testkit.Check(t, erase())
	n.call(n.a, n.b)

	v := n.server.node.All("province_documents")[0].Values
	testkit.Equal(t, "what is left", []any{v["SoVanBan"], v["TrichYeu"], v["TepDinhKem"]}, "[905/QĐ-UBND <nil> <nil>]")
	testkit.Equal(t, "the audit log", *audited, "[1 hồ sơ: Văn bản gửi các xã 905/QĐ-UBND: Gửi nhầm]")
	query := engine.Query{Collection: "province_documents", Text: decision().Subject, Limit: 1}
	testkit.Equal(t, "found by its subject", testkit.Must(n.server.Unfiltered.Search(t.Context(), query)).Total, 0)
	for _, m := range []*machine{n.a, n.b} {
		testkit.Equal(t, "what a commune is told", m.origin().Recalls, []string{recallErased})
		testkit.Equal(t, "its copy", m.only().Values["TrichYeu"], decision().Subject)
		hash := sha256.Sum256(decision().Files[0].Content)
		testkit.Equal(t, "it keeps the file",
			testkit.Must(n.server.Unfiltered.PointsTo([]crdt.Scope{m.Scope}, hash)), true)
	}
	_, err := n.server.Issue(t.Context(), n.server.caller, decision())
	testkit.Refused(t, "sending it again", err, node.Conflict)
	testkit.Check(t, n.server.Withdraw(t.Context(), n.server.caller, id))
}

func TestRefusedErasureChangesNothing(t *testing.T) {
	n := newNetwork(t)
	audited, id := n.server.allowErasure(), n.server.sendDecision(baoLam)
	erase := func(id crdt.RecordID, reason, password string) error {
		return n.server.Erase(t.Context(), n.server.caller, id, ProvinceErasure{reason, password})
	}
	testkit.Refused(t, "a wrong password", erase(id, "Gửi nhầm", "another"), node.Forbidden)
	testkit.Refused(t, "no reason", erase(id, " ", password), node.Invalid)
	testkit.Refused(t, "a telephone in the reason", erase(id, "Gọi 0900 000 000", password), node.Invalid)
	testkit.Refused(t, "a commune's copy", erase(n.server.only().ID, "Gửi nhầm", password), node.NotFound)
	order := erasures.Request{Targets: []erasures.Target{
		{Collection: "documents", Record: n.server.only().ID, Fields: []string{"TrichYeu"}},
	}}
	err := n.server.eraser.OrderAtProvince(t.Context(), n.a.Scope, order)
	testkit.Refused(t, "an order in a commune's scope", err, node.ReadOnly)
	n.a.erase("province_documents", id) // A changed program could write this order.
	n.call(n.a)

	testkit.Equal(t, "the subject", n.server.node.All("province_documents")[0].Values["TrichYeu"], decision().Subject)
	testkit.Equal(t, "the notices and audit events", len(n.server.notices())+len(*audited), 0)
}
