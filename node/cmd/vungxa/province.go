package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

type provinceCmd struct {
	Setup     provinceSetup     `cmd:"" help:"Found a protected server by a few questions, with one document for the safe." vi:"Lập máy chủ được bảo vệ qua vài câu hỏi, với một tài liệu để cất két."`
	New       provinceNew       `cmd:"" help:"Found a province's server in a new directory, with the key that certifies its offices." vi:"Lập máy chủ tỉnh trong một thư mục mới, cùng khóa chứng nhận các văn phòng."`
	Invite    provinceInvite    `cmd:"" help:"Invite communes, each by a printed letter with a code of its own." vi:"Mời các xã, mỗi xã một thư in có mã riêng."`
	List      provinceList      `cmd:"" help:"Who has joined, who waits, and whose invitation is old." vi:"Xã nào đã tham gia, xã nào đang chờ, thư mời nào đã cũ."`
	Certify   provinceCertify   `cmd:"" help:"Certify the offices that wait, by the passphrase of the province's key." vi:"Chứng nhận các văn phòng đang chờ, bằng câu mật khẩu của khóa tỉnh."`
	Admission provinceAdmission `cmd:"" help:"Admit invited {communes} without a person, or stop that." vi:"Tự tiếp nhận các {xã} được mời, hoặc thôi."`
	Web       provinceWeb       `cmd:"" help:"Set the name of the page behind a reverse proxy, and the public side." vi:"Đặt tên miền của trang sau reverse proxy, và trang công khai."`
	Address   provinceAddress   `cmd:"" help:"Set or change the server's address, and see which communes have learned it." vi:"Đặt hoặc đổi địa chỉ của máy chủ, và xem xã nào đã biết."`
	Send      provinceSend      `cmd:"" help:"See what goes to the centre, and send the records that wait." vi:"Xem những gì gửi lên trung ương, và gửi các hồ sơ đang chờ."`
	Member    memberCmd         `cmd:"" help:"Several machines for one province, so that one may fail." vi:"Nhiều máy chủ cho một tỉnh, để hỏng một máy vẫn làm việc."`
	Scans     scansCmd          `cmd:"" help:"Keep attachments in an object store." vi:"Lưu tệp đính kèm trong kho đối tượng."`
	Key       provinceKey       `cmd:"" help:"The province's key: on this machine, a USB drive, or paper." vi:"Khóa của tỉnh: ở máy này, trên USB, hay trên giấy."`
}

type provinceNew struct {
	Province string `required:"" help:"The province: its code in the national list, or its name." vi:"Tỉnh nào: mã trong danh mục quốc gia, hoặc tên tỉnh."`
	organisationFlag
	serverNew
}

type organisationFlag struct {
	Organisation string `placeholder:"NAME" help:"Found the server of the province's Party committee or Front: party or front." vi:"Lập máy chủ riêng của Tỉnh ủy (party) hoặc của Mặt trận tỉnh (front)."`
}

// serverOf returns the organisation's server in the province that a code or a name means.
func (f organisationFlag) serverOf(text string) (places.Province, error) {
	p, err := provinceOf(text)
	if err != nil {
		return p, err
	}
	code, err := founding.CodeOf(p.Code, f.Organisation)
	p, _, _ = places.FindProvince(code)
	return p, err
}

// serverNew are the flags that found a province's server, or the centre's.
type serverNew struct {
	Dir           string `required:"" type:"path" help:"A new directory for the {province}." vi:"Một thư mục mới cho {tỉnh}."`
	Admin         string `required:"" placeholder:"NAME" help:"The first administrator's name." vi:"Họ tên người quản trị đầu tiên."`
	Machine       string `placeholder:"NAME" help:"What people call this machine." vi:"Tên gọi của máy này."`
	Listen        string `placeholder:"IP:PORT" help:"Where {offices} call; they join at the port after it. Without it, all networks and port 8740." vi:"Nơi các {xã} gọi tới; cổng kế tiếp dành cho {xã} mới vào. Không có thì mọi mạng, cổng 8740."`
	PasswordStdin bool   `help:"Read two lines from standard input: the administrator's password, and the passphrase of the {province}'s key." vi:"Đọc hai dòng từ đầu vào: mật khẩu của người quản trị, rồi câu mật khẩu của khóa {tỉnh}."`
	JSON          bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	practiceFlag
}

// Run founds a province.
func (n provinceNew) Run(ctx context.Context, c *console) error {
	p, err := n.serverOf(n.Province)
	if err != nil {
		return err
	}
	return n.found(ctx, c, p)
}

func (n serverNew) found(ctx context.Context, c *console, p places.Province) error {
	if err := cmp.Or(datadir.CheckProgram(n.Practice), datadir.MayFound(n.Dir)); err != nil {
		return err // before a question
	}
	request := founding.ProvinceRequest{
		Province: p.Code, Machine: n.Machine, Officer: n.Admin, Listen: n.Listen, Practice: n.Practice,
	}
	q := newQuestions(c)
	protects := q.atTerminal && !n.Practice && !n.JSON
	err := n.askSecrets(q, &request, protects)
	var backupsTo, key string
	if err == nil && protects {
		request.Sheet, backupsTo, err = q.askSafeguards(n.Dir)
	}
	if err == nil && protects {
		key, request.Credential, err = newCredential()
	}
	if err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx) // Ctrl-C ends a question, but not the few seconds of work after the last one.
	officer, err := daemon.FoundProvince(ctx, n.Dir, request, options(c, nil))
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
	open := province.FirewallPorts(config)
	if n.JSON {
		out := map[string]any{"dir": n.Dir, "province": p.Code, "officer": officer, "ports": open}
		return json.NewEncoder(c.out).Encode(withNextStep(out, config, n.Dir))
	}
	c.say("Đã lập máy chủ của %s trong %s.", "Founded the server of %s in %s.", p.Name, n.Dir)
	c.explainCredential(key)
	err = c.finishFounding(ctx, n.Dir, request.Sheet, backupsTo)
	c.say("Chạy nó:                  vungxa run --dir %s",
		"Run it:                    vungxa run --dir %s", osfile.Quote(n.Dir))
	c.say("Tên đăng nhập:            %s", "Sign in as:                %s", officer)
	c.say("Mở trong tường lửa:       %s", "Open in the firewall:      %s", portsToOpen(c, config))
	c.say("Đặt địa chỉ:              vungxa {province} address --dir %s https://TÊN-MIỀN",
		"Set its address:           vungxa {province} address --dir %s https://DNS-NAME", osfile.Quote(n.Dir))
	c.say("In khóa để cất trong két: vungxa {province} key print --dir %s --to TỆP.html",
		"Print the key for the safe: vungxa {province} key print --dir %s --to FILE.html", osfile.Quote(n.Dir))
	c.say("Mời các {xã}:               vungxa {province} invite --dir %s --all --to THƯ.html",
		"Invite the {communes}:       vungxa {province} invite --dir %s --all --to LETTERS.html", osfile.Quote(n.Dir))
	c.say("Tự tiếp nhận các {xã}:      vungxa {province} admission on --dir %s",
		"Admit them without a person: vungxa {province} admission on --dir %s", osfile.Quote(n.Dir))
	recommendName(c)
	c.say("Địa chỉ https:// cần một reverse proxy như nginx; khi đó tường lửa chỉ cần mở tcp/443.",
		"An https:// address needs a reverse proxy such as nginx. The firewall then needs only tcp/443.")
	recommendThinPort(c, ports.Number(config.Thin))
	return err
}

// askSecrets asks for the administrator's password, and for the passphrase of the server's key. protects says that a
// recovery sheet is shown next, so that bad ones have to be refused now.
func (n serverNew) askSecrets(q questions, r *founding.ProvinceRequest, protects bool) (err error) {
	ask := newAsker(q.console, n.PasswordStdin)
	if !n.PasswordStdin {
		q.warn("Mật khẩu để %s đăng nhập.", "A password with which %s signs in.", n.Admin)
	}
	if protects {
		r.Password, err = q.askPassword(n.Admin, r.Province, n.PasswordStdin)
	} else {
		r.Password, err = ask.newLine()
	}
	if err != nil {
		return err
	}
	if !n.PasswordStdin {
		q.warn("Câu mật khẩu niêm phong khóa của {tỉnh}. Nó được hỏi mỗi khi chứng nhận {văn phòng} mới.",
			"A passphrase that seals the {province}'s key. It is asked for whenever new {offices} are certified.")
	}
	if r.Passphrase, err = ask.newPassphrase(); err != nil {
		return err
	}
	return r.CheckPassphrase()
}

// provinceOf finds the province that a code or a name means.
func provinceOf(text string) (places.Province, error) {
	var found []places.Province
	wanted := strings.Join(fold.Words(text), " ")
	for c := range places.All() {
		name := strings.Join(fold.Words(c.Province.Name), " ")
		if c.Province.Code == text || wanted != "" && strings.HasSuffix(name, wanted) {
			if len(found) == 0 || found[len(found)-1] != c.Province {
				found = append(found, c.Province)
			}
		}
	}
	if len(found) != 1 {
		return places.Province{}, node.Errorf(node.NotFound, "Không có tỉnh nào là %q. Hãy viết mã hoặc tên tỉnh, không cần dấu.", "no province is %q; write its code or name, accents aren't needed", text)
	}
	return found[0], nil
}

// atProvince are the flags of who works at a province's server.
type atProvince struct {
	Dir  string `required:"" type:"path" help:"The directory of the {province}'s server; it may be running or not." vi:"Thư mục của máy chủ {tỉnh}; nút có thể đang chạy hoặc không."`
	JSON bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	unlock

	admitted func() error // as in atNode
}

func (a atProvince) node(ctx context.Context, c *console) atNode {
	return atNode{ctx: ctx, console: c, dir: a.Dir, unlock: a.unlock, open: daemon.OpenSticks, admitted: a.admitted}
}

func askProvince[R any](ctx context.Context, c *console, a atProvince, job string, order any, rest func(*province.Desk) (R, error)) (R, error) {
	if err := checkLevel(c, a.Dir); err != nil {
		var none R
		return none, err
	}
	return ask(a.node(ctx, c), job, order, func(d *daemon.Daemon) (r R, err error) {
		p, err := d.Province()
		if err != nil {
			return r, err
		}
		return rest(p)
	}, nil)
}

type provinceInvite struct {
	Communes []string `arg:"" optional:"" help:"{Communes} to invite, each by its code or by a name that no other has." vi:"Các {xã} cần mời: mã, hoặc tên chỉ một nơi có."`
	All      bool     `help:"All {communes} that have neither joined nor an invitation that still holds." vi:"Mọi {xã} chưa tham gia và không còn thư mời nào dùng được."`
	To       string   `required:"" type:"path" placeholder:"FILE.html" help:"Where the letters go, one sheet each: open the file in a browser and print it, or save it as PDF." vi:"Nơi ghi thư, mỗi {xã} một trang: mở bằng trình duyệt rồi in hoặc lưu thành PDF."`
	Days     int      `default:"30" help:"How many days the codes last." vi:"Mã dùng được bao nhiêu ngày."`
	Address  string   `placeholder:"HOST" help:"Where {offices} reach this server, as for the command address; remembered." vi:"Địa chỉ để các {xã} gọi tới máy chủ này, như ở lệnh address; được nhớ lại."`
	atProvince
}

// Run writes letters.
func (p provinceInvite) Run(ctx context.Context, c *console) error {
	if p.All == (len(p.Communes) > 0) {
		return level.Errorf(node.Invalid, "Hãy nêu các {xã} cần mời, hoặc --all.",
			"name the {communes} to invite, or give --all")
	}
	if strings.EqualFold(filepath.Ext(p.To), ".pdf") {
		return node.Errorf(node.Invalid, "Thư được ghi thành trang để in. Hãy đặt tên .html; trình duyệt in được, hoặc lưu thành PDF.",
			"the letters are written as a page to print: give a name that ends in .html; a browser prints it, or saves it as PDF")
	}
	o := province.InviteOrder{Days: p.Days, Address: p.Address, Communes: []string{}}
	if err := checkLevel(c, p.Dir); err != nil {
		return err
	}
	codes, err := p.codesByPresentName(ctx, c)
	if err != nil {
		return err
	}
	for _, text := range p.Communes {
		if code, found := codes[text]; found {
			o.Communes = append(o.Communes, code)
			continue
		}
		commune, err := memberOf(c, text, p.Dir)
		if err != nil {
			return err
		}
		o.Communes = append(o.Communes, commune.Code)
	}
	made, err := askProvince(ctx, c, p.atProvince, "province-invite", o, func(at *province.Desk) (province.Invited, error) {
		return at.Invite(strings.Replace(importer(), "import:", "console:", 1), o)
	})
	if err != nil {
		return err
	}
	if len(made.Communes) == 0 {
		return level.Errorf(node.Conflict,
			"{Xã} nào cũng đã tham gia hoặc còn thư mời dùng được. Muốn gửi mã mới cho {xã} nào, hãy nêu tên {xã} đó.",
			"every {commune} has joined or has an invitation that still holds; to send one a new code, name it")
	}
	p.again = true
	html, err := askProvince(ctx, c, p.atProvince, "province-letters", made.Communes, func(at *province.Desk) (string, error) { return at.Letters(made.Communes) })
	if err != nil {
		return err
	}
	if err := atomicfile.WriteFile(p.To, []byte(html)); err != nil {
		return fmt.Errorf("write the letters: %w", err)
	}
	if p.JSON {
		return json.NewEncoder(c.out).Encode(made)
	}
	c.say("Đã mời %d {xã}. Hãy mở %s bằng trình duyệt để in; ai có mã trong thư thì kết nối được thay cho {xã}.",
		"{Communes} invited: %d. Open %s in a browser to print it; whoever has a code can join in that {commune}'s "+
			"place.", len(made.Communes), p.To)
	return nil
}

// codesByPresentName asks the server for the communes that were given by name, since it may have renamed them.
func (p *provinceInvite) codesByPresentName(ctx context.Context, c *console) (map[string]string, error) {
	isName := func(text string) bool { return strings.ContainsFunc(text, unicode.IsLetter) }
	if c.level != level.Province || !slices.ContainsFunc(p.Communes, isName) {
		return nil, nil
	}
	codes, err := askProvince(ctx, c, p.atProvince, province.CodesJob, p.Communes,
		func(at *province.Desk) (map[string]string, error) {
			return at.CodesOf(p.Communes)
		})
	p.again = true
	if node.CodeOf(err) == node.NotFound { // An older program is running, or inviting will say what is missing.
		return nil, nil
	}
	return codes, err
}

type provinceList struct{ atProvince }

// states are how far a commune has come, as the list says it.
var states = map[invitations.State]node.Text{
	invitations.Uninvited: {VI: "chưa mời", EN: "not invited"},
	invitations.Invited:   {VI: "đã mời", EN: "invited"},
	invitations.Old:       {VI: "thư mời đã hết hạn", EN: "its invitation has ended"},
	invitations.Waits:     {VI: "chờ chứng nhận", EN: "waits to be certified"},
	invitations.Joined:    {VI: "đã tham gia", EN: "has joined"},
	invitations.Anew:      {VI: "đã tham gia, được mời lại", EN: "has joined, invited again"},
}

// Run lists the communes.
func (p provinceList) Run(ctx context.Context, c *console) error {
	all, err := askProvince(ctx, c, p.atProvince, "province", struct{}{}, (*province.Desk).Communes)
	if err != nil || p.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(all) })
	}
	for _, s := range all.Communes {
		c.say("%s  %-28s %s", "%s  %-28s %s", s.Code, s.Name, communeState(c, s))
	}
	if all.Held != nil {
		c.say("%s", "%s", c.text(*all.Held))
	}
	return nil
}

// communeState says how far a commune has come, and how its office is now.
func communeState(c *console, s province.ProvinceCommune) string {
	words := []string{c.text(states[invitations.State(s.State)])}
	add := func(vi, en, value string) { words = append(words, c.text(node.Text{VI: vi, EN: en})+value) }
	if s.Forgotten {
		if invitations.State(s.State) == invitations.Uninvited { // It was invited, and the server has lost that.
			words = nil
		}
		add("chờ được nhận lại", "waits to be taken back", "")
	}
	if invitations.State(s.State) == invitations.Waits {
		add("từ máy ", "from the machine ", s.Machine)
	}
	if s.NoMain {
		add("máy chính đã bị cắt và chưa được thay", "its main machine is revoked and not yet replaced", "")
	}
	switch {
	case s.LastMS != nil:
		add("liên lạc lần cuối ", "last in touch ", c.when(*s.LastMS))
	case s.JoinedMS != nil:
		add("chưa liên lạc lần nào", "not in touch yet", "")
	}
	return strings.Join(words, "; ")
}

// firstOf is an error, or what comes of going on without one.
func firstOf(err error, next func() error) error {
	if err != nil {
		return err
	}
	return next()
}

type provinceCertify struct {
	Stick string `type:"existingdir" help:"A USB drive with requests of {offices}; the answers are written on it. USB drives that are mounted as usual are found without it." vi:"USB có yêu cầu của các {xã}; câu trả lời được ghi lên đó. USB gắn ở nơi thường dùng thì tự được tìm thấy."`
	atProvince
}

// Run certifies who waits. With an empty passphrase it only answers the requests on USB drives that need none.
func (p provinceCertify) Run(ctx context.Context, c *console) (err error) {
	o := &province.CertifyOrder{Stick: p.Stick}
	askPassphrase := func() (err error) {
		o.Passphrase, err = c.askPassphrase()
		return err
	}
	if p.PasswordStdin { // With this flag the passphrase has always been the first line.
		c.warn(passphraseQuestion.VI, passphraseQuestion.EN) // Otherwise the guard's question would seem the first.
		if o.Passphrase, err = newAsker(c, true).line("", ""); err != nil {
			return err
		}
		p.PasswordStdin = false
	} else {
		p.admitted = askPassphrase
	}
	done, err := askProvince(ctx, c, p.atProvince, "province-certify", o,
		func(at *province.Desk) (provincejoin.Certifying, error) { return at.Certify(*o) })
	if err != nil || p.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(done) })
	}
	c.say("Đã chứng nhận %d {văn phòng}; đã ghi %d câu trả lời lên USB.",
		"{Offices} certified: %d; answers written on USB drives: %d.", done.Certified, done.Answers)
	for _, office := range done.Admitted {
		if office.Again {
			c.say("  %s  %s, từ máy %q (tham gia lại)", "  %s  %s, from the machine %q (joins again)",
				office.Code, office.Name, office.Machine)
		} else {
			c.say("  %s  %s, từ máy %q", "  %s  %s, from the machine %q", office.Code, office.Name, office.Machine)
		}
	}
	for _, problem := range done.Problems {
		c.say("Không nhận được: %s", "Not taken: %s", c.text(problem.Text()))
	}
	if o.Passphrase == "" {
		c.say("Câu mật khẩu để trống, nên chỉ các yêu cầu không cần tới nó được trả lời. "+
			"Để chứng nhận các {văn phòng} đang chờ, hãy chạy lại lệnh này và gõ câu mật khẩu của khóa {tỉnh}.",
			"The passphrase was empty, so only requests that need none were answered. "+
				"To certify the waiting {offices}, run this again with the passphrase of the {province}'s key.")
	}
	return nil
}

// askPassphrase asks for the passphrase of a server's key at the terminal, or else reads a line of standard input.
func (c *console) askPassphrase() (string, error) {
	piped := !term.IsTerminal(int(os.Stdin.Fd()))
	return newAsker(c, piped).line(passphraseQuestion.VI, passphraseQuestion.EN)
}

var passphraseQuestion = node.Text{VI: "Câu mật khẩu của khóa {tỉnh}: ", EN: "Passphrase of the {province}'s key: "}

type provinceKey struct {
	Move  provinceKeyMove  `cmd:"" help:"Move the sealed key to a USB drive, or back." vi:"Chuyển khóa đã niêm phong sang USB, hoặc đưa về."`
	Print provinceKeyPrint `cmd:"" help:"Write a page with the key, to be printed for the safe." vi:"Ghi một trang có khóa, để in và cất trong két."`
	Enter provinceKeyEnter `cmd:"" help:"Type the key from the paper, with a new passphrase." vi:"Gõ lại khóa từ giấy, với câu mật khẩu mới."`
}

// auditKeyCommand runs a command on the key, and leaves its event at the first of dirs that is a server's.
func auditKeyCommand(verb string, run func() error, dirs ...string) error {
	for _, dir := range dirs {
		if serverIn(dir) != "" {
			user := "console:" + strings.TrimPrefix(importer(), "import:")
			return auditlog.Outside{Dir: dir, User: user, Now: time.Now}.Run("province key "+verb, run)
		}
	}
	return run()
}

type provinceKeyMove struct {
	Dir string `required:"" type:"existingdir" help:"Where the key is: the {province}'s directory, or the USB drive." vi:"Nơi đang có khóa: thư mục của {tỉnh}, hoặc USB."`
	To  string `required:"" type:"existingdir" help:"Where it goes." vi:"Nơi chuyển tới."`
}

// Run moves the key.
func (k provinceKeyMove) Run(c *console) error {
	if err := auditKeyCommand("move", func() error { return invitations.MoveKey(k.Dir, k.To) }, k.Dir, k.To); err != nil {
		return err
	}
	c.say("Khóa của {tỉnh} đã nằm trong %s. Khi chứng nhận {văn phòng} mới, hãy để USB đó cắm ở máy chủ.",
		"The {province}'s key is in %s. Have that USB drive plugged in at the server "+
			"when you certify new {offices}.", k.To)
	return nil
}

type provinceKeyPrint struct {
	Dir           string `required:"" type:"existingdir" help:"The {province}'s directory." vi:"Thư mục của {tỉnh}."`
	To            string `required:"" type:"path" placeholder:"FILE.html" help:"The page: open it in a browser, print it, and remove it." vi:"Trang để in: mở bằng trình duyệt, in, rồi xóa tệp."`
	Stick         string `type:"existingdir" help:"Where the key lies, if that is neither the directory nor a USB drive that is mounted as usual." vi:"Nơi có khóa, nếu không phải thư mục của {tỉnh} hay USB gắn ở nơi thường dùng."`
	PasswordStdin bool   `help:"Read the passphrase from standard input." vi:"Đọc câu mật khẩu từ đầu vào."`
}

// Run writes the page for the safe.
func (k provinceKeyPrint) Run(c *console) error {
	passphrase, err := newAsker(c, k.PasswordStdin).line("Câu mật khẩu của khóa {tỉnh}: ",
		"Passphrase of the {province}'s key: ")
	if err != nil {
		return err
	}
	err = auditKeyCommand("print", func() error {
		page, err := province.KeyPage(k.Dir, k.Stick, usbdrive.Mounted(), passphrase, rand.Reader)
		if err != nil {
			return err
		}
		return atomicfile.WriteFile(k.To, page)
	}, k.Dir)
	if err != nil {
		return err
	}
	c.say("Hãy mở %s bằng trình duyệt, in ra, cất trong két, rồi xóa tệp: ai đọc được nó thì có khóa của {tỉnh}.",
		"Open %s in a browser, print it, put it into the safe, and remove the file: whoever reads it has the "+
			"{province}'s key.", k.To)
	return nil
}

type provinceKeyEnter struct {
	Dir           string `required:"" type:"existingdir" help:"The {province}'s directory." vi:"Thư mục của {tỉnh}."`
	PasswordStdin bool   `help:"Read five lines from standard input: the four of the paper, and the new passphrase." vi:"Đọc năm dòng từ đầu vào: bốn dòng trên giấy, rồi câu mật khẩu mới."`
}

// Run puts the key back.
func (k provinceKeyEnter) Run(c *console) error {
	ask := newAsker(c, k.PasswordStdin)
	paper, err := k.askPaper(c, ask.line)
	if err != nil {
		return err
	}
	passphrase, err := ask.newPassphrase()
	if err != nil {
		return err
	}
	enter := func() error { return province.RestoreKey(k.Dir, paper, passphrase, rand.Reader) }
	if err := auditKeyCommand("enter", enter, k.Dir); err != nil {
		return err
	}
	c.say("Khóa của {tỉnh} đã ở lại trong %s, niêm phong bằng câu mật khẩu mới.",
		"The {province}'s key is back in %s, sealed by the new passphrase.", k.Dir)
	c.say("Các bản khác của khóa (trên USB, ở máy chủ khác, trong bản sao lưu cũ) vẫn dùng câu mật khẩu cũ.",
		"Other copies of the key (on USB drives, at other members, in earlier backups) keep their old passphrase.")
	return nil
}

// askPaper asks for the key's four lines. At a terminal it asks again at once for one that is mistyped.
func (k provinceKeyEnter) askPaper(c *console, ask func(vi, en string) (string, error)) (string, error) {
	var typed []string
	for len(typed) < 4 {
		n := len(typed)
		line, err := ask(fmt.Sprintf("Dòng %d trên giấy: ", n+1), fmt.Sprintf("Line %d of the paper: ", n+1))
		if err != nil {
			return "", err
		}
		if err := invitations.CheckPaperLine(n, line); err != nil && !k.PasswordStdin {
			c.warn("%s", "%s", c.text(node.Reason(err)))
			continue
		}
		typed = append(typed, line)
	}
	return strings.Join(typed, "\n"), nil
}
