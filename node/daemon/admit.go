package daemon

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

// meet speaks with a machine that knows the code.
func (i *invitation) meet(ctx context.Context, c *join.Conn) {
	person := make(chan bool, 1)
	err := i.speak(ctx, c, person)
	i.change(func(s *api.Invitation) {
		if i.person != person {
			return // the words that are shown are another caller's
		}
		i.person = nil
		if err != nil && s.State == "words" { // who was there can call again
			s.State, s.Words, s.Agreed, s.Problem = "waiting", nil, false, api.Trouble(err)
		}
	})
}

func (i *invitation) speak(ctx context.Context, c *join.Conn, person chan bool) error {
	var r join.MachineRequest
	if err := c.Receive(&r); err != nil {
		return err
	}
	claims, err := r.Claims()
	if err != nil {
		return err
	}
	welcome := join.Welcome{Office: i.d.officeFor()}
	i.change(func(s *api.Invitation) {
		switch {
		case i.answer != nil && s.Device != claims.Device.String():
			welcome.Refused = join.RefusedUsed
		case i.answer != nil:
			welcome.Admitted = true
		case s.State != "waiting" && (s.State != "words" || i.asks != claims.Device): // the same one has lost its line
			welcome.Refused = join.RefusedBusy
		default:
			words := c.Words()
			s.State, s.Machine, s.Words, s.Agreed, s.Problem = "words", claims.Name, words[:], false, api.Trouble(nil)
			i.person, i.asks = person, claims.Device
		}
	})
	if err := c.Send(welcome); err != nil || welcome.Refused != 0 {
		return errors.Join(errGone, err)
	}
	if !welcome.Admitted {
		if err := i.agree(ctx, c, person); err != nil {
			return err
		}
		if err := i.admit(ctx, claims); err != nil {
			i.fail(err)
			return errors.Join(c.Send(join.MachineAnswer{Refused: join.RefusedFailed}), err)
		}
	}
	if err := c.Send(i.answer); err != nil {
		return err
	}
	if err := c.Receive(&join.Agreed{}); err != nil {
		return err // it may have all, or calls again
	}
	i.end()
	return nil
}

var (
	errGone = node.Errorf(node.Unavailable, "Máy kia đã ngắt giữa chừng. Hãy gõ lại mã trên máy đó.",
		"the other machine has gone; type the code there again")
	errOtherWords = node.Errorf(node.Forbidden,
		"Bốn từ không giống nhau: có thể có máy lạ chen vào giữa. Mã này đã bị hủy. Hãy lấy mã mới và thử lại; nếu vẫn khác, hãy thêm máy bằng USB.",
		"the four words differ: a strange machine may stand between the two. The code is void. Get a new one and try again; if they still differ, add the machine by stick")
)

// agree waits until the people at both machines have said that the words are the same.
func (i *invitation) agree(ctx context.Context, c *join.Conn, person <-chan bool) error {
	c.Wait(invitationLife)
	there := make(chan error, 1)
	go func() {
		var a join.Agreed
		err := c.Receive(&a)
		if err == nil && !a.Same {
			err = errOtherWords
		}
		there <- err
	}()
	for waiting := 2; waiting > 0; waiting-- {
		select {
		case same := <-person:
			if !same {
				return i.differ(ctx, c, there)
			}
		case err := <-there:
			if errors.Is(err, errOtherWords) {
				i.fail(err)
				i.end()
				return err
			}
			if err != nil {
				return errGone
			}
		case <-ctx.Done():
			return errInvitationOver
		}
	}
	c.Wait(join.Patience)
	return nil
}

// differ ends an invitation whose words differ, by what the person here says. The other machine
// hears of it when the person there has looked too.
func (i *invitation) differ(ctx context.Context, c *join.Conn, there <-chan error) error {
	i.fail(errOtherWords)
	err := c.Send(join.MachineAnswer{Refused: join.RefusedDifferent})
	select {
	case <-there:
	case <-ctx.Done():
	}
	i.end()
	return errors.Join(errOtherWords, err)
}

// officeFor is what a new machine is told of the office.
func (d *Daemon) officeFor() join.Office {
	o := join.Office{Format: join.MachineFormat, NowMS: d.opts.Now().UnixMilli(), Authority: d.self.Authority}
	if commune := d.self.Config.Commune; commune != nil {
		o.Commune, o.Name = commune.Code, commune.Name
	}
	return o
}

// admit makes the machine one of the office's: from here on it is, also if the line breaks.
func (i *invitation) admit(ctx context.Context, claims identity.Claims) error {
	answer, err := i.d.admit(ctx, i.officer, claims)
	if err != nil {
		return err
	}
	i.change(func(s *api.Invitation) {
		i.answer = answer
		s.State, s.Device = "joined", claims.Device.String()
	})
	return nil
}

// admit certifies a machine, gives it a digit for its numbers where one is free, and says what it
// has to know.
func (d *Daemon) admit(ctx context.Context, officer string, claims identity.Claims) (*join.MachineAnswer, error) {
	if d.wasCut(claims.Device) {
		return nil, errWasCut
	}
	office := Office{Key: d.self.Keys.Office, Commune: *d.self.Config.Commune}
	claims.Role = identity.RoleLaptop
	cert, err := office.Issue(claims, d.opts.Rand)
	if err != nil {
		return nil, err
	}
	taken := acts.Act{Kind: acts.CertifyMachine, By: officer, About: claims.Name, Device: claims.Device.String()}
	if err := d.acts().Note(ctx, taken); err != nil {
		return nil, err
	}
	if err := d.engine.StoreCertificate(cert); err != nil {
		return nil, err
	}
	if err := d.self.Directory.Learn(cert); err != nil {
		return nil, err
	}
	if err := d.giveFreeDigit(ctx, officer, claims.Device); err != nil {
		return nil, err
	}
	a := &join.MachineAnswer{Office: d.officeFor(), Certificate: cert, Others: [][]byte{d.self.Certificate}, Port: uint64(ports.Of(d.host.Addr()))}
	a.Entries, err = d.held()
	return a, err
}

func (d *Daemon) giveFreeDigit(ctx context.Context, officer string, device crdt.Device) error {
	digits, err := d.numbers.Digits()
	if err != nil || digits[device.String()] != 0 {
		return err
	}
	taken := map[int]bool{}
	for _, digit := range digits {
		taken[digit] = true
	}
	for digit := 1; digit <= 9; digit++ {
		if !taken[digit] {
			return d.numbers.Give(ctx, officer, device.String(), digit)
		}
	}
	return nil // an administrator says which machine needs none
}
