// Package auth signs officers in on this device, and keeps their sessions.
//
// An officer has a handle (user name), a name and roles, all set by [Auth.Follow], and may have chosen a password. Only
// the password's argon2id hash (64 MiB, 3 passes, 1 lane) is kept, in [Storage], and it never enters a log. Everything
// else is in memory and is lost when the process ends:
//
//   - A one-time code is printed on the console or created by an administrator. It signs one officer in, once, within
//     [CodeLifetime]. Only its SHA-256 is kept. Another machine of the office can create one while offline
//     (elsewhere.go). An officer who signed in with a code may set a password once without giving the old one.
//   - A session has two parts, and both are required: an id in a cookie, and a secret that stays in one browser tab and
//     is sent in a header. Cookies ignore ports, so another program on this machine could receive or set the id, but it
//     can't get the secret. Both are random, stored as SHA-256 and compared in constant time. A session ends at
//     sign-out, after [Idle] without a request, after [Absolute] at the latest, when its officer changes the password,
//     or when the officer opens more than [MaxSessions].
//
// There are three defences against password guessing. Failures cause a growing delay, per source and per user. Only one
// argon2 hash runs at a time, with at most [MaxQueue] waiting, so a hundred simultaneous sign-ins cost one core and 64
// MiB. An unknown user costs a full hash too, so timing reveals nothing. A correct one-time code is never delayed, so
// guessing can't lock out someone at the console.
//
// A machine that holds real data adds the rules of a [Policy], among them a second factor. It may
// also take [SharedPasswords].
//
// The package's error messages and log lines never name an officer.
package auth

import (
	"encoding/json"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
)

// Limits of officers.
const (
	MaxOfficers = 200
	MaxHandle   = 32              // bytes of an id
	MaxName     = crdt.MaxOfficer // bytes of a name, which entries carry
)

// format is the version of the stored form. Version 0 promises no compatibility.
const format = 0

// Officer is someone who may sign in at this device.
type Officer struct {
	ID          string // handle: lower case letters, digits, ".", "-", "_"
	Name        string // as people write it, NFC
	Roles       []string
	PasswordSet bool
	SeenMS      int64 // the last sign-in at this device; 0 if never

	SecondFactorSet bool
	PrintedCodes    int  // how many of the second factor's printed codes are unused
	StaleCodes      bool // see [Auth.MarkPrintedCodesStale]
}

// Storage persists the device's officer accounts as one blob.
type Storage interface {
	// LoadOfficers returns the blob that was stored last, or nil if there is none.
	LoadOfficers() ([]byte, error)
	// StoreOfficers replaces the blob, and returns once it is durable.
	StoreOfficers([]byte) error
}

// Auth signs officers in and out. Its methods may be called from several
// goroutines.
type Auth struct {
	storage Storage
	now     func() time.Time
	gate    *gate
	// Neighbours returns the office's other machines, whose one-time codes are accepted here. It may be nil, and is set
	// before the first sign-in.
	Neighbours func() []Pair
	// Observer is notified of password changes. It may be nil, and is set before the first sign-in.
	Observer Observer
	// Shared has the passwords that an office's machines share. It may be nil, and is set before the first sign-in.
	Shared SharedPasswords
	// BeforeReset is called under a policy, before a one-time code signs an officer in. An error refuses the sign-in.
	// It may be nil, and is set before the first sign-in.
	BeforeReset func(o Officer, source string, issuer Issuer) error
	// BeforeReused is called under a policy, before a password that has to be replaced because it is also a shared one
	// signs an officer in. An error refuses the sign-in. It may be nil, and is set before the first sign-in.
	BeforeReused func(o Officer) error
	// KeySalt names this machine in [Auth.PersonalKeys]. If it is empty, sessions have no keys. It is set before the
	// first sign-in.
	KeySalt string
	// Clock is the node's clock. If it is nil, the time given to New is taken as true. It is set before the first
	// sign-in.
	Clock *clock.Clock
	// RealData refuses new passwords that are easy to guess, even without a policy. Place is the code of the node's
	// commune or province, whose name is easy to guess too. Both are set before the first sign-in.
	RealData bool
	Place    string

	mu        sync.Mutex // guards all below
	rand      io.Reader
	accounts  []account // sorted by ID
	unstored  bool      // accounts has changes that needn't be durable at once
	used      []usedCode
	revisions map[string]revision // by handle; see members.go
	codes     map[digest]code
	sessions  map[string]*Session // by tag

	ended        map[string]*Session // by tag; see EndSessions
	endedBecause error

	former map[string]int64 // by handle: the last sign-in of an officer before she was taken off the list

	refusedAppCodes map[string]string // by handle: the last code, if it was refused

	pace   pacer
	policy *Policy // nil: none is enforced

	pairPrefix uint16 // gave the first symbols of the last code for another machine; mu guards it
}

type account struct {
	ID     string   `json:"id"`
	Name   string   `json:"name"`
	Roles  []string `json:"roles,omitempty"`
	Hash   string   `json:"hash,omitempty"` // as hashPassword writes it; "" until one is chosen
	SeenMS int64    `json:"seen_ms,omitempty"`
	Factor *factor  `json:"factor,omitempty"`
}

type stored struct {
	Format   int        `json:"format"`
	Officers []account  `json:"officers"`
	Used     []usedCode `json:"used,omitempty"`

	Revisions map[string]revision `json:"revisions,omitempty"`
	Former    map[string]int64    `json:"former_seen_ms,omitempty"`
}

// New loads the officers from storage. now should carry the monotonic clock, as time.Now does, so that delays don't
// depend on changes to the wall clock.
func New(storage Storage, now func() time.Time, rand io.Reader) (*Auth, error) {
	a := &Auth{
		storage: storage, now: now, rand: rand, gate: newGate(),
		codes: map[digest]code{}, sessions: map[string]*Session{}, pace: pacer{}, refusedAppCodes: map[string]string{},
	}
	b, err := storage.LoadOfficers()
	if err != nil || b == nil {
		return a, err
	}
	var s stored
	if err := json.Unmarshal(b, &s); err != nil || s.Format != format {
		return nil, node.Errorf(node.Damaged,
			"Danh sách cán bộ của máy này không đọc được (định dạng %d): %w. Hãy khôi phục từ bản sao lưu.",
			"the officers of this device can't be read (format %d): %w; restore them from a backup", s.Format, err)
	}
	a.accounts, a.used = s.Officers, s.Used
	a.revisions, a.former = s.Revisions, s.Former
	return a, nil
}

// steady returns the time by which sessions, codes and delays are measured. Correcting the date doesn't move it.
func (a *Auth) steady() time.Time { return a.Clock.Or(a.now).Steady() }

// Officers lists the officers who may sign in, sorted by handle.
func (a *Auth) Officers() []Officer {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.officers()
}

// LastSeenMS returns when an officer last signed in at this device, even if she has left since, or 0 if it isn't known.
func (a *Auth) LastSeenMS(id string) int64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	if i, ok := a.find(id); ok && a.accounts[i].SeenMS != 0 {
		return a.accounts[i].SeenMS
	}
	return a.former[id]
}

// officers is Officers for a caller that holds a.mu.
func (a *Auth) officers() []Officer {
	list := make([]Officer, len(a.accounts))
	for i, c := range a.accounts {
		list[i] = a.describe(c)
	}
	return list
}

// Follow replaces the list of officers who may sign in here, with their names and roles. An officer who is no longer in
// it loses her password and sessions.
func (a *Auth) Follow(list []Officer) error {
	return a.follow(func() []Officer { return list })
}

// follow is Follow for a list that is made while a.mu is held.
func (a *Auth) follow(officers func() []Officer) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	list := officers()
	next := make([]account, 0, len(list))
	for _, o := range list {
		c := account{ID: o.ID, Name: norm.NFC.String(o.Name), Roles: o.Roles}
		if err := CheckOfficer(c.ID, c.Name); err != nil {
			return err
		}
		next = append(next, c)
	}
	if len(next) > MaxOfficers {
		return node.Errorf(node.TooLarge, "Một văn phòng có tối đa %d cán bộ.", "an office has at most %d officers", MaxOfficers)
	}
	slices.SortFunc(next, func(a, b account) int { return strings.Compare(a.ID, b.ID) })
	for i, c := range next {
		if at, ok := a.find(c.ID); ok {
			next[i].Hash, next[i].SeenMS = a.accounts[at].Hash, a.accounts[at].SeenMS
			next[i].Factor = a.accounts[at].Factor
		}
	}
	if slices.EqualFunc(next, a.accounts, account.equal) {
		return nil
	}
	if err := a.store(next); err != nil {
		return err
	}
	maps.DeleteFunc(a.codes, func(_ digest, c code) bool { _, stays := a.find(c.officer); return !stays })
	for _, s := range a.sessions {
		if _, stays := a.find(s.Officer.ID); !stays {
			a.end(s)
		}
	}
	return nil
}

func (c account) equal(b account) bool {
	return c.ID == b.ID && c.Name == b.Name && slices.Equal(c.Roles, b.Roles)
}

// Close stores the changes that didn't need to be durable at once, such as the times of sign-ins.
func (a *Auth) Close() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.unstored {
		return nil
	}
	return a.store(a.accounts)
}

// CheckOfficer validates an officer's handle and name.
func CheckOfficer(id, name string) error {
	odd := func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= '0' && r <= '9' || r == '.' || r == '-' || r == '_')
	}
	if id == "" || len(id) > MaxHandle || slices.ContainsFunc([]rune(id), odd) {
		return node.Errorf(node.Invalid,
			"Tên đăng nhập gồm 1 đến %d chữ thường không dấu, chữ số, dấu chấm, gạch ngang hoặc gạch dưới.",
			"a handle is 1 to %d lower case letters, digits, dots, hyphens or underscores", MaxHandle)
	}
	if name == "" || len(name) > MaxName || !utf8.ValidString(name) || slices.ContainsFunc([]rune(name), unicode.IsControl) {
		return node.Errorf(node.Invalid, "Họ tên dài 1 đến %d byte và không có ký tự điều khiển.",
			"a name has 1 to %d bytes and no control characters", MaxName)
	}
	return nil
}

// store persists next, and then makes it the current list of accounts. a.mu is held.
func (a *Auth) store(next []account) error { return a.storeWith(next, a.revisionsAfter(next)) }

func (a *Auth) storeWith(next []account, revisions map[string]revision) error {
	former := map[string]int64{}
	maps.Copy(former, a.former)
	for _, c := range a.accounts {
		if c.SeenMS != 0 && !slices.ContainsFunc(next, func(other account) bool { return other.ID == c.ID }) {
			former[c.ID] = c.SeenMS
		}
	}
	b, err := json.Marshal(stored{Format: format, Officers: next, Used: a.used, Revisions: revisions, Former: former})
	if err != nil {
		return err
	}
	if err := a.storage.StoreOfficers(b); err != nil {
		return err
	}
	a.observeRemovals(next)
	a.accounts, a.revisions, a.former, a.unstored = next, revisions, former, false
	return nil
}

// find returns the index in a.accounts at which id is or would be inserted, and whether it is there. a.mu is held.
func (a *Auth) find(id string) (int, bool) {
	return slices.BinarySearchFunc(a.accounts, id, func(c account, id string) int { return strings.Compare(c.ID, id) })
}

func (c account) officer() Officer {
	o := Officer{ID: c.ID, Name: c.Name, Roles: c.Roles, PasswordSet: c.Hash != "", SeenMS: c.SeenMS}
	if c.Factor != nil {
		o.SecondFactorSet, o.PrintedCodes, o.StaleCodes = true, len(c.Factor.Printed), c.Factor.Stale
	}
	return o
}

// draw reads n random bytes. a.mu is held.
func (a *Auth) draw(n int) ([]byte, error) {
	b := make([]byte, n)
	if _, err := io.ReadFull(a.rand, b); err != nil {
		return nil, node.Errorf(node.Internal, "Máy không cho số ngẫu nhiên: %w.", "the machine provides no random numbers: %w", err)
	}
	return b, nil
}
