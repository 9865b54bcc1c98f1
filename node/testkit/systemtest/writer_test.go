//go:build integration

package systemtest

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// With one of these variables naming a store, the test binary plays a role in a power cut instead of
// running tests. The roles build for Windows too.
const (
	asWriter  = "VUNGXA_WRITER"
	asChecker = "VUNGXA_CHECKER"
)

// playRole plays the role that the environment asks for, if any, and returns the exit code.
func playRole() (code int, asked bool) {
	if code, asked := store.Probe(); asked {
		return code, true
	}
	var err error
	if dir := os.Getenv(asWriter); dir != "" {
		err = saveForEver(dir, os.Stdout)
	} else if dir := os.Getenv(asChecker); dir != "" {
		err = checkAcknowledged(dir, os.Stdin)
	} else {
		return 0, false
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1, true
	}
	return 0, true
}

const cutScope = crdt.Scope("c/01290")

// office is a real engine on a store in dir. Its province is a key of the test's,
// so that it can give itself receipts.
type office struct {
	*engine.Bare
	province ed25519.PrivateKey
}

func openOffice(dir string) (*office, error) {
	box, province := testKey("box"), testKey("province")
	pack, err := packs.Commune()
	if err != nil {
		return nil, err
	}
	bare, err := engine.OpenBare(dir, box, engine.Config{
		Pack: pack, Role: identity.RoleLaptop, Scopes: []crdt.Scope{cutScope},
		Now: time.Now, Rand: rand.NewChaCha8(sha256.Sum256([]byte(dir))),
		RoleOf: func(d crdt.Device) (identity.Role, bool) {
			return identity.RoleHub, d == identity.DeviceOf(identity.Public(province))
		},
	})
	return &office{bare, province}, err
}

func testKey(name string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(name))
	return ed25519.NewKeyFromSeed(seed[:])
}

// receive gives the office a province's receipt for all that it holds.
func (o *office) receive() error {
	heads, err := o.Heads(cutScope)
	if err != nil {
		return err
	}
	r := &identity.Receipt{Signer: identity.DeviceOf(identity.Public(o.province)), Scope: cutScope}
	for log, head := range heads {
		r.Heads = append(r.Heads, identity.LogHead{Log: log, Head: head})
	}
	if err := r.Sign(func(m []byte) []byte { return ed25519.Sign(o.province, m) }); err != nil {
		return err
	}
	return o.StoreReceipt(r)
}

// saveForEver saves, and says what was acknowledged: "saved ID" when a save
// has returned, "tick ID" when its tick would be shown.
func saveForEver(dir string, out io.Writer) error {
	o, err := openOffice(dir)
	if err != nil {
		return err
	}
	for i := 0; ; i++ {
		ids, err := o.Save(context.Background(), engine.Save{Officer: "thử", Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: "dossiers", Values: map[string]any{"MaTTHC": "2.000815", "ChuHoSo": fmt.Sprintf("Người Mẫu %d", i), "TrangThaiHoSo": "2"},
		}}})
		if err != nil {
			return err
		}
		fmt.Fprintln(out, "saved", ids[0])
		if i%10 == 9 {
			if err := o.receive(); err != nil {
				return err
			}
			fmt.Fprintln(out, "tick", ids[0])
		}
	}
}

// checkAcknowledged fails unless the store in dir is undamaged and has all that saveForEver printed.
func checkAcknowledged(dir string, printed io.Reader) (err error) {
	o, err := openOffice(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, o.Close()) }()
	if d := o.Store.Damage(); len(d) > 0 {
		return fmt.Errorf("the store takes itself for damaged: %+v", d)
	}
	lines, checked := bufio.NewScanner(printed), 0
	for ; lines.Scan(); checked++ {
		kind, name, _ := strings.Cut(lines.Text(), " ")
		id, err := crdt.ParseRecordID(name)
		if err != nil {
			return fmt.Errorf("the writer said %q: %w", lines.Text(), err)
		}
		v, err := o.Get(context.Background(), "dossiers", id)
		if err != nil {
			return fmt.Errorf("%q was acknowledged and is gone: %w", lines.Text(), err)
		}
		if kind == "tick" && v.Tick != engine.Province {
			return fmt.Errorf("%q was shown and is gone: the tick is %v", lines.Text(), v.Tick)
		}
	}
	if checked == 0 {
		return errors.New("there is no acknowledgement to check")
	}
	return lines.Err()
}
