package main

import (
	"context"
	"encoding/json"
	"io"

	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/exports"
	"github.com/vungxa/vungxa/node/internal/personal/rescue"
)

type rescueCmd struct {
	Dir        string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Restricted bool   `help:"Include restricted records, such as denunciations." vi:"Lấy cả các hồ sơ hạn chế người xem, như đơn tố cáo."`
	All        bool   `help:"Take all records, to move them into a newly founded office that has no province." vi:"Lấy mọi hồ sơ, để chuyển sang văn phòng mới lập khi không có tỉnh."`
	unlock
	File string `arg:"" type:"path" help:"A new ZIP file. It is not encrypted." vi:"Một tệp ZIP mới. Tệp không được mã hóa."`
}

// Run writes the work that no other machine has into a new archive.
func (r rescueCmd) Run(ctx context.Context, c *console) error {
	var result rescue.Result
	err := newFile(r.File, func(file io.Writer) (err error) {
		result, err = r.write(ctx, c, file)
		return err
	})
	if err != nil {
		return err
	}
	c.say("Đã ghi %d hồ sơ và %d tệp đính kèm vào %s. Tệp không được mã hóa. Hãy xem từng bảng, rồi Nhập từ Excel ở "+
		"một máy khác của văn phòng.",
		"Records (%d) and attachments (%d) were written to %s. The file isn't encrypted. Look through each "+
			"workbook, then import it on another machine of the office.", result.Records, result.Attachments, r.File)
	if result.Restricted > 0 {
		c.warn("Đã bỏ qua %d hồ sơ hạn chế người xem; thêm --restricted nếu cần lấy cả.",
			"%d restricted records were left out; add --restricted to include them.", result.Restricted)
	}
	if result.Damaged > 0 {
		c.warn("Thiếu %d hồ sơ hoặc tệp không đọc được; hãy chạy vungxa verify.",
			"%d records or files can't be read and are missing; run vungxa verify.", result.Damaged)
		return errDamage
	}
	return nil
}

func (r rescueCmd) write(ctx context.Context, c *console, file io.Writer) (rescue.Result, error) {
	request := rescue.Request{English: c.english, Restricted: r.Restricted, All: r.All}
	take := func(p exports.Piece) error {
		_, err := file.Write(p.Data)
		return err
	}
	at := atNode{ctx: ctx, console: c, dir: r.Dir, unlock: r.unlock, open: daemon.OpenStored}
	return ask(at, "rescue", request, func(d *daemon.Daemon) (rescue.Result, error) {
		return d.Rescue(ctx, request, func(line any) error { return take(line.(exports.Piece)) })
	}, func(line json.RawMessage) error {
		var p exports.Piece
		if err := json.Unmarshal(line, &p); err != nil {
			return err
		}
		return take(p)
	})
}
