package alarms_test

import (
	"bytes"
	"fmt"
	"io"
	"mime/quotedprintable"
	"net"
	"net/http"
	"net/http/httptest"
	"net/mail"
	"net/textproto"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/server/alarms"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func sender(disk *[]byte) *alarms.Sender {
	return alarms.New(alarms.Config{Load: func() ([]byte, error) { return *disk, nil }, Save: func(b []byte) error { *disk = b; return nil }, Now: time.Now})
}

// mailbox is a mail server without TLS. It is strict about the greeting, and defers busy@ twice.
func mailbox(t *testing.T) (alarms.Channels, chan []byte) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { must(t, l.Close()) })
	got := make(chan []byte, 10)
	go func() {
		deferrals := 2
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			receive(textproto.NewConn(conn), got, &deferrals)
		}
	}()
	return alarms.Channels{Server: l.Addr().String(), Security: "none", From: "Vùng Xa <may@tinh.invalid>", To: "a@tinh.invalid, b@tinh.invalid"}, got
}

func receive(c *textproto.Conn, got chan []byte, deferrals *int) {
	defer c.Close()
	var accepted []byte
	for answer := "220 hello"; c.PrintfLine("%s", answer) == nil; {
		line, err := c.ReadLine()
		if err != nil {
			return
		}
		if answer = "250 ok"; strings.Contains(line, "<gone@") {
			answer = "550 no such mailbox"
		} else if strings.Contains(line, "LO ") && !strings.Contains(line, ".") {
			answer = "504 need fully-qualified hostname"
		} else if strings.Contains(line, "<busy@") && *deferrals > 0 {
			answer, *deferrals = "450 try again later", *deferrals-1
		} else if to, ok := strings.CutPrefix(line, "RCPT TO:"); ok {
			accepted = fmt.Appendf(accepted, "Delivered-To: %s\n", to)
		}
		if line == "DATA" && c.PrintfLine("354 go on") == nil {
			b, _ := c.ReadDotBytes() // a broken message fails the test later
			got <- append(accepted, b...)
		}
	}
}

func TestEachAlarmIsSentOnce(t *testing.T) {
	channels, mails := mailbox(t)
	var calls atomic.Int32
	hook := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if calls.Add(1) == 1 {
			http.Redirect(w, r, "/elsewhere", http.StatusTemporaryRedirect)
		}
	}))
	defer hook.Close()
	channels.Webhook = hook.URL
	var disk []byte
	must(t, sender(&disk).Set(channels))
	full := []alarms.Alarm{{ID: "disk/1", Text: "Xã Mẫu: đĩa đầy\r\nBcc: c@tinh.invalid"}}
	for _, step := range []struct {
		name         string
		open         []alarms.Alarm
		mails, calls int
	}{{"the webhook fails", full, 1, 1}, {"it alone is tried again", full, 1, 2}, {"nothing new", full, 1, 2}, {"over", nil, 1, 2}, {"again", full, 2, 3}} {
		must(t, sender(&disk).Raise(t.Context(), step.open)) // after a restart each time
		if len(mails) != step.mails || int(calls.Load()) != step.calls {
			t.Fatalf("%s: %d mails, %d calls", step.name, len(mails), calls.Load())
		}
	}
	m, err := mail.ReadMessage(bytes.NewReader(<-mails))
	must(t, err)
	body, err := io.ReadAll(quotedprintable.NewReader(m.Body))
	if err != nil || !strings.Contains(string(body), "Xã Mẫu: đĩa đầy") || m.Header.Get("Bcc") != "" {
		t.Errorf("%v\n%s\n%v", m.Header, body, err)
	}
}

func TestRecipientsComeAndGo(t *testing.T) {
	channels, mails := mailbox(t)
	s := sender(new([]byte))
	for _, step := range []struct {
		to      string
		mails   int
		failing bool
	}{
		{"gone@tinh.invalid", 0, true},
		{"gone@tinh.invalid, a@tinh.invalid", 1, true},
		{"gone@tinh.invalid, a@tinh.invalid", 1, true},
		{"b@tinh.invalid", 2, false},
	} {
		channels.To = step.to
		must(t, s.Set(channels))
		must(t, s.Raise(t.Context(), []alarms.Alarm{{ID: "disk/1"}}))
		_, last, err := s.State()
		if err != nil || len(mails) != step.mails || (last[0].Error != "") != step.failing {
			t.Fatalf("to %s: %d mails, %+v, %v", step.to, len(mails), last, err)
		}
	}
}

func TestSettingsAndThePassword(t *testing.T) {
	good, mails := mailbox(t)
	good.Security, good.User, good.Password = "starttls", "may", "bí mật"
	s := sender(new([]byte))
	must(t, s.Set(good))
	must(t, s.Test(t.Context()))
	shown, last, err := s.State()
	if err != nil || shown.Password != "" || len(mails) > 0 || last[0].Error == "" {
		t.Fatalf("a server without TLS got %d mails; the page gets %+v, %+v, %v", len(mails), shown, last, err)
	}
	must(t, s.Set(shown))
	other, _ := mailbox(t)
	for name, spoil := range map[string]func(*alarms.Channels){
		"the old password for another server": func(c *alarms.Channels) { c.Server = other.Server },
		"a password in the clear":             func(c *alarms.Channels) { c.Security = "none" },
		"no sender":                           func(c *alarms.Channels) { c.From = "may" },
		"no recipient":                        func(c *alarms.Channels) { c.To = "" },
		"no web address":                      func(c *alarms.Channels) { c.Webhook = "ftp://" + other.Server },
	} {
		bad := shown
		if spoil(&bad); node.CodeOf(s.Set(bad)) != node.Invalid {
			t.Errorf("%s was accepted", name)
		}
	}
}

func TestADeferredRecipientGetsEachAlarmLaterAndNobodyTwice(t *testing.T) {
	channels, mails := mailbox(t)
	channels.From, channels.To = "may@localhost", "a@tinh.invalid, busy@tinh.invalid, gone@tinh.invalid"
	var disk []byte
	must(t, sender(&disk).Set(channels))
	open := []alarms.Alarm{{ID: "1", Text: "first"}, {ID: "2", Text: "second"}}
	for _, count := range []int{1, 2, 2, 2} {
		must(t, sender(&disk).Raise(t.Context(), open[:count]))
	}
	var got []string
	for len(mails) > 0 {
		m, err := mail.ReadMessage(bytes.NewReader(<-mails))
		must(t, err)
		body, err := io.ReadAll(m.Body)
		must(t, err)
		got = append(got, fmt.Sprint(m.Header["Delivered-To"], strings.Fields(string(body))))
	}
	want := []string{"[<a@tinh.invalid>] [first]", "[<a@tinh.invalid>] [second]", "[<busy@tinh.invalid>] [first second]"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q; want %q", got, want)
	}
}
