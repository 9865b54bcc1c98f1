package sample

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSavedCommuneReadsBackAsGenerated(t *testing.T) {
	const scope = "c/00001"
	box := testkit.NewWorld(t).Box("00001")
	c := NewCommune(Options{Seed: 1, Today: today, Households: 30})
	_, err := households.Save(t.Context(), box, testkit.Pack(t), "an", c.Changes(scope)...)
	testkit.Check(t, err)
	stored := map[households.ID]households.Resident{}
	testkit.Check(t, households.EachResident(box, func(r households.Resident) { stored[r.ID] = r }))
	testkit.Equal(t, "residents", len(stored), len(c.People))
	for _, p := range c.People {
		testkit.Equal(t, p.Key, stored[p.ID(scope)], p.Resident(scope))
	}
}
