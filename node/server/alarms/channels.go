package alarms

import (
	"context"
	"net"
	"net/mail"
	"net/url"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Channels holds the e-mail and webhook settings for sending alarms.
type Channels struct {
	Server   string `json:"server" maxLength:"260" doc:"The mail server as host:port; empty: no mail."`
	Security string `json:"security" enum:"starttls,tls,none"`
	User     string `json:"user" maxLength:"200"`
	Password string `json:"password,omitempty" maxLength:"200" doc:"Empty keeps the stored one for the same server and user."`
	From     string `json:"from" maxLength:"200"`
	To       string `json:"to" maxLength:"1000" doc:"Addresses, separated by commas."`
	Webhook  string `json:"webhook" maxLength:"1000" doc:"Gets a POST with JSON; empty: none."`
}

// Values of Channels.Security.
const (
	startTLS = "starttls"
	onlyTLS  = "tls"
	noTLS    = "none"
)

type channel struct {
	name string
	to   string
	send func(context.Context, []Alarm, time.Time, settled) (delivered bool, err error)
}

func (c Channels) active() (all []channel) {
	if c.Server != "" {
		all = append(all, channel{"mail", c.To, c.mail})
	}
	if c.Webhook != "" {
		post := func(ctx context.Context, all []Alarm, now time.Time, _ settled) (bool, error) {
			err := c.post(ctx, all, now)
			return err == nil, err
		}
		all = append(all, channel{"webhook", c.Webhook, post})
	}
	return all
}

func (c Channels) check() error {
	_, badFrom := mail.ParseAddress(c.From)
	to, _ := mail.ParseAddressList(c.To)
	mails := c.Server != "" || c.To != ""
	for _, rule := range []struct {
		broken bool
		vi, en string
	}{
		{mails && !goodServer(c.Server), "Máy chủ thư cần có dạng tên:cổng.", "give the mail server as host:port"},
		{mails && badFrom != nil, "Địa chỉ người gửi chưa đúng.", "the sender isn't an e-mail address"},
		{mails && len(to) == 0, "Địa chỉ người nhận chưa đúng; các địa chỉ cách nhau bằng dấu phẩy.", "give the recipients' e-mail addresses, separated by commas"},
		{mails && c.User != "" && c.Security == noTLS, "Mật khẩu chỉ được gửi qua kết nối có mã hóa.", "a password is only sent over an encrypted connection"},
		{mails && c.User != "" && c.Password == "", "Hãy nhập mật khẩu cho máy chủ thư này.", "enter the password for this mail server"},
		{c.Webhook != "" && !goodWebhook(c.Webhook), "Webhook cần bắt đầu bằng https://; http:// chỉ dùng với địa chỉ IP nội bộ.", "a webhook begins with https://; http:// is only for private IP addresses"},
	} {
		if rule.broken {
			return &node.Error{Code: node.Invalid, Message: node.Text{VI: rule.vi, EN: rule.en}}
		}
	}
	return nil
}

func goodServer(server string) bool {
	host, port, _ := net.SplitHostPort(server)
	_, err := strconv.ParseUint(port, 10, 16)
	return host != "" && err == nil
}

func goodWebhook(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" {
		return false
	}
	ip := net.ParseIP(u.Hostname())
	return u.Scheme == "https" || u.Scheme == "http" && (ip.IsLoopback() || ip.To4().IsPrivate())
}

// lines returns the alarms' texts, one to a line.
func lines(all []Alarm) (vi, en []string) {
	for _, a := range all {
		vi, en = append(vi, a.Text), append(en, a.English)
		if a.Link != "" {
			vi, en = append(vi, a.Link), append(en, a.Link)
		}
	}
	return vi, en
}

// withLinks points an alarm about one office to that office's page, and any other to the first page.
func (s *Sender) withLinks(all []Alarm) []Alarm {
	all = slices.Clone(all)
	for i, a := range all {
		if all[i].Link = s.PageURL; s.PageURL != "" && len(a.Communes) == 1 {
			all[i].Link += "offices/" + url.PathEscape(a.Communes[0])
		}
	}
	return all
}
