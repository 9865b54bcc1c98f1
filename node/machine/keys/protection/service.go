package protection

import (
	"context"
	"crypto/ed25519"
	"maps"
	"net/http"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/keys/recoverysheet"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Config is what a Service needs.
type Config struct {
	part.Env
	Dir        string
	Self       *datadir.Self
	Key        keyring.Secret         // opens the key file
	LoadedPack *schema.Pack           // without the added code items, which Pack reads from the records
	Changed    func() <-chan struct{} // fires when records change
	AuditLog   *audit.Log
	// Auth is first called when the part is opened.
	Auth func() *auth.Auth
	// Administrator returns the administrator with a handle, or the first one for "".
	Administrator func(ctx context.Context, handle string) (auth.Officer, error)
	// Collided reports whether an account may lack roles only because its handle was given twice.
	Collided func(handle string) bool
	// Candidate describes this machine as it is now.
	Candidate func() Candidate
	// Convert has the node close, be converted, and open again. It returns when that begins.
	Convert func(context.Context, Conversion) error
	// ConvertError is why that has failed, if the node has just opened again.
	ConvertError error
	// Shown, unless nil, is told the results of [Service.Ready] each time that the page reads the checklist.
	Shown func(ready bool, open trouble.Items)
	// Checks are other features' items of the checklist, in the order in which they are shown.
	Checks []Check
	// Office is what the machine knows of its office's sheet.
	Office *recoverysheet.Service
	// Province is nil except on a province's server.
	Province *Province
}

// Service is the part of a running node.
type Service struct {
	cfg    Config
	keeper *Keeper
}

// New returns a Service.
func New(cfg Config) *Service {
	return &Service{cfg: cfg, keeper: NewKeeper(KeeperConfig{
		Dir: cfg.Dir, Key: cfg.Key, Machine: SubjectOf(cfg.Self.Claims.Device), Rand: cfg.Rand, Log: cfg.Log,
		Stamps: func() map[string]string { return cfg.unlockingStamps(cfg.Self.Claims.Role) },
		Province: func() ed25519.PublicKey {
			above := cfg.Self.Directory.Above(identity.AuthorityProvince)
			if len(above) == 0 || cfg.Self.Claims.Role == identity.RoleHub {
				return nil
			}
			return above[0].Key
		},
	})}
}

// unlockingStamps returns the stamps of the passwords that may unlock a machine, by handle. A server of a province or
// the centre holds many offices' data, so there only administrators' passwords do. In an office, all do but those of
// officers who may see only figures.
func (cfg Config) unlockingStamps(machine identity.Role) map[string]string {
	accounts := cfg.Auth()
	stamps := accounts.PasswordStamps()
	unlocking := map[string]string{}
	for _, officer := range accounts.Officers() {
		manages := slices.Contains(cfg.LoadedPack.Rights(officer.Roles), schema.Manage)
		inOffice := machine != identity.RoleHub && !cfg.LoadedPack.OnlyFigures(officer.Roles)
		if stamp, ok := stamps[officer.ID]; ok && (inOffice || manages || cfg.keepsSlot(officer.ID, stamp)) {
			unlocking[officer.ID] = stamp
		}
	}
	return unlocking
}

// keepsSlot reports whether a password unlocked the machine before its account collided. It goes on doing so.
func (cfg Config) keepsSlot(handle, stamp string) bool {
	if !cfg.Collided(handle) {
		return false
	}
	slots, err := keyring.Read(cfg.Dir)
	return err != nil || slices.Contains(officerSlots(slots), stamp) // In doubt no slot is removed.
}

// ChangeKeys opens the key file and lets apply change it, while nothing else in this process does.
func (s *Service) ChangeKeys(apply func(*keyring.Ring) error) error { return s.keeper.change(apply) }

// KeysOpened fires when this process may have changed the key file, as it does after each new password. It has room for
// one reader.
func (s *Service) KeysOpened() <-chan struct{} { return s.keeper.opened }

// Passwords says which passwords open a machine. The lists have officers' handles, and are sorted.
type Passwords struct {
	Own       []string // they have a password of this machine, and on a server are administrators
	Unlocking []string // that password has a slot
	Shared    bool     // shared passwords unlock it too
}

// Passwords returns which passwords open this machine now.
func (s *Service) Passwords() (Passwords, error) {
	slots, err := keyring.Read(s.cfg.Dir)
	stamps := s.keeper.cfg.Stamps()
	p := Passwords{Own: slices.Sorted(maps.Keys(stamps)), Shared: slots.Has(keyring.Shared)}
	for _, officer := range p.Own {
		if slices.Contains(officerSlots(slots), stamps[officer]) {
			p.Unlocking = append(p.Unlocking, officer)
		}
	}
	return p, err
}

// Part returns what protection adds to a node. It must follow the part that signs officers in.
func (s *Service) Part() part.Part {
	p := part.Part{Name: "protection", Jobs: []part.Job{part.NewJob(ShareJob, s.shareFromConsole)}}
	if slots, _ := keyring.Read(s.cfg.Dir); Holds(s.cfg.Self.Config, slots) { // The node has just opened that file.
		p.Open = func() error {
			s.cfg.Auth().Observer = s.keeper
			return nil
		}
		p.Loops = append(s.keeper.Loops(s.cfg.Changed), loop.Loop{Name: "protection.announce", Run: s.announce})
	}
	return p
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	if s == nil {
		s = &Service{}
	}
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get("/protection", route.Anyone, "protection",
			"Whether this machine is protected."), s.status),
		route.New(route.Get("/protection/conditions", schema.Manage, "protection-conditions",
			"What this machine lacks before it can be protected."), s.conditions),
		route.New(route.Post("/protection", schema.Manage, "protect",
			"Protect this machine. It encrypts its data again, and other requests wait meanwhile."), s.protect),
		route.New(route.Get("/protection/checklist", schema.Manage, "protection-checklist",
			"What is still open before this machine is fit for real data."), s.checklist),
		route.New(route.Get("/protection/keys", schema.Manage, "protection-keys",
			"Who and what can unlock this machine."), s.holders),
		route.New(route.Put("/protection/sheet", schema.Manage, "renew-recovery-sheet",
			"Replace the recovery sheet."), s.renewSheet),
		route.New(route.Post("/province/recovery", schema.Manage, "answer-recovery",
			"Make the recovery code for an office's machine, with the province's key."), s.answer),
		route.New(route.Operation{
			Method: http.MethodPost, Path: "/recovery", Public: true, Local: true,
			ID: "recover", Summary: "Exchange a recovery code for an administrator's one-time sign-in code.",
		}, s.recover),
		unlockRoute(func(UnlockRequest) error { return nil }),
		requestRoute(s.cfg.Dir),
		SheetRoute(s.cfg.Rand),
	)
}

// Acknowledged answers a request that has no result.
type Acknowledged struct{}

// ProtectionStatus says whether a machine may hold real data.
type ProtectionStatus struct {
	Protected bool       `json:"protected"`
	Demo      bool       `json:"demo" doc:"The demo can't be protected."`
	Failure   *node.Text `json:"failure,omitempty" doc:"Why the last attempt to protect it has failed."`
}

func (s *Service) status(context.Context, route.Caller, *struct{}) (ProtectionStatus, error) {
	slots, err := keyring.Read(s.cfg.Dir)
	config := s.cfg.Self.Config
	status := ProtectionStatus{Protected: Holds(config, slots), Demo: config.Demo}
	if !status.Protected && s.cfg.ConvertError != nil {
		status.Failure = new(node.Reason(s.cfg.ConvertError))
	}
	return status, err
}

func (s *Service) conditions(_ context.Context, caller route.Caller, _ *struct{}) (ProtectionConditions, error) {
	machine := s.cfg.Candidate()
	if slip := machine.Slip; slip != nil {
		machine.Slip = func(o auth.Officer) (works, has bool) {
			works, has = slip(o)
			return works && o.ID != caller.Officer.ID, has // She confirms the change with a password of this machine.
		}
	}
	return machine.Conditions(), nil
}

// announce notes in the audit log, once, that this machine is protected.
func (s *Service) announce(ctx context.Context) error {
	own := s.cfg.Self.Claims
	events, err := s.cfg.AuditLog.List()
	isOwn := func(event audit.Act) bool { return event.Kind == audit.Protect && event.Device == own.Device.String() }
	if err != nil || slices.ContainsFunc(events, isOwn) {
		return err
	}
	return s.cfg.AuditLog.Note(ctx, audit.Act{Kind: audit.Protect, About: own.Name, Device: own.Device.String()})
}

// ProtectionChange is a new recovery sheet, with the password of the administrator who has printed it.
type ProtectionChange struct {
	Password string        `json:"password" maxLength:"256"`
	Sheet    RecoverySheet `json:"sheet,omitzero" required:"false" doc:"Not needed to protect a PC whose office has a sheet."`
	Shared   bool          `json:"shared,omitempty" doc:"On a main machine: the sheet serves all machines, which share passwords."`
}

var errUnprotected = node.Errorf(node.Conflict, "Máy này chưa được bảo vệ. Hãy bật bảo vệ trước.",
	"this machine isn't protected; protect it first")

// confirm checks the caller's password, and records what she is about to do.
func (s *Service) confirm(ctx context.Context, caller route.Caller, password, what string) error {
	if err := caller.Confirm(ctx, password); err != nil {
		return err
	}
	return s.cfg.AuditLog.Note(ctx, audit.Act{Kind: audit.Keys, By: caller.Officer.Name, About: what})
}

func (s *Service) protect(ctx context.Context, caller route.Caller, in *struct{ Body ProtectionChange }) (
	begun Acknowledged, err error,
) {
	if err := CheckConvertible(s.cfg.Dir); err != nil {
		return begun, err
	}
	if err := s.cfg.Candidate().Conditions().Err(); err != nil {
		return begun, err
	}
	c := Conversion{Password: in.Body.Password, Stamp: s.cfg.Auth().PasswordStamps()[caller.Officer.ID]}
	if in.Body.Sheet == (RecoverySheet{}) {
		c.Sheet, err = s.cfg.Office.Slot(ctx)
	} else if c.Sheet, err = SheetSecret(in.Body.Sheet); err == nil {
		c.Shared, err = s.cfg.Office.Takes(ctx, in.Body.Shared)
	}
	if err == nil {
		err = s.confirm(ctx, caller, in.Body.Password, "bật bảo vệ")
	}
	if err == nil {
		err = s.cfg.Auth().CheckUnlocks(in.Body.Password, caller.Officer)
	}
	if err != nil {
		return begun, err
	}
	return begun, s.cfg.Convert(ctx, c)
}

// KeyHolders says who and what can unlock a machine.
type KeyHolders struct {
	Officers    []KeyHolder `json:"officers" nullable:"false" doc:"Who has a password here and may unlock."`
	MaxOfficers int         `json:"max_officers" doc:"How many of them can unlock it."`
	SheetDay    string      `json:"sheet_day,omitempty" doc:"When the recovery sheet was printed."`
	Province    bool        `json:"province" doc:"The province's key can recover the store."`
	Others      []int       `json:"others" nullable:"false" doc:"The numbers of the key file's other slots."`
	Shared      bool        `json:"shared,omitempty" doc:"Shared passwords and unused slips unlock it, however many there are."`
}

// KeyHolder is an officer who has a password on a machine.
type KeyHolder struct {
	ID      string `json:"id"`
	Name    string `json:"name"`
	Unlocks bool   `json:"unlocks"`
}

func (s *Service) holders(context.Context, route.Caller, *struct{}) (KeyHolders, error) {
	slots, err := keyring.Read(s.cfg.Dir)
	if err != nil {
		return KeyHolders{}, err
	}
	holders := KeyHolders{
		Officers: []KeyHolder{}, MaxOfficers: MaxOfficers, SheetDay: sheetDay(slots),
		Province: slots.Has(keyring.Escrow), Others: []int{},
	}
	stamps, unlocking := s.keeper.cfg.Stamps(), officerSlots(slots)
	holders.Shared = slots.Has(keyring.Shared)
	for _, officer := range s.cfg.Auth().Officers() {
		stamp, hasOwn := stamps[officer.ID]
		byShared := holders.Shared && officer.PasswordSet && !hasOwn && !s.cfg.LoadedPack.OnlyFigures(officer.Roles)
		if hasOwn || byShared {
			holder := KeyHolder{officer.ID, officer.Name, byShared || slices.Contains(unlocking, stamp)}
			holders.Officers = append(holders.Officers, holder)
		}
	}
	for _, slot := range slots.Slots {
		if !isOfficer(slot) && !isSheet(slot) && !slot.Is(keyring.Escrow) && !slot.Is(keyring.Shared) {
			holders.Others = append(holders.Others, slot.Number)
		}
	}
	return holders, nil
}
