// Package handouts keeps who is to get a gift or relief, and who has got it.
//
// Officers pay out on machines that are apart, so nothing is edited. Listing a household, changing its row, ticking it
// off, taking a tick back and settling two ticks are each an entry of their own, which names the entries that it is
// about. A row is what its entries say together (entries.go). make.go and act.go write them, and view.go gives the
// screen, the paper and Excel their numbers.
//
// An entry refers to a citizen's record and doesn't copy her name. So an erasure of that record reaches every hand-out,
// also one that another machine has made meanwhile, or that the erasing machine's release doesn't know.
package handouts

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// The collections, and the fields by which entries and sheets refer to other records.
const (
	Collection = "handouts"
	Entries    = "handout_entries"
	Sheets     = "handout_sheets"

	FieldHandout   = "Dot"
	FieldRow       = "Dong"
	FieldHamlet    = "Thon"
	FieldHousehold = "Ho"
	FieldResident  = "NhanKhau"
	FieldDamage    = "ThietHai"
	FieldProxy     = "NguoiNhan"
)

const keeper = "handouts"

// Service keeps an office's hand-outs. Only its routes check rights.
type Service struct {
	part.Env
	Roll func() (*households.Roll, error)
	// Affected returns the households of the disaster with a report's ID.
	Affected func(ctx context.Context, report string) (damages.List, damages.Disaster, error)

	mu      sync.Mutex // guards the caches, and is held from reading a hand-out until a change to it is saved
	open    entryList
	numbers memo.Cache[uint64, map[string]string]
	takings memo.Cache[uint64, map[string][]taking] // by what they name
}

type (
	idInput struct {
		ID string `path:"id" maxLength:"64"`
	}
	actInput struct {
		ID   string `path:"id" maxLength:"64"`
		Body HandoutAction
	}
)

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagPeople, route.Office,
		route.New(route.Get("/handouts", schema.SeeResidents, "handout-list", "All hand-outs, without their rows."),
			func(context.Context, route.Caller, *struct{}) (Handouts, error) { return s.List() }),
		route.New(route.Get("/handouts/{id}", schema.SeeResidents, "handout-view", "A hand-out with its rows."),
			func(_ context.Context, _ route.Caller, in *idInput) (HandoutView, error) { return s.View(in.ID) }),
		route.New(route.Post("/handouts", schema.Write, "make-handout",
			"Make a hand-out of a list. It also needs the right residents."),
			func(ctx context.Context, caller route.Caller, in *struct{ Body NewHandout }) (HandoutSaved, error) {
				if err := caller.Need(ctx, schema.SeeResidents); err != nil {
					return HandoutSaved{}, err
				}
				found, err := s.search(ctx, caller, &in.Body)
				if err != nil {
					return HandoutSaved{}, err
				}
				return s.Make(ctx, caller.Officer.Name, in.Body, found)
			}),
		route.New(route.Post("/handouts/{id}", schema.Write, "change-handout",
			"Tick, settle or change rows of a hand-out, or close it. It also needs the right residents."),
			func(ctx context.Context, caller route.Caller, in *actInput) (HandoutSaved, error) {
				if err := caller.Need(ctx, schema.SeeResidents); err != nil {
					return HandoutSaved{}, err
				}
				return s.Act(ctx, caller.Officer.Name, in.ID, in.Body)
			}),
	)
}

// HandoutSaved is the answer to a save.
type HandoutSaved struct {
	ID string `json:"id" doc:"Of the hand-out. After the action sheet, of the record that takes a hamlet's files."`
}

// book is a hand-out with all its entries.
type book struct {
	id     string
	values map[string]any
	rows   map[string]*row
	own    []*entry // about the whole hand-out
	all    []*entry
}

func (b *book) closings() []*entry { return standing(ofKind(b.own, closed), b.own) }

func (s *Service) collection(id string) *schema.Collection {
	c, _ := s.Pack().Collection(id) // The service runs only where the pack has them.
	return c
}

// held returns the values of a record, even of a deleted one. They are nil if it isn't here.
func (s *Service) held(collection, id string) (map[string]any, error) {
	parsed, notAnID := crdt.ParseRecordID(id)
	if notAnID != nil {
		return nil, nil
	}
	record, err := s.Unfiltered.GetHeld(s.collection(collection), parsed)
	if node.CodeOf(err) == node.NotFound {
		return nil, nil
	}
	return record.Values, err
}

func (s *Service) read(id string) (*book, error) {
	values, err := s.held(Collection, id)
	if err != nil || values == nil {
		return nil, cmp.Or(err, error(route.ErrNoRecord))
	}
	list := &entryList{handout: id}
	if s.open.handout == id {
		list = &s.open
	}
	if err := s.update(list); err != nil {
		list.entries = nil
		return nil, err
	}
	b, byRow := &book{id: id, values: values, rows: map[string]*row{}}, map[string][]*entry{}
	for _, key := range derived.InOrder(list.entries) {
		e := list.entries[key]
		b.all, byRow[e.row] = append(b.all, e), append(byRow[e.row], e)
	}
	for key, entries := range byRow {
		if r := rowOf(key, entries); r != nil {
			b.rows[key] = r
		}
	}
	b.own = byRow[""]
	return b, nil
}

// entryList has a hand-out's entries as of one revision. They are shared, and must not be changed.
type entryList struct {
	handout  string
	revision uint64
	entries  map[crdt.RecordID]*entry // nil until they are read
}

// keepOpen keeps the entries of the hand-out that officers work on, so that a tick doesn't have them all read again.
func (s *Service) keepOpen(id string) {
	if s.open.handout != id {
		s.open = entryList{handout: id}
	}
}

// update reads the entries that have changed, and at first all of them.
func (s *Service) update(list *entryList) (err error) {
	c := s.collection(Entries)
	changed, now, known := s.Unfiltered.ChangedSince(Entries, list.revision)
	if list.revision = now; list.entries == nil || !known {
		list.entries = map[crdt.RecordID]*entry{}
		if changed, err = s.Unfiltered.Candidates(c, subset.Equal{Field: FieldHandout, Value: list.handout}); err != nil {
			return err
		}
	}
	for _, id := range changed {
		delete(list.entries, id)
		held, err := s.Unfiltered.GetHeld(c, id)
		if node.CodeOf(err) == node.NotFound || err == nil && (held.Deleted || held.Values[FieldHandout] != list.handout) {
			continue
		}
		if err == nil {
			list.entries[id], err = entryOf(held)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) today() string { return s.Now().In(s.Pack().Zone()).Format(time.DateOnly) }

// random returns a key that no other machine uses. A record with a key keeps its ID if it has to be saved again.
func (s *Service) random() (string, error) {
	key := make([]byte, 12)
	if _, err := io.ReadFull(s.Rand, key); err != nil {
		return "", fmt.Errorf("draw a key: %w", err)
	}
	return hex.EncodeToString(key), nil
}

func digest(parts ...any) string {
	return fmt.Sprintf("%.12x", sha256.Sum256(fmt.Append(nil, parts...)))
}

// save stores changes in their order, in as many entries of the log as they need.
func (s *Service) save(ctx context.Context, officer string, class crdt.Class, changes []engine.Change) error {
	for some := range slices.Chunk(changes, crdt.MaxRecords) {
		save := engine.Save{Officer: officer, Keeper: keeper, Class: class, Changes: some}
		if _, err := s.Unfiltered.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}

func invalid(vi, en string) error {
	return &node.Error{Code: node.Invalid, Message: node.Text{VI: vi, EN: en}}
}

// parse reads what an officer has typed for a collection's fields.
func (s *Service) parse(collection string, typed map[string]any) (map[string]any, error) {
	c := s.collection(collection)
	for name, value := range typed {
		f, _ := c.Field(name)
		parsed, fault := f.Parse(value)
		if fault != nil {
			return nil, invalid(f.Label.VI+": "+fault.Message.VI, f.Label.EN+": "+fault.Message.EN)
		}
		typed[name] = parsed
	}
	return typed, amountIn(typed).check()
}

// check keeps every total within what a browser counts exactly.
func (a amount) check() error {
	if a.money < 0 || a.goods < 0 || a.money > 10_000_000_000 || a.goods > 1_000_000*schema.FixedOne {
		return invalid("Mỗi suất cần từ 0 đến 10 tỷ đồng, và từ 0 đến 1 triệu đơn vị hiện vật.",
			"a share must be from 0 to 10 billion đồng, and from 0 to a million units of goods")
	}
	return nil
}
