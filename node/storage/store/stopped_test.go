package store

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node"
)

// refuseDeletions does to a directory's files what a virus scanner does on Windows.
func refuseDeletions(t *testing.T, dir string) (release func()) {
	if out, err := exec.Command("chattr", "+a", dir).CombinedOutput(); err != nil {
		t.Skipf("it needs root, and a file system with append-only directories: %v: %s", err, out)
	}
	release = sync.OnceFunc(func() {
		if err := exec.Command("chattr", "-a", dir).Run(); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(release)
	return release
}

func TestAStoreWhoseLogsWereHeldOpensAgainWithoutDamage(t *testing.T) {
	for name, reopen := range map[string]func(*Store) error{
		"to compact": func(s *Store) error { s.space.idle = false; return s.Tend() },
		"to purge":   func(s *Store) error { _, err := s.Purge(); return err },
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			s := open(t, dir)
			update(t, s, func(tx *Tx) error { return tx.PutLocal("noted", "a", []byte("saved")) })
			release := refuseDeletions(t, s.gen)
			if err := reopen(s); node.CodeOf(err) != node.Unavailable {
				t.Fatalf("reopening: %v; want node.Unavailable", err)
			}
			select {
			case <-s.Stopped():
			default:
				t.Error("the store doesn't say that it has stopped")
			}
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			if _, err := Open(dir, testOptions()); err == nil || node.CodeOf(err) == node.Damaged {
				t.Fatalf("opening while the logs are held: %v; want an error that isn't damage", err)
			}
			release()
			s = open(t, dir)
			update(t, s, func(tx *Tx) error {
				got, err := tx.Local("noted", "a")
				if string(got) != "saved" || len(s.Damage()) > 0 || s.recovered.any() {
					t.Errorf("it has %q, with damage %v and losses %v", got, s.Damage(), s.recovered)
				}
				return errors.Join(err, tx.DeleteLocal("noted", "a"))
			})
		})
	}
}

func TestAStoreStaysReadableAndLockedUntilItsDiskTakesWrites(t *testing.T) {
	for name, closeBadger := range map[string]func(*Store) error{
		"to compact": func(s *Store) error { s.space.idle = false; return s.Tend() },
		"to purge":   func(s *Store) error { _, err := s.Purge(); return err },
		"to close":   (*Store).Close,
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			s := open(t, dir)
			save := func(tx *Tx) error { return tx.PutLocal("noted", "a", []byte("saved")) }
			wantSaved := func(tx *Tx) error {
				got, err := tx.Local("noted", "a")
				if string(got) != "saved" {
					t.Errorf("it has %q", got)
				}
				return err
			}
			update(t, s, save)
			obstacle := filepath.Join(s.gen, fileTrial)
			if err := os.Mkdir(obstacle, 0o700); err != nil {
				t.Fatal(err)
			}
			for i, err := range []error{closeBadger(s), s.Update(save), s.Tend(), s.CheckReopen()} {
				if node.CodeOf(err) != node.ReadOnly {
					t.Errorf("call %d: %v; want node.ReadOnly", i, err)
				}
			}
			if _, err := Open(dir, testOptions()); node.CodeOf(err) != node.Unavailable {
				t.Fatalf("opening it a second time: %v; want node.Unavailable", err)
			}
			if err := errors.Join(s.View(wantSaved), os.Remove(obstacle), s.CheckReopen(), s.Close()); err != nil {
				t.Fatal(err)
			}
			s = open(t, dir)
			if err := errors.Join(s.View(wantSaved), s.Update(save)); err != nil || len(s.Damage()) > 0 {
				t.Errorf("after opening it again: %v, damage %v", err, s.Damage())
			}
		})
	}
}

func TestAStoreIsNotGivenUpWithoutRoomToOpenIt(t *testing.T) {
	s := open(t, t.TempDir())
	if err := s.space.ballast.release(); err != nil {
		t.Fatal(err)
	}
	for free, allowed := range map[uint64]bool{openRoom - 1: false, openRoom: true} {
		s.space.ask = func(string) (Room, error) { return Room{Free: free, Total: 1 << 30}, nil }
		if err := s.CheckReopen(); (err == nil) != allowed {
			t.Errorf("with %d bytes free: %v", free, err)
		}
	}
}
