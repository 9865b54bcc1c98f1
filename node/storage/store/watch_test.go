package store

import (
	"errors"
	"fmt"
	"slices"
	"testing"
)

func TestAWatcherSeesOnlyTheCommittedItemsOfItsKind(t *testing.T) {
	s := open(t, t.TempDir())
	update(t, s, func(tx *Tx) error { return tx.PutLocal("file", "a", []byte{1}) })
	var seen []string
	err := s.WatchLocals("file", func(name string, value []byte) { seen = append(seen, fmt.Sprint(name, value)) })
	if err != nil {
		t.Fatal(err)
	}
	if s.Update(func(tx *Tx) error { return errors.Join(tx.PutLocal("file", "x", []byte{9}), ErrTooBig) }) == nil {
		t.Fatal("the transaction didn't fail")
	}
	update(t, s, func(tx *Tx) error {
		two := []byte{2}
		return errors.Join(tx.PutLocal("file", "b", two), tx.PutLocal("filelost", "c", two),
			tx.DeleteLocal("file", "a"))
	})
	if want := []string{"a[1]", "b[2]", "a[]"}; !slices.Equal(seen, want) {
		t.Errorf("it saw %v; want %v", seen, want)
	}
}
