// Package timekeeper lets a person confirm or correct the node's time, and keeps the clock's state stored.
//
// The page and the command `vungxa clock` both come here. The rules are in package clock; this one decides who may
// answer, and writes the audit event.
package timekeeper

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Job is the command line's job.
const Job = "clock"

// saveEvery bounds how much of a run the clock forgets in a power cut.
const saveEvery = 5 * time.Minute

// Service answers for one node's clock.
type Service struct {
	part.Env
	IsServer    bool
	IsDemo      bool // it is tried anywhere in the world, so its time zone raises no question
	Rights      func(roles []string) []schema.Right
	ConsoleUser func() string
	TellPeers   func() // makes the sync sessions send what they have to say
	// SetSystem sets the system's clock. It is nil except on the box's image.
	SetSystem func(time.Time) error

	logged clock.Reason // the doubt that the log last named; only the loop uses it
}

// ClockState is what a node knows about its time.
type ClockState struct {
	NowMS      int64 `json:"now_ms" doc:"The time by which the node dates its saves."`
	SystemMS   int64 `json:"system_ms" doc:"The operating system's time."`
	EarliestMS int64 `json:"earliest_ms" doc:"The program's date. It takes no earlier time."`

	Doubt string `json:"doubt,omitempty" enum:"before_program,before_last_run,long_downtime,jumped,differs_from_peer"`

	Lags   bool       `json:"lags,omitempty" doc:"now_ms lacks the time for which the node was off."`
	Peer   *PeerClock `json:"peer,omitempty"`
	MaySet bool       `json:"may_set" doc:"The caller may confirm or correct the time."`

	Offices     int   `json:"offices,omitempty" doc:"How many offices disagree, if they have put this server in doubt."`
	ZoneShiftMS int64 `json:"zone_shift_ms,omitempty" doc:"The system's zone minus Vietnam's, until confirmed."`
}

// PeerClock is the time of another machine that was connected within the last day.
type PeerClock struct {
	Name   string `json:"name"`
	TimeMS int64  `json:"time_ms"`
}

// ClockAnswer is a person's word on what time it is.
type ClockAnswer struct {
	TimeMS int64 `json:"time_ms"`
}

// Request is what the command line asks for. The zero Request only reads.
type Request struct {
	Confirm bool       `json:"confirm,omitempty"` // the system's clock is right
	Set     *time.Time `json:"set,omitempty"`
}

// Part returns what the feature adds to a node.
func (s *Service) Part() part.Part {
	keep := loop.Loop{
		Name: "clock", Run: s.keep, Every: saveEvery, InStep: true, Changed: []func() <-chan struct{}{s.Clock.Changed},
	}
	return part.Part{
		Name: "clock", Jobs: []part.Job{part.NewJob(Job, s.Command)},
		Loops: append(s.boxLoops(), keep),
	}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/node/clock", route.Anyone, "clock", "The node's time, and whether it is in doubt."), s.get),
		route.New(route.Post("/node/clock", route.Anyone, "set-clock",
			"Confirm or correct the node's time. The audit log records it."), s.post),
	)
}

func (s *Service) keep(context.Context) error {
	status := s.Clock.Status()
	if status.Doubt != s.logged && status.Doubt != "" {
		s.Log.Warn("the clock is in doubt; confirm or correct the time on the page, or with `vungxa clock`",
			"reason", status.Doubt, "node_time", status.Now)
	} else if status.Doubt != s.logged {
		s.Log.Info("the clock is trusted again", "node_time", status.Now)
	}
	s.logged = status.Doubt
	s.TellPeers()
	return s.Clock.Save()
}

func (s *Service) get(_ context.Context, caller route.Caller, _ *struct{}) (ClockState, error) {
	return s.state(s.maySet(caller)), nil
}

func (s *Service) post(ctx context.Context, caller route.Caller, in *struct{ Body ClockAnswer }) (ClockState, error) {
	if !s.maySet(caller) {
		return ClockState{}, node.Errorf(node.Forbidden, "Hãy nhờ người quản trị sửa ngày giờ của máy này.",
			"ask an administrator to correct this machine's date and time")
	}
	err := s.set(ctx, time.UnixMilli(in.Body.TimeMS), caller.Officer.Name)
	return s.state(s.maySet(caller)), err
}

// maySet lets any officer who saves records answer a doubt at an office, and put a wrong answer right.
func (s *Service) maySet(caller route.Caller) bool {
	rights, status, periods := s.Rights(caller.Officer.Roles), s.Clock.Status(), s.Clock.Periods()
	answered := !status.Claimed.Equal(status.System) || len(periods) > 0 && periods[len(periods)-1].Step != 0
	asks := status.Doubt != "" || s.unconfirmedZone() != 0
	return slices.Contains(rights, schema.Manage) ||
		!s.IsServer && slices.Contains(rights, schema.Write) && (asks || answered)
}

func (s *Service) unconfirmedZone() time.Duration {
	if s.IsDemo {
		return 0
	}
	return s.Clock.UnconfirmedZone()
}

// Command carries out a request of the command line.
func (s *Service) Command(ctx context.Context, r Request) (_ ClockState, err error) {
	by := cmp.Or(cmdguard.OperatorOf(ctx).Name, s.ConsoleUser())
	if r.Confirm {
		err = s.set(ctx, s.Clock.System(), by)
	} else if r.Set != nil {
		err = s.set(ctx, *r.Set, by)
	}
	return s.state(true), err
}

// set records the answer after taking it, so that the audit event has the corrected date.
func (s *Service) set(ctx context.Context, t time.Time, by string) error {
	before := s.Clock.Status()
	if err := s.Clock.Set(t); err != nil {
		return err
	}
	s.Log.Info("a person has set the node's time", "from", before.Now, "to", t, "system_time", before.System)
	return errors.Join(s.correctSystem(), s.record(ctx, before, t, by))
}

// record writes a step of the node's time to the audit log, and stores the clock's state.
func (s *Service) record(ctx context.Context, before clock.Status, t time.Time, by string) error {
	about := fmt.Sprintf("%s → %s (%s)", show(before.Now), show(t), show(before.System))
	err := s.Audit(context.WithoutCancel(ctx), audit.Act{Kind: audit.Clock, By: by, About: about})
	if store.IsReadOnly(err) { // The question must not keep her from reading on a full disk.
		s.Log.Warn("the audit log lacks a correction of the time", "error", err)
		return nil
	}
	return errors.Join(err, s.Clock.Save())
}

func show(t time.Time) string { return t.In(deadline.Vietnam).Format("02/01/2006 15:04") }

func (s *Service) state(maySet bool) ClockState {
	status := s.Clock.Status()
	state := ClockState{
		NowMS: status.Now.UnixMilli(), SystemMS: status.System.UnixMilli(), EarliestMS: clock.Built().UnixMilli(),
		Doubt: string(status.Doubt), Lags: status.Lags, MaySet: maySet,
		Offices: status.Offices, ZoneShiftMS: s.unconfirmedZone().Milliseconds(),
	}
	if peer := status.Peer; peer != nil {
		state.Peer = &PeerClock{Name: peer.Name, TimeMS: peer.Time.UnixMilli()}
	}
	return state
}
