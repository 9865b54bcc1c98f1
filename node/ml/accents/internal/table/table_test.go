package table

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// agrees checks that a table of the keys answers as a search in the plain list does, at and beside every key.
func agrees(t rapid.TB, keys []int) {
	t.Helper()
	values := make([]byte, len(keys))
	probes := []int{0, 1 << 50}
	for i, key := range keys {
		values[i] = byte(key * 7 % (MaxValue + 1))
		probes = append(probes, max(0, key-1), key, key+1, key^1<<9)
	}
	table, err := Open(Encode(keys, values))
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range probes {
		want, has := slices.BinarySearch(keys, key)
		rank, found := table.Find(key)
		if found != has || found && (rank != want || table.Value(rank) != values[want]) {
			t.Fatalf("key %d has the rank %d, %t; want %d, %t", key, rank, found, want, has)
		}
	}
}

func run(first, count, step int) (keys []int) {
	for i := range count {
		keys = append(keys, first+i*step)
	}
	return keys
}

func TestATableAnswersAsASortedListDoes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var keys []int
		next := 0
		for range rapid.IntRange(0, 12).Draw(t, "runs") {
			next += rapid.IntRange(0, 1<<rapid.IntRange(0, 34).Draw(t, "bits of the gap")).Draw(t, "gap")
			count, step := rapid.IntRange(1, 300).Draw(t, "keys"), rapid.IntRange(1, 9).Draw(t, "step")
			keys = append(keys, run(next, count, step)...)
			next += count * step
		}
		agrees(t, keys)
	})
}

func TestTablesOfExtremeShapes(t *testing.T) {
	for name, keys := range map[string][]int{
		"no key":                        nil,
		"only zero":                     {0},
		"one large key":                 {1 << 40},
		"every key":                     run(0, 1000, 1),
		"one bucket with nearly all":    append(run(0, 1000, 1), 1<<40),
		"empty buckets before the keys": run(1<<30, 1000, 1),
		"a whole number of index steps": run(0, 2*indexStep, 1),
	} {
		t.Run(name, func(t *testing.T) { agrees(t, keys) })
	}
}

func TestTheZeroTableIsEmpty(t *testing.T) {
	if _, found := new(Table).Find(0); found {
		t.Error("the zero table has a key")
	}
}

func TestATableOfTheWrongLengthIsRefused(t *testing.T) {
	whole := Encode(run(5, 50, 100), make([]byte, 50))
	for length := range len(whole) {
		if _, err := Open(whole[:length]); err == nil {
			t.Errorf("the first %d of %d bytes were opened", length, len(whole))
		}
	}
	if _, err := Open(whole + "\x00"); err == nil {
		t.Error("a table with one more byte was opened")
	}
}

func TestAKeyTakesLittleMoreThanTheBitsOfItsGap(t *testing.T) {
	const count, gapBits = 10_000, 10
	encoded := Encode(run(0, count, 1<<gapBits), make([]byte, count))
	if keyBits := float64(len(encoded))*8/count - valueBits; keyBits > gapBits+3 {
		t.Errorf("a key takes %.1f bits; want at most %d", keyBits, gapBits+3)
	}
}
