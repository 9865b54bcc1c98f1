package benefits

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const communeCode, officer = "03646", "Hà Thị Nhung"

type (
	resident = households.Resident
	payment  = households.Payment
)

// machine is one of an office's machines, on 23 November 2026.
type machine struct {
	*Service
	*testkit.Node
	t     *testing.T
	world *testkit.World
}

func newOffice(t *testing.T) *machine {
	world := testkit.NewWorld(t)
	return newMachine(t, world, world.Box(communeCode))
}

func newMachine(t *testing.T, world *testkit.World, n *testkit.Node) *machine {
	pack := func() *schema.Pack { return testkit.Pack(t) }
	cfg := Config{
		Env:        part.Env{Unfiltered: n.Engine, Pack: pack, Now: world.Now},
		Duplicates: duplicates.New(n.Engine, pack), Commune: "Xã A",
	}
	return &machine{New(cfg), n, t, world}
}

// laptop returns a further machine that has everything so far.
func (m *machine) laptop() *machine {
	other := newMachine(m.t, m.world, m.world.Laptop(communeCode))
	m.sync(other)
	return other
}

func (m *machine) sync(other *machine) { m.world.Sync(m.Node, other.Node) }

func (m *machine) add(r households.Record) households.ID {
	m.t.Helper()
	return testkit.Must(households.Save(m.t.Context(), m.Node, m.cfg.Pack(), officer, households.Create("", r)))[0]
}

// home adds a household with a class in a round.
func (m *machine) home(year int, class households.Class) households.ID {
	id := m.add(households.Household{Head: "Chủ hộ"})
	m.add(households.Review{Household: id, Year: year, Class: class})
	return id
}

func (m *machine) merge(kept, other households.ID) {
	m.t.Helper()
	by := auth.Officer{ID: "nhung", Name: officer}
	testkit.Check(m.t, m.cfg.Duplicates.Merge(m.t.Context(), by, duplicates.Resident(kept), duplicates.Resident(other)))
}

func (m *machine) found() []Finding { return testkit.Must(m.Findings(m.t.Context())).Findings }

// expect compares the findings, each given as its kind and its name, in any order.
func (m *machine) expect(want ...string) {
	m.t.Helper()
	var got []string
	for _, f := range m.found() {
		got = append(got, string(f.Kind)+" "+f.Name)
	}
	slices.Sort(got)
	slices.Sort(want)
	testkit.Equal(m.t, "the findings", got, want)
}

// expectWords checks that the first finding of a kind says something in Vietnamese.
func (m *machine) expectWords(kind Kind, words string) Finding {
	m.t.Helper()
	for _, f := range m.found() {
		if text := f.Reason.VI + " | " + f.Detail.VI; f.Kind == kind {
			if !strings.Contains(text, words) || strings.Contains(text+f.Reason.EN+f.Detail.EN, "%!") {
				m.t.Errorf("%s: got %q, want %q in it", kind, text, words)
			}
			return f
		}
	}
	m.t.Fatalf("no finding is %s", kind)
	return Finding{}
}

func (m *machine) pension(id households.ID, action, reason string) (BenefitDecided, error) {
	return m.DecidePension(m.t.Context(), officer, id.String(), PensionDecision{Action: action, Reason: reason})
}

func (m *machine) payment(id households.ID, decision PaymentDecision) error {
	return m.DecidePayment(m.t.Context(), officer, id.String(), decision)
}

func (m *machine) values(collection string, id households.ID) map[string]any {
	return testkit.Must(m.Get(m.t.Context(), collection, id)).Values
}

func (m *machine) desk() *reception.Desk {
	return &reception.Desk{Engine: m.Engine, Pack: m.cfg.Pack, Now: m.world.Now}
}
