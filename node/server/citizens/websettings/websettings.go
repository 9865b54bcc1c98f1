// Package websettings sets how a server is reached from the web: the name under which a reverse proxy serves its page,
// and the port of its public side. They are kept in node.json, because a server that is still locked needs the name.
// A running node takes a change by reopening itself, which keeps it unlocked and its officers signed in.
package websettings

import (
	"cmp"
	"context"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/citizens"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Job is the job behind `vungxa province web`.
const Job = "province-web"

// WebSettings are one server's settings. In a request, a nil field stays as it is, and an empty one is turned off.
type WebSettings struct {
	PageName      *string   `json:"page_name,omitempty" maxLength:"300" doc:"The name under which a proxy serves the page."`
	Public        *string   `json:"public,omitempty" maxLength:"100" doc:"The IP address and port of the public side."`
	PublicProxies *[]string `json:"public_proxies,omitempty" maxItems:"32" doc:"Its proxies on other machines."`
}

// Command is the job's request and its answer. Hamlets' phones are switched for the whole province, which only a
// running server can do.
type Command struct {
	WebSettings
	HamletPhones *bool `json:"hamlet_phones,omitempty"`
}

// Phones is the switch for hamlets' phones.
type Phones interface {
	ServesPhones(context.Context) (bool, error)
	SetPhones(ctx context.Context, by string, on bool) error
}

// Service reads and changes the settings.
type Service struct {
	Config  *datadir.Config
	Audit   func(context.Context, audit.Act) error
	Console string // the audit log's name for whoever uses the command line
	// Apply makes a change in the data directory, and has the node follow it.
	Apply  func(ctx context.Context, change func(dir string) error) error
	Phones Phones // nil on a server without a public side
}

// Part returns the routes and the command.
func (s *Service) Part() part.Part {
	return part.Part{Name: "web settings", Jobs: []part.Job{part.NewJob(Job, s.run)}}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	get := func(context.Context, route.Caller, *struct{}) (WebSettings, error) { return settingsOf(s.Config), nil }
	set := func(ctx context.Context, caller route.Caller, in *struct{ Body WebSettings }) (WebSettings, error) {
		return s.change(ctx, caller.Officer.Name, in.Body)
	}
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/web", schema.Manage, "web-settings",
			"The name of this server's page, and the port of its public side."), get),
		route.New(route.Patch("/province/web", schema.Manage, "change-web-settings",
			"Change them. The server then reopens itself, which takes a moment."), set),
	)
}

// Do carries out a request of the command line.
func (s *Service) Do(ctx context.Context, request WebSettings) (WebSettings, error) {
	return s.change(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, s.Console), request)
}

// run switches the phones first, because another change reopens the node.
func (s *Service) run(ctx context.Context, request Command) (now Command, err error) {
	if err := request.applyTo(new(*s.Config)); err != nil {
		return now, err
	}
	if request.HamletPhones != nil {
		if s.Phones == nil {
			return now, node.Errorf(node.Invalid, "Máy chủ này không có trang công khai.", "this server has no public side")
		}
		if err := s.Phones.SetPhones(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, s.Console), *request.HamletPhones); err != nil {
			return now, err
		}
	}
	if s.Phones != nil {
		now.HamletPhones = new(bool)
		if *now.HamletPhones, err = s.Phones.ServesPhones(ctx); err != nil {
			return now, err
		}
	}
	now.WebSettings, err = s.Do(ctx, request.WebSettings)
	return now, err
}

func settingsOf(c *datadir.Config) WebSettings {
	return WebSettings{new(c.ProxyHost()), new(c.Public), new(append([]string{}, c.PublicProxies...))}
}

func (s *Service) change(ctx context.Context, by string, request WebSettings) (WebSettings, error) {
	next := *s.Config
	if err := request.applyTo(&next); err != nil {
		return WebSettings{}, err
	}
	if next.ProxyHost() == s.Config.ProxyHost() && next.Public == s.Config.Public &&
		slices.Equal(next.PublicProxies, s.Config.PublicProxies) {
		return settingsOf(&next), nil
	}
	about := fmt.Sprintf("proxy %.80q, public %q %.60s", next.Proxy, next.Public, strings.Join(next.PublicProxies, " "))
	if err := s.Audit(ctx, audit.Act{Kind: audit.Connection, By: by, About: about}); err != nil {
		return WebSettings{}, err
	}
	return settingsOf(&next), s.Apply(ctx, func(dir string) error {
		config, err := datadir.ReadConfig(dir) // Others may have changed the file since the start.
		if err == nil {
			err = request.applyTo(config)
		}
		if err != nil {
			return err
		}
		return config.Write(dir)
	})
}

func (w WebSettings) applyTo(c *datadir.Config) error {
	if w.PageName != nil {
		c.Proxy = *w.PageName
		if c.Proxy = c.ProxyHost(); c.Proxy != "" && !isName(c.Proxy) {
			return node.Errorf(node.Invalid, "%q không phải là tên miền. Hãy viết như vungxa.tinh.gov.vn.",
				"%q isn't a DNS name; write it like vungxa.example.org", *w.PageName)
		}
	}
	if w.Public != nil {
		if c.Public = strings.TrimSpace(*w.Public); c.Public != "" {
			if err := checkPublic(c); err != nil {
				return err
			}
		}
	}
	if w.PublicProxies != nil {
		c.PublicProxies = slices.DeleteFunc(slices.Clone(*w.PublicProxies), func(p string) bool { return p == "" })
		if i := slices.IndexFunc(c.PublicProxies, func(p string) bool { return !citizens.IsProxy(p) }); i >= 0 {
			return node.Errorf(node.Invalid, "%q không phải là địa chỉ IP hay dải mạng của một proxy.",
				"%q isn't a proxy's IP address or network", c.PublicProxies[i])
		}
	}
	return nil
}

// isName reports whether a text is a host with or without a port. The machine's own names are refused, since the page
// would take someone at the server for a caller through the proxy.
func isName(text string) bool {
	_, err := ports.ParsePublic(ports.HTTPS+text, 0)
	host := ports.HostOf(ports.HTTPS + text)
	address, _ := netip.ParseAddr(host)
	return err == nil && !strings.Contains(text, "/") && host != "localhost" && !address.IsLoopback()
}

func checkPublic(c *datadir.Config) error {
	if level.Of(c.Province.Code) == level.Centre {
		return node.Errorf(node.Invalid, "Trung ương không có trang công khai.", "the centre has no public side")
	}
	if packs.Organisation(c.Province.Code) != "" {
		return node.Errorf(node.Invalid, "Máy chủ của Đảng và của Mặt trận không có trang công khai.",
			"a server of the Party or the Front has no public side")
	}
	address, err := netip.ParseAddrPort(c.Public)
	if err != nil || address.Port() == 0 {
		return node.Errorf(node.Invalid, "%q không phải là địa chỉ IP kèm cổng, như 127.0.0.1:8742.",
			"%q isn't an IP address with a port, such as 127.0.0.1:8742", c.Public)
	}
	if slices.Contains([]int{ports.Number(c.HTTP), ports.Number(c.Sync), ports.Number(c.Join)}, int(address.Port())) {
		return node.Errorf(node.Invalid, "Máy chủ đã dùng cổng của %s vào việc khác. Hãy chọn cổng khác.",
			"the server already uses the port of %s; choose another", c.Public)
	}
	return nil
}
