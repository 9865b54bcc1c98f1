package provincejoin

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// A province that is restored from a backup has forgotten the offices that joined since, and hangs up on them. Such an
// office presents a proof of its membership: the province's certificate for its key, and those of its machines.

const proofPurpose = "vungxa proof of membership 1\x00"

// membership is what the main machine keeps of the province's answer.
type membership struct {
	Root        []byte   `json:"root"`
	Addresses   []string `json:"addresses"`   // for joining
	Authorities [][]byte `json:"authorities"` // the admission key's certificate, if any, and then the office key's
	JoinedMS    int64    `json:"joined_ms"`
}

// proof is encoded as JSON, followed by the office key's signature of proofPurpose and that JSON.
type proof struct {
	Authorities [][]byte `json:"authorities"`
	Machines    [][]byte `json:"machines"` // the main machine's first
	JoinedMS    int64    `json:"joined_ms"`
}

// ProofCode returns the code under which offices present proofs at the port for joining. No invitation has its ID.
// Its secret follows from the province's public key, so it keeps passers-by out, and proves nothing.
func ProofCode(root ed25519.PublicKey) join.Code {
	secret := sha256.Sum256(append([]byte(proofPurpose), root...))
	return join.Code{ID: [4]byte{'0', '0', '0', '0'}, Secret: secret[:]}
}

// proofCipher hides the names in a proof from whoever finds it on a USB drive.
func proofCipher(root ed25519.PublicKey) (cipher.AEAD, error) {
	key := sha256.Sum256(ProofCode(root).Secret)
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCMWithRandomNonce(block)
}

// prove returns an office's proof.
func (m *membership) prove(office ed25519.PrivateKey, machines [][]byte) ([]byte, error) {
	body, errBody := json.Marshal(proof{Authorities: m.Authorities, Machines: machines, JoinedMS: m.JoinedMS})
	aead, errCipher := proofCipher(m.Root)
	if err := errors.Join(errBody, errCipher); err != nil {
		return nil, err
	}
	return aead.Seal(nil, nil, append(body, ed25519.Sign(office, append([]byte(proofPurpose), body...))...), nil), nil
}

// ErrForeignProof says that a proof is damaged, or is meant for another province.
var ErrForeignProof = errors.New("no proof of membership in this province")

// ReadProof verifies a proof against a province's key, and returns the office's key, its main machine, and what the
// province had noted when it joined. It trusts none of them. Its errors wrap [ErrForeignProof].
func ReadProof(
	root ed25519.PublicKey, sealed []byte,
) (office identity.Authority, main crdt.Device, used *invitations.Used, err error) {
	defer func() {
		if err != nil {
			err = fmt.Errorf("%w: %w", ErrForeignProof, err)
		}
	}()
	p, body, signature, err := openProof(root, sealed)
	if err != nil {
		return office, main, nil, err
	}
	directory, err := identity.New(root)
	for _, cert := range p.Authorities {
		if err == nil {
			office, err = directory.AddAuthority(cert)
		}
	}
	if err != nil {
		return office, main, nil, err
	}
	if office.Role != identity.AuthorityOffice || len(office.Scopes) != 1 ||
		!ed25519.Verify(office.Key, append([]byte(proofPurpose), body...), signature) {
		return office, main, nil, errors.New("it isn't signed by the key of an office")
	}
	used = &invitations.Used{
		AskedMS: p.JoinedMS, JoinedMS: max(p.JoinedMS, 1), Key: office.Key, Certificates: p.Machines,
		Certificate: p.Authorities[len(p.Authorities)-1],
	}
	if len(p.Authorities) > 1 {
		used.Admission = p.Authorities[0]
	}
	for i, cert := range p.Machines {
		machine, err := directory.Add(cert)
		if err != nil || machine.Role == identity.RoleHub || !machine.Covers(office.Scopes[0]) {
			return office, main, nil, errors.Join(errors.New("it names a machine that isn't the office's"), err)
		}
		if i == 0 {
			main, used.Machine = machine.Device, machine.Name
		}
	}
	return office, main, used, nil
}

func openProof(root ed25519.PublicKey, sealed []byte) (p proof, body, signature []byte, err error) {
	aead, err := proofCipher(root)
	if err != nil {
		return p, nil, nil, err
	}
	signed, err := aead.Open(nil, nil, sealed, nil)
	if err != nil {
		return p, nil, nil, err
	}
	end := max(len(signed)-ed25519.SignatureSize, 0)
	err = json.Unmarshal(signed[:end], &p)
	if err == nil && (len(p.Authorities) == 0 || len(p.Authorities) > 2 || len(p.Machines) == 0) {
		err = fmt.Errorf("it has %d authorities and %d machines", len(p.Authorities), len(p.Machines))
	}
	return p, signed[:end], signed[end:], err
}
