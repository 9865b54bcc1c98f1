package alarms

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"net/smtp"
	"net/textproto"
	"slices"
	"strings"
	"time"
)

// settled notes which recipients need an alarm no more, while it still has to be sent to others.
type settled map[string]bool

func settledKey(a Alarm, to *mail.Address) string { return a.ID + "\n" + to.Address }

// of returns the notes about one alarm.
func (s settled) of(a Alarm) []string {
	isOther := func(key string) bool { return !strings.HasPrefix(key, a.ID+"\n") }
	return slices.DeleteFunc(slices.Collect(maps.Keys(s)), isOther)
}

// message is one e-mail.
type message struct {
	to     []*mail.Address
	alarms []Alarm
}

// messages returns one message for each group of recipients who lack the same alarms.
func (s settled) messages(to []*mail.Address, all []Alarm) (messages []message) {
	for _, one := range to {
		lacks := slices.DeleteFunc(slices.Clone(all), func(a Alarm) bool { return s[settledKey(a, one)] })
		same := slices.IndexFunc(messages, func(m message) bool {
			return slices.EqualFunc(m.alarms, lacks, func(a, b Alarm) bool { return a.ID == b.ID })
		})
		if same >= 0 {
			messages[same].to = append(messages[same].to, one)
		} else if len(lacks) > 0 {
			messages = append(messages, message{[]*mail.Address{one}, lacks})
		}
	}
	return messages
}

// mail sends each recipient the alarms that she lacks, and reports whether nothing is left to retry.
func (c Channels) mail(ctx context.Context, all []Alarm, now time.Time, done settled) (bool, error) {
	from, badFrom := mail.ParseAddress(c.From)
	to, badTo := mail.ParseAddressList(c.To)
	err := errors.Join(badFrom, badTo)
	if err != nil {
		return false, err
	}
	for i, m := range done.messages(to, all) {
		distinct := now.Add(time.Duration(i)) // The time is part of the Message-ID.
		err = errors.Join(err, c.send(ctx, from, to, m, distinct, done))
	}
	return len(done.messages(to, all)) == 0, err
}

// send sends one message. If anyone gets it, it is settled for all whom the server hasn't told to try again later.
func (c Channels) send(
	ctx context.Context, from *mail.Address, everyone []*mail.Address, m message, now time.Time, done settled,
) error {
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", c.Server)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // net/smtp takes no context
	client, err := c.greet(conn, ownName(from, conn.LocalAddr().(*net.TCPAddr).IP))
	if err != nil {
		return err
	}
	if err := client.Mail(from.Address); err != nil {
		return err
	}
	var refused []error
	var final []*mail.Address
	for _, one := range m.to {
		err := client.Rcpt(one.Address)
		if err != nil {
			refused = append(refused, fmt.Errorf("recipient %d: %w", slices.Index(everyone, one)+1, err))
		}
		if answer, ok := errors.AsType[*textproto.Error](err); err == nil || ok && answer.Code >= 500 {
			final = append(final, one)
		}
	}
	if len(refused) == len(m.to) {
		return errors.Join(refused...)
	}
	w, err := client.Data()
	if err != nil {
		return err
	}
	if err := errors.Join(compose(w, from, everyone, m.alarms, now), w.Close()); err != nil {
		return err
	}
	_ = client.Quit() // the message was accepted, and must not be sent again
	for _, one := range final {
		for _, a := range m.alarms {
			done[settledKey(a, one)] = true
		}
	}
	if len(refused) > 0 {
		return fmt.Errorf("sent, but not to everyone: %w", errors.Join(refused...))
	}
	return nil
}

// greet secures the connection and signs in. It never falls back to plain text.
func (c Channels) greet(conn net.Conn, name string) (*smtp.Client, error) {
	host, _, _ := net.SplitHostPort(c.Server)
	secure := &tls.Config{ServerName: host}
	if c.Security == onlyTLS {
		conn = tls.Client(conn, secure)
	}
	client, err := smtp.NewClient(conn, host)
	if err == nil {
		err = client.Hello(name)
	}
	if err == nil && c.Security == startTLS {
		err = client.StartTLS(secure)
	}
	if err == nil && c.User != "" {
		err = client.Auth(smtp.PlainAuth("", c.User, c.Password, host))
	}
	return client, err
}

// ownName returns the name for the greeting, which strict servers look up in the DNS. A machine's own name is seldom
// there, but the sender's domain is. Without one it is the address, as RFC 5321 asks.
func ownName(from *mail.Address, own net.IP) string {
	if domain := from.Address[strings.LastIndex(from.Address, "@")+1:]; strings.Contains(domain, ".") {
		return domain
	}
	if own.To4() == nil {
		return "[IPv6:" + own.String() + "]"
	}
	return "[" + own.String() + "]"
}

func compose(w io.Writer, from *mail.Address, to []*mail.Address, all []Alarm, now time.Time) error {
	vi, en := lines(all)
	subject := fmt.Sprintf("Vùng Xa: %.100s", vi[0])
	if len(all) > 1 {
		subject = fmt.Sprintf("Vùng Xa: %d cảnh báo mới", len(all))
	}
	var names []string
	for _, one := range to {
		names = append(names, one.String())
	}
	_, err := fmt.Fprintf(w, "From: %s\nTo: %s\nSubject: %s\nDate: %s\nMessage-ID: <vungxa.%d%s>\nAuto-Submitted: auto-generated\n"+
		"MIME-Version: 1.0\nContent-Type: text/plain; charset=utf-8\nContent-Transfer-Encoding: quoted-printable\n\n",
		from, strings.Join(names, ",\n "), mime.BEncoding.Encode("utf-8", subject), now.Format(time.RFC1123Z), now.UnixNano(), from.Address[strings.LastIndex(from.Address, "@"):])
	if err != nil {
		return err
	}
	body := quotedprintable.NewWriter(w)
	_, err = fmt.Fprintf(body, "%s\n\n%s\n", strings.Join(vi, "\n"), strings.Join(en, "\n"))
	return errors.Join(err, body.Close())
}
