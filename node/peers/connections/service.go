package connections

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Job is the job behind `vungxa connection`.
const Job = "connection"

// Service lets an administrator see the ways, and enter a proxy or a new address.
type Service struct {
	Settings Settings
	// Router returns the router that uses the settings. On a province's server that is the uplink's, or nil.
	Router func() *Router
	// Changed is called after a change, so that whatever waits to call again can do so at once.
	Changed func()
	Audit   func(context.Context, audit.Act) error
	Console string // the audit log's name for whoever uses the command line
}

// ConnectionSettings are what was entered on this machine, and the ways that result. They have no password.
type ConnectionSettings struct {
	Address     string `json:"address" doc:"A further address of the server, typed here or on the invitation."`
	Proxy       string `json:"proxy" doc:"The HTTP proxy's host and port. If empty, HTTPS_PROXY applies."`
	ProxyUser   string `json:"proxy_user"`
	HasPassword bool   `json:"has_password"`
	Ways        []Way  `json:"ways" nullable:"false" doc:"In the order in which they are tried."`
}

// ConnectionChange changes the settings that it has. An empty text removes a setting.
type ConnectionChange struct {
	Address   *string `json:"address,omitempty" maxLength:"300" doc:"host, host:port or https://host."`
	Proxy     *string `json:"proxy,omitempty" maxLength:"1000" doc:"host:port, or http://user:password@host:port."`
	ProxyUser string  `json:"proxy_user,omitempty" maxLength:"200" doc:"Goes with proxy."`
	// The stored password stays only while the proxy and user do, so that it is never sent to another proxy.
	ProxyPassword string `json:"proxy_password,omitempty" maxLength:"200" doc:"If empty, the same user keeps it."`
}

// WayProbe is the result of trying one way.
type WayProbe struct {
	Works bool   `json:"works"`
	VI    string `json:"vi" doc:"Why it doesn't work, and what to do."`
	EN    string `json:"en"`
}

// Part returns what the settings add to a node.
func (s *Service) Part() part.Part {
	return part.Part{Name: "ways", Jobs: []part.Job{part.NewJob(Job, s.Do)}}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/node/connection", schema.Manage, "connection",
			"This machine's proxy, and its ways to the province or the centre."),
			func(context.Context, route.Caller, *struct{}) (ConnectionSettings, error) { return s.Status() }),
		route.New(route.Patch("/node/connection", schema.Manage, "change-connection",
			"Set this machine's proxy, or a further address of the server."),
			func(ctx context.Context, c route.Caller, in *struct{ Body ConnectionChange }) (ConnectionSettings, error) {
				return s.Change(ctx, c.Officer.Name, in.Body)
			}),
		route.New(route.Post("/node/connection/probe", schema.Manage, "probe-way",
			"Try one of the listed ways."),
			func(ctx context.Context, _ route.Caller, in *struct{ Body Way }) (WayProbe, error) {
				return s.probe(ctx, in.Body)
			}),
	)
}

// Do carries out a request of the command line. An empty change only returns the settings.
func (s *Service) Do(ctx context.Context, change ConnectionChange) (ConnectionSettings, error) {
	return s.Change(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, s.Console), change)
}

// Status returns the settings and the ways.
func (s *Service) Status() (status ConnectionSettings, err error) {
	status = ConnectionSettings{Address: s.Settings.Address(), Ways: []Way{}}
	if proxy := s.Settings.Proxy(); proxy != nil {
		status.Proxy, status.ProxyUser = proxy.Host, proxy.User.Username()
		_, status.HasPassword = proxy.User.Password()
	}
	if router := s.Router(); router != nil {
		status.Ways, err = router.List()
	}
	return status, err
}

// Change stores a change, or nothing of it if a part is malformed. by is who asks for it.
func (s *Service) Change(ctx context.Context, by string, change ConnectionChange) (_ ConnectionSettings, err error) {
	if change.Address == nil && change.Proxy == nil {
		return s.Status()
	}
	address, proxy := s.Settings.Address(), s.Settings.Proxy()
	if change.Address != nil {
		address, err = parseAddress(*change.Address)
	}
	if change.Proxy != nil && err == nil {
		proxy, err = change.proxy(proxy)
	}
	if err == nil {
		err = s.Audit(ctx, audit.Act{Kind: audit.Connection, By: by, About: describe(address, proxy)})
	}
	if err == nil {
		err = s.Settings.SetAddress(address)
	}
	if err == nil {
		err = s.Settings.SetProxy(proxy)
	}
	if err != nil {
		return ConnectionSettings{}, err
	}
	s.Changed()
	return s.Status()
}

// proxy returns the proxy that a change asks for. stored may be nil.
func (c ConnectionChange) proxy(stored *url.URL) (*url.URL, error) {
	proxy, err := ParseProxy(*c.Proxy)
	if proxy == nil {
		return nil, err
	}
	user := cmp.Or(strings.TrimSpace(c.ProxyUser), proxy.User.Username())
	password, _ := proxy.User.Password()
	switch password = cmp.Or(c.ProxyPassword, password); {
	case user == "" && password != "":
		return nil, node.Errorf(node.Invalid, "Hãy nhập cả tên đăng nhập của proxy.", "give the proxy's user name too")
	case user == "":
		proxy.User = nil
	case password != "":
		proxy.User = url.UserPassword(user, password)
	case stored != nil && stored.Host == proxy.Host && stored.User.Username() == user:
		proxy.User = stored.User
	default:
		proxy.User = url.User(user)
	}
	return proxy, nil
}

// describe words the settings for the audit log, without the proxy's user and password.
func describe(address string, proxy *url.URL) string {
	if proxy != nil {
		address += " proxy " + proxy.Host
	}
	return strings.TrimSpace(address[:min(len(address), 200)])
}

// probe tries only a way that is listed, so the route can't be used to call other hosts.
func (s *Service) probe(ctx context.Context, way Way) (WayProbe, error) {
	status, err := s.Status()
	if err != nil {
		return WayProbe{}, err
	}
	if !slices.ContainsFunc(status.Ways, func(w Way) bool { w.Worked = way.Worked; return w == way }) {
		return WayProbe{}, node.Errorf(node.NotFound, "Không còn đường kết nối này. Hãy tải lại trang.",
			"this way is no longer listed; load the page again")
	}
	_, err = s.Router().Probe(ctx, way)
	if why, known := Explain(err); known {
		return WayProbe{VI: why.VI, EN: why.EN}, nil
	}
	return WayProbe{Works: err == nil}, err
}
