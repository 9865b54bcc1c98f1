package main

import (
	"context"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/connections"
)

type connectionCmd struct {
	Dir     string  `required:"" type:"path" help:"The node's directory; it may be running or not." vi:"Thư mục của nút; nút có thể đang chạy hoặc không."`
	Proxy   *string `placeholder:"[USER@]HOST:PORT" help:"The HTTP proxy of this machine's network. With a user, the password is asked for. An empty text removes it." vi:"Proxy HTTP của mạng nơi đặt máy này. Có tên đăng nhập thì mật khẩu sẽ được hỏi. Để trống thì bỏ proxy."`
	Address *string `placeholder:"ADDRESS" help:"A new address of the province's server: HOST, HOST:PORT or https://HOST. An empty text removes it." vi:"Địa chỉ mới của máy chủ tỉnh: TÊN, TÊN:CỔNG hoặc https://TÊN. Để trống thì bỏ."`
	JSON    bool    `help:"Print one JSON object." vi:"In một đối tượng JSON."`
	unlock
}

// Run changes the settings that are given, and lists the ways.
func (n connectionCmd) Run(ctx context.Context, c *console) error {
	change := connections.ConnectionChange{Address: n.Address}
	if n.Proxy != nil {
		proxy, err := withProxyPassword(c, *n.Proxy)
		if err != nil {
			return err
		}
		change.Proxy = &proxy
	}
	at := atNode{ctx: ctx, console: c, dir: n.Dir, unlock: n.unlock, open: daemon.OpenSticks}
	now, err := ask(at, connections.Job, change, func(d *daemon.Daemon) (connections.ConnectionSettings, error) {
		return d.Connection(ctx, change)
	}, nil)
	if err != nil || n.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(now) })
	}
	if serverIn(n.Dir) != "" { // A province calls the centre.
		c.level = level.Centre
	}
	if now.Proxy != "" {
		c.say("Proxy: %s", "Proxy: %s", now.Proxy)
	}
	if now.Address != "" {
		c.say("Địa chỉ trên thư mời, hoặc đã nhập ở đây: %s", "Address from the invitation, or entered here: %s",
			now.Address)
	}
	if len(now.Ways) == 0 {
		c.say("Máy này hiện không tự gọi tới {tỉnh}.", "This machine doesn't call {a province} itself now.")
		return nil
	}
	c.listWays(now.Ways)
	return nil
}

func (c *console) listWays(all []connections.Way) {
	if slices.ContainsFunc(all, func(w connections.Way) bool { return w.Worked }) {
		c.say("Các đường tới {tỉnh}, theo thứ tự thử (* là đường dùng gần nhất):",
			"The ways to the {province}, in the order of trying (* was used last):")
	} else {
		c.say("Các đường tới {tỉnh}, theo thứ tự thử:", "The ways to the {province}, in the order of trying:")
	}
	for _, way := range distinctWays(all) {
		mark, through := " ", ""
		if way.Worked {
			mark = "*"
		}
		if way.Proxy != "" {
			through = " (proxy " + way.Proxy + ")"
		}
		c.say("%s %-10s %s%s", "%s %-10s %s%s", mark, way.Kind, way.Address, through)
	}
}

// distinctWays lists a way once, although it may lead to each of a province's servers.
func distinctWays(all []connections.Way) (distinct []connections.Way) {
	for _, way := range all {
		i := slices.IndexFunc(distinct, func(w connections.Way) bool {
			return w.Kind == way.Kind && w.Address == way.Address && w.Proxy == way.Proxy
		})
		if i < 0 {
			distinct = append(distinct, way)
		} else if way.Worked {
			distinct[i].Worked = true
		}
	}
	return distinct
}

// withProxyPassword asks for the password of a proxy that has only a user, so that it needn't be on the command line.
func withProxyPassword(c *console, typed string) (string, error) {
	proxy, err := connections.ParseProxy(typed)
	if proxy == nil {
		return "", err
	}
	if _, has := proxy.User.Password(); proxy.User != nil && !has {
		password, err := newAsker(c, false).line("Mật khẩu của proxy: ", "The proxy's password: ")
		if err != nil {
			return "", err
		}
		proxy.User = url.UserPassword(proxy.User.Username(), password)
	}
	return proxy.String(), nil
}

type provinceAddress struct {
	Addresses []string `arg:"" optional:"" help:"Up to four addresses, each HOST, HOST:PORT or https://HOST. The first is printed on invitations. Without any, the present ones are shown." vi:"Tối đa bốn địa chỉ, dạng TÊN, TÊN:CỔNG hoặc https://TÊN. Địa chỉ đầu được in trên thư mời. Không nêu thì chỉ xem địa chỉ hiện tại."`
	atProvince
}

var learnerStates = map[string]node.Text{
	addresses.Queued:  {VI: "chưa xác nhận", EN: "not confirmed"},
	addresses.Arrived: {VI: "đã tới nơi, chưa áp dụng", EN: "arrived, not applied"},
	addresses.Learned: {VI: "đã biết", EN: "has learned it"},
	addresses.Reached: {VI: "đã kết nối được", EN: "has connected to it"},
}

// Run announces the addresses, and lists who has learned them.
func (p provinceAddress) Run(ctx context.Context, c *console) error {
	now, err := p.announce(ctx, c)
	if err != nil || p.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(now) })
	}
	c.say("Địa chỉ của máy chủ này: %s", "This server's addresses: %s", strings.Join(now.Addresses, ", "))
	recommendThinPort(c, now.ThinPort)
	if !now.Named {
		recommendName(c)
	}
	behind := 0
	for _, commune := range now.Communes {
		c.say("%s  %-28s %s", "%s  %-28s %s", commune.Code, commune.Name, c.text(learnerStates[commune.State]))
		if commune.State == addresses.Queued || commune.State == addresses.Arrived {
			behind++
		}
	}
	if behind > 0 && c.level == level.Centre {
		c.say("Còn %d tỉnh chưa xác nhận. Hãy giữ địa chỉ cũ tới khi đủ, hoặc nhờ tỉnh tự nhập địa chỉ mới.",
			"Provinces that haven't confirmed: %d. Keep the old address until all have, or have them enter the new one.",
			behind)
	} else if behind > 0 {
		c.say("Còn %d xã chưa xác nhận. Hãy giữ địa chỉ cũ tới khi đủ; nếu nó đã ngừng, "+
			"gửi USB (vungxa bundle export) hoặc nhờ xã tự nhập địa chỉ mới.",
			"Communes that haven't confirmed: %d. Keep the old address until all have. If it is gone, send a USB "+
				"drive (vungxa bundle export), or have them type the new address.", behind)
	}
	if c.level == level.Centre && len(p.Addresses) > 0 {
		c.say("Trung ương không gửi gì xuống. Tỉnh đã tham gia cần tự nhập địa chỉ mới: vungxa connection --address.",
			"The centre sends nothing down. Provinces that have joined type a new address: "+
				"vungxa connection --address.")
	}
	return nil
}

func (p provinceAddress) announce(ctx context.Context, c *console) (addresses.ServerAddresses, error) {
	if err := checkLevel(c, p.Dir); err != nil {
		return addresses.ServerAddresses{}, err
	}
	request := addresses.AddressRequest{Addresses: p.Addresses}
	at := atNode{ctx: ctx, console: c, dir: p.Dir, unlock: p.unlock, open: daemon.OpenSticks}
	return ask(at, addresses.Job, request, func(d *daemon.Daemon) (addresses.ServerAddresses, error) {
		return d.Addresses(ctx, request)
	}, nil)
}

func recommendName(c *console) {
	c.say("Nên dùng tên miền thay cho địa chỉ IP: khi chuyển máy chủ, chỉ cần sửa DNS.",
		"A DNS name is better than an IP address: moving the server then takes one change in DNS.")
}

// recommendThinPort names the thin link's port, which a server behind a reverse proxy may leave closed.
func recommendThinPort(c *console, port int) {
	if port != 0 && c.level != level.Centre {
		c.say("Không bắt buộc: mở thêm udp/%s để các xã có đường truyền chậm đồng bộ nhanh hơn.",
			"Optional: open udp/%s too, so that communes with a slow link sync sooner.",
			strconv.Itoa(port)) // As a number, its digits would be grouped.
	}
}
