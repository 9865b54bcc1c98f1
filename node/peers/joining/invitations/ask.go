package invitations

import (
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// maxMessage bounds a request and an answer, in bytes: certificates of a whole office.
const maxMessage = 1 << 20

const format = 1

// practiceFormat replaces format in the request of a practice office. A server from before 1.4.0 refuses it.
const practiceFormat = 2

// Request is how an office asks a province to certify its key.
type Request struct {
	_      struct{} `cbor:",toarray"`
	Format uint
	TimeMS int64 // by the requesting machine's clock
	// Certificates are the office key's own certificate and those of its machines, the requesting machine first.
	Certificates [][]byte
	Signature    []byte // by the office's key, over the invitation's ID and the above
}

// Answer is a province's reply to an office's Request to join.
type Answer struct {
	_       struct{} `cbor:",toarray"`
	Format  uint
	TimeMS  int64     // by the province's clock
	Refused [3]string // code, Vietnamese, English; else empty
	// Province is empty while the province's key is sealed: the office asks again.
	Province     string
	Root         []byte   // the province's public key
	Certificates [][]byte // of the hub's machines, and the office's key
	Peers        []Peer
}

// Peer is a server of the province, with the addresses at which offices reach it.
type Peer struct {
	_       struct{} `cbor:",toarray"`
	Device  string
	Address string // host:port
	Thin    string // host:port of the thin link; "": none
}

// Waiting reports whether the province has yet to certify the office.
func (a *Answer) Waiting() bool { return a.Province == "" }

// refusal returns the error with which the answer refuses the request, or nil.
func (a *Answer) refusal() error {
	if a.Refused[0] == "" {
		return nil
	}
	if a.Refused[2] == ErrCut.Message.EN {
		return ErrCut
	}
	return &node.Error{Code: node.Code(a.Refused[0]), Message: node.Text{VI: a.Refused[1], EN: a.Refused[2]}}
}

// letter is a message with a MAC that proves that its sender has the invitation.
type letter struct {
	_    struct{} `cbor:",toarray"`
	ID   [4]byte  // the invitation's ID
	Body []byte
	MAC  []byte
}

// Purposes of a letter: a request is never taken for an answer.
const (
	asking    = "vungxa join request 1"
	answering = "vungxa join answer 1"
)

func proof(c join.Code, purpose string, body []byte) ([]byte, error) {
	key, err := hkdf.Key(sha256.New, c.Secret, c.ID[:], purpose, sha256.Size)
	if err != nil {
		return nil, err
	}
	mac := hmac.New(sha256.New, key)
	mac.Write(body)
	return mac.Sum(nil), nil
}

func write(c join.Code, purpose string, message any) ([]byte, error) {
	body, err := wire.Marshal(message)
	if err != nil {
		return nil, err
	}
	mac, err := proof(c, purpose, body)
	if err != nil {
		return nil, err
	}
	return wire.Marshal(letter{ID: c.ID, Body: body, MAC: mac})
}

// errProof means that a message's sender doesn't have the invitation.
var errProof = errors.New("the message isn't proved by the invitation's secret")

func (l *letter) read(c join.Code, purpose string, message any) error {
	mac, err := proof(c, purpose, l.Body)
	if err != nil {
		return err
	}
	if l.ID != c.ID || !hmac.Equal(mac, l.MAC) {
		return errProof
	}
	return wire.Unmarshal(l.Body, maxMessage, message)
}

// open decodes a letter without authenticating it.
func open(b []byte) (l letter, err error) { return l, wire.Unmarshal(b, maxMessage, &l) }

// Ask encodes an office's request to join, signed with its key and authenticated with the invitation's code. timeMS and
// certificates are as in [Request].
func Ask(c join.Code, office ed25519.PrivateKey, practice bool, timeMS int64, certificates [][]byte) ([]byte, error) {
	r := Request{Format: format, TimeMS: timeMS, Certificates: certificates}
	if practice {
		r.Format = practiceFormat
	}
	m, err := r.signed(c.ID)
	if err != nil {
		return nil, err
	}
	r.Signature = ed25519.Sign(office, m)
	return write(c, asking, r)
}

func (r *Request) signed(id [4]byte) ([]byte, error) {
	return wire.Marshal([]any{asking, id, r.TimeMS, r.Certificates})
}

// office is the identity of the requesting office.
type office struct {
	identity.Authority
	machine string // the requesting machine
	device  crdt.Device
}

// read verifies all signatures of a request to join by the invitation id, and returns the requesting office.
func (r *Request) read(id [4]byte) (o office, err error) {
	if r.Format != format && r.Format != practiceFormat || len(r.Certificates) < 2 {
		return o, fmt.Errorf("a request of format %d with %d certificates", r.Format, len(r.Certificates))
	}
	if o.Authority, err = identity.ReadOwn(r.Certificates[0]); err != nil {
		return o, err
	}
	directory, err := identity.New(o.Key)
	if err != nil {
		return o, err
	}
	for i, cert := range r.Certificates[1:] {
		claims, err := directory.Add(cert)
		if err != nil {
			return o, err
		}
		if i == 0 {
			o.machine, o.device = claims.Name, claims.Device
		}
	}
	m, err := r.signed(id)
	if err == nil && !ed25519.Verify(o.Key, m, r.Signature) {
		err = errors.New("the request isn't signed by the office's key")
	}
	return o, err
}

// Take authenticates and decodes the answer to an office's request. A refusal is returned as an error.
func Take(c join.Code, b []byte) (*Answer, error) {
	l, err := open(b)
	a := &Answer{}
	if err == nil {
		err = l.read(c, answering, a)
	}
	if err == nil && a.Format != format {
		err = fmt.Errorf("format %d; this program knows %d", a.Format, format)
	}
	if err != nil {
		return nil, level.Errorf(node.Invalid,
			"Câu trả lời của {tỉnh} không đọc được: %w. Hãy thử lại; nếu vẫn vậy, hãy xin {tỉnh} thư mời mới.",
			"the {province}'s answer can't be read: %w; try again, and if that doesn't help, ask the {province} for "+
				"a new invitation", err)
	}
	return a, a.refusal()
}

// Signed returns the province's name from the certificate that its key has signed for an office's key.
func (a *Answer) Signed(office ed25519.PublicKey) (name string, err error) {
	root, err := identity.New(a.Root)
	if err != nil {
		return "", err
	}
	for _, cert := range a.Certificates {
		if !identity.IsAuthority(cert) {
			continue
		}
		if of, err := root.AddAuthority(cert); err == nil && office.Equal(of.Key) && of.Issuer == a.Province {
			return of.Issuer, nil
		}
	}
	return "", level.Errorf(node.Invalid,
		"Khóa của {tỉnh} không chứng nhận {văn phòng} này. Hãy xin {tỉnh} thư mời mới.",
		"the {province}'s key doesn't certify this {office}; ask the {province} for a new invitation")
}

// Believe returns the certificates that the office's machines need to trust the province and its hub, in the order in
// which to learn them. It certifies the province's key with the office's key.
func (a *Answer) Believe(key ed25519.PrivateKey, name string, rand io.Reader) (certs [][]byte, err error) {
	root, err := identity.New(a.Root)
	if err != nil {
		return nil, err
	}
	var scopes []crdt.Scope
	for _, cert := range a.Certificates {
		if identity.IsAuthority(cert) {
			continue // the office's own, which its machines have pinned
		}
		claims, err := root.Add(cert)
		if err != nil {
			return nil, err
		}
		scopes = append(scopes, claims.Scopes...)
		certs = append(certs, cert)
	}
	slices.Sort(scopes)
	scopes = slices.Compact(scopes)
	above := identity.Authority{Issuer: name, Name: a.Province, Key: a.Root, Scopes: scopes, Role: identity.AuthorityProvince}
	if _, err := io.ReadFull(rand, above.ID[:]); err != nil {
		return nil, err
	}
	cert, err := identity.IssueAuthority(key, above)
	return append([][]byte{cert}, certs...), err
}
