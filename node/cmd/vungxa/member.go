package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"path/filepath"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

type memberCmd struct {
	Status  memberStatus  `cmd:"" help:"Which members there are, who leads, and what to do." vi:"{Tỉnh} có những máy chủ nào, máy nào điều phối, và cần làm gì."`
	Add     memberAdd     `cmd:"" help:"Make the code by which one more machine becomes a member." vi:"Tạo mã để thêm một máy làm máy chủ của {tỉnh}."`
	Join    memberJoin    `cmd:"" help:"On the new machine: become a member by that code." vi:"Trên máy mới: trở thành máy chủ của {tỉnh} bằng mã đó."`
	Remove  memberRemove  `cmd:"" help:"Take a member out, whether it runs or not." vi:"Bỏ một máy chủ, dù nó còn chạy hay không."`
	Recover memberRecover `cmd:"" help:"Where most members are gone for good: go on with this one alone." vi:"Khi đa số máy chủ đã mất hẳn: tiếp tục chỉ với máy này."`
}

// atMember are the flags of who works at a member that runs.
type atMember struct {
	Dir  string `required:"" type:"path" help:"The directory of a member that runs here." vi:"Thư mục của một máy chủ {tỉnh} đang chạy ở đây."`
	JSON bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

func (a atMember) door(ctx context.Context, c *console, job string) (client.Door, error) {
	if level.Of(serverIn(a.Dir)) == level.Centre {
		c.level = level.Centre // `vungxa province member` has always worked there too.
	}
	if err := checkLevel(c, a.Dir); err != nil {
		return client.Door{}, err
	}
	running, err := requireRunning(a.Dir)
	if err != nil {
		return client.Door{}, err
	}
	return c.door(ctx, running, job)
}

func (a atMember) status(ctx context.Context, c *console) (all members.ProvinceMembers, err error) {
	door, err := a.door(ctx, c, "province-members")
	if err == nil {
		err = door.Do(ctx, "province-members", struct{}{}, nil, &all)
	}
	return all, err
}

// withKey are the flags of a change of members, which the province's key signs.
type withKey struct {
	atMember
	Stick         string `type:"existingdir" help:"Where the key lies, if that is neither the directory nor a USB drive that is mounted as usual." vi:"Nơi có khóa, nếu không phải thư mục của {tỉnh} hay USB gắn ở nơi thường dùng."`
	PasswordStdin bool   `help:"Read the passphrase from standard input." vi:"Đọc câu mật khẩu từ đầu vào."`
}

func (k withKey) do(ctx context.Context, c *console, job string, o members.ChangeRequest, result any) error {
	door, err := k.door(ctx, c, job)
	if err != nil {
		return err
	}
	if o.Passphrase, err = newAsker(c, k.PasswordStdin).line("Câu mật khẩu của khóa {tỉnh}: ", "Passphrase of the {province}'s key: "); err != nil {
		return err
	}
	o.Stick = k.Stick
	return door.Do(ctx, job, o, nil, result)
}

type memberStatus struct{ atMember }

var memberStates = map[string]node.Text{
	"leads":   {VI: "điều phối", EN: "leads"},
	"serves":  {VI: "đang phục vụ", EN: "serves"},
	"waits":   {VI: "chờ các máy khác", EN: "waits for the others"},
	"filling": {VI: "đang lấy lại dữ liệu", EN: "fills itself"},
	"full":    {VI: "ổ đĩa đầy hoặc lỗi", EN: "its disk is full or failing"},
	"away":    {VI: "không trả lời", EN: "doesn't answer"},
	"joins":   {VI: "đang được thêm", EN: "is being added"},
	"leaves":  {VI: "đang được bỏ", EN: "is being removed"},
}

var groupStates = map[string]node.Text{
	"alone": {
		VI: "{Tỉnh} có một máy chủ. Với ba máy, hỏng một máy vẫn không gián đoạn: vungxa {province} member add.",
		EN: "The {province} has one member. With three, one may fail and {offices} go on: vungxa {province} member add.",
	},
	"whole": {VI: "Mọi máy chủ đều làm việc.", EN: "All members are at work."},
	"changing": {
		VI: "Một máy đang được thêm hoặc bỏ. Máy mới tự lấy dữ liệu khi nó chạy và các máy chủ gọi thẳng được nhau. " +
			"Nếu nó đang chạy mà không tiến triển, hãy chạy vungxa doctor ở đó.",
		EN: "A member is being added or removed. A new one fills itself once it runs and the members reach each " +
			"other directly. If it runs and makes no progress, run vungxa doctor there.",
	},
	"short": {
		VI: "Có máy chủ không làm việc; các máy khác vẫn phục vụ các {xã}. Hãy bật nó lại; nếu đã mất hẳn: vungxa {province} member remove, rồi add.",
		EN: "A member isn't at work; the others serve the {offices}. Bring it back; if it is gone for good: vungxa {province} member remove, then add.",
	},
	"full": {
		VI: "Ổ đĩa đầy nên {tỉnh} không nhận gì; các {xã} vẫn giữ những gì đã lưu. Hãy xóa bớt tệp khác hoặc tăng " +
			"dung lượng ổ; nếu ổ còn chỗ, hãy nhờ kiểm tra ổ. Sau đó máy chủ tự làm việc tiếp.",
		EN: "A full disk keeps the {province} from taking anything; {offices} keep what they save. Remove other files " +
			"or enlarge the disk; if it has room, have it checked. The server then goes on by itself.",
	},
	"lost": {
		VI: "Từ máy này không thấy đa số máy chủ, nên nó không nhận gì; các {xã} vẫn giữ những gì đã lưu. " +
			"Hãy xem các máy kia có chạy không, và tường lửa có chặn cổng TCP ghi ở trên không: vungxa doctor. " +
			"Chỉ khi chúng đã mất hẳn, và chỉ ở máy đã có dữ liệu của {tỉnh}: vungxa {province} member recover.",
		EN: "This machine reaches no majority, so it takes nothing; {offices} keep what they save. " +
			"Check that the others run, and that no firewall blocks their TCP ports above: vungxa doctor. " +
			"Only if they are gone for good, and only on a member that already holds the {province}'s data: " +
			"vungxa {province} member recover.",
	},
	"removed": {VI: "Máy này không còn là máy chủ của {tỉnh}. Hãy dừng nó và xóa thư mục của nó.", EN: "This machine is no member any more. Stop it, and remove its directory."},
}

// Run lists the members.
func (m memberStatus) Run(ctx context.Context, c *console) error {
	all, err := m.status(ctx, c)
	if err != nil || m.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(all) })
	}
	c.members(all)
	return nil
}

func (c *console) members(all members.ProvinceMembers) {
	for _, m := range all.Members {
		if state := c.text(memberStates[m.State]); m.Index == 0 && m.Program == "" {
			c.say("%-20s %-22s %s", "%-20s %-22s %s", m.Name, m.Address, state)
		} else {
			c.say("%-20s %-22s %-21s đã ghi tới %d, %d máy của {xã}, bản %s", "%-20s %-22s %-21s applied %d, {offices}' machines %d, program %s", m.Name, m.Address, state, m.Index, m.Lines, m.Program)
		}
	}
	c.say("%s", "%s", c.level.Fill(c.text(groupStates[all.State])))
	if all.Spare == 0 && (all.State == "whole" || all.State == "short") {
		c.say("Hỏng thêm một máy là {tỉnh} ngừng nhận.", "If one more fails, the {province} takes nothing.")
	}
	if silent, ok := all.Centre.Get(); ok {
		c.say("%s", "%s", c.text(silent.Text()))
	}
}

type memberAdd struct {
	Address string `placeholder:"HOST" help:"The name or IP address at which {offices} reach this server; remembered." vi:"Tên miền hoặc địa chỉ IP để các {xã} gọi tới máy chủ này; được nhớ lại."`
	withKey
}

// Run prints the code.
func (m memberAdd) Run(ctx context.Context, c *console) error {
	var made members.InvitationCode
	if err := m.do(ctx, c, "province-member-add", members.ChangeRequest{Address: m.Address}, &made); err != nil || m.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(made) })
	}
	c.say("Trong vòng một giờ, hãy gõ trên máy mới:\n\n    vungxa {province} member join %s --dir THƯ_MỤC --machine TÊN\n",
		"Within an hour, type on the new machine:\n\n    vungxa {province} member join %s --dir DIRECTORY --machine NAME\n", made.Code)
	c.say("Ai có mã này sẽ nhận được mọi hồ sơ của {tỉnh}. Mã dùng được một lần.", "Whoever has this code gets all the {province}'s records. It serves once.")
	return nil
}

type memberJoin struct {
	Code    string `arg:"" help:"The code, with the address before its slash." vi:"Mã, kèm địa chỉ đứng trước dấu gạch chéo."`
	Dir     string `required:"" type:"path" help:"A new directory for this member." vi:"Một thư mục mới cho máy chủ này."`
	Machine string `required:"" placeholder:"NAME" help:"What people call this machine." vi:"Tên gọi của máy này."`
	Listen  string `placeholder:"IP:PORT" help:"Where {offices} and members call; machines join at the port after it. Without it, all networks and port 8740." vi:"Nơi các {xã} và máy chủ khác gọi tới; cổng kế tiếp dành cho máy mới vào. Không có thì mọi mạng, cổng 8740."`
	Address string `placeholder:"HOST" help:"The name or IP address at which {offices} and members reach this machine." vi:"Tên miền hoặc địa chỉ IP để các {xã} và máy chủ khác gọi tới máy này."`
	JSON    bool   `help:"Print one JSON object." vi:"In một đối tượng JSON."`
}

// join makes the directory, and shows what unlocks it. The sheet isn't typed back, since the member can always be
// filled again from the others.
func (m memberJoin) join(ctx context.Context, c *console) error {
	code, err := keyring.NewSheet(rand.Reader)
	if err != nil {
		return err
	}
	sheet, err := keyring.SheetSecret(code)
	if err != nil {
		return err
	}
	key, credential, err := newCredential()
	if err != nil {
		return err
	}
	err = members.Join(ctx, m.Dir, members.NewMember{
		Code: m.Code, Machine: m.Machine, Listen: m.Listen, Address: m.Address,
		Sheet: sheet, Credential: *credential, Now: time.Now,
	}, rand.Reader)
	switch {
	case err != nil || !protection.MayBeLocked(m.Dir):
		return err
	case m.JSON:
		return json.NewEncoder(c.out).Encode(map[string]string{"recovery_code": code, "key": key})
	}
	err = c.showSheet(code, false)
	c.explainCredential(key)
	return err
}

// Run joins the members.
func (m memberJoin) Run(ctx context.Context, c *console) error {
	if err := m.join(ctx, c); err != nil {
		return err
	}
	config, err := datadir.ReadConfig(m.Dir)
	if err != nil || m.JSON {
		return firstOf(err, func() error {
			return json.NewEncoder(c.out).Encode(map[string]any{"dir": m.Dir, "province": config.Province.Code, "ports": province.FirewallPorts(config)})
		})
	}
	c.level = level.Of(config.Province.Code)
	c.say("Máy này đang được thêm vào %s. Khi chạy, nó tự lấy dữ liệu rồi phục vụ các {xã}.", "This machine is being added to %s. When it runs it fills itself, and then serves {offices}.", config.Province.Name)
	c.say("Chạy nó:             vungxa run --dir %s", "Run it:               vungxa run --dir %s", osfile.Quote(m.Dir))
	c.say("Mở trong tường lửa:  %s", "Open in the firewall: %s", portsToOpen(c, config))
	if ports.IsWeb(m.Code) || ports.IsWeb(m.Address) {
		m.explainReverseProxy(c, ports.Number(config.Sync))
	}
	if invitations.HasKey(m.Dir) {
		c.say("Khóa của {tỉnh}, niêm phong bằng câu mật khẩu, nay cũng nằm ở đây.", "The {province}'s key, sealed by its passphrase, lies here too now.")
	}
	return nil
}

// explainReverseProxy names the step without which offices that can use only port 443 never reach the new member.
func (m memberJoin) explainReverseProxy(c *console, syncPort int) {
	address := m.Address
	if !ports.IsWeb(address) {
		address = ports.HTTPS + cmp.Or(address, "DNS-NAME")
	}
	c.say("Nếu dùng proxy ngược, chỉ cần mở tcp/443, và tcp/%s giữa các máy chủ. Khi máy đã chạy, hãy báo cho các {xã}:",
		"Behind a reverse proxy, open only tcp/443, and tcp/%s between the members. Once it runs, tell the {offices}:",
		strconv.Itoa(syncPort)) // As a number, its digits would be grouped.
	command := c.level.Fill("    vungxa {province} address --dir ") + osfile.Quote(m.Dir) + " " + address
	c.say("%s", "%s", command)
	recommendThinPort(c, syncPort)
}

type memberRemove struct {
	Member string `arg:"" help:"The member: its name or its number." vi:"Máy chủ cần bỏ: tên hoặc mã máy."`
	withKey
}

// Run removes a member.
func (m memberRemove) Run(ctx context.Context, c *console) error {
	var r members.Removal
	if err := m.do(ctx, c, "province-member-remove", members.ChangeRequest{Member: m.Member}, &r); err != nil || m.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(r) })
	}
	if r.Envoy {
		defer c.say("Đường lên trung ương nằm ở máy đó. Hãy xin thư mời mới và gõ mã ở máy khác: vungxa join.", "That machine has sent to the centre. Ask for a new invitation, and type its code at another: vungxa join.")
	}
	if !r.Done {
		c.say("%s đang được bỏ. Đừng tắt máy nào cho tới khi vungxa {province} member status không còn ghi nó.", "%s is being removed. Switch nothing off until vungxa {province} member status lists it no more.", r.Name)
		return nil
	}
	c.say("Đã bỏ %s; còn %d máy chủ. Hãy dừng nó và xóa thư mục của nó; nếu máy bị mất cắp: vungxa revoke %s.",
		"%s is removed; members left: %d. Stop it and remove its directory; if it was stolen: vungxa revoke %s.", r.Name, r.Stay, r.Device)
	if datadir.IsNode(filepath.Join(m.Dir, uplink.NodeDir)) {
		c.say("Nếu máy bị mất cắp, hãy báo cả trung ương để cắt các đường lên của tỉnh, rồi xin thư mời mới.",
			"If it was stolen, also have the centre revoke the province's uplinks, and then ask for a new invitation.")
	}
	c.say("{Xã} nào chỉ biết địa chỉ của máy đó thì cần một thư mời mới.", "Any {office} that knows no other member's address needs a new invitation.")
	return nil
}

type memberRecover struct {
	Yes bool `help:"The members that don't answer are gone for good, and none of them is merely disconnected." vi:"Các máy chủ không trả lời đã mất hẳn, không phải chỉ đứt mạng."`
	withKey
}

// recoveryWait is how long a member may take to start alone.
const recoveryWait = 5 * time.Minute

// Run makes this member the only one.
func (m memberRecover) Run(ctx context.Context, c *console) error {
	all, err := m.status(ctx, c)
	if err != nil {
		return err
	}
	if !m.Yes {
		c.members(all)
		return node.Errorf(node.Invalid, "Lệnh này bỏ hẳn mọi máy chủ khác. Hãy chắc rằng chúng đã mất hoặc đã tắt hẳn, rồi gõ lại với --yes.",
			"this gives up all other members for good; make sure that they are gone or switched off, and give it again with --yes")
	}
	before, err := m.door(ctx, c, "province-members")
	if err == nil {
		err = m.do(ctx, c, "province-member-recover", members.ChangeRequest{}, &all)
	}
	if err == nil {
		all, err = m.reopened(ctx, c, before)
	}
	if err != nil || m.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(all) })
	}
	c.say("Máy này nay là máy chủ duy nhất và lại phục vụ các {xã}; các {xã} tự gửi lại những gì nó thiếu.", "This machine is now the only member, and serves {offices} again; they send what it lacks by themselves.")
	c.say("Nếu nó được khôi phục từ bản sao lưu: hãy cắt lại các máy đã cắt sau đó, và mời lại các {xã} vào sau đó.",
		"If it is from a backup: repeat the revocations since then, and invite again the {offices} that have "+
			"joined since.")
	c.say("Rồi thêm máy chủ mới: vungxa {province} member add.", "Then add new members: vungxa {province} member add.")
	return nil
}

// reopened waits for the node that follows the one behind a door, and says how that stands.
func (m memberRecover) reopened(ctx context.Context, c *console, before client.Door) (all members.ProvinceMembers, err error) {
	ctx, stop := context.WithTimeout(ctx, recoveryWait)
	defer stop()
	again := time.NewTicker(100 * time.Millisecond)
	defer again.Stop()
	for ctx.Err() == nil {
		<-again.C
		if now, err := daemon.ReadControl(m.Dir); err != nil || now == nil || now.Secret == before.Secret {
			continue
		}
		if all, err = m.status(ctx, c); err != nil || all.State == "alone" {
			return all, err
		}
		break
	}
	return all, node.Errorf(node.Unavailable, "Máy này chưa đứng một mình được. Nhật ký của vungxa run ghi lý do.", "this machine doesn't stand alone yet; the log of vungxa run says why")
}
