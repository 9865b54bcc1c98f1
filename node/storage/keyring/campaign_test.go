//go:build campaign

package keyring

import (
	"bytes"
	"crypto/rand"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
)

// Killed at any step of any change, the file opens, with the old slots or the new.
func TestKilledInEveryChange(t *testing.T) {
	for do := range changes {
		for kill := 1; ; kill++ {
			dir := t.TempDir()
			r := must(Create(dir, testSecret(KeyFile, 1), "", rand.Reader))
			must(r.Add(testSecret(KeyFile, 2), ""))
			cmd := exec.CommandContext(t.Context(), os.Args[0])
			cmd.Env = append(os.Environ(), envDir+"="+dir, envKill+"="+strconv.Itoa(kill), envDo+"="+do)
			out, err := cmd.CombinedOutput()
			var exit *exec.ExitError
			if err != nil && (!errors.As(err, &exit) || exit.ExitCode() == 1) {
				t.Fatalf("%s: %v: %s", do, err, out)
			}
			got, openErr := Open(dir, rand.Reader, testSecret(KeyFile, 1))
			if openErr != nil || got.Keys() != r.Keys() {
				t.Fatalf("%s, killed at step %d: %v", do, kill, openErr)
			}
			if p := must(Read(dir)); p.Damaged {
				t.Errorf("%s, killed at step %d: not healed: %+v", do, kill, p)
			}
			if left, _ := filepath.Glob(filepath.Join(dir, "*.new-*")); len(left) > 0 {
				t.Errorf("%s, killed at step %d: %v is left", do, kill, left)
			}
			if err == nil {
				if kill < 4 {
					t.Errorf("%s has only %d steps", do, kill-1)
				}
				break
			}
		}
	}
}

// A bit flipped in any byte of one copy changes nothing; in both copies it costs
// the slot that it hits and no other.
func TestFlippedBits(t *testing.T) {
	dir := t.TempDir()
	secrets := []Secret{secret(t, KeyFile), secret(t, Environment)}
	r := must(Create(dir, secrets[0], "", rand.Reader))
	must(r.Add(secrets[1], "hai"))
	good := must(os.ReadFile(filepath.Join(dir, FileName)))
	put := func(main, second []byte) {
		t.Helper()
		if err := errors.Join(os.WriteFile(filepath.Join(dir, FileName), main, 0o600), os.WriteFile(filepath.Join(dir, CopyName), second, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	for i := range good {
		bad := bytes.Clone(good)
		bad[i] ^= 1 << (i % 8)
		put(bad, good)
		if i%2 == 0 {
			put(good, bad)
		}
		f := must(readFile(dir))
		if keys, err := f.open(secrets[i/blockSize:][:1]); err != nil || keys[1] != r.Keys() || f.sound {
			t.Fatalf("byte %d of one copy: sound %v, %v", i, f.sound, err)
		}
		if i%50 == 0 { // each costs some fsyncs
			must(Open(dir, rand.Reader, secrets[i/blockSize]))
			if p := must(Read(dir)); p.Damaged {
				t.Fatalf("byte %d of one copy: not healed", i)
			}
		}
		put(bad, bad)
		if _, err := Open(dir, rand.Reader, secrets[i/blockSize]); err == nil {
			t.Fatalf("byte %d of both copies: the slot opens", i)
		}
		got, err := Open(dir, rand.Reader, secrets[1-i/blockSize])
		if err != nil || got.Keys() != r.Keys() {
			t.Fatalf("byte %d of both copies: the other slot: %v", i, err)
		}
		if p := must(Read(dir)); !p.Damaged || len(p.Slots) != 2 || !p.Slots[i/blockSize].Damaged {
			t.Fatalf("byte %d of both copies: %+v", i, p)
		}
	}
}
