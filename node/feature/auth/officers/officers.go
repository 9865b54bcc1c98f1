// Package officers keeps an office's staff as records in the commune's scope, so that every machine of the office knows
// them. Only this package writes these records. They determine who may sign in through package auth, and with which
// roles.
//
// An officer who is listed only in node.json has every role until a record with the same handle (user name) exists. A
// commune's machine creates that record at startup (Take), while a province's does so when the officer is first
// changed. A province keeps its own officers in its own scope, which all of its members hold.
//
// If two machines give one handle to two people while they are apart, it has only the rights that both have until an
// administrator settles that. The same holds for changes that contradict each other. See [Collision], [Review] and
// DESIGN.md.
package officers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Collection is the ID of the collection that holds the officers.
const Collection = "officers"

// Fields of a record.
const (
	fieldID      = "TenDangNhap"
	fieldName    = "HoTen"
	fieldPost    = "ChucVu"
	fieldRoles   = "VaiTro"
	fieldFields  = "LinhVuc"
	fieldStandIn = "NguoiThay"
	fieldLeft    = "NgayThoi"
	fieldCode    = "CapMa"

	fieldProvinceRoles = "VaiTroTinh"
)

// program is the author of the entries that the program writes by itself.
const program = "vungxa"

// Officer is someone who works, or has worked, at the office.
type Officer struct {
	ID      string // the handle for signing in; never reused
	Name    string
	Post    string // such as "Chủ tịch UBND"; it grants nothing
	Roles   []string
	Fields  []string // fields of work, as codes of the list LinhVuc
	StandIn string   // the handle of the officer who covers for them
	Left    string   // the day from which they no longer work here, as "2006-01-02"; empty if none
	Limits
	Collision
	// Review is set while changes of her record wait for an administrator. Adding and changing an officer ignore it.
	Review *Review

	edits  []*edit        // of the record
	sameAs string         // see sameAsMark
	record *crdt.RecordID // nil if only node.json names them
}

// Engine is the access to records that this package needs.
type Engine interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	Revision(collection string) uint64
}

// Office manages an office's list of officers. Its methods may be called from several goroutines.
type Office struct {
	Engine   Engine
	Pack     func() *schema.Pack
	Auth     *auth.Auth
	Now      func() time.Time
	Province bool           // this is a server of a province or of the centre
	Named    []auth.Officer // the officers that node.json lists, with handle and name
	// NamedLimits are those of the officers in Named, until they have a record.
	NamedLimits Limits
	// Pair returns the secret shared with another machine of the office, for a code to sign in there.
	Pair func(device string) (auth.Pair, error)
	// OwnRecords calls f with the records of a province's own officers, and not with those of its communes. A province
	// without it has only the officers of node.json.
	OwnRecords func(f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
	// BeforeChange is called before an officer is added or changed, and refuses that with an error. It may be nil.
	BeforeChange func(context.Context, Change) error
	// Protected says that the officers' passwords unlock this machine.
	Protected bool
	// AddedOnMain reports whether a record was created here. It is nil unless this is a main machine or a server.
	AddedOnMain func(crdt.RecordID) (bool, error)
	// WhereAdded reports whether a record was created here, and whether on the main machine. It may be nil.
	WhereAdded func(crdt.RecordID) (here, onMain bool, err error)
	// Shares reports whether a password that was set on another machine can sign in here. It may be nil.
	Shares func() bool

	edits editCache

	mu       sync.Mutex        // held while officers change; guards the fields below
	followed memo.Mark[string] // what the sign-in list was built from
	cache    officerCache
}

// List returns all officers, including those who have left, the oldest record first.
func (o *Office) List() ([]Officer, error) {
	type aged struct {
		Officer
		madeMS int64
	}
	var found []aged
	read := func(id crdt.RecordID, madeMS int64, values map[string]any) error {
		found = append(found, aged{o.officerOf(id, values), madeMS})
		return nil
	}
	var err error
	switch {
	case !o.Province: // Every release must take the same record for the oldest.
		err = o.Engine.EachPlaced(Collection, func(p engine.Placed) error {
			return read(p.ID, p.Stamp.Millis(), p.Values)
		})
	case o.OwnRecords != nil:
		err = o.OwnRecords(read)
	}
	if err != nil {
		return nil, err
	}
	slices.SortFunc(found, func(a, b aged) int {
		return cmp.Or(cmp.Compare(a.madeMS, b.madeMS), slices.Compare(a.record[:], b.record[:]))
	})
	records := make([]Officer, len(found))
	for i, f := range found {
		records[i] = f.Officer
	}
	if err := o.readSafely(records); err != nil {
		return nil, err
	}
	byHandle := map[string][]Officer{}
	for _, f := range records {
		byHandle[f.ID] = append(byHandle[f.ID], f)
	}
	var all []Officer
	for _, f := range found {
		if find(all, f.ID) < 0 {
			all = append(all, o.accountOf(byHandle[f.ID]))
		}
	}
	for _, n := range o.Named {
		if find(all, n.ID) < 0 {
			all = append(all, Officer{ID: n.ID, Name: n.Name, Roles: o.everyRole(), Limits: o.NamedLimits})
		}
	}
	return all, nil
}

func (o *Office) officerOf(id crdt.RecordID, values map[string]any) Officer {
	text := func(name string) string { return fields.Text(name).Get(values) }
	list := func(name string) []string { return fields.List(name).Get(values) }
	return Officer{
		ID: text(fieldID), Name: text(fieldName), Roles: list(o.rolesField()), Fields: list(fieldFields),
		StandIn: text(fieldStandIn), Left: text(fieldLeft), Post: text(fieldPost), Limits: limitsOf(values), record: &id,
		Collision: Collision{Retired: fields.Flag(fieldRetired).Get(values), Former: list(fieldFormer)},
		sameAs:    text(fieldSameAs),
	}
}

// rolesField returns the field with an officer's roles. The code list of a commune's roles lacks those of a province.
func (o *Office) rolesField() string {
	if o.Province {
		return fieldProvinceRoles
	}
	return fieldRoles
}

// Works reports whether an officer may sign in today.
func (o *Office) Works(f Officer) bool { return f.works(o.today()) }

func find(all []Officer, id string) int {
	return slices.IndexFunc(all, func(o Officer) bool { return o.ID == id })
}

// everyRole returns the first officer's roles. In an office it leaves out those that give only figures: they would add
// nothing, and the last release can't change an officer who has one.
func (o *Office) everyRole() (ids []string) {
	for _, r := range o.Pack().RolesAt(o.Province) {
		if o.Province || !o.Pack().OnlyFigures([]string{r.ID}) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

func (o *Office) today() string { return o.Now().In(o.Pack().Zone()).Format(time.DateOnly) }

// works reports whether an officer works here on a day.
func (f Officer) works(day string) bool { return !f.Retired && (f.Left == "" || day < f.Left) }

// manages reports whether an officer is an administrator with no leaving date.
func (o *Office) manages(f Officer) bool {
	return f.Left == "" && o.isAdministrator(f.Roles...)
}

// Follow updates the sign-in list to the officers who work here today. It is cheap if nothing has changed.
func (o *Office) Follow() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.follow()
}

func (o *Office) follow() error {
	revision := o.Engine.Revision(Collection)
	state := fmt.Sprintln(revision, o.today(), o.Auth.PasswordStamps(), o.usersOfThisPC(), o.shares())
	return o.followed.Do(state, func() error {
		all, err := o.List()
		if err == nil {
			all, err = o.admitted(all)
		}
		if err != nil {
			return err
		}
		var in []auth.Officer
		for _, f := range all {
			if auth.CheckOfficer(f.ID, f.Name) == nil {
				in = append(in, auth.Officer{ID: f.ID, Name: f.Name, Roles: f.Roles})
			}
		}
		return o.Auth.Follow(in)
	})
}

// Take creates records for the officers that only node.json names. Two machines that name the same handle create the
// same record.
func (o *Office) Take(ctx context.Context) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil || o.Province {
		return err
	}
	s := engine.Save{Officer: program, Class: crdt.ClassRecords, Keeper: Collection}
	for _, f := range all {
		if f.record == nil {
			values := map[string]any{fieldID: f.ID, fieldName: f.Name, fieldRoles: f.Roles}
			if f.SeesResidents {
				values[fieldResidents] = true
			}
			s.Changes = append(s.Changes, engine.Change{Collection: Collection, Key: f.ID, Values: values})
		}
	}
	if len(s.Changes) == 0 {
		return nil
	}
	_, err = o.Engine.Save(ctx, s)
	return err
}

// Handle derives a new officer's handle: the name without accents, with a number added if that is taken.
func Handle(name string, taken func(string) bool) string {
	plain := strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= '0' && r <= '9' {
			return r
		}
		return '-'
	}, strings.Join(fold.Words(name), "-"))
	base := strings.Trim(plain, "-")
	if base == "" {
		base = "can-bo"
	}
	id := cut(base, "")
	for n := 2; taken(id); n++ {
		id = cut(base, "-"+strconv.Itoa(n))
	}
	return id
}

// cut appends ending to base, shortening base so that the handle fits.
func cut(base, ending string) string {
	return strings.TrimRight(base[:min(len(base), auth.MaxHandle-len(ending))], "-") + ending
}
