package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/node/storage/keyring"
)

// A protected node that was unlocked on its page gives its data key to the launcher, which hands it to the next program
// after an update or a crash. Nobody has to type a password at night, and the key is only ever in memory and in pipes.
//
// The launcher may be years older than the program, so these two names stay.
const (
	// relayVariable is set by a launcher that takes a key. Without it, the program must not write one.
	relayVariable = "VUNGXA_LAUNCHER_TAKES_KEY"
	// relayPrefix begins the line of standard output that holds the key. The launcher doesn't pass that line on.
	relayPrefix = "\x00vungxa-key-for-launcher "
)

// handOverToLauncher returns the daemon's HandOver for a launched program, or nil if its launcher takes no key.
func handOverToLauncher(out io.Writer) func(keyring.Secret) error {
	if os.Getenv(relayVariable) == "" {
		return nil
	}
	return func(key keyring.Secret) error {
		line, err := keyring.Hand([]keyring.Secret{key})
		if err == nil {
			_, err = fmt.Fprintf(out, "%s%s\n", relayPrefix, line)
		}
		return err
	}
}

// keyRelay holds a launcher's secrets. It is the standard output of the programs that it starts.
type keyRelay struct {
	given   []keyring.Secret
	out     io.Writer
	partial []byte // output that waits for the end of its line

	mu  sync.Mutex // guards key
	key []keyring.Secret
}

func newKeyRelay(given []keyring.Secret, out io.Writer) (*keyRelay, error) {
	return &keyRelay{given: given, out: out}, os.Setenv(relayVariable, "1")
}

func (r *keyRelay) keep(key keyring.Secret) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.key = []keyring.Secret{key}
	return nil
}

func (r *keyRelay) secrets() []keyring.Secret {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Concat(r.given, r.key)
}

// line returns the secrets as the next program reads them.
func (r *keyRelay) line() []byte {
	line, _ := keyring.Hand(r.secrets()) // Strings and bytes can always be encoded.
	return line
}

// Write passes whole lines on, except for those that hold a key. It never fails, because a program must not be stopped
// by a reader of its messages that has gone.
func (r *keyRelay) Write(b []byte) (int, error) {
	r.partial = append(r.partial, b...)
	for {
		line, rest, whole := bytes.Cut(r.partial, []byte("\n"))
		if !whole {
			return len(b), nil
		}
		if _, handed, isKey := bytes.Cut(line, []byte(relayPrefix)); !isKey {
			_, _ = r.out.Write(r.partial[:len(line)+1])
		} else if keys, err := keyring.Handed(handed); err == nil && len(keys) == 1 {
			_ = r.keep(keys[0])
		}
		r.partial = rest
	}
}
