// Package founding creates the first node of an office, a province or the centre, and replaces a node's keys.
//
// Each of these organisations has an authority key, which signs the certificates of its machines. Founding generates
// that key and the first machine's own keys, issues the certificates, and writes the data directory. An office's key
// stays on its first machine. A province's key is sealed with a passphrase, so that it can be moved to a USB drive.
//
// Everything here works on a directory whose node isn't running. [Create] makes founding all or nothing.
package founding

import (
	"context"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Config is what founding needs.
type Config struct {
	Dir  string           // the data directory, which must be empty or not exist yet
	Now  func() time.Time // dates a recovery sheet
	Rand io.Reader
	// InitStore creates the node's store, and gives its first officer a password. It is called only if there is a
	// password, and before node.json is written.
	InitStore func(ctx context.Context, self *datadir.Self, ring *keyring.Ring, password string) error
	// WithEngine opens the new node's engine for one use, before node.json is written.
	WithEngine func(self *datadir.Self, ring *keyring.Ring, use func(*engine.Engine) error) error
}

// Create locks a new data directory, and has write fill it. If write fails, the directory is left empty. What a crash
// leaves behind is marked as unfinished, and the next Create removes it.
func Create(dir string, write func() error) (err error) {
	unlock, err := datadir.Lock(dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := Begin(dir); err != nil {
		return err
	}
	if err := write(); err != nil {
		return errors.Join(err, datadir.ClearAway(dir, ""))
	}
	return datadir.Finish(dir)
}

// Begin empties a locked directory of what an earlier attempt has left, and marks it as unfinished. A machine that has
// asked to join keeps its own keys there under a key in the clear, which must not stay in the disk's free blocks.
func Begin(dir string) error {
	return protection.OverwriteKeysAfter(dir, func() error { return datadir.Begin(dir, datadir.FileFounding) })
}

// CheckMachineName returns an error if a certificate can't carry the name.
func CheckMachineName(name string) error {
	if identity.GoodName(name) {
		return nil
	}
	return node.Errorf(node.Invalid,
		"Tên máy trống, quá dài (nhiều nhất %d byte; một chữ có dấu chiếm 2 hoặc 3) hoặc có ký tự lạ. "+
			"Hãy đặt tên ngắn hơn.",
		"the machine's name is empty, longer than %d bytes (a letter with accents takes 2 or 3) "+
			"or has odd characters; choose a shorter one", identity.MaxName)
}

// AddCertificates writes certificates beside node.json, so that a node knows its peers even without its store. It skips
// those that are there already.
func AddCertificates(dir string, certs [][]byte) error {
	names, err := osfile.Match(filepath.Join(dir, datadir.DirCertificates), datadir.AllCertificates)
	if err != nil {
		return err
	}
	known := map[string]bool{}
	for _, name := range names {
		cert, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		known[string(cert)] = true
	}
	isKnown := func(cert []byte) bool { return known[string(cert)] }
	return datadir.Introduce(dir, slices.DeleteFunc(slices.Clone(certs), isKnown)...)
}

// firstOfficer normalises and checks the name of a new node's first officer, and derives her handle.
func firstOfficer(name string) (datadir.Officer, error) {
	name = strings.TrimSpace(norm.NFC.String(name))
	handle := officers.Handle(name, func(string) bool { return false })
	return datadir.Officer{ID: handle, Name: name}, auth.CheckOfficer(handle, name)
}

// firstNode is what goes into a new data directory.
type firstNode struct {
	config      *datadir.Config
	keys        datadir.Keys
	certificate []byte          // the machine's own
	authority   []byte          // the certificate that says what the authority's key or group may sign
	secret      keyring.Secret  // protects the store's key
	credential  *keyring.Secret // unlocks a server without a person; may be nil
	password    string          // of the first officer; may be empty
	// finish, unless nil, is the last step before the directory becomes a node.
	finish func(*keyring.Ring) error
	shared bool // secret is a recovery sheet that becomes the office sheet
}

// write fills the directory. node.json comes last, because that file makes a directory a node.
func (c Config) write(ctx context.Context, n firstNode) (err error) {
	if n.config.HTTP, err = ports.PageAddress(n.config.HTTP); err != nil {
		return err
	}
	ring, err := c.CreateKeys(n.config, n.secret)
	if err == nil && n.shared {
		err = ring.SetOfficeSheet(n.secret, protection.SheetLabel(c.Now()))
	}
	if err == nil && n.credential != nil {
		err = protection.AddCredential(ring, *n.credential)
	}
	if err != nil {
		return err
	}
	if n.password != "" {
		self, err := n.self()
		if err != nil {
			return err
		}
		if err := c.InitStore(ctx, self, ring, n.password); err != nil {
			return err
		}
	}
	if n.finish != nil {
		if err := n.finish(ring); err != nil {
			return err
		}
	}
	return datadir.Enrol(c.Dir, n.config, n.keys, ring.Keys(), n.certificate, n.authority)
}

// CreateKeys creates a new node's key file. With the secret of a recovery sheet it makes the node a protected one, and
// with an empty secret it keeps the key beside the data. Unless such a node is for practice, it then awaits protection.
func (c Config) CreateKeys(config *datadir.Config, secret keyring.Secret) (*keyring.Ring, error) {
	if err := datadir.CheckProgram(config.IsPractice()); err != nil {
		return nil, err
	}
	label := ""
	switch secret.Kind {
	case keyring.Sheet:
		config.Protected, label = true, protection.SheetLabel(c.Now())
	case 0:
		secret, config.AwaitsProtection = keyring.BesideSecret(), !config.IsPractice()
	}
	return keyring.Create(c.Dir, secret, label, c.Rand)
}

// self returns the node's identity, which can't be read from the directory yet.
func (n firstNode) self() (*datadir.Self, error) {
	root, err := hex.DecodeString(n.config.Authority)
	if err != nil {
		return nil, err
	}
	directory, err := identity.New(root)
	if err != nil {
		return nil, err
	}
	claims, err := directory.Add(n.certificate)
	if err != nil {
		return nil, err
	}
	return &datadir.Self{
		Config: n.config, Authority: root, Keys: n.keys, Claims: claims, Certificate: n.certificate,
		Directory: directory,
	}, nil
}
