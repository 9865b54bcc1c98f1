package signin

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/store"
)

// defaultIdleMinutes follows a suggestion in TCVN 14423:2026, which we know only from a summary.
const defaultIdleMinutes = 15

// The office's rules for signing in. Each change is a new record, and the newest counts.
const (
	rulesCollection, rulesKeeper = "sign_in_rules", "signin"
	fieldSetBy, fieldIdleMinutes = "NguoiDat", "SoPhut"
)

// itemProtected names the local item which says that this store has been protected. Any officer at a PC can edit
// node.json, but not the store, so removing the switch there doesn't turn the rules off.
const itemProtected = "protected"

func isProtected(self *datadir.Self, items localItems) (bool, error) {
	mark, err := items.Local(itemKind, itemProtected)
	if node.CodeOf(err) == node.Damaged { // A damaged store must still be opened for its rescue.
		err = nil
	}
	return self.Config.Protected || mark != nil, err
}

// PlaceOf returns the code of the commune or province that a node serves, or "".
func PlaceOf(config *datadir.Config) string {
	if place := cmp.Or(config.Commune, config.Province); place != nil {
		return place.Code
	}
	return ""
}

func policyFor(pack *schema.Pack, idleMinutes int) auth.Policy {
	policy := auth.Policy{Idle: time.Duration(idleMinutes) * time.Minute}
	for _, role := range pack.RolesAt(true) {
		if slices.Contains(role.Rights, schema.Manage) {
			policy.SecondFactorRoles = append(policy.SecondFactorRoles, role.ID)
		}
	}
	return policy
}

// openPolicy enforces the stricter rules if the machine is protected.
func (s *Service) openPolicy() error {
	if !s.protected {
		return nil
	}
	s.Auth.BeforeReset, s.Auth.BeforeReused = s.announceCode, s.announceReused
	s.Office.BeforeChange = func(ctx context.Context, c officers.Change) error {
		if err := refuseAmongOutdated(s.cfg, c); err != nil {
			return err
		}
		return s.announceChange(ctx, c)
	}
	if err := s.followRules(); err != nil {
		return err
	}
	return s.cfg.OrLater(func() error { return s.cfg.Unfiltered.StoreLocal(itemKind, itemProtected, []byte{1}) })
}

// Protected reports whether the stricter rules apply. It may be called once the part is open.
func (s *Service) Protected() bool { return s.protected }

func (s *Service) followRules() error {
	if !s.protected {
		return nil
	}
	minutes, err := s.idleMinutes()
	if err == nil {
		s.Auth.Enforce(policyFor(s.cfg.Pack(), minutes))
	}
	return err
}

func (s *Service) idleMinutes() (int, error) {
	minutes, newestMS := int64(defaultIdleMinutes), int64(-1)
	err := s.eachOwnRecord(rulesCollection, func(_ crdt.RecordID, madeMS int64, values map[string]any) error {
		if set, ok := fields.Number(fieldIdleMinutes).Lookup(values); ok && set > 0 && madeMS > newestMS {
			minutes, newestMS = set, madeMS
		}
		return nil
	})
	return int(minutes), err
}

// eachOwnRecord leaves out the records that a province holds of its communes.
func (s *Service) eachOwnRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	return s.cfg.Unfiltered.EachPlaced(collection, func(p engine.Placed) error {
		if p.Scope != s.cfg.Self.Config.Scopes[0] {
			return nil
		}
		return f(p.ID, p.Stamp.Millis(), p.Values) // Every release must put them in the same order.
	})
}

// AtRest returns the accounts of a node that isn't running, so that a command can check a password. It needs only the
// store, and knows the officers as they were when the node last ran.
func AtRest(self *datadir.Self, st *store.Store, pack *schema.Pack, now func() time.Time, rand io.Reader) (
	*auth.Auth, error,
) {
	items := storeItems{st}
	protected, err := isProtected(self, items)
	if err != nil {
		return nil, err
	}
	if !protected {
		return auth.New(noAccounts{}, now, rand)
	}
	accounts, err := auth.New(&storage{engine: items}, now, rand)
	if node.CodeOf(err) == node.Damaged { // The recovery sheet is then the only way in.
		accounts, err = auth.New(noAccounts{}, now, rand)
	}
	if err == nil {
		accounts.Enforce(policyFor(pack, defaultIdleMinutes))
	}
	return accounts, err
}

// SignInRules are an office's settings for signing in.
type SignInRules struct {
	IdleMinutes int `json:"idle_minutes" minimum:"5" maximum:"120" doc:"Without a person's action, a session ends."`
}

// SignInState says how signing in stands on this machine.
type SignInState struct {
	SignInRules
	Enforced bool `json:"enforced" doc:"This machine is protected, so the rules apply."`
	// The lists have names of officers.
	WithoutPassword     []string `json:"without_password" nullable:"false" doc:"They need a code to sign in here."`
	WithoutSecondFactor []string `json:"without_second_factor" nullable:"false" doc:"They need one, and have none."`
}

// State returns the rules, and who has yet to meet them on this machine.
func (s *Service) State() (state SignInState, err error) {
	state = SignInState{Enforced: s.protected, WithoutPassword: []string{}, WithoutSecondFactor: []string{}}
	state.IdleMinutes, err = s.idleMinutes()
	roles := policyFor(s.cfg.Pack(), state.IdleMinutes).SecondFactorRoles
	for _, o := range s.Auth.Officers() {
		if !o.PasswordSet {
			state.WithoutPassword = append(state.WithoutPassword, o.Name)
		}
		if !o.SecondFactorSet && slices.ContainsFunc(o.Roles, func(r string) bool { return slices.Contains(roles, r) }) {
			state.WithoutSecondFactor = append(state.WithoutSecondFactor, o.Name)
		}
	}
	return state, err
}

// SetRules changes the rules for all of the office's machines.
func (s *Service) SetRules(ctx context.Context, by string, rules SignInRules) error {
	event := audit.Act{Kind: audit.SignInRules, By: by, About: strconv.Itoa(rules.IdleMinutes) + " phút"}
	if err := s.cfg.Audit(ctx, event); err != nil {
		return err
	}
	_, err := s.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: by, Class: crdt.ClassRecords, Keeper: rulesKeeper,
		Changes: []engine.Change{{
			Collection: rulesCollection,
			Values:     map[string]any{fieldSetBy: by, fieldIdleMinutes: int64(rules.IdleMinutes)},
		}},
	})
	if err != nil {
		return err
	}
	return s.followRules()
}

// Routes returns the part's routes.
func (s *Service) Routes() []route.Route {
	get := func(context.Context, route.Caller, *struct{}) (SignInState, error) { return s.State() }
	set := func(ctx context.Context, caller route.Caller, in *struct{ Body SignInRules }) (SignInState, error) {
		if err := s.SetRules(ctx, caller.Officer.Name, in.Body); err != nil {
			return SignInState{}, err
		}
		return s.State()
	}
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/sign-in", schema.Manage, "sign-in-rules",
			"The rules for signing in, and who has yet to meet them on this machine."), get),
		route.New(route.Put("/office/sign-in", schema.Manage, "set-sign-in-rules",
			"Change the rules for signing in, for all of the office's machines."), set),
		route.New(route.Get("/office/officer-reviews", route.Anyone, "officer-reviews",
			"Changes of officers that wait for a review. Only administrators get those of others."), s.reviews),
		route.Raw(route.Post("/office/officer-reviews/{id}", schema.Manage, "settle-officer-review",
			"Choose one version of an officer."), s.settleReview),
		route.New(route.Get("/office/name-collisions", route.Anyone, "name-collisions",
			"Sign-in names that were given more than once. Only administrators get those of others."), s.collisions),
		route.New(route.Post("/office/name-collisions/{id}", schema.Manage, "settle-name-collision",
			"Separate the people who were given one sign-in name, or say that they are one person."), s.settle),
	)
}
