package main

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
)

type auditCmd struct {
	Dir    string `required:"" type:"path" help:"The directory of the node; it may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	JSON   bool   `help:"Print one JSON object a line: each event, then what was found." vi:"In mỗi dòng một đối tượng JSON: từng việc, rồi kết quả kiểm."`
	Access bool   `help:"List this machine's access log instead: sign-ins, records opened, searches, exports and refusals." vi:"In nhật ký truy cập của máy này: đăng nhập, mở hồ sơ, tìm, xuất dữ liệu và các lần bị từ chối."`
	Days   int    `help:"With --access, list only the last so many days. The whole log is checked all the same." vi:"Dùng với --access: chỉ in chừng này ngày gần nhất. Cả nhật ký vẫn được kiểm."`
	unlock
}

// Run lists what administrators have done, and verifies that nobody has changed it.
func (a auditCmd) Run(ctx context.Context, c *console) error {
	if a.Access {
		return a.runAccess(ctx, c)
	}
	tell := func(n auditlog.Event) error {
		if a.JSON {
			return json.NewEncoder(c.out).Encode(n)
		}
		words := []string{time.UnixMilli(n.AtMS).In(deadline.Vietnam).Format("2006-01-02 15:04"), c.text(n.Words)}
		for _, more := range []string{n.About, n.Why, c.who(n.By), n.Where} {
			if more != "" {
				words = append(words, more)
			}
		}
		if n.Changed {
			words = append(words, "!")
		}
		c.say("%s", "%s", strings.Join(words, " · "))
		return nil
	}
	at := atNode{ctx: ctx, console: c, dir: a.Dir, unlock: a.unlock, open: daemon.OpenStored}
	done, err := ask(at, "audit", struct{}{}, func(d *daemon.Daemon) (auditlog.Result, error) { return d.Audit(ctx, tell) }, func(line json.RawMessage) error {
		var n auditlog.Event
		if err := json.Unmarshal(line, &n); err != nil {
			return err
		}
		return tell(n)
	})
	if err != nil {
		return err
	}
	if a.JSON {
		err = json.NewEncoder(c.out).Encode(done)
	}
	if err == nil && done.Changed+len(done.Broken) > 0 {
		err = errDamage
	}
	if a.JSON {
		return err
	}
	for _, f := range done.Broken {
		c.warn("%s: %s", "%s: %s", heading(c, f), c.text(f.What))
	}
	if err != nil {
		c.warn("Nhật ký đã bị sửa: %d việc bị đổi hoặc xóa, %d chỗ không khớp chuỗi niêm phong. Hãy báo tỉnh, và giữ nguyên máy này.",
			"The log was tampered with: events changed or deleted: %d; places that don't fit the sealed chain: %d. Tell the province, and leave this machine as it is.", done.Changed, len(done.Broken))
		return err
	}
	c.say("%d việc, đúng như khi được ghi.", "%d events, as they were written.", done.Acts)
	return nil
}

// who names the author of an event. Logs know someone at an unprotected machine's command line only by her account.
func (c *console) who(by string) string {
	if account, ok := strings.CutPrefix(by, "console:"); ok {
		return c.text(node.Text{VI: "dòng lệnh", EN: "command line"}) + " (" + account + ")"
	}
	return by
}
