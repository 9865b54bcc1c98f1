package alarms

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/quotedprintable"
	"net"
	"net/mail"
	"net/smtp"
	"strings"
	"time"
)

func (c Channels) mail(ctx context.Context, all []Alarm, now time.Time) error {
	from, badFrom := mail.ParseAddress(c.From)
	to, badTo := mail.ParseAddressList(c.To)
	if err := errors.Join(badFrom, badTo); err != nil {
		return err
	}
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", c.Server)
	if err != nil {
		return err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })() // net/smtp takes no context
	client, err := c.greet(conn)
	if err != nil {
		return err
	}
	refused := envelope(client, from, to)
	if !delivered(refused) {
		return refused
	}
	w, err := client.Data()
	if err != nil {
		return err
	}
	if err := errors.Join(compose(w, from, to, all, now), w.Close()); err != nil {
		return err
	}
	_ = client.Quit() // the message was accepted, and must not be sent again
	return refused
}

// greet secures the connection and signs in. It never falls back to plain text.
func (c Channels) greet(conn net.Conn) (*smtp.Client, error) {
	host, _, _ := net.SplitHostPort(c.Server)
	secure := &tls.Config{ServerName: host}
	if c.Security == onlyTLS {
		conn = tls.Client(conn, secure)
	}
	client, err := smtp.NewClient(conn, host)
	if err == nil && c.Security == startTLS {
		err = client.StartTLS(secure)
	}
	if err == nil && c.User != "" {
		err = client.Auth(smtp.PlainAuth("", c.User, c.Password, host))
	}
	return client, err
}

// errSomeRefused means that the other recipients get the message: one closed mailbox silences nobody else.
var errSomeRefused = errors.New("sent, but not to everyone")

func delivered(err error) bool { return err == nil || errors.Is(err, errSomeRefused) }

func envelope(client *smtp.Client, from *mail.Address, to []*mail.Address) error {
	if err := client.Mail(from.Address); err != nil {
		return err
	}
	var refused []error
	for i, one := range to {
		if err := client.Rcpt(one.Address); err != nil {
			refused = append(refused, fmt.Errorf("recipient %d: %w", i+1, err))
		}
	}
	if len(refused) > 0 && len(refused) < len(to) {
		return fmt.Errorf("%w: %w", errSomeRefused, errors.Join(refused...))
	}
	return errors.Join(refused...)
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
