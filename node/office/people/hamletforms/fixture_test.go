package hamletforms

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// Two communes of Cao Bằng, and a hamlet of the first.
const (
	baoLam, otherCommune = "01290", "01273"
	naPong               = "na-pong"
)

// colleague is the ID of a second officer on each machine.
const colleague = "hoa"

var officeScope = downlink.ScopeOf(baoLam)

// machine is a node with the feature, and an officer who is signed in there.
type machine struct {
	*Service
	node   *testkit.Node
	eraser *erasures.Service
	caller route.Caller
	t      testing.TB
}

// network is a province, and two machines of the office of baoLam.
type network struct {
	*testkit.World
	t           testing.TB
	server      *machine
	box, laptop *machine
	delivered   int
}

func newNetwork(t *testing.T) *network {
	t.Parallel()
	return networkOf(t)
}

func networkOf(t testing.TB) *network {
	n := &network{World: testkit.NewWorld(t), t: t}
	n.server = n.serveProvince(n.Province(baoLam, otherCommune))
	n.box, n.laptop = n.serve(n.Box(baoLam)), n.serve(n.Laptop(baoLam))
	return n
}

func (n *network) serve(at *testkit.Node) *machine {
	pack := cmp.Or(n.Pack, testkit.Pack(n.t))
	env := part.Env{
		Unfiltered: at.Engine, Pack: func() *schema.Pack { return pack }, Scope: officeScope,
		Now: at.Clock.Now, Rand: rand.NewChaCha8([32]byte{0: at.ID[0], 1: at.ID[1]}),
	}
	eraser := erasures.New(erasures.Config{Env: env, LoadedPack: pack, SaveIn: at.SaveIn})
	photos := testkit.Must(attach.OpenStore(n.t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	service := &Service{Env: env, Erasures: eraser, Photos: photos, PhoneAddress: slipcode.PhoneAddress}
	m := &machine{Service: service, eraser: eraser, node: at, t: n.t}
	officer := auth.Officer{ID: fmt.Sprintf("son%x", at.ID[0]), Name: "Lý Văn Sơn", Roles: []string{"mot-cua"}}
	service.Officers = func() []auth.Officer { return []auth.Officer{officer, {ID: colleague}} }
	m.caller = route.Caller{Officer: officer, Records: visibletest.As(at, pack, nil), Save: m.save}
	m.caller.Opened = func(context.Context, *schema.Collection, crdt.RecordID) {}
	return m
}

// save is what package api gives a caller.
func (m *machine) save(
	ctx context.Context, c *schema.Collection, change engine.Change,
	store func(context.Context, engine.Save) ([]crdt.RecordID, error),
) (*engine.View, error) {
	desk := &reception.Desk{Engine: m.node, Pack: m.Pack, Now: m.Now}
	office := &workflow.Office{Engine: m.caller.Records, Whole: m.node, Desk: desk, Me: m.caller.Officer}
	saver := saving.Saver{Office: office, SaveUnfiltered: store, Unfiltered: m.Unfiltered, Author: office.Me.Name}
	return saver.Save(ctx, c, change)
}

func (n *network) serveProvince(at *testkit.Node) *machine {
	m := n.serve(at)
	m.Scope = testkit.ProvinceScope
	return m
}

// call has machines sync with the province one after the other, and both sides obey the orders to erase.
func (n *network) call(machines ...*machine) {
	n.t.Helper()
	for _, m := range machines {
		n.Sync(m.node, n.server.node)
		testkit.Check(n.t, n.server.eraser.Apply(n.t.Context()))
		testkit.Check(n.t, m.eraser.Apply(n.t.Context()))
	}
}

// saveAtProvince saves a change to a form without the checks of a phone's request.
func (n *network) saveAtProvince(change engine.Change) crdt.RecordID {
	n.t.Helper()
	save := forms.NewSave(program, change)
	save.Scope = officeScope
	ids, err := n.server.node.SaveIn(n.t.Context(), []engine.Save{save})
	testkit.Check(n.t, err)
	return ids[0][0]
}

// arrived puts a form from naPong at the province and on both machines. Its first answer is its name.
func (n *network) arrived(form string, answers []answer, more ...fields.Value) crdt.RecordID {
	n.t.Helper()
	var items []string
	for _, a := range answers {
		items = append(items, a.item())
	}
	n.delivered++
	id := n.saveAtProvince(forms.Put(fmt.Sprintf("%032x", n.delivered), append([]fields.Value{
		forms.Hamlet.Set(naPong), forms.Form.Set(form), forms.Name.Set(answers[0].Value), forms.Answers.Set(items),
		forms.Received.Set(n.Now().UnixMilli()),
	}, more...)...))
	n.call(n.box, n.laptop)
	return id
}

// form returns the values of a form on this machine.
func (m *machine) form(id crdt.RecordID) values {
	m.t.Helper()
	v, err := m.Unfiltered.Get(m.t.Context(), Collection, id)
	testkit.Check(m.t, err)
	return v.Values
}
