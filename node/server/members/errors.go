package members

import (
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// ErrNotRunning refuses a command that needs the other members, on a member that isn't running.
var ErrNotRunning = level.Errorf(node.Unavailable,
	"Máy chủ này làm việc cùng các máy chủ khác của {tỉnh}. Hãy khởi động nó trước (vungxa run), rồi gõ lại lệnh.",
	"this server works together with the {province}'s other members; start it first (vungxa run), and give the "+
		"command again")

// ErrOutdated refuses work on a server that is [Cluster.Outdated].
var ErrOutdated = level.Errorf(node.Conflict,
	"Máy này được khôi phục từ trước khi {tỉnh} có thêm máy chủ. Nếu các máy đó còn chạy, hãy thêm một máy mới ở đó; "+
		"nếu đã mất hết: vungxa {province} member recover.",
	"this machine is from a backup of before the {province} got further members. If they run, add a new machine "+
		"there; if they are gone: vungxa {province} member recover")

// ErrNotServing refuses a request to a member whose data may be out of date.
var ErrNotServing = level.Errorf(node.Unavailable,
	"Máy chủ này lúc này không phục vụ, nên những gì nó giữ có thể đã cũ. Hãy dùng máy chủ khác của {tỉnh}, hoặc thử "+
		"lại sau.",
	"this member doesn't serve just now, so what it holds may be out of date; use another member of the {province}, "+
		"or try again later")

// Explain turns Raft's reasons for not committing into errors that a person can act on. It returns others unchanged.
func Explain(err error) error {
	switch {
	case errors.Is(err, hub.ErrAway):
		away := level.Errorf(node.Unavailable,
			"Máy này không liên lạc được với đa số máy chủ của {tỉnh}, "+
				"nên chưa biết việc này đã được ghi hay chưa. Hãy xem: vungxa {province} member status.",
			"this machine reaches no majority of the {province}'s members, so it isn't known whether that was done; "+
				"see vungxa {province} member status")
		return level.WithCause(away, err)
	case errors.Is(err, hub.ErrReadOnly):
		return &node.Error{Code: node.ReadOnly, Err: err, Message: node.Text{
			VI: "Ổ đĩa của máy chủ này đã đầy hoặc không ghi được. Hãy dọn chỗ hoặc kiểm tra ổ, rồi làm lại.",
			EN: "this server's disk is full or refuses writes; make room or check the disk, and do this again",
		}}
	case errors.Is(err, hub.ErrChanged):
		return &node.Error{Code: node.Conflict, Err: err, Message: node.Text{
			VI: "Một máy chủ khác vừa thay đổi đúng việc này. Hãy thử lại.",
			EN: "another member has just changed the same thing; try again",
		}}
	}
	return err
}

// ProgramTooOld explains why a member stops at a command that it can't read (hub.ErrCommand).
func ProgramTooOld(err error) error {
	return node.Errorf(node.Conflict,
		"Một máy chủ khác chạy bản mới hơn và đã ghi điều mà bản này không hiểu, nên máy này dừng; không mất gì. "+
			"Hãy cập nhật chương trình rồi chạy lại. (%w)",
		"another member runs a later program and has written what this one doesn't understand, so this machine stops; "+
			"nothing is lost. Update the program and start it again (%w)", err)
}

// storeTooOld explains why a single server refuses an old copy of its store (hub.ErrStoreBehind).
func storeTooOld(err error) error {
	return level.Errorf(node.Damaged,
		"Kho dữ liệu của máy chủ này cũ hơn những gì máy đã nhận, và không có máy chủ nào khác để lấy lại. "+
			"Hãy đặt lại kho mới nhất. Nếu kho đó đã mất, hãy chạy `vungxa repair --from BẢN_SAO_LƯU`; "+
			"các {xã} sẽ gửi lại phần còn thiếu. (%w)",
		"this server's store is older than what the server has received, and there is no other member to fill it. "+
			"Put the newest store back. If that is lost, run `vungxa repair --from BACKUP`; "+
			"the {offices} then send what is missing (%w)", err)
}

// markReadOnly tells Raft to retry a write that failed only because the store takes nothing at the moment.
func markReadOnly(err error) error {
	if store.IsReadOnly(err) {
		return fmt.Errorf("%w: %w", hub.ErrReadOnly, err)
	}
	return err
}

// markHole tells Raft that a snapshot is impossible because something can't be read.
func markHole(err error) error {
	if node.CodeOf(err) == node.Damaged {
		return fmt.Errorf("%w: %w", hub.ErrHole, err)
	}
	return err
}
