package store

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

func TestIndexItemsFollowCommitsAndRollbacks(t *testing.T) {
	const seed = 1
	s, random := open(t, t.TempDir()), rand.New(rand.NewPCG(seed, 0))
	committed, rollBack := map[string]string{}, errors.New("roll back")
	for round := range 150 {
		want := maps.Clone(committed)
		err := s.Update(func(tx *Tx) error {
			for step := range 6 {
				index, name := tx.In(1, random.Uint32N(2)), fmt.Sprint(random.IntN(2))
				key, _ := index.itemKey(name)
				got, err := index.IndexItem(name)
				if err != nil || string(got) != want[string(key)] {
					t.Fatalf("seed %d, round %d: got %q, %v; want %q", seed, round, got, err, want[string(key)])
				}
				value := fmt.Append(nil, round, step)
				switch random.IntN(5) {
				case 0, 1:
					want[string(key)], err = string(value), index.PutIndexItem(name, value)
				case 2:
					want[string(key)], err = "", index.Delete(key)
				}
				if err != nil {
					return err
				}
				clear(got) // Both belong to the caller.
				clear(value)
			}
			if random.IntN(3) == 0 {
				return rollBack
			}
			return nil
		})
		if err == nil {
			committed = want
		} else if !errors.Is(err, rollBack) {
			t.Fatal(err)
		}
	}
}

func TestATransactionSeesTheGenerationsThatItWrote(t *testing.T) {
	update(t, open(t, t.TempDir()), func(tx *Tx) error {
		for _, drop := range [][]uint32{{3}, {4, 5}} {
			if err := tx.In(1, 2).PutGenerations(Generations{Drop: drop}); err != nil {
				return err
			}
			for range 2 {
				g, err := tx.Generations()
				if err != nil || !slices.Equal(g.Drop, drop) {
					t.Errorf("got %v, %v; want %v", g.Drop, err, drop)
				}
				clear(g.Drop)
			}
		}
		return nil
	})
}
