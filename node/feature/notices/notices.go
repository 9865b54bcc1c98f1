// Package notices tells named officers, and an office's leaders, of something that they must not miss.
//
// A notice is a record that only the program writes, so it reaches every machine of the office, and nobody can change
// or delete it. The page shows it to each recipient until she has marked it as read. Whoever is a leader at that time
// counts as one, so taking the role away for a while hides nothing.
//
// The marks are not synced. They stay on the machine where they were made, and [Board.ForgetRead] drops them when a
// one-time code opens the officer's account there. An administrator who gets into an account can therefore not read a
// notice away: its owner sees it on her own machine, or on that one as soon as she has her account back.
//
// Nobody is told of what she has just done herself: it counts as read by the officer of [route.WithActor]. She could
// have marked it herself, so this hides nothing more from the owner of her account.
//
// Administrators can list all notices, and they sync to the province, so a notice never names a citizen.
package notices

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
)

// Collection has the notices.
const Collection = "notices"

const (
	fieldVI       = "NoiDung"
	fieldEN       = "NoiDungAnh"
	fieldOfficers = "GuiCanBo"
	fieldLeaders  = "GuiLanhDao"
	fieldAt       = "Luc"
)

// Kinds of local items.
const (
	kindQueued = "notice"      // notices that wait for the node's next start
	kindRead   = "notice-read" // by officer: the IDs of the notices that she has read
)

// Notice is a text of at most 600 characters in each language, and its recipients.
type Notice struct {
	Text     node.Text
	Officers []string // handles
	Leaders  bool
	AtMS     int64 // set by Post
}

// Config is what a Board works with.
type Config struct {
	// Unfiltered is nil if a command has opened only the store. Notices then wait for the node's next start.
	// Only those of Scope are read: a province also holds its communes' notices, which aren't for its officers.
	part.Env
	Store *store.Store
	// IsLeader reports whether the officer with a handle is a leader now.
	IsLeader func(officer string) bool
	// OrLater makes a write now, or once a full disk has room again.
	OrLater func(write func() error) error
}

// Board posts and lists an office's notices.
type Board struct {
	cfg     Config
	marking sync.Mutex // held from reading an officer's marks until they are written
}

// New returns a Board.
func New(cfg Config) *Board { return &Board{cfg: cfg} }

// Leads reports whether someone with these roles gets the leaders' notices. A province has no role for leaders, so
// there it is everyone who may read records.
func Leads(pack *schema.Pack, roles []string) bool {
	return slices.ContainsFunc(pack.Roles, func(r *schema.Role) bool {
		return slices.Contains(roles, r.ID) && (r.Oversees || r.Province && slices.Contains(r.Rights, schema.Read))
	})
}

// Part returns what notices add to a node.
func (b *Board) Part() part.Part {
	return part.Part{Name: "notices", Open: func() error { return b.cfg.OrLater(b.postQueued) }}
}

// Post stores a notice. Call it before the event that it reports, so that nothing happens untold.
func (b *Board) Post(ctx context.Context, n Notice) error {
	now := b.cfg.Now()
	n.AtMS = now.UnixMilli()
	if b.cfg.Unfiltered != nil {
		return b.save(ctx, n)
	}
	return b.putLocal(kindQueued, now.UTC().Format(time.RFC3339Nano), n)
}

// Values returns the values of the notice's record.
func (n Notice) Values() map[string]any {
	values := map[string]any{fieldVI: n.Text.VI, fieldLeaders: n.Leaders, fieldAt: n.AtMS}
	values[fieldEN] = cmp.Or(n.Text.EN, n.Text.VI)
	if len(n.Officers) > 0 {
		values[fieldOfficers] = n.Officers
	}
	return values
}

func (b *Board) save(ctx context.Context, n Notice) error {
	ids, err := b.cfg.Unfiltered.Save(ctx, engine.Save{
		Officer: "vungxa", Class: crdt.ClassRecords, Keeper: Collection,
		Changes: []engine.Change{{Collection: Collection, Values: n.Values()}},
	})
	if actor := route.ActorOf(ctx); err == nil && actor != "" {
		return b.MarkRead(actor, []string{ids[0].String()})
	}
	return err
}

func (b *Board) postQueued() error {
	queued := map[string]Notice{}
	err := b.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kindQueued, func(name string, value []byte) error {
			var n Notice
			err := json.Unmarshal(value, &n)
			queued[name] = n
			return err
		})
	})
	for name, n := range queued {
		if err == nil {
			err = b.save(context.Background(), n)
		}
		if err == nil {
			err = b.cfg.Store.Update(func(tx *store.Tx) error { return tx.DeleteLocal(kindQueued, name) })
		}
	}
	return err
}

// UnreadNotice is a notice as its recipient sees it.
type UnreadNotice struct {
	ID   string `json:"id"`
	AtMS int64  `json:"at_ms"`
	VI   string `json:"vi"`
	EN   string `json:"en"`
}

// Unread returns the notices that an officer hasn't marked as read on this machine, the newest first.
func (b *Board) Unread(officer string) ([]UnreadNotice, error) {
	read, err := b.readBy(officer)
	if err != nil {
		return nil, err
	}
	unread, leads := []UnreadNotice{}, b.cfg.IsLeader(officer)
	err = b.cfg.Unfiltered.EachPlaced(Collection, func(p engine.Placed) error {
		named := fields.List(fieldOfficers).Get(p.Values)
		isHers := slices.Contains(named, officer) || leads && p.Values[fieldLeaders] == true
		if p.Scope == b.cfg.Scope && isHers && !slices.Contains(read, p.ID.String()) {
			n := UnreadNotice{ID: p.ID.String()}
			n.AtMS = fields.Number(fieldAt).Get(p.Values)
			n.VI = fields.Text(fieldVI).Get(p.Values)
			n.EN = fields.Text(fieldEN).Get(p.Values)
			unread = append(unread, n)
		}
		return nil
	})
	slices.SortStableFunc(unread, func(a, b UnreadNotice) int { return cmp.Compare(b.AtMS, a.AtMS) })
	return unread, err
}

// MarkRead marks some of an officer's unread notices as read, for her alone. Other IDs are ignored.
func (b *Board) MarkRead(officer string, ids []string) error {
	b.marking.Lock()
	defer b.marking.Unlock()
	unread, err := b.Unread(officer)
	if err != nil {
		return err
	}
	read, err := b.readBy(officer)
	if err != nil {
		return err
	}
	for _, n := range unread {
		if slices.Contains(ids, n.ID) {
			read = append(read, n.ID)
		}
	}
	return b.putLocal(kindRead, officer, read)
}

// ForgetRead makes all of an officer's notices unread on this machine, because someone else may have marked them.
func (b *Board) ForgetRead(officer string) error {
	b.marking.Lock()
	defer b.marking.Unlock()
	return b.putLocal(kindRead, officer, []string{})
}

func (b *Board) readBy(officer string) (ids []string, err error) {
	value, err := b.cfg.Unfiltered.Local(kindRead, officer)
	if err == nil && value != nil {
		err = json.Unmarshal(value, &ids)
	}
	return ids, err
}

func (b *Board) putLocal(kind, name string, value any) error {
	encoded, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return b.cfg.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(kind, name, encoded) })
}

// UnreadNotices lists an officer's unread notices.
type UnreadNotices struct {
	Notices []UnreadNotice `json:"notices" nullable:"false"`
}

// ReadNotices names the notices that an officer has read.
type ReadNotices struct {
	IDs []string `json:"ids" nullable:"false"`
}

// Routes returns the feature's routes.
func (b *Board) Routes() []route.Route {
	list := func(_ context.Context, caller route.Caller, _ *struct{}) (UnreadNotices, error) {
		unread, err := b.Unread(caller.Officer.ID)
		return UnreadNotices{unread}, err
	}
	mark := func(ctx context.Context, caller route.Caller, in *struct{ Body ReadNotices }) (UnreadNotices, error) {
		if err := b.MarkRead(caller.Officer.ID, in.Body.IDs); err != nil {
			return UnreadNotices{}, err
		}
		return list(ctx, caller, nil)
	}
	return route.Group(route.TagWork, route.Everywhere,
		route.New(route.Get("/notices", route.Anyone, "unread-notices",
			"The notices that the officer hasn't read on this machine."), list),
		route.New(route.Post("/notices/read", route.Anyone, "read-notices",
			"Mark some of the officer's own notices as read."), mark),
	)
}
