package refound

import (
	"context"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Config is what a Service needs.
type Config struct {
	part.Env
	Dir  string
	Self *datadir.Self
	Ring *keyring.Ring
	// Connected reports whether a machine is syncing with this one now.
	Connected func(crdt.Device) bool
	// IsMarked reports whether a machine may read restricted records.
	IsMarked func(crdt.Device) bool
	// OfficeSheet returns the key of the office's present sheet and the day on which it was printed, if there is one.
	OfficeSheet func() (key keyring.OfficeKey, day string, ok bool)
	// Administrator returns the administrator with a handle, or the first one for "".
	Administrator func(ctx context.Context, handle string) (auth.Officer, error)
	// Reopen has the node close, calls change, and opens the node again.
	Reopen func(ctx context.Context, change func(dir string) error) error
	Notify func(context.Context, notices.Notice) error
}

// Service lets an administrator found a new office on this PC.
type Service struct {
	cfg Config

	mu        sync.Mutex // guards announced
	announced bool       // the leaders have been told that the office's sheet was typed here
}

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

// Part returns what refounding adds to an office's machine.
func (s *Service) Part() part.Part {
	return part.Part{
		Name:  "refounding",
		Loops: []loop.Loop{{Name: "refounding.announce", Run: s.announceUnlocking}},
	}
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	refound := route.Post("/office/refounding", schema.Manage, "refound-office",
		"Found a new office on this PC, with its records, after the main machine was lost. It can't be undone.")
	refound.Local = true
	return route.Group(route.TagJoining, route.Office, append(s.sheetRoutes(),
		route.New(route.Get("/office/refounding", schema.Manage, "refounding",
			"Whether a new office can be founded on this PC, and what it would leave behind."), s.describe),
		route.New(refound, s.refound),
	)...)
}

// Refounding says what founding a new office on this PC would mean.
type Refounding struct {
	Obstacle   *node.Text            `json:"obstacle,omitempty" doc:"Why it can't be done here. Absent if it can."`
	NeedsSheet bool                  `json:"needs_sheet" doc:"The machine is protected."`
	Others     jsontype.List[string] `json:"others" doc:"The other PCs, which have to be added again."`
	Readers    jsontype.List[string] `json:"readers" doc:"The machines that read restricted records, if this can't."`
}

func (s *Service) describe(context.Context, route.Caller, *struct{}) (Refounding, error) {
	self := s.cfg.Self
	answer := Refounding{NeedsSheet: self.Config.Protected}
	if err := s.obstacle(); err != nil {
		answer.Obstacle = new(node.Reason(err))
	}
	for _, machine := range self.Directory.All() {
		isOther := machine.Device != self.Claims.Device && !self.Directory.IsBlocked(machine.Device)
		if isOther && machine.Role == identity.RoleLaptop {
			answer.Others = append(answer.Others, machine.Name)
		}
	}
	for _, machine := range s.readers() {
		answer.Readers = append(answer.Readers, machine.Name)
	}
	return answer, nil
}

// readers returns the machines that read restricted records, unless this one does.
func (s *Service) readers() []identity.Claims {
	self := s.cfg.Self
	return slices.DeleteFunc(self.Directory.All(), func(c identity.Claims) bool {
		return s.cfg.IsMarked(self.Claims.Device) || !s.cfg.IsMarked(c.Device) || self.Directory.IsBlocked(c.Device)
	})
}

var (
	errIsMain = node.Errorf(node.Conflict, "Máy này đang là máy chính của văn phòng.",
		"this is the office's main machine")
	errHasProvince = node.Errorf(node.Conflict, "Văn phòng đã tham gia tỉnh. Hãy xin tỉnh thư mời mới.",
		"the office has joined its province; ask there for a new letter")
	errNeedsNewSheet = node.Errorf(node.Invalid, "Văn phòng mới cần một tờ khôi phục mới.",
		"the new office needs a new recovery sheet")
)

func hasProvince(self *datadir.Self) bool {
	return slices.ContainsFunc(self.Directory.All(), func(c identity.Claims) bool { return c.Role == identity.RoleHub })
}

func (s *Service) obstacle() error {
	self := s.cfg.Self
	if self.Keys.Office != nil {
		return errIsMain
	}
	if hasProvince(self) {
		return errHasProvince
	}
	for _, machine := range self.Directory.All() {
		if machine.Role == identity.RoleBox && s.cfg.Connected(machine.Device) {
			return node.Errorf(node.Conflict, "%s đang kết nối với máy này, nên chưa bị mất. Hãy tắt nó trước.",
				"%s is connected to this machine, so it isn't lost; turn it off first", machine.Name)
		}
	}
	return nil
}

// RefoundRequest confirms a refounding.
type RefoundRequest struct {
	Password string                    `json:"password" maxLength:"256" doc:"Of the administrator who is signed in."`
	Sheet    *protection.RecoverySheet `json:"sheet,omitempty" doc:"The new office's. A protected machine needs one."`
}

func (s *Service) refound(ctx context.Context, caller route.Caller, in *struct{ Body RefoundRequest }) (
	begun protection.Acknowledged, err error,
) {
	if err := s.obstacle(); err != nil {
		return begun, err
	}
	sheet, err := s.sheetOf(in.Body)
	if err != nil {
		return begun, err
	}
	if err := caller.Confirm(ctx, in.Body.Password); err != nil {
		return begun, err
	}
	return begun, s.found(ctx, audit.Act{By: caller.Officer.Name, Why: "máy chính bị mất"}, sheet)
}

// found begins the founding, once it is allowed. event says who has allowed it, or what.
func (s *Service) found(ctx context.Context, event audit.Act, sheet keyring.Secret) error {
	p, err := newPlan(s.cfg.Self, s.cfg.Ring.Keys(), s.cfg.Rand)
	if err != nil {
		return err
	}
	event.Kind, event.About = audit.Found, s.cfg.Self.Claims.Issuer
	if err := s.cfg.Audit(ctx, event); err != nil {
		return err
	}
	return s.cfg.Reopen(ctx, func(dir string) error {
		if err := s.keepSheet(dir, sheet); err != nil {
			return err
		}
		return p.begin(dir)
	})
}

// sheetOf returns the secret of the request's sheet, which is empty on an unprotected machine.
func (s *Service) sheetOf(r RefoundRequest) (keyring.Secret, error) {
	switch {
	case !s.cfg.Self.Config.Protected:
		return keyring.Secret{}, nil
	case r.Sheet == nil:
		return keyring.Secret{}, errNeedsNewSheet
	}
	return protection.SheetSecret(*r.Sheet)
}

// keepSheet comes before the plan, because no shared password unlocks a main machine.
func (s *Service) keepSheet(dir string, sheet keyring.Secret) error {
	if sheet.Kind != keyring.Sheet {
		return nil
	}
	ring, err := keyring.Open(dir, s.cfg.Rand, s.cfg.Ring.Secret())
	if err != nil {
		return err
	}
	return ring.SetOfficeSheet(sheet, protection.SheetLabel(s.cfg.Now()))
}
