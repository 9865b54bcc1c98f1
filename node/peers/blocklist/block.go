package blocklist

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// Part returns the routes for blocking, and the loop that obeys blocks as they arrive.
func (l *List) Part() part.Part {
	return part.Part{Name: "blocklist", Loops: []loop.Loop{{
		Name: "blocks.follow", Watch: []string{Collection}, Every: time.Hour,
		Backoff: loop.Backoff{Max: 5 * time.Second}, Run: l.Follow,
	}}}
}

// Blocking says whether machines can be blocked from this one.
type Blocking struct {
	Obstacle *node.Text `json:"obstacle,omitempty" doc:"Why they can't, and what to do instead. Absent if they can."`
}

// BlockRequest says why a machine is blocked.
type BlockRequest struct {
	Reason   string `json:"reason" minLength:"1" maxLength:"300"`
	Password string `json:"password" maxLength:"1024" doc:"Of the administrator who is signed in."`
}

// BlockedMachine names the machine that was blocked.
type BlockedMachine struct {
	Machine string `json:"machine"`
}

type blockInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body BlockRequest
}

// Routes returns the routes for blocking.
func (l *List) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Office,
		route.New(route.Get("/office/blocking", schema.Manage, "blocking",
			"Whether a lost machine of the office can be blocked from this one."),
			func(context.Context, route.Caller, *struct{}) (Blocking, error) {
				if err := l.obstacle(); err != nil {
					reason := node.Reason(err)
					return Blocking{Obstacle: &reason}, nil
				}
				return Blocking{}, nil
			}),
		route.New(route.Post("/office/machines/{id}/block", schema.Manage, "block-machine",
			"Block a lost machine for good, in an office that has no province."),
			func(ctx context.Context, caller route.Caller, in *blockInput) (BlockedMachine, error) {
				if err := caller.Confirm(ctx, in.Body.Password); err != nil {
					return BlockedMachine{}, err
				}
				return l.Block(ctx, caller.Officer, in.ID, in.Body.Reason)
			}),
	)
}

// obstacle returns why this machine can't block others, or nil.
func (l *List) obstacle() error {
	if province := l.cfg.Province(); province != "" {
		return node.Errorf(node.Conflict, "Máy mất do tỉnh cắt. Hãy gọi ngay cho quản trị viên của %s và đọc tên máy.",
			"The province revokes lost machines. Call the administrator of %s at once, and say the machine's name.",
			province)
	}
	if l.cfg.Self.Keys.Office == nil {
		return node.Errorf(node.Conflict,
			"Chỉ máy chính, nơi giữ khóa của văn phòng, mới chặn được máy khác: hãy mở trang của máy đó. "+
				"Nếu chính nó bị mất thì văn phòng không tự chặn được: hãy bấm Thay máy ở dòng của máy chính.",
			"Only the main machine, which holds the office's key, can block another: open its page. "+
				"If it is the lost one, the office can't block it: press Replace in the main machine's row.")
	}
	return nil
}

// Block blocks another machine of the office for good.
func (l *List) Block(ctx context.Context, by auth.Officer, device, reason string) (done BlockedMachine, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.obstacle(); err != nil {
		return done, err
	}
	machine, err := l.blockable(device)
	if err != nil {
		return done, err
	}
	if reason = strings.TrimSpace(reason); reason == "" {
		return done, node.Errorf(node.Invalid, "Hãy ghi lý do, ví dụ: mất ở bến xe ngày 3/12.",
			"give a reason, such as: lost at the bus station on 3 December")
	}
	block, signed, err := l.sign(machine.Device)
	if err != nil {
		return done, err
	}
	event := audit.Act{By: by.Name, Kind: audit.Block, About: machine.Name, Why: reason, Device: block.Device.String()}
	if err := l.cfg.Audit(ctx, event); err != nil {
		return done, err
	}
	l.obey(block, signed) // before the save, which a connected machine would be sent
	return BlockedMachine{machine.Name}, errors.Join(l.store(), l.save(context.WithoutCancel(ctx), by.ID, signed))
}

// blockable returns the claims of a machine that can be blocked.
func (l *List) blockable(device string) (identity.Claims, error) {
	self := l.cfg.Self
	id, err := crdt.ParseDevice(device)
	machine, known := self.Directory.ByDevice(id)
	switch {
	case err != nil || !known:
		return machine, node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")
	case id == self.Claims.Device:
		return machine, node.Errorf(node.Conflict, "Máy này giữ khóa của văn phòng nên không chặn được.",
			"this machine holds the office's key, so it can't be blocked")
	case l.IsBlocked(id):
		return machine, node.Errorf(node.Conflict, "%s đã bị chặn rồi.", "%s is already blocked", machine.Name)
	}
	return machine, nil
}

// sign makes a block that the other machines will accept.
func (l *List) sign(device crdt.Device) (block identity.Block, signed []byte, err error) {
	self := l.cfg.Self
	block = identity.Block{Scope: self.Config.Scopes[0], Device: device, AtMS: l.cfg.Now().UnixMilli()}
	if block.Entries, err = EntriesOf(l.cfg.Unfiltered, block.Scope, device); err != nil {
		return block, nil, err
	}
	if signed, err = identity.IssueBlock(self.Keys.Office, block); err != nil {
		return block, nil, err
	}
	if _, err := self.Directory.VerifyBlock(signed); err != nil {
		return block, nil, node.Errorf(node.Conflict, "Máy đó không do văn phòng này nhận vào, nên không chặn được: %w",
			"this office didn't admit that machine, so it can't block it: %w", err)
	}
	return block, signed, nil
}
