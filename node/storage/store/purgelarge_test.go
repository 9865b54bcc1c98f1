package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
)

// largeWithErased returns a server's large store, or an office's if serverMemory is 0. Erased text lies in its memory
// table, in its last level, and beside its own deletion where no merge looks by itself.
func largeWithErased(t *testing.T, serverMemory uint64, room *Room) (s *Store, dir string) {
	t.Parallel()
	dir = filepath.Join(t.TempDir(), "store")
	opts := testOptions()
	opts.ServerMemory, opts.Ballast = serverMemory, -1
	opts.Room = func(string) (Room, error) { return *room, nil }
	s, err := Open(dir, opts)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	s.largest = largeStore
	for _, write := range []func(*Tx) error{
		func(tx *Tx) error { return tx.Put([]byte("z"+erasedText), []byte{}) },
		func(tx *Tx) error { return tx.Delete([]byte("z" + erasedText)) },
	} {
		update(t, s, write)
	}
	mergeForAReader(t, s)
	for _, value := range []string{erasedText, "không còn"} {
		update(t, s, func(tx *Tx) error { return tx.PutMeta("text", []byte(value)) })
	}
	if s.Large() != (serverMemory > 0) || !bytes.Contains(versions(t, dir), []byte(erasedText)) {
		t.Fatal("the test shows nothing")
	}
	return s, dir
}

// atEachCheck is a context that calls a function whenever the purge asks whether to go on.
type atEachCheck struct {
	context.Context
	check func() error
}

func (c atEachCheck) Err() error { return c.check() }

func TestALargeStoreIsWrittenDuringItsPurge(t *testing.T) {
	testsize.FullOnly(t)
	s, dir := largeWithErased(t, 4<<30, &Room{Free: 50 << 30, Total: 100 << 30})
	writeDuringPurge(t, s, dir, s.PurgeContext)
}

func TestAnOfficesStoreIsWrittenDuringItsPurge(t *testing.T) {
	s, dir := largeWithErased(t, 0, &Room{Free: largeLowWater / 2, Total: 8 << 30})
	writeDuringPurge(t, s, dir, s.PurgeInBackground)
}

func TestAnOfficeWithLittleRoomStillPurges(t *testing.T) {
	room := &Room{Free: 1 << 30, Total: 8 << 30}
	s, dir := largeWithErased(t, 0, room)
	room.Free = room.low() + 1
	if _, err := s.PurgeInBackground(t.Context()); err != nil || bytes.Contains(versions(t, dir), []byte(erasedText)) {
		t.Errorf("an older version may still be there: %v", err)
	}
}

func writeDuringPurge(t *testing.T, s *Store, dir string, purge func(context.Context) ([]string, error)) {
	db, saves := s.db, 0
	_, err := purge(atEachCheck{t.Context(), func() error {
		if s.merge.check.Load() != nil { // between two compactions
			saves++
			update(t, s, func(tx *Tx) error { return tx.PutMeta("saves", fmt.Append(nil, saves)) })
		}
		return nil
	}})
	if err != nil || saves == 0 || s.db != db {
		t.Fatalf("%v after %d saves; reopened: %v", err, saves, s.db != db)
	}
	if bytes.Contains(versions(t, dir), []byte(erasedText)) {
		t.Error("an older version is still there")
	}
	if _, err := os.Stat(s.path(fileTables) + tablesLogSuffix); err == nil || s.newDamage() {
		t.Error("the tables file may still have the keys of removed tables")
	}
	killed := filepath.Join(t.TempDir(), "killed")
	copyDir(t, dir, killed)
	after := open(t, killed)
	if _, err := after.Scrub(t.Context(), nil); err != nil || len(after.Damage()) > 0 {
		t.Errorf("after a kill: %v, %+v", err, after.Damage())
	}
	err = after.View(func(tx *Tx) error {
		text, _ := tx.Meta("text")
		count, err := tx.Meta("saves")
		if string(text) != "không còn" || string(count) != fmt.Sprint(saves) {
			t.Errorf("after a kill: %q, and %s of %d saves", text, count, saves)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestALargePurgeStopsWithItsContextAndNeedsRoom(t *testing.T) {
	testsize.FullOnly(t)
	room := &Room{Free: largeLowWater + 1, Total: 100 << 30}
	s, _ := largeWithErased(t, 4<<30, room)
	if _, err := s.Purge(); node.CodeOf(err) != node.Unavailable {
		t.Errorf("without room: %v", err)
	}
	room.Free = 50 << 30
	ask := s.space.ask
	s.space.ask = func(dir string) (Room, error) {
		if s.merge.check.Load() != nil {
			return Room{Free: largeLowWater - 1, Total: room.Total}, nil
		}
		return ask(dir)
	}
	if _, err := s.Purge(); node.CodeOf(err) != node.Unavailable {
		t.Errorf("with a disk that fills during the merge: %v", err)
	}
	s.space.ask = ask
	_, err := s.PurgeContext(atEachCheck{t.Context(), func() error {
		if s.merge.check.Load() != nil {
			return context.Canceled
		}
		return nil
	}})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("cancelled during the merge: %v", err)
	}
	update(t, s, func(tx *Tx) error { return tx.PutMeta("text", []byte("later")) })
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}
