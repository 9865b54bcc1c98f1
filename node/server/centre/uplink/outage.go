package uplink

import (
	"github.com/vungxa/vungxa/node"
)

var (
	errRevoked = node.Errorf(node.Unavailable,
		"Trung ương đã cắt đường lên của tỉnh. Hãy xin thư mời mới, rồi gõ mã ở một máy chủ bất kỳ (vungxa join).",
		"the centre has revoked the province's uplinks; join again by a new invitation, at any member (vungxa join)")
	errRefused = node.Errorf(node.Unavailable,
		"Trung ương từ chối máy này, có thể đã cắt đường lên của tỉnh. Nếu vẫn vậy, hãy xin thư mời mới và gõ mã "+
			"(vungxa join).",
		"the centre refuses this machine, and may have revoked the province's uplinks; if that lasts, "+
			"join again by a new invitation (vungxa join)")
)

func errDamaged(cause error, dir string) error {
	return node.Errorf(node.Unavailable,
		"Không mở được đường lên trung ương của máy này (%w). Hãy dừng máy chủ, xóa thư mục %s, rồi chạy lại.",
		"this member's uplink can't be opened (%w); stop the server, remove the directory %s, and start it again",
		cause, dir)
}

func errOnlyAt(member string) *node.Error {
	return node.Errorf(node.Conflict,
		"Chỉ %s có đường lên trung ương, cho tới khi mọi máy chủ đều chạy bản này. Hãy xem và duyệt hồ sơ ở máy đó.",
		"Only %s has an uplink to the centre until all members run this program. Review and approve records there.",
		member)
}

func errLostWith(member string) *node.Error {
	return node.Errorf(node.Conflict,
		"Không có gì lên trung ương: đường lên duy nhất nằm ở %s, mà máy đó không trả lời hoặc đã mất dữ liệu. "+
			"Nếu đã mất hẳn, hãy xin thư mời mới và gõ mã (vungxa join). Không số liệu nào bị tính hai lần.",
		"Nothing goes to the centre: the only uplink was on %s, which doesn't answer or has lost its data. "+
			"If it is gone for good, join again by a new invitation (vungxa join). Nothing counts twice.", member)
}

// rejected returns an error if the centre no longer takes anything from the province.
func (u *Uplink) rejected(n Node) error {
	switch c := n.Connection(); {
	case c.Revoked:
		return errRevoked
	case c.Refused && !c.Connected && !u.anotherIsReady():
		return errRefused
	}
	return nil
}

// Outage explains why nothing reaches the centre, if that needs an administrator. Otherwise it returns nil.
func (u *Uplink) Outage() (*node.Text, error) {
	if u == nil {
		return nil, nil
	}
	advice, lost, err := u.unshared()
	if lost {
		return &advice.Message, nil
	}
	if n := u.current.Load(); n != nil && advice == nil {
		if rejection := u.rejected(n); rejection != nil {
			return new(node.Reason(rejection)), err
		}
	}
	return nil, err
}
