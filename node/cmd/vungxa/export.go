package main

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"os"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/records/engine"
)

type exportCmd struct {
	Dir        string   `default:"./var/box" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Collection string   `required:"" help:"The register, such as petitions." vi:"Sổ, ví dụ petitions."`
	Search     string   `placeholder:"WORDS" help:"Only records with these words." vi:"Chỉ các hồ sơ có những chữ này."`
	Where      []string `sep:"none" placeholder:"FIELD=VALUE" help:"Only records with this value; also with >= and <=. May be repeated." vi:"Chỉ các hồ sơ có giá trị này; dùng được cả >= và <=. Có thể lặp lại."`
	Open       bool     `help:"Only what isn't finished." vi:"Chỉ việc chưa xong."`
	Overdue    bool     `help:"Only what is overdue." vi:"Chỉ việc quá hạn."`
	Restricted bool     `help:"Include restricted records, such as denunciations." vi:"Xuất cả các hồ sơ hạn chế người xem, như đơn tố cáo."`
	Sort       string   `placeholder:"FIELD" help:"The field to sort by; by default as on the page." vi:"Trường để sắp xếp; không có thì như trên trang."`
	Desc       bool     `help:"With --sort: the largest first." vi:"Cùng với --sort: lớn trước."`
	Columns    []string `placeholder:"FIELD" help:"The fields in their order; or list (as on the page), or printed (as the register prints). By default all." vi:"Các trường theo thứ tự; hoặc list (như trên trang), printed (như sổ in). Không có thì tất cả."`
	unlock
	File string `arg:"" type:"path" help:"A new file, ending in .xlsx or .csv. It is not encrypted." vi:"Một tệp mới, đuôi .xlsx hoặc .csv. Tệp không được mã hóa."`
}

// Run writes a list into a new file.
func (r exportCmd) Run(ctx context.Context, c *console) error {
	var written exports.Written
	err := newTable(r.File, func(file io.Writer, format sheet.Format) (err error) {
		written, err = r.write(ctx, c, file, format)
		return err
	})
	if err != nil {
		return err
	}
	c.say("Đã ghi %d dòng vào %s. Tệp không được mã hóa: hãy giữ như hồ sơ giấy.", "%d rows were written to %s. The file isn't encrypted: keep it as you keep the files on paper.", written.Rows, r.File)
	if written.Secret > 0 {
		c.warn("Đã bỏ qua %d hồ sơ hạn chế người xem; thêm --restricted nếu cần xuất cả.", "%d restricted records were left out; add --restricted to include them.", written.Secret)
	}
	if written.Damaged > 0 {
		c.warn("Thiếu %d hồ sơ không đọc được; hãy chạy vungxa verify.",
			"Records that can't be read and are missing: %d. Run vungxa verify.", written.Damaged)
		return errDamage
	}
	return nil
}

func (r exportCmd) write(ctx context.Context, c *console, file io.Writer, format sheet.Format) (exports.Written, error) {
	order := exports.Order{
		Query: engine.Query{Collection: r.Collection, Text: r.Search, Open: r.Open, Overdue: r.Overdue, SortField: r.Sort, Desc: r.Desc},
		Where: r.Where, Columns: r.Columns, Format: format, English: c.english, Restricted: r.Restricted,
	}
	progress := c.rowCounter()
	take := func(p exports.Piece) error {
		progress(p.Done, p.Total)
		_, err := file.Write(p.Data)
		return err
	}
	at := atNode{ctx: ctx, console: c, dir: r.Dir, unlock: r.unlock, open: daemon.OpenOffice}
	return ask(at, "export", order, func(d *daemon.Daemon) (exports.Written, error) {
		return d.ExportList(ctx, order, func(line any) error { return take(line.(exports.Piece)) })
	}, func(line json.RawMessage) error {
		var p exports.Piece
		if err := json.Unmarshal(line, &p); err != nil {
			return err
		}
		return take(p)
	})
}

func (exportCmd) stopped() node.Text {
	return node.Text{VI: "Đã dừng; tệp dở đã được xóa. Hãy chạy lại.", EN: "stopped; the unfinished file was removed. Run it again."}
}

// newTable is newFile for a table, whose format follows from its name.
func newTable(name string, write func(io.Writer, sheet.Format) error) error {
	format, err := sheet.FormatOf(name)
	if err != nil {
		return err
	}
	return newFile(name, func(file io.Writer) error { return write(file, format) })
}

// newFile makes a file that only this user can read. It gets its name only when it is whole;
// the next attempt replaces what a killed one has left.
func newFile(name string, write func(io.Writer) error) error {
	if _, err := os.Lstat(name); err == nil {
		return node.Errorf(node.Conflict, "Tệp %s đã có. Hãy chọn tên khác.", "the file %s already exists; choose another name", name)
	}
	part := name + ".part"
	_ = os.Remove(part) // if it stays, creating it says so
	file, err := os.OpenFile(part, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return node.Errorf(node.Invalid, "Không tạo được tệp: %w. Hãy chọn chỗ khác.", "the file can't be created: %w; choose another place", err)
	}
	if err := errors.Join(write(file), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, os.Remove(part))
	}
	return osfile.Rename(part, name)
}

// rowCounter tells every two seconds how far a long list is; a total of 0 isn't known yet.
func (c *console) rowCounter() func(done, total int) {
	last := time.Now()
	return func(done, total int) {
		if done < 1000 || time.Since(last) < 2*time.Second {
			return
		}
		if last = time.Now(); total == 0 {
			c.warn("đang xem tệp: %d dòng", "checking the file: %d rows", done)
		} else {
			c.warn("%d / %d dòng", "%d of %d rows", done, total)
		}
	}
}
