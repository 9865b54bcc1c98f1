package main

import (
	"context"
	"encoding/json"
	"io"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/privacy/rescue"
)

type rescueCmd struct {
	Dir        string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Restricted bool   `help:"Include restricted records, such as denunciations." vi:"Lấy cả các hồ sơ hạn chế người xem, như đơn tố cáo."`
	All        bool   `help:"Take all records, to leave Vùng Xa or to move them into a newly founded office that has no province." vi:"Lấy mọi hồ sơ, để thôi dùng Vùng Xa hoặc chuyển sang văn phòng mới lập khi không có tỉnh."`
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
	return r.report(c, result)
}

// report says what the archive holds and what it lacks.
func (r rescueCmd) report(c *console, result rescue.Result) error {
	c.say("Đã ghi %d hồ sơ và %d tệp đính kèm vào %s. Tệp không được mã hóa.",
		"Records (%d) and attachments (%d) were written to %s. The file isn't encrypted.",
		result.Records, result.Attachments, r.File)
	if !result.Server {
		c.say("Hãy xem từng bảng, rồi Nhập từ Excel ở một máy khác của văn phòng.",
			"Look through each workbook, then import it on another machine of the office.")
	}
	c.say("Các bảng không có lịch sử sửa và những gì chương trình tự ghi, như các bước, cán bộ và báo cáo.",
		"The workbooks lack the history and what the program keeps itself, such as steps, officers and reports.")
	if result.Refunded > 0 {
		c.warn("%d hồ sơ có khoản hoàn tiền hoặc thu thêm, mà Nhập từ Excel không mang sang. Tiền thu sẽ sai cho tới "+
			"khi ghi lại các khoản còn thiếu theo %s trong thư mục của từng sổ.",
			"Records (%d) have refunds or further payments, which an import doesn't carry over. The cash is wrong "+
				"until you book the missing ones again from %s in each register's folder.",
			result.Refunded, rescue.RefundsFile)
	}
	if result.Locked > 0 {
		c.warn("Thiếu nội dung của %d hồ sơ hoặc tệp hạn chế mà máy này không giải mã được; "+
			"hãy lấy ở máy được đánh dấu.",
			"This machine can't decrypt some restricted records or files (%d), so their content is missing; "+
				"take them from a marked machine.", result.Locked)
	}
	if result.Missing > 0 {
		c.warn("Thiếu %d tệp đính kèm không có trên máy này; xem %s trong thư mục của từng sổ. "+
			"Máy khác hoặc bản sao lưu có thể còn các tệp đó.",
			"Attachments (%d) aren't on this machine and are missing; see %s in each register's folder. "+
				"Another machine or a backup may have them.", result.Missing, rescue.OmittedFile)
	}
	if result.Lost > 0 {
		c.warn("Thiếu %d tệp đính kèm mà người quản trị đã chấp nhận là mất; xem %s trong thư mục của từng sổ.",
			"Attachments (%d) whose loss an administrator has accepted are left out; see %s in each register's folder.",
			result.Lost, rescue.OmittedFile)
	}
	if result.Restricted > 0 {
		c.warn("Đã bỏ qua %d hồ sơ hạn chế người xem; thêm --restricted nếu cần lấy cả.",
			"%d restricted records were left out; add --restricted to include them.", result.Restricted)
	}
	if result.Damaged > 0 {
		c.warn("Thiếu %d hồ sơ hoặc tệp không đọc được; hãy chạy vungxa verify.",
			"%d records or files can't be read and are missing; run vungxa verify.", result.Damaged)
	}
	// Unsent work needn't include other machines' files.
	if result.Damaged > 0 || result.Locked > 0 || r.All && result.Missing > 0 {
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
