package main

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/server/citizens/websettings"
	"github.com/vungxa/vungxa/node/server/province"
)

type provinceAdmission struct {
	State string `arg:"" enum:"on,off" help:"on makes a new admission key, and off revokes it." vi:"on tạo khóa tiếp nhận mới, off thu hồi nó."`
	Stick string `type:"existingdir" help:"Where the key lies, if that is neither the directory nor a USB drive that is mounted as usual." vi:"Nơi có khóa, nếu không phải thư mục của {tỉnh} hay USB gắn ở nơi thường dùng."`
	atProvince
}

// Run makes or revokes the admission key.
func (p provinceAdmission) Run(ctx context.Context, c *console) error {
	change := &province.AdmissionChange{On: p.State == "on", Stick: p.Stick}
	p.admitted = func() (err error) {
		change.Passphrase, err = c.askPassphrase()
		return err
	}
	stopped := func(at *province.Desk) (province.AdmissionState, error) {
		return at.SetAdmission(ctx, *change)
	}
	now, err := askProvince(ctx, c, p.atProvince, province.AdmissionJob, change, stopped)
	if err != nil || p.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(now) })
	}
	if change.On && now.Held != nil {
		c.say("Đã tạo khóa tiếp nhận. %s", "The admission key is made. %s", c.text(*now.Held))
	} else if change.On {
		c.say("Từ nay {xã} được mời tự tham gia, không phải chờ. {Xã} tham gia lần thứ hai vẫn chờ lệnh certify.",
			"Invited {communes} now join without waiting. One that joins a second time still waits for certify.")
	} else {
		c.say("Đã thu hồi khóa tiếp nhận. {Xã} đã tham gia vẫn giữ nguyên; {xã} mới chờ lệnh certify.",
			"The admission key is revoked. {Communes} that have joined stay, and new ones wait for certify.")
	}
	return nil
}

type provinceWeb struct {
	PageName      *string   `placeholder:"NAME" help:"The name under which a reverse proxy serves the page over HTTPS. Empty turns that off." vi:"Tên miền mà reverse proxy dùng để mở trang qua HTTPS. Để trống là tắt."`
	Public        *string   `placeholder:"IP:PORT" help:"Where a province's public side listens, such as 127.0.0.1:8742. Empty turns it off." vi:"Nơi trang công khai của tỉnh nhận kết nối, ví dụ 127.0.0.1:8742. Để trống là tắt."`
	PublicProxies *[]string `placeholder:"IP" help:"The addresses or networks of its reverse proxies on other machines." vi:"Địa chỉ hoặc dải mạng của các reverse proxy của trang đó ở máy khác."`
	HamletPhones  *string   `enum:"on,off" placeholder:"on|off" help:"Whether the public side takes forms from hamlets' phones, on all members. The server must be running." vi:"Trang công khai có nhận phiếu từ điện thoại của thôn hay không, trên mọi máy chủ của tỉnh. Máy chủ phải đang chạy."`
	atProvince
}

// Run changes what the flags name, and shows the settings.
func (p provinceWeb) Run(ctx context.Context, c *console) error {
	if err := checkLevel(c, p.Dir); err != nil {
		return err
	}
	request := websettings.Command{
		WebSettings: websettings.WebSettings{PageName: p.PageName, Public: p.Public, PublicProxies: p.PublicProxies},
	}
	if p.HamletPhones != nil {
		request.HamletPhones = new(*p.HamletPhones == "on")
	}
	stopped := func(d *daemon.Daemon) (now websettings.Command, err error) {
		if request.HamletPhones != nil {
			return now, node.Errorf(node.Unavailable, "Hãy khởi động máy chủ trước khi dùng --hamlet-phones.",
				"start the server before you use --hamlet-phones")
		}
		now.WebSettings, err = d.ChangeWebSettings(ctx, request.WebSettings)
		return now, err
	}
	now, err := ask(p.node(ctx, c), websettings.Job, request, stopped, nil)
	if err != nil || p.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(now) })
	}
	c.say("Tên miền của trang: %s", "The page's name: %s", cmp.Or(*now.PageName, "-"))
	c.say("Trang công khai:    %s", "The public side: %s", cmp.Or(*now.Public, "-"))
	c.say("Proxy ở máy khác:   %s", "Its proxies:     %s", cmp.Or(strings.Join(*now.PublicProxies, ", "), "-"))
	if now.HamletPhones != nil && *now.HamletPhones {
		c.say("Điện thoại thôn:    đang nhận phiếu", "Hamlets' phones: on")
	}
	return nil
}
