package usbdrive

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/bundle"
)

// A revoked machine gets no bundles. Whoever refuses one of its bundles leaves the signed notice of the revocation on
// the drive instead, so that the machine stops taking work which would go nowhere.

// Notices makes and verifies notices of revocation. Package checkpoints implements it.
type Notices interface {
	// For returns the notice for a peer. It fails if the peer isn't revoked.
	For(peer ed25519.PublicKey) ([]byte, error)
	// Accept verifies a notice about this machine, which is revoked from then on.
	Accept(notice []byte) error
	// Err returns why this machine is revoked, or nil.
	Err() error
}

// noticeFile fits FAT's short names, and doesn't tell a stranger whose notice it is.
func noticeFile(device crdt.Device) string {
	sum := sha256.Sum256(device[:])
	return "VX" + base32.StdEncoding.EncodeToString(sum[:])[:6] + ".CUT"
}

// takeNotice returns an error if a drive proves that this machine is revoked.
func (s *Service) takeNotice(drive *bundle.Stick) error {
	if s.cfg.Notices == nil {
		return nil
	}
	if notice, err := drive.Read(noticeFile(s.cfg.Self.Claims.Device)); err == nil {
		_ = s.cfg.Notices.Accept(notice) // Anyone can put a file on a drive, so a bad one changes nothing.
	}
	return s.cfg.Notices.Err()
}

// leaveNotices answers the files that revoked machines have written.
func (s *Service) leaveNotices(drive *bundle.Stick, files []bundle.File) {
	answered := map[crdt.Device]bool{}
	for _, f := range files {
		writer, known := s.cfg.Self.Directory.ByDevice(f.By)
		if s.cfg.Notices == nil || !known || answered[f.By] {
			continue
		}
		answered[f.By] = true
		if notice, err := s.cfg.Notices.For(writer.PeerKey); err == nil {
			_ = drive.Write(noticeFile(f.By), notice) // A write-protected drive still delivers the other files.
		}
	}
}
