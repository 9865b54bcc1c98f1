package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/base/ports"
	"github.com/vungxa/vungxa/node/internal/joining/officejoin"
	"github.com/vungxa/vungxa/node/internal/joining/provincejoin"
	"github.com/vungxa/vungxa/node/internal/joining/setup"
	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
)

// JoinOrder is the request of `vungxa join`, by which an office joins its province or a province joins the centre.
type JoinOrder = provincejoin.Request

// JoinBy does the work of `vungxa join`. An office joins its province, and a province joins the centre.
func (d *Daemon) JoinBy(ctx context.Context, o JoinOrder) (provincejoin.JoiningState, error) {
	if d.uplink != nil {
		return d.uplink.Do(ctx, o)
	}
	return d.provinceJoiner().Do(ctx, o)
}

// Joining returns the office's progress in joining its province.
func (d *Daemon) Joining() (provincejoin.JoiningState, error) { return d.provinceJoiner().Joining() }

// Join asks the province to admit this office, with the code from its invitation letter. See [provincejoin.Joining].
func (d *Daemon) Join(ctx context.Context, typed string) (provincejoin.JoiningState, error) {
	return d.provinceJoiner().Join(ctx, typed)
}

// JoinByStick writes the office's request to join to a USB drive, or reads the province's answer from it.
func (d *Daemon) JoinByStick(ctx context.Context, path string) (provincejoin.JoiningState, error) {
	return d.provinceJoiner().JoinByStick(ctx, path)
}

// EnterProvince joins the province that has answered. name is the province's name as a person confirmed it.
func (d *Daemon) EnterProvince(name string) (provincejoin.JoiningState, error) {
	return d.provinceJoiner().EnterProvince(name)
}

// StopJoining abandons the attempt to join a province, and forgets the invitation code.
func (d *Daemon) StopJoining() error { return d.provinceJoiner().StopJoining() }

// The types with which a machine joins an office.
type (
	Newcomer   = officejoin.Newcomer
	EnterOrder = officejoin.Request
	Met        = officejoin.Comparison
	WordsOrder = officejoin.WordsRequest
)

// JoinPort is the usual port of a machine that invites another one.
const JoinPort = ports.OfficeJoin

// NewNewcomer prepares a machine to join an office. http is the address of its page; empty chooses a free port.
func NewNewcomer(dir, http string, opts Options) (*Newcomer, error) {
	return officejoin.NewNewcomer(officejoin.NewcomerConfig{
		Dir: dir, HTTP: http, Network: opts.Network, Now: opts.Now, Rand: opts.Rand, Log: opts.Log,
		AsksForDate: opts.Uptime != nil,
	})
}

// Invite creates a code with which another machine can join this office, or returns the current invitation.
func (d *Daemon) Invite(ctx context.Context, officer string) (officejoin.Invitation, error) {
	return d.inviter().Invite(ctx, officer)
}

// InviteByStick admits a new machine whose request is on a USB drive, and writes the answer and the records there.
func (d *Daemon) InviteByStick(ctx context.Context, officer string, o officejoin.StickInvite) (officejoin.Invitation, error) {
	return d.inviter().InviteByStick(ctx, officer, o)
}

// Invited returns the state of the current invitation for a new machine.
func (d *Daemon) Invited() officejoin.Invitation { return d.inviter().Invited() }

// AgreeWords records whether the user sees the same confirmation words on the machine that is being invited.
func (d *Daemon) AgreeWords(same bool) error { return d.inviter().AgreeWords(same) }

// Uninvite ends the current invitation for a new machine.
func (d *Daemon) Uninvite() { d.inviter().Uninvite() }

// Arriving returns how many of its office's entries a new machine has received, or nil if it has all.
func (d *Daemon) Arriving() *officejoin.Arriving { return d.enrolment.firstSync.Progress() }

// Enter starts joining this new machine to an existing office.
func (s *Setup) Enter(o setup.EnterOrder) error { return s.wizard.Enter(o) }

// Entering returns this new machine's progress in joining an office.
func (s *Setup) Entering() setup.Entering { return s.wizard.Entering() }

// SameWords records whether the user sees the same confirmation words on the office's inviting machine.
func (s *Setup) SameWords(same bool) error { return s.wizard.SameWords(same) }

// Sticks lists the USB drives that are plugged in.
func (s *Setup) Sticks() []usbdrive.StickPlace { return s.wizard.Sticks() }

// EnterByStick writes this machine's request to join an office to a USB drive, or reads the office's answer from it.
func (s *Setup) EnterByStick(ctx context.Context, o setup.EnterByStick) (setup.Entering, error) {
	return s.wizard.EnterByStick(ctx, o)
}
