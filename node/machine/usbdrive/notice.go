package usbdrive

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/sync/bundle"
)

// A revoked machine gets no bundles. Whoever refuses one of its bundles leaves the signed notice of the revocation on
// the drive instead, so that the machine stops taking work which would go nowhere.

// Notices makes and verifies notices of revocation. Package checkpointsync implements it.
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

// leaveNotices answers the files that revoked machines have written, and says so in the result that describes them.
// drive is nil if nothing may be written to it.
func (s *Service) leaveNotices(drive *bundle.Stick, files []bundle.File, result *StickSwapped) {
	answered, revoked := map[crdt.Device]bool{}, map[crdt.Device]node.Text{}
	for _, f := range files {
		writer, known := s.cfg.Self.Directory.ByDevice(f.By)
		if s.cfg.Notices == nil || !known || answered[f.By] {
			continue
		}
		answered[f.By] = true
		notice, err := s.cfg.Notices.For(writer.PeerKey)
		if err != nil {
			continue
		}
		switch {
		case drive == nil:
			revoked[f.By] = noticeNotWanted
		case drive.Write(noticeFile(f.By), notice) != nil: // A write-protected drive still delivers the other files.
			revoked[f.By] = noticeNotLeft
		default:
			revoked[f.By] = noticeLeft
		}
		result.Written = slices.DeleteFunc(result.Written, func(w StickWritten) bool {
			_, failed := w.Problem.Get()
			return w.Device == f.By.String() && len(w.Files) == 0 && !failed // "Nothing new" would mislead.
		})
	}
	for i, f := range files {
		if text, isRevoked := revoked[f.By]; isRevoked {
			result.Files[i].Says = jsontype.Label(text)
		}
	}
}

// What is said of a revoked machine's file.
var (
	noticeLeft = node.Text{
		VI: "Máy ghi tệp này đã bị cắt; việc chưa gửi của nó không được nhận. Hãy mang USB này về máy đó và nhận " +
			"ở đó, để máy biết và ngừng nhận việc. Lấy việc chưa gửi ra bằng vungxa rescue.",
		EN: "The machine that wrote this is revoked, so its unsent work isn't accepted. Take this drive back and " +
			"receive it there, so that the machine stops taking work. vungxa rescue takes the unsent work out.",
	}
	noticeNotWanted = node.Text{
		VI: "Máy ghi tệp này đã bị cắt; việc chưa gửi của nó không được nhận. Để báo cho máy đó, hãy nhận lại mà " +
			"không dùng --no-answer, rồi mang USB về máy đó.",
		EN: "The machine that wrote this is revoked, so its unsent work isn't accepted. To tell it, receive the " +
			"drive again without --no-answer, and take it back to that machine.",
	}
	noticeNotLeft = node.Text{
		VI: "Máy ghi tệp này đã bị cắt; việc chưa gửi của nó không được nhận. Chưa ghi được thông báo cho máy đó " +
			"lên USB: hãy gạt chốt khóa ghi hoặc xóa bớt tệp, nhận lại, rồi mang USB về máy đó.",
		EN: "The machine that wrote this is revoked, so its unsent work isn't accepted. The notice for it couldn't " +
			"be written: unlock the drive or make room, receive it again, and take it back to that machine.",
	}
)
