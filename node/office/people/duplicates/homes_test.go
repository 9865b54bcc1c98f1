package duplicates

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnEmptiedHouseholdFollowsOneThatWasMergedItself(t *testing.T) {
	m := newMachine(t, testkit.NewWorld(t).Box(commune))
	add := func(r households.Record) households.ID {
		return testkit.Must(households.Save(t.Context(), m.node, testkit.Pack(t), "Nhung", households.Create("", r)))[0]
	}
	var homes [4]households.ID
	for i := range homes {
		homes[i] = add(households.Household{Head: "Chủ hộ"})
	}
	// Each partner heads one household, and is a spouse in the other's and in one where nobody is left.
	for i, p := range []struct{ name, relation string }{{"Vi Thị Lả", "Vợ"}, {"Lò Văn Inh", "Chồng"}} {
		kept := add(households.Resident{Name: p.name, Household: homes[i], Relation: households.RelationHead})
		for _, home := range []households.ID{homes[1-i], homes[2+i]} {
			m.merge(Resident(kept), Resident(add(households.Resident{Name: p.name, Household: home, Relation: p.relation})))
		}
	}
	g := m.now()
	if all := g.Households(g.Home(homes[0])); len(all) != len(homes) {
		t.Errorf("%d households count as one, want all %d", len(all), len(homes))
	}
}
