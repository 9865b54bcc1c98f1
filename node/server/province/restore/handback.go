// Package restore lets a province that has gone back in time without a journal learn its decisions from its offices.
//
// What a server has written for a commune comes back from the office by ordinary syncing. Three things follow.
//
// # Nothing older overwrites it
//
// The server's loops derive the communes' records from its own state, which is now out of date. So every derived save
// passes [Service.Hold]. After a rollback the server writes one probe for each commune. An office's receipt for the
// probe proves that the server has all that this machine had, because a receipt travels behind what it names. Until
// then nothing derived is written for that commune. From then on, only the records that it has handed back are spared.
// Neither depends on a clock, or on whether the notice of the rollback is still open.
//
// # A person decides about it
//
// The withdrawal of a decision may be missing, and so is the list of its recipients. Each record that comes back is
// therefore marked, and listed until an administrator confirms or withdraws it. That holds for every collection that a
// province writes. The table in kinds.go only adds how to name it, pass it on and withdraw it.
//
// # A forgotten office is taken back
//
// An office that joined after the backup is a stranger to the server. It presents the province's certificate for its
// key, and is listed. The server trusts it only after an administrator's click, because its revocation may be lost.
// If the server has another office for that commune, she chooses, and the other is revoked before this one sends
// anything.
package restore

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/recovery/rollback"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/storage/store"
)

// page is where an administrator finds the lists.
const page = "/handed-back"

// Config is what a Service needs.
type Config struct {
	part.Env
	Store    *store.Store
	Rollback *rollback.Service
	Members  Members
	Desk     Desk
	SaveIn   downlink.SaveIn
	IsServer func(crdt.Device) bool
	// RevokeRivals is [province.Revoker.RevokeRivals].
	RevokeRivals func(ctx context.Context, by string, office *invitations.Invitation, c province.RivalChoice) error
}

// Members is what a Service needs of the province's cluster.
type Members interface {
	// CatchUp waits until this member has applied all that is committed.
	CatchUp(context.Context) error
	// CheckKnown fails if a member would stop at a kind of shared item.
	CheckKnown(kind string) error
	// Share writes a local item on every member.
	Share(ctx context.Context, kind, name string, value []byte) error
}

// Desk is what a Service needs of the desk at which offices join.
type Desk interface {
	// List returns all communes of the province.
	List() ([]invitations.Standing, error)
	// Recognize verifies an office's proof that it has joined. It returns nil if the office is known or revoked.
	Recognize(proof []byte) (*invitations.Invitation, error)
	// Readmit trusts an office that Recognize has returned.
	Readmit(by string, office *invitations.Invitation) error
	// Dismiss cancels the letter of such an office that is refused.
	Dismiss(office *invitations.Invitation) error
	// Rivalry returns what stands against taking such an office back.
	Rivalry(office *invitations.Invitation) (province.Rivalry, error)
}

// Source is a feature that keeps decisions in the province's own scope, and derives the communes' records from them.
type Source interface {
	// Explains reports whether a commune's record follows from the decisions.
	Explains(engine.Placed) (bool, error)
	// Adopt changes the decisions so that the copies of one message follow from them.
	Adopt(ctx context.Context, by string, copies []engine.Placed) error
	// Publish brings the communes' records up to date.
	Publish(context.Context) error
}

// Service keeps what offices have handed back.
type Service struct {
	cfg     Config
	sources map[string]Source                            // by the collection that they derive
	known   map[string]func(engine.Placed) (bool, error) // by collection
	wake    loop.Signal

	mu sync.Mutex // held from reading a shared item until it is changed
}

// New returns a Service.
func New(cfg Config) *Service {
	s := &Service{cfg: cfg, sources: map[string]Source{}, wake: loop.NewSignal()}
	s.known = map[string]func(engine.Placed) (bool, error){}
	cfg.Rollback.AddChecks(s.checks)
	return s
}

// AddSource names the feature that derives a collection. Call it while the parts are constructed.
func (s *Service) AddSource(collection string, source Source) { s.sources[collection] = source }

// AddKnown names a function that reports whether a collection's record only repeats what the server still has. Such a
// record isn't listed. Call it while the parts are constructed.
func (s *Service) AddKnown(collection string, known func(engine.Placed) (bool, error)) {
	s.known[collection] = known
}

// Part returns what the feature adds to a server.
func (s *Service) Part() part.Part {
	return part.Part{
		Name: "handback", Items: []part.Item{{Kind: kindReturned}, {Kind: kindForgotten}},
		Loops: []loop.Loop{{
			Name: "handback.follow", Run: s.Follow, Every: time.Minute, Wake: s.wake,
			Changed: []func() <-chan struct{}{s.cfg.Rollback.Changed},
		}},
	}
}

// Follow writes the probes that are missing, and keeps the notice open while something waits for a person.
func (s *Service) Follow(ctx context.Context) error {
	if s.cfg.Rollback.Latest() == nil {
		return nil
	}
	if err := errors.Join(s.sendProbes(ctx), s.settleKnown(ctx)); err != nil {
		return err
	}
	checks, err := s.checks(ctx)
	if err != nil || len(checks) == 0 || s.cfg.Rollback.State() != nil {
		return err
	}
	return s.cfg.Rollback.Reopen()
}

// notice makes sure that a rollback is known, since a peer has just proved that the server has lost something.
func (s *Service) notice(lostMS int64) error {
	if err := s.cfg.Rollback.JournalEndsEarly(); err != nil {
		return err
	}
	if state := s.cfg.Rollback.State(); state != nil && state.Cause != rollback.Copied {
		return nil // By a clock that has gone back too, each entry would prove a further rollback.
	}
	return s.cfg.Rollback.NoticeLost(rollback.PeerKnowsMore, lostMS)
}

func (s *Service) checks(context.Context) (checks []rollback.Check, err error) {
	all, err := s.List()
	if n := len(all.Offices); n > 0 {
		checks = append(checks, rollback.Check{Page: page, Required: true, Text: node.Textf(
			"Có %d văn phòng đã tham gia sau thời điểm đó và đang chờ được nhận lại.",
			"Offices that joined after that moment and wait to be taken back: %d.", n)})
	}
	if n := len(all.Decisions); n > 0 {
		checks = append(checks, rollback.Check{Page: page, Required: true, Text: node.Textf(
			"Các xã đã gửi trả %d việc mà máy chủ bị mất. Hãy xác nhận hoặc thu hồi từng việc.",
			"Lost decisions that communes have handed back: %d. Confirm or withdraw each.", n)})
	}
	return checks, err
}

// HandedBack is all that waits for an administrator.
type HandedBack struct {
	Decisions []ReturnedDecision `json:"decisions" nullable:"false" doc:"The oldest first."`
	Offices   []ForgottenOffice  `json:"offices" nullable:"false"`
}

// List returns what waits for an administrator.
func (s *Service) List() (all HandedBack, err error) {
	if all.Decisions, err = s.decisions(); err == nil {
		all.Offices, err = s.offices()
	}
	return all, err
}

// HandBackVerdict is an administrator's answer about a decision or an office.
type HandBackVerdict struct {
	Accept   bool     `json:"accept" doc:"Confirm the decision, or take the office back. Otherwise withdraw or refuse it."`
	Communes []string `json:"communes,omitempty" maxItems:"500" doc:"Those that lack a confirmed decision and are to get it."`
	province.RivalChoice
}

type verdictInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body HandBackVerdict
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/handed-back", schema.Manage, "handed-back",
			"The decisions and offices that this server had lost, and that wait for an administrator."),
			func(context.Context, route.Caller, *struct{}) (HandedBack, error) { return s.List() }),
		route.New(route.Put("/province/handed-back/decisions/{id}", schema.Manage, "decide-handed-back",
			"Confirm a decision that communes have handed back and pass it on, or withdraw it."),
			func(ctx context.Context, caller route.Caller, in *verdictInput) (HandedBack, error) {
				return s.listAfter(s.Decide(ctx, caller.Officer.Name, in.ID, in.Body))
			}),
		route.New(route.Put("/province/handed-back/offices/{id}", schema.Manage, "take-office-back",
			"Take back an office that this server had forgotten, or refuse it."),
			func(ctx context.Context, caller route.Caller, in *verdictInput) (HandedBack, error) {
				return s.listAfter(s.TakeBack(ctx, caller.Officer.Name, in.ID, in.Body))
			}),
	)
}

func (s *Service) listAfter(err error) (HandedBack, error) {
	if err != nil {
		return HandedBack{}, err
	}
	return s.List()
}

var errNotListed = node.Errorf(node.NotFound, "Mục này không còn trong danh sách. Có thể ai đó vừa xử lý nó.",
	"this is no longer on the list; somebody may just have dealt with it")
