package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/join"
)

type newCmd struct {
	Dir           string `required:"" type:"path" help:"A new directory for the office." vi:"Một thư mục mới cho văn phòng."`
	Commune       string `help:"The commune: its code in the national list, or its name and province." vi:"Xã nào: mã trong danh mục quốc gia, hoặc tên xã và tỉnh."`
	Officer       string `placeholder:"NAME" help:"The first officer's name." vi:"Họ tên cán bộ đầu tiên."`
	Organisation  string `placeholder:"NAME" help:"Found another organisation of the commune, with registers of its own: party or front." vi:"Lập cho một tổ chức khác của xã, có bộ sổ riêng: party (Đảng ủy) hoặc front (Mặt trận)."`
	Join          string `placeholder:"CODE" help:"Instead of founding an office, join the one whose machine shows this code (vungxa invite)." vi:"Không lập văn phòng mà vào văn phòng có máy đang hiện mã này (vungxa invite)."`
	Address       string `placeholder:"ADDRESS" help:"With --join: of that machine, where it isn't found on the local network." vi:"Cùng --join: địa chỉ của máy đó, nếu không tự tìm thấy trên mạng."`
	Network       string `placeholder:"ADDRESS" help:"With --join: this machine's own address on the office's network, where it has several." vi:"Cùng --join: địa chỉ của chính máy này trên mạng văn phòng, nếu có nhiều."`
	Machine       string `placeholder:"NAME" help:"What people call this machine." vi:"Tên gọi của máy này."`
	PasswordFile  string `type:"existingfile" placeholder:"FILE" help:"A file whose first line is the officer's password." vi:"Tệp có dòng đầu là mật khẩu của cán bộ."`
	PasswordStdin bool   `help:"Read the officer's password from standard input." vi:"Đọc mật khẩu của cán bộ từ đầu vào."`
	JSON          bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	practiceFlag
}

// Run founds an office, or joins one.
func (n newCmd) Run(ctx context.Context, c *console) error {
	if n.Join != "" {
		return n.join(ctx, c)
	}
	if n.Commune == "" || n.Officer == "" {
		return node.Errorf(node.Invalid, "Hãy cho biết xã và người đầu tiên (--commune, --officer), hoặc mã của văn phòng đã có (--join).",
			"say which commune it is and who works there first (--commune, --officer), or give the code of an office that is there (--join)")
	}
	commune, err := communeOf(n.Commune, "")
	if err != nil {
		return err
	}
	if err := cmp.Or(datadir.CheckProgram(n.Practice), datadir.MayFound(n.Dir)); err != nil {
		return err // before a question
	}
	request := founding.OfficeRequest{
		Commune: commune.Code, Machine: n.Machine, Officer: n.Officer, Organisation: n.Organisation, Practice: n.Practice,
	}
	q := newQuestions(c)
	protects := q.atTerminal && !n.Practice && !n.JSON
	if request.Password, err = n.password(q, commune.Code, protects); err != nil {
		return err
	}
	var backupsTo string
	if request.Shared = protects; protects {
		if request.Sheet, backupsTo, err = q.askSafeguards(n.Dir); err != nil {
			return err
		}
	}
	ctx = context.WithoutCancel(ctx) // Ctrl-C ends a question, but not the few seconds of work after the last one.
	founded, err := daemon.Found(ctx, n.Dir, request, options(c, nil))
	if err != nil {
		if protects {
			c.warnSheetIsVoid()
		}
		return err
	}
	config, err := datadir.ReadConfig(n.Dir)
	if err != nil {
		return err
	}
	if n.JSON {
		out := map[string]any{"dir": n.Dir, "commune": commune.Code, "officer": founded.Officer}
		return json.NewEncoder(c.out).Encode(withNextStep(out, config, n.Dir))
	}
	c.say("Đã lập văn phòng %s (%s) trong %s.", "Founded the office of %s (%s) in %s.", founded.Office.Commune.Name, commune.Province.Name, n.Dir)
	err = c.finishFounding(ctx, n.Dir, request.Sheet, backupsTo)
	c.say("Chạy nó:            vungxa run --dir %s", "Run it:              vungxa run --dir %s", osfile.Quote(n.Dir))
	c.say("Tên đăng nhập:      %s", "Sign in as:          %s", founded.Officer)
	return err
}

// password is the first officer's: from where the flags say, or the terminal. protects says that a recovery sheet is
// shown next, so that a bad password has to be refused now.
func (n newCmd) password(q questions, commune string, protects bool) (string, error) {
	switch {
	case n.PasswordFile == "" && protects:
		return q.askPassword(n.Officer, commune, n.PasswordStdin)
	case n.PasswordFile == "":
		return newAsker(q.console, n.PasswordStdin).newLine()
	}
	b, err := readSmall(n.PasswordFile)
	line, _, _ := strings.Cut(string(b), "\n")
	if line = strings.TrimRight(line, "\r"); err == nil && protects {
		err = checkFirstPassword(line, n.Officer, commune)
	}
	return line, err
}

// communeOf finds the commune that a code means, or a name that only one has: in the own
// province, if that is known, else anywhere. A whole name beats those that only contain it.
func communeOf(text, province string) (places.Commune, error) {
	if c, ok := places.Find(text); ok {
		return c, nil
	}
	const shown = 5
	found := places.Named(text)
	own := slices.DeleteFunc(slices.Clone(found), func(c places.Commune) bool { return c.Province.Code != province })
	if len(own) > 0 {
		found = own
	}
	if len(found) == 0 {
		found = places.Search(text, shown)
	}
	if len(found) == 1 {
		return found[0], nil
	}
	e := node.Errorf(node.NotFound, "Không có xã nào là %q. Hãy viết tên xã và tỉnh, không cần dấu.", "no commune is %q; write its name and province, accents aren't needed", text)
	if len(found) > 0 {
		e = node.Errorf(node.Invalid, "%q có thể là nhiều xã. Hãy dùng mã của xã:", "%q may be several communes; use the code of the one that you mean:", text)
	}
	for _, p := range found {
		name := p.Name + ", " + p.Province.Name
		e.Fields = append(e.Fields, node.FieldError{Field: p.Code, Message: node.Text{VI: name, EN: name}})
	}
	return places.Commune{}, e
}

// join has the new directory become another machine of an office.
func (n newCmd) join(ctx context.Context, c *console) error {
	opts := options(c, nil)
	opts.Network, opts.Practice = n.Network, n.Practice
	newcomer, err := daemon.NewNewcomer(n.Dir, "", opts)
	if err != nil {
		return err
	}
	name := n.Machine
	if name == "" {
		name = "Máy mới"
	}
	answers := c.input()
	request := officejoin.Request{Code: n.Join, Address: n.Address, Machine: name}
	compare := func(_ context.Context, m officejoin.Comparison) (bool, error) {
		c.warn("Văn phòng: %s", "Office: %s", m.Office)
		same, err := c.sameWords(answers, m.Words[:])
		if same {
			c.warn("Đang chờ người ở máy kia…", "Waiting for who is at the other machine…")
		}
		return same, err
	}
	answer, err := newcomer.Join(ctx, request, compare)
	if errors.Is(err, officejoin.ErrNeedsSheet) {
		c.warn("%s", "%s", c.text(node.Reason(err)))
		var sheet keyring.Secret
		if sheet, err = c.typeSheetBack(n.JSON); err == nil {
			newcomer.UseSheet(sheet)
			answer, err = newcomer.Join(ctx, request, compare)
		}
	}
	if err != nil {
		return err
	}
	if n.JSON {
		return json.NewEncoder(c.out).Encode(map[string]any{"dir": n.Dir, "commune": answer.Office.Commune, "entries": answer.Entries})
	}
	c.say("Máy này đã vào văn phòng %s.", "This machine has joined the office of %s.", answer.Office.Name)
	if answer.Office.BaseFormat() == join.SharedFormat {
		c.say("Máy mở bằng mật khẩu chung hoặc phiếu đăng nhập của cán bộ.",
			"An officer's shared password or slip unlocks it.")
	} else if protection.MayBeLocked(n.Dir) {
		c.say("Cho tới khi có cán bộ đặt mật khẩu ở đây, máy chỉ mở bằng tờ khôi phục.",
			"Until an officer has set a password here, only the recovery sheet unlocks it.")
	}
	c.say("Chạy nó để nhận hồ sơ:   vungxa run --dir %s",
		"Run it to get the records:   vungxa run --dir %s", osfile.Quote(n.Dir))
	if answer.Office.IsPractice() {
		c.sayPractice()
	}
	return nil
}
