package submit

import (
	"context"
	"encoding/json"
	"net"
	"net/url"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
)

// Settings configure the authority to which dossiers are submitted. None has a default. They are a local item that the
// province's servers share, and not a record, so the password reaches no office.
type Settings struct {
	Adapter  string `json:"adapter" maxLength:"64" doc:"Empty: submissions are off."`
	SignIn   string `json:"sign_in" maxLength:"1000" doc:"The address for signing in."`
	Address  string `json:"address" maxLength:"1000" doc:"The address of the services."`
	User     string `json:"user" maxLength:"200"`
	Password string `json:"password,omitempty" maxLength:"200" doc:"Never shown. Left out, it stays as long as the addresses and the user do."`
	Unit     string `json:"unit" maxLength:"64" doc:"The province's code at the authority."`
	WaitS    int    `json:"wait_s" minimum:"0" maximum:"604800" doc:"How long after a handover the authority may still file it. Only then does its not having a dossier count."`
}

// Kind is the kind of the local item that stores the settings.
const Kind = "submit"

const (
	nameSettings = "settings"

	leastWaitS = 120 // except for an authority on this machine
)

// Where returns the adapter and the authority's host, for the audit log.
func (s Settings) Where() string {
	u, err := url.Parse(s.Address)
	if err != nil || s.Adapter == "" {
		return "off"
	}
	return s.Adapter + ", " + oneLine(u.Host, 200)
}

func (s Settings) wait() time.Duration { return time.Duration(s.WaitS) * time.Second }

// patience returns a request's timeout, which ends well before the wait does.
func (s Settings) patience() time.Duration { return min(time.Minute, s.wait()/2) }

func (s Settings) check(adapters Adapters) error {
	goodSignIn, _ := judge(s.SignIn)
	goodAddress, here := judge(s.Address)
	for _, rule := range []struct {
		broken bool
		vi, en string
	}{
		{adapters.Find(s.Adapter) == nil, "Chương trình này không có kiểu kết nối đó.", "this program has no such adapter"},
		{!goodSignIn || !goodAddress, "Hai địa chỉ cần bắt đầu bằng https:// và không chứa mật khẩu; http:// chỉ dùng trên chính máy này.", "both addresses begin with https:// and hold no password; http:// is only for this machine"},
		{s.User == "" || s.Unit == "", "Hãy nhập tài khoản và mã đơn vị mà Cổng cấp.", "enter the user and the unit's code that the authority gave"},
		{s.Password == "", "Hãy nhập mật khẩu cho địa chỉ này.", "enter the password for this address"},
		{s.WaitS < 2 || s.WaitS < leastWaitS && !here, "Thời gian chờ cần ít nhất 2 phút.", "the wait is at least 2 minutes"},
	} {
		if rule.broken {
			return &node.Error{Code: node.Invalid, Message: node.Text{VI: rule.vi, EN: rule.en}}
		}
	}
	return nil
}

// judge reports whether citizens' data may be sent to an address, and whether that is on this machine.
func judge(address string) (good, here bool) {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" || u.User != nil {
		return false, false
	}
	here = net.ParseIP(u.Hostname()).IsLoopback()
	return u.Scheme == "https" || u.Scheme == "http" && here, here
}

func (s *Sender) settings() (set Settings, err error) {
	b, err := s.Engine.Local(Kind, nameSettings)
	if err == nil && b != nil {
		err = json.Unmarshal(b, &set)
	}
	return set, err
}

// Configure stores the settings and notifies every commune, including those that join later. Without an adapter it
// switches submissions off, and keeps the other settings.
func (s *Sender) Configure(ctx context.Context, officer string, set Settings) error {
	before, err := s.settings()
	if err != nil {
		return err
	}
	if set.Adapter == "" {
		set = before
		set.Adapter = ""
	} else {
		if set.Password == "" && set.SignIn == before.SignIn && set.Address == before.Address && set.User == before.User {
			set.Password = before.Password
		}
		if err := set.check(s.Adapters); err != nil {
			return err
		}
	}
	b, err := json.Marshal(set)
	if err != nil {
		return err
	}
	if err := s.Share(ctx, Kind, nameSettings, b); err != nil {
		return err
	}
	defer s.Reconfigured()
	return s.tell(ctx, officer, set.Adapter)
}

// tell writes the adapter to each commune that has a different one.
func (s *Sender) tell(ctx context.Context, officer, adapter string) error {
	out := downlink.NewOutbox(offers, officer)
	for _, scope := range s.Scopes {
		told, err := offerIn(ctx, s.Engine, scope)
		if err != nil {
			return err
		}
		if told != adapter {
			out.Add(scope, offers.Put(offerKey, offers.Adapter.Set(adapter)))
		}
	}
	if out.Empty() {
		return nil
	}
	return out.Send(ctx, s.SaveIn)
}
