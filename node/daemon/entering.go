package daemon

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/sync/identity"
)

// offer is a province that has answered, and that somebody still has to agree to: whoever
// wrote the letter chose which province it leads to.
type offer struct {
	Province string `json:"province"`
	Answer   []byte `json:"answer"`
}

// asksWhether is what the office has to decide.
func asksWhether(name string) node.Text {
	return node.Text{
		VI: fmt.Sprintf("Vào %s? Hồ sơ của văn phòng này sẽ được gửi tới đó.", name),
		EN: fmt.Sprintf("Join %s? This office's records will go to it.", name),
	}
}

// offered reads which province has answered. One that isn't the commune's own in the
// national list is refused.
func (d *Daemon) offered(a *province.Answer) (name string, err error) {
	if name, err = a.Signed(identity.Public(d.self.Keys.Office)); err != nil {
		return "", err
	}
	own, listed := places.Member(d.self.Config.Commune.Code)
	if listed && schema.Fold(own.Province.Name) != schema.Fold(name) {
		return "", node.Errorf(node.Forbidden,
			"Mã này dẫn tới %s, còn %s thuộc %s. Văn phòng không vào, và không có gì được gửi đi. Hãy gọi điện hỏi tỉnh mình về thư mời này.",
			"this code leads to %s, but %s belongs to %s; the office hasn't joined, and nothing was sent. Telephone your province about this invitation",
			name, own.Name, own.Province.Name)
	}
	return name, nil
}

// mayEnter says whether somebody has agreed to a province, or the office is in it already.
func (d *Daemon) mayEnter(a *asked, root []byte) bool {
	return a.Agreed || slices.ContainsFunc(d.self.Directory.Above(identity.AuthorityProvince), func(above identity.Authority) bool {
		return string(above.Key) == string(root)
	})
}

// EnterProvince implements api.Joining.
func (d *Daemon) EnterProvince(name string) (out api.JoiningState, err error) {
	d.joins.mu.Lock()
	defer d.joins.mu.Unlock()
	a, err := d.askedFor()
	if err == nil && (a == nil || a.Offer == nil || a.Offer.Province != name) {
		err = node.Errorf(node.Conflict, "Không có câu trả lời nào của %s đang chờ ở đây. Hãy tải lại trang.", "no answer of %s waits here; load the page again", name)
	}
	if err != nil {
		return out, err
	}
	_, c, err := splitCode(a.Code)
	if err != nil {
		return out, err
	}
	answer, err := province.Take(c, a.Offer.Answer)
	if err == nil {
		err = d.enter(answer)
	}
	if err := errors.Join(err, d.keepAsked(nil)); err != nil {
		return out, err
	}
	return d.Joining()
}

// JoinOrder is what the command line wants: to join by a code, or a stick, or both; or to
// enter the province that has answered.
type JoinOrder struct {
	Code  string `json:"code"`
	Stick string `json:"stick"`
	Yes   bool   `json:"yes,omitempty"`  // enter whichever province the code leads to
	Into  string `json:"into,omitempty"` // the name that somebody has read, and agreed to
}

// JoinBy does what an order says. With a stick the code is only kept, and no line is tried.
// Without a code or a stick it says how far the office has come.
func (d *Daemon) JoinBy(ctx context.Context, o JoinOrder) (out api.JoiningState, err error) {
	switch {
	case d.hasEnvoy():
		return upwards{d}.order(ctx, o)
	case o.Into != "":
		return d.EnterProvince(o.Into)
	case o.Stick == "" && o.Code == "":
		return d.Joining()
	case o.Stick == "":
		return d.joinBy(ctx, o.Code, o.Yes)
	case o.Code != "":
		err = d.keepCode(o.Code, o.Yes)
	}
	if err != nil {
		return out, err
	}
	out, err = d.JoinByStick(ctx, o.Stick)
	if err == nil && o.Yes && out.Offer != "" {
		return d.EnterProvince(out.Offer)
	}
	return out, err
}

func (d *Daemon) joinJob(ctx context.Context, o JoinOrder, _ func(any) error) (api.JoiningState, error) {
	return d.JoinBy(ctx, o)
}

// JoinByStick implements api.Joining: the answer where the stick has it, else the request.
func (d *Daemon) JoinByStick(_ context.Context, path string) (out api.JoiningState, err error) {
	d.joins.mu.Lock()
	defer d.joins.mu.Unlock()
	a, err := d.askedFor()
	if err == nil && a == nil {
		err = node.Errorf(node.Conflict, "Hãy gõ mã trên thư mời trước.", "type the code of the invitation first")
	}
	if err != nil {
		return out, err
	}
	_, c, err := splitCode(a.Code)
	if err != nil {
		return out, err
	}
	answer, err := d.takeAnswer(path, c.ID)
	if err != nil {
		return out, stickTrouble(err)
	}
	if answer != nil {
		a.OnStick = true
		if err := d.answered(c, a, answer); err != nil {
			return out, err
		}
		return d.Joining()
	}
	request, err := d.request(c)
	if err != nil {
		return out, err
	}
	if err := d.putRequest(path, c.ID, request); err != nil {
		return out, err
	}
	a.Why, a.OnStick, a.Refused, a.Offer = waitsForStick, true, false, nil
	if err := d.keepAsked(a); err != nil {
		return out, err
	}
	out, err = d.Joining()
	out.OnStick = path
	return out, err
}
