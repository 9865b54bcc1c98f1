package store

import (
	"math/rand/v2"
	"testing"
)

func TestAWholeStoreTellsNoDamage(t *testing.T) {
	dir := t.TempDir()
	m := fillStore(t, dir)
	told, wrong := m.verdict(dir, testOptions())
	if len(told) > 0 || len(wrong) > 0 {
		t.Errorf("told %v, wrong %v", told, wrong)
	}
}

// crashed is the directory of a store whose power was cut: what is on the disk
// while it is open.
func crashed(t *testing.T, m *model, dir, to string) {
	t.Helper()
	s := open(t, dir)
	if err := m.work(s, rand.New(rand.NewPCG(*seed, 1)), 30); err != nil {
		t.Fatal(err)
	}
	copyDir(t, dir, to)
}
