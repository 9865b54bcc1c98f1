package main

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

type updateCmd struct {
	Key      updateKey      `cmd:"" help:"Make a key that signs releases, and print its public half." vi:"Tạo khóa ký các bản phát hành, và in khóa công khai."`
	Sign     updateSign     `cmd:"" help:"Make a signed release of built programs, with deltas from earlier ones." vi:"Tạo bản phát hành có chữ ký từ các chương trình đã dựng, kèm chênh lệch với các bản trước."`
	Trust    updateTrust    `cmd:"" help:"Say whose releases a province's offices take, or a machine that has no province." vi:"Cho biết các xã của tỉnh, hoặc một máy không thuộc tỉnh nào, nhận bản phát hành của khóa nào."`
	Add      updateAdd      `cmd:"" help:"Give a release to a province, to an office that was offered it, or to a machine that has no province." vi:"Đưa bản phát hành cho tỉnh, cho xã đã được gửi bản đó, hoặc cho máy không thuộc tỉnh nào."`
	Offer    updateOffer    `cmd:"" help:"Have the machines of communes change to a version." vi:"Cho máy của các xã chuyển lên một phiên bản."`
	Withdraw updateWithdraw `cmd:"" help:"Take a version back: machines return to their former program." vi:"Rút một phiên bản: các máy quay về chương trình trước."`
	Status   updateStatus   `cmd:"" help:"Which machine runs what, waits, or has failed and why." vi:"Máy nào chạy bản nào, đang chờ, hay không cài được và vì sao."`
	Now      updateNow      `cmd:"" help:"Update this machine now, also in office hours." vi:"Cập nhật máy này ngay, kể cả trong giờ làm việc."`
}

// atRunning are the flags of who speaks to a node about updates.
type atRunning struct {
	Dir  string `required:"" type:"path" help:"The node's directory; it has to run." vi:"Thư mục của nút; nút phải đang chạy."`
	JSON bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// order has the node do something, and tells how things stand then.
func (a atRunning) order(ctx context.Context, c *console, o updates.Request, tell func(updates.Response)) error {
	running, err := requireRunning(a.Dir)
	if err != nil {
		return err
	}
	var answer updates.Response
	door := client.Door{Page: running.URL, Secret: running.Secret, English: c.english}
	if o.Do == "trust" && serverIn(a.Dir) == "" { // A province asks for its key's passphrase instead.
		if door, err = c.door(ctx, running, cmdguard.TrustReleases); err != nil {
			return err
		}
	}
	if err := door.Do(ctx, "update", o, nil, &answer); err != nil {
		return err
	}
	if a.JSON {
		return json.NewEncoder(c.out).Encode(answer)
	}
	tell(answer)
	return nil
}

type updateTrust struct {
	Keys          []string `arg:"" help:"Public keys, as vungxa update key prints them. Keys that aren't named are trusted no longer." vi:"Các khóa công khai, như lệnh vungxa update key in ra. Khóa không được nêu thì không còn được tin."`
	Stick         string   `type:"existingdir" help:"Where the province's key lies, if that is neither the directory nor a USB drive that is mounted as usual." vi:"Nơi có khóa của tỉnh, nếu không phải thư mục của tỉnh hay USB gắn ở nơi thường dùng."`
	PasswordStdin bool     `help:"Read the passphrase from standard input." vi:"Đọc câu mật khẩu từ đầu vào."`
	atRunning
}

// Run signs a grant.
func (u updateTrust) Run(ctx context.Context, c *console) (err error) {
	o := updates.Request{Do: "trust", Folder: u.Stick}
	for _, text := range u.Keys {
		key, err := hex.DecodeString(text)
		if err != nil || len(key) != ed25519.PublicKeySize {
			return node.Errorf(node.Invalid, "%q không phải khóa công khai: cần 64 chữ số thập lục phân.", "%q is no public key: that has 64 hexadecimal digits", text)
		}
		if !isPublicKey(key) {
			return node.Errorf(node.Invalid, "Khóa %s bị gõ sai. Hãy so lại từng chữ, hoặc dán khóa vào.",
				"the key %s is mistyped; compare each digit, or paste it", text)
		}
		o.Keys = append(o.Keys, key)
	}
	config, err := datadir.ReadConfig(u.Dir)
	if err == nil && config.Province != nil {
		o.Passphrase, err = newAsker(c, u.PasswordStdin).line("Câu mật khẩu của khóa tỉnh: ", "Passphrase of the province's key: ")
	}
	if err != nil {
		return err
	}
	return u.order(ctx, c, o, func(updates.Response) {
		c.say("Số khóa phát hành được tin, từ bản cập nhật kế tiếp: %d.", "Release keys that are trusted, from the next update on: %d.", len(o.Keys))
	})
}

type updateAdd struct {
	Release string `arg:"" type:"existingdir" help:"The release's folder." vi:"Thư mục của bản phát hành."`
	atRunning
}

// Run copies a release.
func (u updateAdd) Run(ctx context.Context, c *console) error {
	return u.order(ctx, c, updates.Request{Do: "add", Folder: u.Release}, func(a updates.Response) {
		c.say("Đã nhận bản %s, cho %s.", "Took in %s, for %s.", a.Added.Version, strings.Join(a.Added.Systems, ", "))
	})
}

// toCommunes is a version and whom it concerns.
type toCommunes struct {
	Version  string   `arg:"" help:"The version." vi:"Phiên bản."`
	Communes []string `arg:"" optional:"" help:"Communes: codes, or names that only one of them has." vi:"Các xã: mã, hoặc tên chỉ một xã có."`
	All      bool     `help:"All communes that have joined." vi:"Mọi xã đã tham gia tỉnh."`
	atRunning
}

func (t toCommunes) order(ctx context.Context, c *console, o updates.Request) error {
	if t.All == (len(t.Communes) > 0) {
		return node.Errorf(node.Invalid, "Hãy nêu các xã, hoặc --all.", "name the communes, or give --all")
	}
	own := ""
	if config, err := datadir.ReadConfig(t.Dir); err == nil && config.Province != nil { // else the node says why
		own = config.Province.Code
	}
	for _, text := range t.Communes {
		commune, err := communeOf(text, own)
		if err != nil {
			return err
		}
		o.Communes = append(o.Communes, commune.Code)
	}
	o.Version = t.Version
	return t.atRunning.order(ctx, c, o, func(a updates.Response) { c.offersOf(t.Version, o.Communes, a.Outcomes) })
}

// offersOf prints what has become of an offer or a withdrawal, which a mistyped version or commune leaves without
// effect.
func (c *console) offersOf(version string, named []string, all []updates.Outcome) {
	if len(all) == 0 {
		c.say("Không có gì thay đổi, vì chưa xã nào được gửi bản %s. Xem các bản đã gửi bằng vungxa update status.",
			"Nothing has changed, because no commune has been offered %s. vungxa update status lists the offers.", version)
		return
	}
	c.outcomes(all)
	for _, code := range named {
		if !slices.ContainsFunc(all, func(o updates.Outcome) bool { return o.Commune == code }) {
			c.say("Không có gì thay đổi ở xã %s, vì xã này chưa được gửi bản %s.",
				"Nothing has changed for the commune %s, which hasn't been offered %s.", code, version)
		}
	}
}

type updateOffer struct {
	toCommunes
	Now bool `help:"Also in office hours, and over metered connections." vi:"Kể cả trong giờ làm việc, và qua đường truyền tính theo dung lượng."`
}

// Run offers a version.
func (u updateOffer) Run(ctx context.Context, c *console) error {
	return u.order(ctx, c, updates.Request{Do: "offer", AtOnce: u.Now})
}

type updateWithdraw struct{ toCommunes }

// Run takes a version back.
func (u updateWithdraw) Run(ctx context.Context, c *console) error {
	return u.order(ctx, c, updates.Request{Do: "withdraw"})
}

type updateNow struct{ atRunning }

// Run asks for the update.
func (u updateNow) Run(ctx context.Context, c *console) error {
	return u.order(ctx, c, updates.Request{Do: "now"}, func(a updates.Response) {
		c.say("Máy này đang chuyển lên bản %s. Xem kết quả bằng vungxa update status.", "This machine is changing to %s. See the outcome with vungxa update status.", a.Office.Offered)
	})
}

type updateStatus struct{ atRunning }

// Run tells how things stand.
func (u updateStatus) Run(ctx context.Context, c *console) error {
	return u.order(ctx, c, updates.Request{Do: "status"}, func(a updates.Response) {
		if s := a.Office; s != nil {
			c.say("Máy này chạy bản %s.", "This machine runs %s.", s.Running)
			if s.Offered != "" {
				c.outcomes([]updates.Outcome{{Version: s.Offered, Withdrawn: s.Withdrawn, Machines: s.Machines}})
			}
			return
		}
		for _, r := range a.Releases {
			c.say("Bản %s: %s; cả tệp %s, chênh lệch %s", "Release %s: %s; whole %s, delta %s", r.Version, strings.Join(r.Systems, ", "), c.bytes(uint64(r.WholeBytes)), c.bytes(uint64(r.DeltaBytes)))
		}
		c.outcomes(a.Outcomes)
	})
}

func (c *console) outcomes(all []updates.Outcome) {
	if len(all) == 0 {
		c.say("Chưa gửi bản nào cho xã nào.", "No commune has been offered a release.")
	}
	for _, o := range all {
		line := strings.TrimSpace(o.Version + "  " + o.Commune + "  " + c.text(o.State.Text()))
		if o.Withdrawn {
			line += c.text(node.Text{VI: " (tỉnh đã rút)", EN: " (withdrawn)"})
		}
		c.say("%s", "%s", line)
		for _, r := range o.Machines {
			c.say("    %s, %s: %s", "    %s, %s: %s", r.Name, c.when(r.AtMS), strings.TrimSuffix(c.text(r.Text())+"; "+r.Detail, "; "))
		}
		for _, name := range o.Unanswered {
			c.say("    %s: chưa trả lời", "    %s: hasn't answered", name)
		}
	}
}
