package officejoin

import (
	"context"
	"net"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/sync/join"
)

// This file has both sides of joining by a code that the newcomer shows. The newcomer still makes the call, because
// only the inviter is known to be reachable through its firewall.

// NewMachine is a machine that an administrator adds.
type NewMachine struct {
	Code    string `json:"code" maxLength:"64" doc:"The 20 letters that it shows."`
	Machine string `json:"machine" maxLength:"64" doc:"What people will call it; never a person's name."`
}

// Add waits for the machine that shows a code, in place of any other invitation, and admits it without a question.
func (v *Inviter) Add(ctx context.Context, officer string, m NewMachine) (none Invitation, err error) {
	code, err := join.ParseCheckedCode(m.Code)
	if err != nil {
		return none, errMistypedCode
	}
	name := strings.TrimSpace(m.Machine)
	if err := founding.CheckMachineName(name); err != nil {
		return none, err
	}
	if state, ready, err := v.prepare(ctx); !ready {
		return state, err
	}
	if v.describeOffice(join.SharedFormat).BaseFormat() == join.ProtectedFormat {
		return none, errNotSharing
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.current != nil {
		v.current.close()
	}
	if err := v.cfg.Audit(ctx, audit.Act{Kind: audit.InviteMachine, By: officer}); err != nil {
		return none, err
	}
	started := &invitation{officer: officer, code: code, name: name, state: Invitation{Machine: name}}
	if err := v.start(started); err != nil {
		return none, err
	}
	v.current = started
	state, _ := started.snapshot()
	return state, nil
}

// Call is a connection to an inviter at which the newcomer's own code was typed.
type Call struct {
	attempt attempt
	conn    *join.Conn
}

// CallInviter looks once for an inviter that knows the newcomer's code: at an address that a person has typed or, if
// there is none, on the local network. It returns nil while there is no such inviter, and changes nothing.
func CallInviter(ctx context.Context, n *Newcomer, code join.Code, typed string) *Call {
	if typed == "" && net.ParseIP(n.cfg.Network).IsLoopback() {
		return nil
	}
	address, err := n.findInviter(ctx, typed, code)
	if err != nil {
		return nil
	}
	conn, err := join.Dial(ctx, address, code)
	if err != nil {
		n.cfg.Log.Debug("no machine at that address waits for this one", "error", err)
		return nil
	}
	return &Call{attempt{newcomer: n, address: address, code: code, machine: unnamed}, conn}
}

// unnamed is what a newcomer calls itself if the inviter names it.
const unnamed = "Máy mới"

// Join has the machine admitted, and writes its data directory. After an error, another call may finish that.
func (c *Call) Join(ctx context.Context) error {
	_, err := c.attempt.converse(ctx, c.conn)
	return explain(err)
}

// Close ends the connection.
func (c *Call) Close() error { return c.conn.Close() }

var (
	errMistypedCode = node.Errorf(node.Invalid,
		"Mã gõ sai. Mã gồm 20 chữ và số, không có 0, 1, I, L, O. Hãy so lại với màn hình của máy mới.",
		"the code is mistyped. It has 20 letters and digits, and no 0, 1, I, L or O; compare it with the new machine")
	errNotSharing = node.Errorf(node.Conflict,
		"Văn phòng chưa dùng chung một tờ khôi phục. Hãy chuyển sang cách đó trong Cài đặt › Khóa dữ liệu, "+
			"hoặc thêm máy bằng cách khác.",
		"this office doesn't share one recovery sheet yet; move to that under Settings › Data keys, "+
			"or add the machine in another way")
	errHungUp = node.Errorf(node.Unavailable, "Máy mới đã gọi tới rồi ngắt. Hãy xem thông báo trên máy đó.",
		"the new machine has called and hung up; see what its page says")
	errNoCall = node.Errorf(node.Unavailable,
		"Đã 10 phút mà máy mới chưa gọi tới. Hãy xem hai máy có cùng mạng không, rồi gõ lại mã.",
		"the new machine hasn't called in 10 minutes; see that both are on the same network, and type the code again")
)
