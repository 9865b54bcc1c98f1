// Package passwords gives each officer one password for all of an office's ordinary PCs.
//
// The main machine prints a slip for her, with a random code. The code signs her first password, and each password the
// next one. Slips and passwords sync as credentials: records that hold only public keys. An ordinary PC signs officers
// in with them, and encrypts its data key to them, so that they unlock it too. The main machine signs in those who
// aren't administrators, and a marked machine takes none.
//
// node/peers/joining/DESIGN.md has the rules, the reasons and the formats.
package passwords

import (
	"context"
	"crypto/ed25519"
	"encoding/base64"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

const (
	keeper          = "passwords" // of both collections, and the kind of this machine's local items
	collection      = "credentials"
	fieldCredential = "DaKy"
	program         = "vungxa" // the author of the entries that no officer has asked for
	recheckInterval = 5 * time.Second
)

// KeyFile is the key file of a protected machine.
type KeyFile interface {
	// SharedKeys returns the public keys of the shared passwords and slips that open it.
	SharedKeys() ([][32]byte, error)
	// Share lets exactly these holders open it, and reports whether it could do so yet. The officers in spare can do
	// without the slots of their own passwords.
	Share(holders []keyring.Holder, spare []string) (bool, error)
}

// Config is what a Service works with. Auth and KeyFile are first called when the part is opened.
type Config struct {
	part.Env
	Self       *datadir.Self
	LoadedPack *schema.Pack // without the added code items, which Pack reads from the records
	Auth       func() *auth.Auth
	KeyFile    func() KeyFile
	// Shares reports whether the office shares its access. It must not block.
	Shares func() bool
	// IsMarked reports whether a machine may read restricted records. It must not block.
	IsMarked func(crdt.Device) bool
	Notices  *notices.Board
}

// Service keeps a machine's sign-ins and key file in step with the credentials. It implements [auth.SharedPasswords].
type Service struct {
	cfg       Config
	protected bool
	wake      loop.Signal

	history atomic.Pointer[history]          // package auth reads it while it holds its own lock
	expired atomic.Pointer[map[string]int64] // memory.ExpiredSlips, for the same reader

	mu       sync.Mutex // held while credentials are read or written; guards the fields below
	memory   memory
	verified [][]byte // all credentials, in the order in which they were verified
	stored   string   // the memory's item as it was last written
	followed string   // what the last pass that succeeded has worked from
}

// New returns a Service that knows no credentials until its part is opened.
func New(cfg Config) *Service {
	s := &Service{cfg: cfg, wake: loop.NewSignal()}
	s.history.Store(&history{})
	return s
}

// Part returns what shared passwords add to an office's machine. It must follow those of signing in and protection.
func (s *Service) Part() part.Part {
	// The timer is for the marks and the office's sheet, which follow their own records a moment later, and for slips
	// that expire. A pass costs next to nothing unless something has changed.
	return part.Part{Name: "passwords", Open: s.open, Loops: []loop.Loop{{
		Name: "passwords.follow", Every: recheckInterval, Changed: []func() <-chan struct{}{s.cfg.Unfiltered.Changed},
		Backoff: loop.Backoff{Max: time.Minute}, Wake: s.wake, InStep: true, Run: s.Follow,
	}}}
}

func (s *Service) open() error {
	if err := s.remember(s.cfg.Unfiltered.Local); err != nil {
		return err
	}
	if _, s.protected = s.cfg.Auth().Policy(); s.protected {
		s.cfg.Auth().Shared = s
	}
	_, err := s.takeRecords()
	return err
}

func (s *Service) scope() crdt.Scope { return s.cfg.Self.Config.Scopes[0] }

func (s *Service) account(officer string) account { return (*s.history.Load())[officer] }

// HasPassword reports whether an officer has set a shared password.
func (s *Service) HasPassword(officer string) bool { return len(s.account(officer).passwords) > 0 }

// Shares reports whether the office shares its access. Passwords outlast the main machine that began that. It doesn't
// block.
func (s *Service) Shares() bool { return len(*s.history.Load()) > 0 || s.cfg.Shares() }

// The kinds of machine, by what a shared password does there.
const (
	kindUnprotected = "unprotected"
	kindOrdinary    = "ordinary"
	kindMain        = "main"
	kindMarked      = "marked" // also a main machine that is marked
)

// kindOf takes a machine to be protected.
func (s *Service) kindOf(machine identity.Claims) string {
	switch {
	case s.cfg.IsMarked(machine.Device):
		return kindMarked
	case machine.Role == identity.RoleBox:
		return kindMain
	}
	return kindOrdinary
}

func (s *Service) kind() string {
	if !s.protected {
		return kindUnprotected
	}
	return s.kindOf(s.cfg.Self.Claims)
}

func (s *Service) isLost(device crdt.Device) bool {
	return s.cfg.Self.Directory.IsCut(device) || s.cfg.Self.Directory.IsBlocked(device)
}

func (s *Service) mainKey(device crdt.Device) ed25519.PublicKey {
	machine, _, known := s.cfg.Self.Directory.Writer(device, s.scope())
	if !known || machine.Role != identity.RoleBox || !machine.Covers(s.scope()) {
		return nil
	}
	return machine.SealKey
}

func isAdministrator(pack *schema.Pack, o auth.Officer) bool {
	return slices.Contains(pack.Rights(o.Roles), schema.Manage)
}

// Follow takes in new credentials, and brings the key file and this machine's report up to date.
func (s *Service) Follow(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.follow(ctx)
}

// follow is Follow for a caller that holds s.mu.
func (s *Service) follow(ctx context.Context) error {
	officers := s.cfg.Auth().Officers()
	from := fmt.Sprint(s.cfg.Unfiltered.Revision(collection), s.Shares(), s.kind(), s.cfg.Now().Unix()/3600, officers,
		s.cfg.Auth().PasswordStamps())
	if from == s.followed {
		return nil
	}
	recorded, err := s.takeRecords()
	if err != nil {
		return err
	}
	if !s.Shares() {
		s.followed = from
		return nil
	}
	s.noteExpiredSlips()
	done, err := s.followKeyFile(officers)
	if err == nil {
		err = s.store()
	}
	if err == nil {
		err = s.restoreRecords(ctx, recorded)
	}
	if err == nil && done {
		if err = s.report(ctx); err == nil {
			s.followed = from
		}
	}
	return err
}

// takeRecords verifies the credentials that are new in the records, and returns all of those, verified or not.
func (s *Service) takeRecords() (recorded [][]byte, err error) {
	err = s.cfg.Unfiltered.EachPlaced(collection, func(record engine.Placed) error {
		text, _ := record.Values[fieldCredential].(string)
		if raw, err := base64.StdEncoding.DecodeString(text); err == nil { // Any machine can write a record.
			recorded = append(recorded, raw)
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("read the shared passwords: %w", err)
	}
	next, added := s.history.Load().with(s.scope(), s.mainKey, recorded)
	for _, c := range added {
		if err := s.noteChange(next[c.Officer], c); err != nil {
			return nil, err
		}
	}
	for _, c := range added {
		s.verified = append(s.verified, c.raw)
	}
	s.history.Store(&next)
	s.memory.Ordinary = s.kind() == kindOrdinary
	return recorded, s.store()
}

// noteChange does what follows from a new credential, if that is an officer's second or later password.
func (s *Service) noteChange(a account, c *credential) error {
	if c.isSlip() || a.find(c.id) == nil || !a.hasChanged() {
		return nil
	}
	if s.kind() == kindOrdinary && !slices.Contains(s.memory.Superseded, c.Officer) {
		s.memory.Superseded = append(s.memory.Superseded, c.Officer)
	}
	before := s.account(c.Officer).passwords
	if len(before) > 0 && before[0].Generation == c.Generation {
		return nil
	}
	// She has her account back from a slip. Whoever held it meanwhile must not have read a notice away.
	return store.IgnoreReadOnly(s.cfg.Notices.ForgetRead(c.Officer))
}

// restoreRecords has the main machine write again what was deleted or altered, for machines that have yet to see it.
func (s *Service) restoreRecords(ctx context.Context, recorded [][]byte) error {
	if s.cfg.Self.Claims.Role != identity.RoleBox {
		return nil
	}
	there := map[string]bool{}
	for _, raw := range recorded {
		there[string(raw)] = true
	}
	missing := slices.DeleteFunc(slices.Clone(s.verified), func(raw []byte) bool { return there[string(raw)] })
	return s.save(ctx, program, missing...)
}

func (s *Service) save(ctx context.Context, author string, credentials ...[]byte) error {
	for len(credentials) > 0 {
		save := engine.Save{Officer: author, Class: crdt.ClassRecords, Keeper: keeper}
		for ; len(credentials) > 0 && len(save.Changes) < crdt.MaxRecords; credentials = credentials[1:] {
			values := map[string]any{fieldCredential: base64.StdEncoding.EncodeToString(credentials[0])}
			save.Changes = append(save.Changes, engine.Change{Collection: collection, Values: values})
		}
		if _, err := s.cfg.Unfiltered.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}
