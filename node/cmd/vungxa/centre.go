package main

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// centreCmd shares most commands with a province. Their texts are templates, which package level fills.
type centreCmd struct {
	Setup     serverSetup       `cmd:"" help:"Found a protected server by a few questions, with one document for the safe." vi:"Lập máy chủ được bảo vệ qua vài câu hỏi, với một tài liệu để cất két."`
	New       centreNew         `cmd:"" help:"Found the centre's server in a new directory, with the key that certifies provinces." vi:"Lập máy chủ trung ương trong một thư mục mới, cùng khóa chứng nhận các tỉnh."`
	Invite    provinceInvite    `cmd:"" help:"Invite provinces, each by a printed letter with a code of its own." vi:"Mời các tỉnh, mỗi tỉnh một thư in có mã riêng."`
	List      provinceList      `cmd:"" help:"Who has joined, who waits, and whose invitation is old." vi:"Tỉnh nào đã tham gia, tỉnh nào đang chờ, thư mời nào đã cũ."`
	Certify   provinceCertify   `cmd:"" help:"Certify the provinces that wait, by the passphrase of the centre's key." vi:"Chứng nhận các tỉnh đang chờ, bằng câu mật khẩu của khóa trung ương."`
	Admission provinceAdmission `cmd:"" help:"Admit invited {communes} without a person, or stop that." vi:"Tự tiếp nhận các {xã} được mời, hoặc thôi."`
	Web       provinceWeb       `cmd:"" help:"Set the name of the page behind a reverse proxy." vi:"Đặt tên miền của trang sau reverse proxy."`
	Address   provinceAddress   `cmd:"" help:"Set the server's addresses, and announce them to the provinces." vi:"Đặt địa chỉ của máy chủ, và báo cho các tỉnh."`
	Member    memberCmd         `cmd:"" help:"Run the centre on three machines, so that one may fail." vi:"Chạy trung ương trên ba máy, để hỏng một máy vẫn không gián đoạn."`
	Key       provinceKey       `cmd:"" help:"The centre's key: on this machine, a USB drive, or paper." vi:"Khóa của trung ương: ở máy này, trên USB, hay trên giấy."`
}

type centreNew struct{ serverNew }

// Run founds the centre.
func (n centreNew) Run(ctx context.Context, c *console) error { return n.found(ctx, c, places.Country) }

// fillHelp fills the placeholders in the help of a command and its subcommands.
func fillHelp(n *kong.Node, l level.Level) {
	if n.Name == "centre" {
		l = level.Centre
	}
	n.Help = l.Fill(n.Help)
	for _, f := range n.Flags {
		f.Help = l.Fill(f.Help)
	}
	for _, p := range n.Positional {
		p.Help = l.Fill(p.Help)
	}
	for _, child := range n.Children {
		fillHelp(child, l)
	}
}

// serverIn is the code of the province, or the country, whose server a directory is; else "", and
// who opens the node says why.
func serverIn(dir string) string {
	if config, err := datadir.ReadConfig(dir); err == nil && config.Province != nil {
		return config.Province.Code
	}
	return ""
}

// checkLevel refuses a province's command at the centre, and the centre's at a province.
func checkLevel(c *console, dir string) error {
	switch own := serverIn(dir); {
	case own == "" || level.Of(own) == c.level:
		return nil
	case c.level == level.Centre:
		return node.Errorf(node.Conflict, "Đây là máy chủ của một tỉnh: hãy dùng vungxa province.",
			"this is a province's server: use vungxa province")
	}
	return node.Errorf(node.Conflict, "Đây là máy chủ trung ương: hãy dùng vungxa centre.",
		"this is the centre's server: use vungxa centre")
}

// memberOf finds the commune, or at the centre the province, that the server in dir is to invite.
func memberOf(c *console, text, dir string) (places.Commune, error) {
	if c.level == level.Province {
		province, organisation, _ := strings.Cut(serverIn(dir), "/")
		commune, err := communeOf(text, province)
		if err == nil && packs.Organisation(commune.Code) == "" {
			commune.Code, err = founding.CodeOf(commune.Code, organisation)
		}
		return commune, err
	}
	p, err := provinceOf(text)
	if err != nil {
		err = node.Errorf(node.NotFound, "Không có tỉnh nào là %q. Hãy viết mã hoặc tên, không cần dấu.",
			"no province is %q; write its code or name, accents aren't needed", text)
	}
	return places.Commune{Code: p.Code, Name: p.Name}, err
}

type provinceSend struct {
	List string `placeholder:"CODE" help:"Send the list that was printed with this code. Without it nothing is sent." vi:"Gửi danh sách đã in ra với mã này. Không có thì không gửi gì."`
	atProvince
}

// Run prints the list, or sends the one that somebody has seen.
func (p provinceSend) Run(ctx context.Context, c *console) error {
	at := atNode{ctx: ctx, console: c, dir: p.Dir, unlock: p.unlock, open: daemon.OpenSticks}
	list, err := ask(at, "centre-list", struct{}{}, (*daemon.Daemon).ForCentre, nil)
	if err != nil {
		return err
	}
	var o uplink.SendOrder
	for _, item := range list.Waiting {
		o.Marks = append(o.Marks, item.Mark)
	}
	code := fmt.Sprintf("%.5x", sha256.Sum256([]byte(strings.Join(o.Marks, " "))))
	switch {
	case p.List == "" && p.JSON:
		return json.NewEncoder(c.out).Encode(map[string]any{"code": code, "list": list})
	case p.List == "":
		p.print(c, list, code)
		return nil
	case p.List != code:
		return node.Errorf(node.Conflict, "Danh sách bây giờ không phải là %q, nên không có gì được gửi. Hãy xem lại, không kèm --list.",
			"the list isn't %q any more, so nothing was sent; look at it again, without --list", p.List)
	}
	done, err := ask(at, "centre-send", o, func(d *daemon.Daemon) (uplink.SentUp, error) { return d.SendFromConsole(ctx, o, nil) }, nil)
	if err != nil || p.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(done) })
	}
	c.say("%d hồ sơ sẽ tới trung ương khi máy chủ chạy và có đường truyền.", "Records that go to the centre while the server runs and has a connection: %d.", done.Sent)
	return nil
}

func (p provinceSend) print(c *console, list centre.List, code string) {
	c.say("Tự gửi: %d số đếm, theo ngày, cộng cho cả tỉnh.", "Sent by themselves: %d counts, by day, over the whole province.", len(list.Counts))
	if list.FiguresMS == 0 {
		c.say("Chưa gửi số liệu lần nào: tỉnh chưa tham gia trung ương (vungxa join cho biết còn chờ gì), hoặc máy chủ chưa chạy từ đó.", "No figures were sent yet: the province hasn't joined the centre (vungxa join says what it waits for), or the server hasn't run since.")
	} else {
		c.say("Số liệu tới %s. Hồ sơ đã gửi: %d. Lần lưu trung ương chưa ký nhận: %d.", "Figures as of %s. Records sent: %d. Saves that the centre hasn't signed for: %d.", c.when(list.FiguresMS), list.Sent, list.Unsent)
	}
	for _, m := range list.Marked {
		var fields []string
		for _, f := range m.Fields {
			fields = append(fields, c.text(f))
		}
		c.say("Gửi khi có người đồng ý: %s (%s).", "Sent once somebody agrees: %s (%s).", c.text(m.Label), strings.Join(fields, ", "))
	}
	for _, item := range list.Waiting {
		c.say("\n%s, %s\n  %s", "\n%s, %s\n  %s", item.Commune, item.Register, strings.ReplaceAll(item.Text, "\n", "\n  "))
	}
	if len(list.Waiting) == 0 {
		c.say("Không có hồ sơ nào đang chờ.", "No record waits.")
		return
	}
	c.say("\nGửi %d hồ sơ trên (còn %d nữa): vungxa province send --list %s --dir %s",
		"\nTo send these %d (%d more wait): vungxa province send --list %s --dir %s", len(list.Waiting), list.More,
		code, osfile.Quote(p.Dir))
}
