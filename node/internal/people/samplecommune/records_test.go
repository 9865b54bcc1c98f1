package samplecommune

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/people/households"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
)

func TestSavedCommuneReadsBackAsGenerated(t *testing.T) {
	const scope = "c/00001"
	box := enginetest.New(t).Box("00001")
	c := Generate(Options{Seed: 1, Today: today, Households: 30})
	_, err := households.Save(t.Context(), box, enginetest.Pack(t), "an", c.Changes(scope)...)
	enginetest.Check(t, err)
	stored := map[households.ID]households.Resident{}
	enginetest.Check(t, households.EachResident(box, func(r households.Resident) { stored[r.ID] = r }))
	enginetest.Equal(t, "residents", len(stored), len(c.People))
	for _, p := range c.People {
		enginetest.Equal(t, p.Key, stored[p.ID(scope)], p.Resident(scope))
	}
}
