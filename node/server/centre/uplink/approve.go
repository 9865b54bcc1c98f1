package uplink

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/sync/hub"
)

// An administrator reviews and approves records at any member. That member asks the sender, so that all members show
// the same list, and no record is sent twice.

// Topic is that of a member's request to the sender. [Uplink.Answer] handles it.
const Topic = "uplink"

// approval asks the sender to send records, or for the list if Order is nil.
type approval struct {
	By    string     `json:"by,omitempty"`
	Order *SendOrder `json:"order,omitempty"`
}

// approvalResult is the sender's answer. Code and Refusal carry an error in both languages.
type approvalResult struct {
	List    centre.List `json:"list"`
	Sent    int         `json:"sent"`
	Code    node.Code   `json:"code,omitempty"`
	Refusal node.Text   `json:"refusal"`
}

var errNotJoined = node.Errorf(node.Conflict,
	"Tỉnh chưa tham gia trung ương. Hãy gõ mã trên thư mời trước (vungxa join).",
	"the province hasn't joined the centre; type the code of its letter first (vungxa join)")

// ForCentre lists what is sent automatically, and the records that wait for an administrator's approval.
func (u *Uplink) ForCentre() (centre.List, error) {
	result, err := u.askSender(context.Background(), approval{})
	return result.List, err
}

// SendToCentre sends the records that an administrator has approved, and audits that.
func (u *Uplink) SendToCentre(ctx context.Context, by string, r SendOrder) (SentUp, error) {
	result, err := u.askSender(ctx, approval{By: by, Order: &r})
	return SentUp{Sent: result.Sent}, err
}

func (u *Uplink) askSender(ctx context.Context, request approval) (result approvalResult, err error) {
	if u == nil {
		return result, ErrNoProvince
	}
	shared, _, err := u.shared()
	if err != nil {
		return result, err
	}
	sender := u.sender()
	if sender == nil || shared == nil { // Without the credentials, the other member may run an earlier release.
		return u.approve(ctx, request)
	}
	message, err := json.Marshal(request)
	if err != nil {
		return result, err
	}
	if message, err = u.cfg.Members.Call(ctx, *sender, Topic, message); err != nil {
		return result, &node.Error{Code: node.Unavailable, Err: err, Message: node.Textf(
			"Máy chủ %s, nơi gửi lên trung ương, không trả lời. Máy khác sẽ thay nó; hãy xem lại danh sách sau một phút.",
			"%s, which sends to the centre, doesn't answer. Another member takes over; look at the list again in a minute",
			sender.Name)}
	}
	if err := json.Unmarshal(message, &result); err != nil || result.Code == "" {
		return result, err
	}
	return result, &node.Error{Code: result.Code, Message: result.Refusal}
}

// Answer carries out another member's request. It shortens a list that is too long for one message.
func (u *Uplink) Answer(ctx context.Context, message []byte) ([]byte, error) {
	if u == nil {
		return nil, ErrNoProvince
	}
	var request approval
	if err := json.Unmarshal(message, &request); err != nil {
		return nil, err
	}
	result, err := u.approve(ctx, request)
	if err != nil {
		result.Code, result.Refusal = node.CodeOf(err), node.Reason(err)
	}
	for list := &result.List; ; {
		answer, err := json.Marshal(result)
		if len(answer) <= hub.MaxCommand || len(list.Waiting) == 0 {
			return answer, err
		}
		half := len(list.Waiting) / 2
		list.Waiting, list.More = list.Waiting[:half], list.More+len(list.Waiting)-half
	}
}

// approve carries out a request with this member's node.
func (u *Uplink) approve(ctx context.Context, request approval) (result approvalResult, err error) {
	n, err := u.acquireJoined()
	if errors.Is(err, errNotJoined) && request.Order == nil {
		return approvalResult{List: centre.Announce(u.cfg.Pack())}, nil
	}
	if err != nil {
		return result, err
	}
	defer n.release()
	if request.Order == nil {
		result.List, err = n.post.List()
		result.List.Connected = n.Connection().Connected
		return result, err
	}
	if err := u.cfg.Members.CheckServing(); err != nil { // A record may have become secret meanwhile.
		return result, err
	}
	if result.Sent, err = n.post.Send(ctx, request.Order.Marks); err != nil || result.Sent == 0 {
		return result, err
	}
	about := fmt.Sprintf("%s: %d", places.Country.Name, result.Sent)
	return result, u.cfg.AuditLog.Note(ctx, audit.Act{Kind: audit.Export, By: request.By, About: about})
}

// acquireJoined is like acquire, but fails unless the centre takes what is saved in the node.
func (u *Uplink) acquireJoined() (*openNode, error) {
	if advice, _, err := u.unshared(); err != nil || advice != nil {
		return nil, cmp.Or[error](err, advice)
	}
	n, err := u.acquire()
	if n == nil {
		return nil, cmp.Or[error](err, errNotJoined)
	}
	joined, err := hasJoined(n)
	if err == nil && !joined {
		err = errNotJoined
	}
	if err = cmp.Or(err, u.rejected(n)); err != nil {
		n.release()
		return nil, err
	}
	return n, nil
}
