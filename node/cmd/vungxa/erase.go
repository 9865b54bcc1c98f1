package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/privacy"
)

type eraseCmd struct {
	Dir     string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Confirm string `placeholder:"MARK" help:"Erase what the preview with this mark has shown. Without it nothing is erased." vi:"Xóa đúng những gì bản xem trước có mã này đã nêu. Không có thì không xóa gì."`
	Reason  string `help:"Why, for the audit log. No personal data." vi:"Lý do, để ghi nhật ký quản trị. Không ghi dữ liệu cá nhân."`
	unlock
	Numbers []string `arg:"" optional:"" help:"Records' numbers, or a person's identity number. Without any, requests and orders are listed." vi:"Số của các hồ sơ, hoặc số định danh của một người. Bỏ trống để xem các đề nghị và các lệnh."`
}

// Run shows what would be erased, erases it, or lists the orders.
func (e eraseCmd) Run(ctx context.Context, c *console) error {
	if e.Confirm != "" && (e.Reason == "" || len(e.Numbers) == 0) {
		return node.Errorf(node.Invalid, "--confirm cần --reason và các số như khi xem trước.",
			"--confirm needs --reason, and the same numbers as the preview")
	}
	answer, err := e.ask(ctx, c)
	switch {
	case err != nil:
		return err
	case answer.Overview != nil:
		c.erasureOverview(*answer.Overview)
	case answer.Ordered != nil:
		c.say("Đã xóa dữ liệu cá nhân của %d hồ sơ (lệnh %s). Chạy vungxa erase không kèm số để xem máy nào chưa xóa.",
			"Records whose personal data were erased: %d (order %s). Run vungxa erase without numbers to see which "+
				"machines haven't obeyed yet.", answer.Ordered.Records, strings.Join(answer.Ordered.Orders, ", "))
	default:
		c.erasurePlan(answer)
	}
	return nil
}

// ask sends the command, with the credentials that the node asks for.
func (e eraseCmd) ask(ctx context.Context, c *console) (privacy.Answer, error) {
	command := privacy.Command{Find: e.Numbers, Mark: e.Confirm, Reason: e.Reason}
	at := atNode{ctx: ctx, console: c, dir: e.Dir, unlock: e.unlock, open: daemon.OpenStored}
	for {
		answer, err := ask(at, privacy.Job, command, func(d *daemon.Daemon) (privacy.Answer, error) {
			return d.EraseAtRest(ctx, command)
		}, nil)
		switch {
		case err != nil || answer.Needs == "":
			return answer, err
		case answer.Needs == cmdguard.NeedsSecondFactor:
			command.SecondFactor, err = c.askSecondFactor()
		default:
			command.Password, err = c.askCredential("Mật khẩu của người quản trị: ", "An administrator's password: ")
		}
		if err != nil {
			return answer, node.Errorf(node.Forbidden, "Chưa xóa gì: lệnh xóa cần mật khẩu của người quản trị.",
				"nothing was erased: an order needs an administrator's password")
		}
	}
}

func (c *console) recordLine(r privacy.RecordSummary) string {
	parts := []string{strings.TrimSpace(c.text(r.Register) + " " + r.Number)}
	if r.AtMS != 0 {
		parts = append(parts, c.when(r.AtMS))
	}
	if status := c.text(r.Status); status != "" {
		parts = append(parts, status)
	}
	return fmt.Sprintf("%s (%s)", strings.Join(parts, ", "), r.Ref)
}

func (c *console) erasurePlan(answer privacy.Answer) {
	for _, r := range answer.Unsure {
		c.say("Chưa chắc là của người này nên không xóa, trừ khi nêu thêm mã trong ngoặc: %s",
			"Not certainly meant, so left out unless you add the reference in brackets: %s", c.recordLine(r.RecordSummary))
	}
	if answer.Plan == nil {
		return
	}
	for _, r := range answer.Plan.Refused {
		c.say("Giữ nguyên: %s. %s", "Stays: %s. %s", c.recordLine(r.RecordSummary), c.text(r.Reason))
	}
	for _, r := range answer.Plan.Records {
		var fields []string
		for _, label := range r.Fields {
			fields = append(fields, c.text(label))
		}
		c.say("Sẽ xóa: %s\n  %s; %d tệp", "Would be erased: %s\n  %s; files: %d",
			c.recordLine(r.RecordSummary), strings.Join(fields, ", "), r.Files)
		if r.Open {
			c.say("  Hồ sơ này chưa xong.", "  This record is still open.")
		}
	}
	if len(answer.Plan.Records) > 0 {
		c.say("Chưa xóa gì. Để xóa vĩnh viễn, chạy lại kèm: --confirm %s --reason LÝ_DO",
			"Nothing was erased. To erase this for good, repeat the command with: --confirm %s --reason REASON",
			answer.Plan.Mark)
	}
}

func (c *console) erasureOverview(o privacy.ErasureOverview) {
	for _, request := range o.Requests {
		for _, r := range request.Records {
			c.say("%s đề nghị xóa: %s", "%s asks to erase: %s", c.who(request.By), c.recordLine(r))
		}
	}
	for _, r := range o.Expired {
		c.say("Quá thời hạn lưu: %s", "Past its retention term: %s", c.recordLine(r))
	}
	if len(o.Orders) == 0 {
		c.say("Chưa có lệnh xóa nào.", "No erasure has been ordered.")
	}
	for _, order := range o.Orders {
		c.say("Lệnh %s, %s, %s, %d hồ sơ: %s", "Order %s, %s, %s, records: %d: %s",
			order.Number, c.when(order.AtMS), c.who(order.By), order.Records, order.Reason)
		for _, r := range order.Missed {
			c.say("  Liên quan đến hồ sơ đã xóa, và chưa được xóa: %s", "  Related to an erased record, and not erased: %s",
				c.recordLine(r))
		}
		for _, m := range order.Waiting {
			c.say("  Chưa xác nhận: %s", "  Not confirmed by: %s", strings.TrimSpace(m.Name+" "+m.Program))
		}
	}
}
