// Package update installs software updates on remote, unattended machines.
//
// A release consists of a signed [Manifest] and parts, each named by its hash. For every platform, the parts are the
// whole file and deltas from older versions. Whoever administers the machines signs a [Grant], which lists the keys
// whose releases they accept. Parts are verified by their hashes, so they may come from any source.
//
// A machine keeps parts and programs (the previous, the running and the next) in an update directory, its [Shelf]. The
// originally installed program is never overwritten. It acts as the [Launcher] of the others, supervises a new version
// during its trial, and is the fallback when no other version runs. A machine that boots whole images uses [Slots]
// instead. FORMAT.md specifies the files, and their state after a power cut.
package update

import (
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"golang.org/x/mod/semver"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// Hash is the SHA-256 of a file.
type Hash [32]byte

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// MarshalText encodes the hash as 64 hexadecimal digits.
func (h Hash) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText decodes a hash from 64 hexadecimal digits.
func (h *Hash) UnmarshalText(text []byte) error {
	b, err := hex.DecodeString(string(text))
	if err != nil || len(b) != len(h) {
		return errors.New("a hash has 64 hexadecimal digits")
	}
	*h = Hash(b)
	return nil
}

// Manifest describes a release: its version, and its files for each platform.
type Manifest struct {
	Version string   `json:"version"`
	Minimum string   `json:"minimum,omitempty"` // the oldest version that may update to it
	Reads   []uint32 `json:"reads"`             // the formats of a store on which it runs without converting it
	Notes   string   `json:"notes,omitempty"`
	MadeMS  int64    `json:"made_ms"`
	Files   []File   `json:"files"`
}

// File is the program for a system such as "linux/amd64", or an image: "image/amd64".
type File struct {
	System string `json:"system"`
	Size   int64  `json:"size"`
	Hash   Hash   `json:"hash"`
	Parts  []Part `json:"parts"`
}

// Part is a download from which a File can be built: a delta from an older file, or the whole file compressed.
type Part struct {
	From Hash  `json:"from,omitzero"` // of the older file; zero for the whole file
	Size int64 `json:"size"`
	Hash Hash  `json:"hash"`
}

// Whole reports whether the part needs no older file.
func (p Part) Whole() bool { return p.From == Hash{} }

// File returns the release's file for a system, if it has one.
func (m *Manifest) File(system string) (File, bool) {
	for _, f := range m.Files {
		if f.System == system {
			return f, true
		}
	}
	return File{}, false
}

// Parts returns the parts of all the release's files.
func (m *Manifest) Parts() (all []Part) {
	for _, f := range m.Files {
		all = append(all, f.Parts...)
	}
	return all
}

// For returns the downloads from which f can be built on a machine whose current file has the hash has, smallest first.
func (f File) For(has Hash) []Part {
	fit := slices.DeleteFunc(slices.Clone(f.Parts), func(p Part) bool { return !p.Whole() && p.From != has })
	slices.SortFunc(fit, func(a, b Part) int { return int(a.Size - b.Size) })
	return fit
}

// Compare orders versions as semver.org does. An invalid version, such as "dev", comes before all others.
func Compare(a, b string) int { return semver.Compare(withV(a), withV(b)) }

func withV(version string) string {
	if len(version) > 0 && version[0] == 'v' {
		return version
	}
	return "v" + version
}

// Limits of a release, in bytes. A version must fit a heartbeat, and a manifest a record.
const (
	MaxVersion = 16
	MaxSigned  = 8000
	MaxFile    = 1 << 30
)

// IsVersion reports whether v is a valid release version, such as 1.2.0 or 1.2.0-rc.1.
func IsVersion(v string) bool { return len(v) <= MaxVersion && semver.Canonical("v"+v) == "v"+v }

// IsSystem reports whether s is a valid File.System, such as "linux/amd64".
func IsSystem(s string) bool { return system.MatchString(s) }

var system = lazyregexp.New(`^[a-z0-9]{1,12}/[a-z0-9]{1,12}$`)

// Errors of reading a signed manifest or grant.
var (
	ErrMalformed = errors.New("not a signed release")
	ErrSignature = errors.New("not signed by a key that is trusted")
)

func (m *Manifest) check() error {
	if !IsVersion(m.Version) || m.Minimum != "" && !IsVersion(m.Minimum) || len(m.Reads) == 0 || len(m.Files) == 0 {
		return fmt.Errorf("%w: it needs a version, formats and files", ErrMalformed)
	}
	for _, f := range m.Files {
		unfit := func(p Part) bool { return p.Size <= 0 || p.Size > MaxFile }
		if !IsSystem(f.System) || f.Size <= 0 || f.Size > MaxFile || !slices.ContainsFunc(f.Parts, Part.Whole) || slices.ContainsFunc(f.Parts, unfit) {
			return fmt.Errorf("%w: the file for %q", ErrMalformed, f.System)
		}
	}
	return nil
}

// Sign returns the signed encoding of the manifest.
func (m *Manifest) Sign(key ed25519.PrivateKey) ([]byte, error) {
	if err := m.check(); err != nil {
		return nil, err
	}
	return seal(releaseDomain, m, key)
}

// Open reads a manifest that one of the keys has signed.
func Open(signed []byte, keys []ed25519.PublicKey) (*Manifest, error) {
	if err := verify(releaseDomain, signed, keys); err != nil {
		return nil, err
	}
	return Peek(signed)
}

// Peek reads a manifest without verifying its signature, for callers that only pass it on.
func Peek(signed []byte) (*Manifest, error) {
	m := &Manifest{}
	if err := body(signed, m); err != nil {
		return nil, err
	}
	return m, m.check()
}

// Grant lists the keys whose releases a province's machines accept. It is signed with the province's own key, which the
// server can't use without a person, so an intruder on the server can't distribute a program. A later grant replaces
// earlier ones.
type Grant struct {
	Keys   []ed25519.PublicKey `json:"keys"`
	MadeMS int64               `json:"made_ms"`
}

// Sign returns the signed encoding of the grant.
func (g Grant) Sign(key ed25519.PrivateKey) ([]byte, error) { return seal(grantDomain, g, key) }

// OpenGrant reads a grant that one of the keys has signed.
func OpenGrant(signed []byte, keys []ed25519.PublicKey) (g Grant, err error) {
	if err := verify(grantDomain, signed, keys); err != nil {
		return g, err
	}
	return g, body(signed, &g)
}

const (
	releaseDomain = "vungxa release 1\n"
	grantDomain   = "vungxa release keys 1\n"
)

type envelope struct {
	Body      json.RawMessage `json:"body"`
	Signature []byte          `json:"signature"`
}

func seal(domain string, v any, key ed25519.PrivateKey) ([]byte, error) {
	b, err := json.Marshal(v)
	if err != nil {
		return nil, err
	}
	signed, err := json.Marshal(envelope{b, ed25519.Sign(key, append([]byte(domain), b...))})
	if len(signed) > MaxSigned {
		return nil, fmt.Errorf("%w: it has %d bytes, and may have %d", ErrMalformed, len(signed), MaxSigned)
	}
	return signed, err
}

func unseal(signed []byte) (e envelope, err error) {
	if len(signed) > MaxSigned || json.Unmarshal(signed, &e) != nil {
		return e, ErrMalformed
	}
	return e, nil
}

func verify(domain string, signed []byte, keys []ed25519.PublicKey) error {
	e, err := unseal(signed)
	if err != nil {
		return err
	}
	for _, key := range keys {
		if len(key) == ed25519.PublicKeySize && ed25519.Verify(key, append([]byte(domain), e.Body...), e.Signature) {
			return nil
		}
	}
	return ErrSignature
}

func body(signed []byte, into any) error {
	if e, err := unseal(signed); err != nil || json.Unmarshal(e.Body, into) != nil {
		return ErrMalformed
	}
	return nil
}
