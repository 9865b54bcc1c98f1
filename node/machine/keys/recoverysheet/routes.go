package recoverysheet

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// CodeJob is the job that answers a [CodeRequest].
const CodeJob = "sheet-code"

// Part returns what the office's sheet adds to an office's machine. It must follow the part of package protection.
func (s *Service) Part() part.Part {
	answer := func(ctx context.Context, r CodeRequest) (MachineRecovery, error) {
		return s.Answer(ctx, cmdguard.OperatorOf(ctx).Name, r)
	}
	p := part.Part{Name: "office sheet", Jobs: []part.Job{part.NewJob(CodeJob, answer)}}
	if s.inOffice() {
		p.Loops = []loop.Loop{{
			Name: "officesheet.follow", Every: time.Hour, Watch: []string{collection}, Run: s.Follow,
		}}
	}
	return p
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	code := route.Post("/protection/office-sheet/code", schema.Manage, "machine-recovery-code",
		"On the main machine: make the code that unlocks one other machine, with the office's recovery sheet.")
	confirm := route.Put("/protection/office-sheet", schema.Manage, "confirm-office-sheet",
		"On a marked machine: let the office's newest recovery sheet open it.")
	code.Local, confirm.Local = true, true
	return route.Group(route.TagMachine, route.Office,
		route.New(route.Get("/protection/office-sheet", schema.Manage, "office-sheet",
			"Whether the office has one recovery sheet, and which machines take it."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (OfficeSheet, error) { return s.State(ctx) }),
		route.New(confirm, s.confirm),
		route.New(code, func(ctx context.Context, caller route.Caller, in *codeInput) (MachineRecovery, error) {
			if err := caller.Confirm(ctx, in.Body.Password); err != nil {
				return MachineRecovery{}, err
			}
			return s.Answer(ctx, caller.Officer.Name, in.Body.CodeRequest)
		}),
	)
}

type codeInput struct {
	Body struct {
		CodeRequest
		Password string `json:"password" maxLength:"256" doc:"The caller's own."`
	}
}

// What a person has to do on a machine that doesn't take the office's sheet.
const (
	TodoPrint   = "print"   // on a main machine that was restored, or has replaced another
	TodoConfirm = "confirm" // on a marked machine
)

// OfficeSheet is what a machine knows of its office's sheet.
type OfficeSheet struct {
	Main     bool           `json:"main" doc:"This is the office's main machine."`
	Visited  bool           `json:"visited" doc:"The page is open on another machine, so it must not show or take a sheet."`
	Shares   bool           `json:"shares" doc:"The office has had one sheet for all machines, and shares its passwords."`
	Day      string         `json:"day,omitempty" doc:"When its present sheet was printed, if it has one."`
	Key      string         `json:"key,omitempty" doc:"That sheet's public key."`
	Todo     string         `json:"todo,omitempty" enum:"print,confirm" doc:"What this machine needs to take the sheet."`
	Machines []SheetMachine `json:"machines" nullable:"false" doc:"The office's PCs."`
}

// SheetMachine says which sheet a PC takes, by its own word when it last synced.
type SheetMachine struct {
	Device  string `json:"device"`
	Name    string `json:"name"`
	Marked  bool   `json:"marked"`
	Lost    bool   `json:"lost" doc:"It is revoked or blocked."`
	Day     string `json:"day,omitempty" doc:"When the sheet that it takes was printed. Left out: it takes none."`
	Current bool   `json:"current" doc:"That is the present sheet."`

	device       crdt.Device
	key, request string
}

// State returns what this machine knows of the office's sheet.
func (s *Service) State(ctx context.Context) (OfficeSheet, error) {
	state := OfficeSheet{Main: s.IsMain(), Visited: route.IsVisit(ctx), Machines: []SheetMachine{}}
	s.mu.Lock()
	defer s.mu.Unlock()
	recorded, err := s.learn()
	if state.Shares = s.Shares(); err != nil || !state.Shares {
		return state, err
	}
	if newest, ok := s.newest(); ok {
		state.Day, state.Key = newest.day(), keyText(newest.key())
	}
	for _, c := range s.cfg.Self.Directory.All() {
		if c.Role != identity.RoleLaptop || !c.Covers(s.cfg.Self.Config.Scopes[0]) {
			continue
		}
		values := recorded[s.recordOf(c.Device)]
		key := records.Key.Get(values)
		state.Machines = append(state.Machines, SheetMachine{
			Device: c.Device.String(), Name: c.Name, Marked: s.cfg.IsMarked(c.Device), Lost: s.isLost(c.Device),
			Day: s.dayOf(key), Current: key != "" && key == state.Key,
			device: c.Device, key: key, request: records.Request.Get(values),
		})
	}
	if !s.cfg.Self.Config.Protected {
		return state, nil
	}
	err = s.cfg.ChangeKeys(func(ring *keyring.Ring) error {
		switch own, hasSlot := ring.OfficeKey(); {
		case state.Main && (!hasSlot || keyText(own) != state.Key && s.dayOf(keyText(own)) != ""):
			state.Todo = TodoPrint
		case !state.Main && s.isBehind(ring) && s.cfg.IsMarked(s.cfg.Self.Claims.Device):
			state.Todo = TodoConfirm
		}
		return nil
	})
	return state, err
}
