package main

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/server/province"
)

type revokeCmd struct {
	Machine string `arg:"" help:"The lost machine: its name, its name and office as \"NAME, OFFICE\", or its number." vi:"Máy bị mất: tên máy, tên máy và văn phòng dạng \"MÁY, VĂN PHÒNG\", hoặc mã máy."`
	Reason  string `required:"" help:"The reason, which is recorded in the audit log." vi:"Lý do; được ghi vào nhật ký quản trị."`
	Dir     string `required:"" type:"path" help:"The directory of the province's server, which has to run." vi:"Thư mục của máy chủ tỉnh; nút phải đang chạy."`
	JSON    bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// Run has the running node cut a machine off: it signs that, and tells the others.
func (r revokeCmd) Run(ctx context.Context, c *console) error {
	running, err := daemon.Running(r.Dir)
	if err != nil {
		return err
	}
	if running == nil {
		return node.Errorf(node.Unavailable, "Nút trong %[1]s không chạy nên không báo được cho ai. Hãy khởi động nó trước: vungxa run --dir %[1]s.",
			"the node in %[1]s is not running, so it can tell nobody; start it first: vungxa run --dir %[1]s",
			osfile.Quote(r.Dir))
	}
	var done province.Revoked
	c.level = level.Of(serverIn(r.Dir))
	door, err := c.door(ctx, running, "revoke")
	if err != nil {
		return err
	}
	if err := door.Do(ctx, "revoke", province.RevokeOrder{Machine: r.Machine, Reason: r.Reason}, nil, &done); err != nil {
		return err
	}
	if r.JSON {
		return json.NewEncoder(c.out).Encode(done)
	}
	if c.level == level.Centre && done.OfficeKey {
		c.say("Đã cắt mọi đường lên của %s, cùng khóa chung của chúng. Hãy gửi tỉnh thư mời mới: vungxa centre invite.",
			"Revoked all uplinks of %s, and the key that they share. Send it a new invitation: vungxa centre invite.",
			done.Office)
		return nil
	}
	c.say(
		"Đã cắt %s, %s. Máy chủ này từ chối nó từ bây giờ; các máy khác của {văn phòng} nghe tin ở lần đồng bộ hoặc "+
			"USB tới.",
		"Revoked %s, %s. This server refuses it from now on; the {office}'s other machines hear of it by the next "+
			"connection or USB drive.", done.Machine, done.Office)
	if done.OfficeKey {
		c.warn(
			"Máy đó giữ khóa của {văn phòng}, nên khóa ấy cũng không chứng nhận thêm máy nào nữa. Nếu chưa có máy "+
				"thay thế, hãy gửi {văn phòng} một thư mời mới (vungxa {province} invite) để lập máy chính mới.",
			"That machine held the {office}'s key, which certifies no further machines either. Unless it has been "+
				"replaced already, send the {office} a new invitation (vungxa {province} invite), to found a new "+
				"main machine.")
	}
	return nil
}
