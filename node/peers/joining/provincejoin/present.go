package provincejoin

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"net"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/sync/bundle"
)

// presentEvery is the pause after a province has got the proof. It is sent again in case that server is replaced too.
const presentEvery = 10 * time.Minute

var proofPattern = lazyregexp.New(`^VX[A-Z2-7]{6}\.WHO$`)

// Refused tells the Joiner that a server, at an address for syncing, has hung up on this machine without a reason.
func (j *Joiner) Refused(address string) {
	select {
	case j.refused <- address:
	default: // A refusal is waiting already.
	}
}

// PresentLoop returns the loop that presents the office's proof to a province that refuses it.
func (j *Joiner) PresentLoop() loop.Loop {
	return loop.Service("provincejoin.present", func(ctx context.Context) error {
		uplinkPause := retryMin
		for {
			select {
			case <-ctx.Done():
				return nil
			case address := <-j.refused:
				pause := presentEvery
				if j.present(ctx, address) != nil { // The page already shows that the server refuses this machine.
					pause = time.Minute
				}
				if j.cfg.Level == level.Centre { // A new uplink sends nothing until a proof has got through.
					pause, uplinkPause = min(pause, uplinkPause), min(2*uplinkPause, presentEvery)
				}
				loop.Sleep(ctx, pause)
			}
		}
	})
}

// proof returns this office's proof, or nil on a machine that has none to give.
func (j *Joiner) proof() (*membership, []byte, error) {
	m, err := load[membership](j.cfg.Items, itemMembership)
	if err != nil || m == nil || j.cfg.Self.Keys.Office == nil || j.cfg.Revoked != nil && j.cfg.Revoked() != nil {
		return nil, nil, err
	}
	machines, err := j.machines()
	if err != nil {
		return nil, nil, err
	}
	sealed, err := m.prove(j.cfg.Self.Keys.Office, machines)
	return m, sealed, err
}

// present sends the proof to the letter's server. That may be a member that is lost, so the one that has refused this
// machine comes next.
func (j *Joiner) present(ctx context.Context, refusedAt string) error {
	m, sealed, err := j.proof()
	if err != nil || m == nil {
		return err
	}
	addresses := append(m.Addresses, joinAddressOf(refusedAt))
	if j.cfg.Level == level.Centre { // A new uplink shouldn't wait for a dead member, and this one is alive.
		slices.Reverse(addresses)
	}
	for _, address := range addresses {
		if _, err = j.exchange(ctx, address, ProofCode(m.Root), sealed); err == nil {
			break
		}
	}
	return err
}

// joinAddressOf returns where a server takes requests to join: at its web address, or on the next port.
func joinAddressOf(syncAddress string) string {
	if ports.IsWeb(syncAddress) {
		return syncAddress
	}
	return net.JoinHostPort(ports.HostOf(syncAddress), strconv.Itoa(ports.Number(syncAddress)+1))
}

// LeaveProof puts the office's proof on a drive for the province. An office without a connection can't know whether
// the province has forgotten it, so every such drive has one.
func (j *Joiner) LeaveProof(drive *bundle.Stick) error {
	_, sealed, err := j.proof()
	if err != nil || sealed == nil {
		return err
	}
	sum := sha256.Sum256(append([]byte(proofPurpose), j.cfg.Self.Claims.Device[:]...))
	return drive.Write("VX"+base32.StdEncoding.EncodeToString(sum[:])[:6]+".WHO", sealed)
}

// TakeProofs passes the proofs on a drive to meet, and removes those that were meant for this province.
func TakeProofs(path string, drive *bundle.Stick, meet func(proof []byte) error) error {
	names, err := usbdrive.Files(path, proofPattern)
	if err != nil {
		return err
	}
	for _, name := range names {
		sealed, err := drive.Read(name)
		if err != nil {
			continue // Anyone can put a file on a drive, so a bad one must not hold up the others.
		}
		if err := meet(sealed); err == nil {
			_ = drive.Remove(name) // On a write-protected drive it stays, and does no harm.
		} else if !errors.Is(err, ErrForeignProof) {
			return err
		}
	}
	return nil
}
