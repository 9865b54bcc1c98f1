package main

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/postgres"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

type exportsCmd struct {
	File     exportCmd   `cmd:"" default:"withargs" help:"Write a list as an Excel or CSV file. The word file may be left out." vi:"Xuất một danh sách ra tệp Excel hoặc CSV. Có thể bỏ chữ file."`
	Postgres postgresCmd `cmd:"" help:"Bring a PostgreSQL database up to date, or keep it in step." vi:"Cập nhật một cơ sở dữ liệu PostgreSQL, hoặc giữ nó luôn khớp."`

	ForgetPostgres forgetPostgresCmd `cmd:"" help:"Stop warning of exports to PostgreSQL that no longer run." vi:"Thôi cảnh báo về các lệnh xuất sang PostgreSQL không còn chạy."`
}

type postgresCmd struct {
	Dir     string `required:"" type:"path" help:"The node's directory; the node may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	DSNFile string `required:"" name:"dsn-file" type:"existingfile" placeholder:"FILE" help:"A private file with the connection string, which has sslmode=verify-full." vi:"Tệp riêng chứa chuỗi kết nối, có sslmode=verify-full."`
	Schema  string `default:"vungxa" help:"The database's schema for the tables." vi:"Schema chứa các bảng."`
	Follow  bool   `help:"Go on until stopped, and wait while the node or the database is away." vi:"Chạy tới khi bị dừng; chờ khi nút hoặc cơ sở dữ liệu vắng."`
	Rebuild bool   `help:"Fill new tables, then swap them for the old ones. A table with row security is refilled in place." vi:"Nạp các bảng mới, rồi đổi chỗ với bảng cũ. Bảng có bảo mật dòng được nạp lại tại chỗ."`
	JSON    bool   `help:"Print a JSON object each time the database has caught up." vi:"In một đối tượng JSON mỗi khi cơ sở dữ liệu đã theo kịp."`
	unlock
}

// Run exports from the running node, or from its store.
func (p postgresCmd) Run(ctx context.Context, c *console) error {
	target, err := postgres.ReadTarget(p.DSNFile, p.Schema)
	if err != nil {
		return err
	}
	e := &postgres.Export{Target: target, Rebuild: p.Rebuild, Follow: p.Follow, InStep: func(done postgres.Done) { p.tell(c, target, done) }}
	source := &runningNode{console: c, dir: p.Dir}
	e.Ask = func(ctx context.Context, o postgres.Order) (page postgres.Page, err error) {
		err = source.do(ctx, "database", o, &page)
		return page, err
	}
	if p.Follow {
		if _, err := datadir.ReadConfig(p.Dir); err != nil {
			return err
		}
		return keepInStep(ctx, source, e, time.Now)
	}
	running, err := daemon.Running(p.Dir)
	if err != nil {
		return err
	}
	if running != nil {
		return e.Run(ctx)
	}
	opts, err := p.unlock.options(c, p.Dir, nil)
	if err != nil {
		return err
	}
	d, err := daemon.OpenOffice(p.Dir, opts)
	if err != nil {
		return err
	}
	if err := c.admitAtRest(ctx, d, "database"); err != nil {
		return errors.Join(err, d.Close())
	}
	e.Ask = func(ctx context.Context, o postgres.Order) (postgres.Page, error) { return d.DatabaseRows(ctx, o, nil) }
	return errors.Join(e.Run(ctx), d.Close())
}

func (p postgresCmd) tell(c *console, target *postgres.Target, done postgres.Done) {
	if p.JSON {
		_ = json.NewEncoder(c.out).Encode(done) // the export goes on without a reader
		return
	}
	c.say("%s đã khớp: nạp %d dòng, ghi %d, xóa %d.", "%s is in step: %d rows loaded, %d written, %d removed.", target, done.Loaded, done.Written, done.Removed)
}

func (postgresCmd) stopped() node.Text {
	return node.Text{VI: "Đã dừng; cơ sở dữ liệu còn nguyên như ở giao dịch cuối. Hãy chạy lại để tiếp tục.", EN: "stopped; the database is as its last transaction left it. Run it again to go on."}
}

type forgetPostgresCmd struct {
	Dir string `required:"" type:"path" help:"The directory of the running node." vi:"Thư mục của nút đang chạy."`
}

// Run has the node forget its mirrors.
func (f forgetPostgresCmd) Run(ctx context.Context, c *console) error {
	err := (&runningNode{console: c, dir: f.Dir}).do(ctx, postgres.JobForget, struct{}{}, &struct{}{})
	if err == nil {
		c.say("Từ giờ nút chỉ theo dõi các lệnh xuất còn chạy.",
			"The node now watches only the exports that still run.")
	}
	return err
}
