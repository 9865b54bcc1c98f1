// Package signin is the part that keeps a machine's sign-in list in step with the office's records, and hands out
// one-time sign-in codes at the console.
//
// Package auth checks passwords and codes, and package node/feature/auth/officers keeps the staff. A code for another
// machine of the office is made with a key that the two machines share, so it works without a connection between them.
//
// On a protected machine it also enforces the stricter rules (policy.go), and tells officers and leaders when an
// administrator gets at their access (announce.go).
package signin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Config is what the part works with.
type Config struct {
	part.Env
	Self *datadir.Self
	// Previous has the sessions of the node that was closed to make way for this one. It is usually nil.
	Previous *auth.Auth
	// OrLater makes a write now, or once a full disk has room again.
	OrLater func(write func() error) error
	// Stored is notified whenever the sign-in list has been written. It may be nil.
	Stored loop.Signal
	// PageURL returns the address of this node's page.
	PageURL func() string
	// ConsoleUser is who asks for codes at the command line, as entries name them.
	ConsoleUser string
	// IsMember reports whether a device is one of this province's servers.
	IsMember func(crdt.Device) bool
	// IsMarked reports whether a machine of this office may read restricted records.
	IsMarked func(crdt.Device) bool
	// Shares reports whether the office shares its access. It must not block, and may be nil.
	Shares func() bool
	// Revoked returns why nobody can sign in on this machine any more, or nil.
	Revoked func() error
	Notices *notices.Board
	// Outdated returns the names of the office's machines that are known to run the last release. It may be nil.
	Outdated func() []string
}

// Service holds a machine's sessions and officers. Its exported fields are set when its part is opened.
type Service struct {
	Auth   *auth.Auth
	Office *officers.Office
	cfg    Config

	protected bool
}

// New returns a Service that does nothing until its part is opened.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Part returns what signing in adds to a node.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "sign-in", Open: s.open, Close: s.close, Findings: []findings.Rule{s.Findings},
		// The hourly pass is for officers whose last day has passed. The backoff is short because a disabled officer
		// must not stay signed in.
		Loops: []loop.Loop{{
			Name: "officers.follow", Every: time.Hour, Changed: []func() <-chan struct{}{s.cfg.Unfiltered.Changed},
			Backoff: loop.Backoff{Max: 5 * time.Second},
			Run:     func(context.Context) error { return s.Office.Follow() },
		}, {
			Name: "sign-in.rules", Watch: []string{rulesCollection},
			Run: func(context.Context) error { return s.followRules() },
		}},
		Jobs: []part.Job{part.NewJob("signin", s.serveCommand), part.NewJob(ListJob, s.List)},
	}
}

// serveCommand does the work of `vungxa signin`. On a protected machine it records who asked, and for whom.
func (s *Service) serveCommand(ctx context.Context, r Request) (Link, error) {
	if err := s.cfg.Revoked(); err != nil {
		return Link{}, err
	}
	if operator := cmdguard.OperatorOf(ctx); operator.Name != "" {
		who, err := s.Office.Console(ctx, cmp.Or(r.Officer, operator.ID))
		if err != nil {
			return Link{}, err
		}
		r.Officer = who.ID
		event := audit.Act{Kind: audit.OfficerCode, By: operator.Name, About: "vungxa signin: " + who.Name}
		if err := s.cfg.Audit(ctx, event); err != nil {
			return Link{}, err
		}
	}
	if r.Elsewhere {
		return s.codesForOtherMachines(ctx, r.Officer)
	}
	return s.NewLink(ctx, r.Officer)
}

// hasOwnScope is false for a plain hub, which holds only the scopes of communes.
func (s *Service) hasOwnScope() bool {
	return !strings.HasPrefix(string(s.cfg.Self.Config.Scopes[0]), "c/")
}

func (s *Service) open() (err error) {
	if s.protected, err = isProtected(s.cfg.Self, s.cfg.Unfiltered); err != nil {
		return err
	}
	stored := &storage{engine: s.cfg.Unfiltered, stored: s.cfg.Stored, starting: true}
	if s.Auth, err = auth.New(stored, s.cfg.Now, s.cfg.Rand); err != nil {
		return err
	}
	s.Auth.Neighbours, s.Auth.KeySalt, s.Auth.Clock = s.Pairs, s.cfg.Self.Claims.Device.String(), s.cfg.Clock
	s.Auth.RealData, s.Auth.Place = !s.cfg.Self.Config.IsPractice(), PlaceOf(s.cfg.Self.Config)
	if s.cfg.Previous != nil {
		s.Auth.Succeed(s.cfg.Previous)
	}
	if err = s.loadOfficers(stored); err == nil {
		err = s.openPolicy()
	}
	if err != nil {
		return errors.Join(err, s.close())
	}
	return nil
}

// loadOfficers makes records of the officers that node.json names, and then admits those that the records name.
func (s *Service) loadOfficers(stored *storage) error {
	s.Office = s.newOffice()
	for _, o := range s.cfg.Self.Config.Officers {
		if err := auth.CheckOfficer(o.ID, o.Name); err != nil {
			return fmt.Errorf("node.json: officers: %w", err)
		}
	}
	if err := s.cfg.OrLater(func() error { return s.Office.Take(context.Background()) }); err != nil {
		return err
	}
	if err := s.Office.Follow(); err != nil {
		return err
	}
	return s.cfg.OrLater(stored.finishStart)
}

func (s *Service) close() error { return store.IgnoreReadOnly(s.Auth.Close()) }

// Request says for which officer a link is wanted. An empty name means an administrator.
type Request struct {
	Officer   string `json:"officer"`
	Elsewhere bool   `json:"elsewhere,omitempty"` // asks for codes for the office's other machines instead
}

// Link signs an officer in once, without a password.
type Link struct {
	URL     string `json:"sign_in"`
	Officer string `json:"officer"` // her name

	Codes []MachineCode `json:"codes,omitempty"` // instead of the URL, for other machines
}

// MachineCode signs an officer in once, at another machine of the office.
type MachineCode struct {
	Machine string `json:"machine"`
	Code    string `json:"code"`
}

// NewLink returns a one-time link to this machine's page. Only the machine's console may get one.
func (s *Service) NewLink(ctx context.Context, officer string) (Link, error) {
	who, err := s.Office.Console(ctx, officer)
	if err != nil {
		return Link{}, err
	}
	operator := cmdguard.OperatorOf(ctx)
	code, err := s.Auth.NewCodeBy(auth.Issuer{ID: operator.ID, Name: operator.Name}, who.ID)
	return Link{URL: s.cfg.PageURL() + "#code=" + code, Officer: who.Name}, err
}

// codesForOtherMachines serves a machine without a browser, where nobody can sign in to get such codes.
func (s *Service) codesForOtherMachines(ctx context.Context, officer string) (Link, error) {
	who, err := s.Office.Console(ctx, officer)
	if err != nil {
		return Link{}, err
	}
	link := Link{Officer: who.Name}
	for _, c := range s.cfg.Self.Directory.All() {
		if !s.isColleague(c) || !s.takesCodes(c, s.cfg.Self.Claims) || c.NoiseKey == nil {
			continue
		}
		by := cmp.Or(cmdguard.OperatorOf(ctx).Name, s.cfg.ConsoleUser)
		code, err := s.Office.NewCode(ctx, by, who.ID, c.Device.String())
		if err != nil {
			return Link{}, err
		}
		link.Codes = append(link.Codes, MachineCode{Machine: c.Name, Code: code.Code})
	}
	if link.Codes == nil {
		return link, node.Errorf(node.NotFound,
			"Chưa có máy nào khác nhận mã của máy này. Máy đã đánh dấu chỉ nhận mã của máy chính và các máy đã đánh dấu.",
			"no other machine takes this one's codes; a marked machine takes only those of the main and the marked machines")
	}
	return link, nil
}
