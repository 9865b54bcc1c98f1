package memo_test

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestACacheReadsAgainOnlyAfterAChangeOrAFailure(t *testing.T) {
	var cache memo.Cache[uint64, int]
	unreadable := errors.New("unreadable")
	for i, step := range []struct {
		name    string
		key     uint64
		reset   bool
		failure error // of the reading, if there is one
		want    int   // the step whose reading is returned, counted from 1
		wantErr error
	}{
		{name: "the zero key is read at first", want: 1},
		{name: "the same key isn't read", failure: unreadable, want: 1},
		{name: "another key is read", key: 1, want: 3},
		{name: "a failure keeps the earlier value", key: 2, failure: unreadable, want: 3, wantErr: unreadable},
		{name: "a failure isn't remembered", key: 2, want: 5},
		{name: "a reset forgets the key", key: 2, reset: true, want: 6},
	} {
		if step.reset {
			cache.Reset()
		}
		got, err := cache.Get(step.key, func() (int, error) { return i + 1, step.failure })
		testkit.Equal(t, step.name, []any{got, err}, []any{step.want, step.wantErr})
	}
}

func TestWorkIsRepeatedOnlyForTheCollectionsThatItReads(t *testing.T) {
	box := testkit.NewWorld(t).Box(testkit.Commune)
	save := func() { box.Create("petitions", map[string]any{"NoiDung": "Đường hỏng"}) }
	runs := 0
	run := func(mark *memo.Mark[uint64], during func(), collections ...string) int {
		testkit.Check(t, mark.Do(memo.Revision(box, collections...), func() error {
			runs++
			during()
			return nil
		}))
		return runs
	}
	var petitions, dossiers memo.Mark[uint64]
	idle := func() {}
	testkit.Equal(t, "the first run", run(&dossiers, idle, "dossiers"), 1)
	testkit.Equal(t, "a run with a save during it", run(&petitions, save, "petitions", "dossiers"), 2)
	testkit.Equal(t, "after that save", run(&petitions, idle, "petitions", "dossiers"), 3)
	testkit.Equal(t, "without a change", run(&petitions, idle, "petitions", "dossiers"), 3)
	testkit.Equal(t, "after a change elsewhere", run(&dossiers, idle, "dossiers"), 3)
}
