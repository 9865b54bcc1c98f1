package province

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/peers/joining/admission"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
)

// A server that has gone back in time takes used letters for unused ones, and even a journal may end early. So while
// its notice is open, only a person admits an office. Each member has its own notice, and tells the others of it.

// holdItem names the shared item that isn't empty while a member's notice is open. It has the kind of the admission
// key, which every member that can admit knows, and which backups leave out.
func holdItem(member crdt.Device) string { return "hold/" + member.String() }

// Held returns why the server admits nobody by itself, or nil.
func (d *Desk) Held() (*node.Text, error) {
	if d.cfg.Rollback.State() != nil {
		return new(d.level().Textf(
			"Máy chủ đã lùi về trạng thái cũ, nên thư mời đã dùng có thể lại dùng được. Nó không tự tiếp nhận {xã} "+
				"nào cho tới khi quản trị viên đóng thông báo ở trang đầu. Hãy gọi hỏi {xã} trước khi chứng nhận.",
			"The server has gone back in time, so a used letter may work again. It admits nobody by itself until an "+
				"administrator closes the notice on its first page. Call the {commune} before you certify it.")), nil
	}
	for _, member := range d.cfg.Cluster.Others() {
		item, err := d.cfg.Unfiltered.Local(admission.ItemKind, holdItem(member.Device))
		if err != nil {
			return nil, err
		}
		if len(item) > 0 {
			return new(d.level().Textf(
				"%s đã lùi về trạng thái cũ, nên thư mời đã dùng có thể lại dùng được. Không máy chủ nào tự tiếp nhận "+
					"cho tới khi quản trị viên đóng thông báo ở trang đầu của máy đó. "+
					"Hãy gọi hỏi {xã} trước khi chứng nhận.",
				"%s has gone back in time, so a used letter may work again. No member admits by itself until an "+
					"administrator closes the notice on that one's first page. "+
					"Call the {commune} before you certify it.",
				member.Name)), nil
		}
	}
	return nil, nil
}

func (d *Desk) level() level.Level { return level.Of(d.Province.Code) }

// holds implements [invitations.Desk.Holds]. The passphrase admits all who wait at once, so it passes over a commune
// whose forgotten office has yet to be taken back or refused.
func (d *Desk) holds(commune string, byPerson bool) (bool, error) {
	forgotten, err := d.forgotten()
	if err != nil || forgotten[commune] || byPerson {
		return forgotten[commune], err
	}
	why, err := d.Held()
	return why != nil, err
}

func (d *Desk) forgotten() (map[string]bool, error) {
	if d.cfg.Forgotten == nil {
		return nil, nil
	}
	return d.cfg.Forgotten()
}

// explainWaiting says for each office that still waits, if a rollback is the reason, what has to happen first.
func (d *Desk) explainWaiting() (reasons []node.Text, err error) {
	all, err := d.List()
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		if s.State != invitations.Waits {
			continue
		}
		contested, err := d.holds(s.Code, true)
		if err != nil {
			return nil, err
		}
		why, err := d.Held()
		if err != nil {
			return nil, err
		}
		if contested {
			why = new(d.level().Textf(
				"Một máy chính khác của {xã} này đang chờ được nhận lại. "+
					"Hãy chọn trong “Việc cần xác nhận sau khôi phục”.",
				"Another main machine of this {commune} waits to be taken back. "+
					"Choose in “To confirm after the restore”."))
		}
		if why != nil {
			reasons = append(reasons, node.Textf("%s (%s): %s", "%s (%s): %s", s.Name, s.Newest.Used.Machine, *why))
		}
	}
	return reasons, nil
}

// rollbackChecks says what closing the notice will let happen.
func (d *Desk) rollbackChecks(context.Context) (checks []rollback.Check, err error) {
	all, err := d.List()
	var waiting []string
	for _, s := range all {
		if s.State == invitations.Waits {
			waiting = append(waiting, fmt.Sprintf("%s (%s)", s.Name, s.Newest.Used.Machine))
		}
	}
	isOpen := func(s invitations.Standing) bool {
		return s.State == invitations.Invited || s.State == invitations.Anew
	}
	if slices.ContainsFunc(all, isOpen) {
		checks = append(checks, rollback.Check{Page: "/communes", Text: d.level().Textf(
			"Thư mời đã dùng từ lúc đó có thể lại dùng được, nên máy chủ không tự tiếp nhận {xã} nào cho tới khi bạn "+
				"đóng thông báo này. {Xã} đã tham gia mà vẫn ghi là được mời thì hãy chờ {xã} đó liên lạc lại.",
			"Letters that were used since then may work again, so the server admits nobody by itself until you close "+
				"this notice. If a {commune} had joined and shows as invited, wait until it has been in touch.")})
	}
	if len(waiting) > 0 {
		checks = append(checks, rollback.Check{Page: "/communes", Text: d.level().Textf(
			"Đang chờ tiếp nhận: %s. Hãy gọi hỏi có đúng máy của họ không, vì sau khi bạn đóng thông báo, máy chủ có "+
				"thể tự tiếp nhận. Nếu không đúng, hãy mời lại {xã} đó để hủy thư cũ.",
			"Waiting to be admitted: %s. Call and ask whether the machine is theirs, since the server may admit it "+
				"once you close this notice. If it isn't, invite that {commune} again, which cancels its letter.",
			strings.Join(waiting, ", "))})
	}
	return checks, err
}

func (d *Desk) holdLoop() loop.Loop {
	return loop.Loop{
		Name: "admission.hold", Changed: []func() <-chan struct{}{d.cfg.Rollback.Changed},
		Backoff: loop.Backoff{Max: 5 * time.Second}, Run: d.shareHold,
	}
}

// shareHold tells the other members whether this one's notice is open.
func (d *Desk) shareHold(ctx context.Context) error {
	if !d.cfg.Cluster.Clustered() {
		return nil
	}
	name, item := holdItem(d.cfg.Self.Claims.Device), []byte{}
	if d.cfg.Rollback.State() != nil {
		item = []byte("true")
	}
	if shared, err := d.cfg.Unfiltered.Local(admission.ItemKind, name); err != nil || slices.Equal(shared, item) {
		return err
	}
	if err := d.cfg.Cluster.CheckKnown(admission.ItemKind); err != nil {
		return err
	}
	return d.cfg.Cluster.Share(ctx, admission.ItemKind, name, item)
}
