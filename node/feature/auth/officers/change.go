package officers

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Change describes what is about to happen to an officer.
type Change struct {
	// By is the administrator. Her ID is empty if it isn't known.
	By auth.Officer
	// Before is the zero Officer for one who is being added.
	Before, After Officer
}

// Add creates an officer, with a handle derived from the name. by is the administrator's name.
func (o *Office) Add(ctx context.Context, by string, f Officer) (Officer, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil {
		return f, err
	}
	today, here := o.today(), 0
	for _, other := range all {
		if other.works(today) {
			here++
		}
	}
	if here >= auth.MaxOfficers {
		return f, errFull
	}
	f.ID, f.record = Handle(f.Name, func(id string) bool { return find(all, id) >= 0 }), nil
	return o.save(ctx, all, Change{By: auth.Officer{Name: by}, After: f})
}

// ChangeAs updates the officer with f's handle, on behalf of the administrator by.
func (o *Office) ChangeAs(ctx context.Context, by auth.Officer, f Officer) (Officer, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil {
		return f, err
	}
	i := find(all, f.ID)
	if i < 0 {
		return f, errUnknown
	}
	if all[i].Undecided {
		return f, errUndecided
	}
	if all[i].Retired {
		return f, errRetired
	}
	if len(all[i].InReview()) > 0 {
		return f, errInReview
	}
	f.record = all[i].record
	before := slices.Clone(all)
	all[i] = f
	if slices.ContainsFunc(before, o.manages) && !slices.ContainsFunc(all, o.manages) {
		return f, errLast
	}
	return o.save(ctx, before, Change{By: by, Before: before[i], After: f})
}

var (
	errUnknown = node.Errorf(node.NotFound, "Văn phòng không có cán bộ này.", "the office has no such officer")
	errFull    = node.Errorf(node.TooLarge, "Một văn phòng có tối đa %d cán bộ đang làm việc.",
		"at most %d officers work at an office", auth.MaxOfficers)
	errLast = node.Errorf(node.Conflict,
		"Đây là người quản trị cuối cùng. Hãy giao vai trò quản trị cho người khác trước.",
		"this is the last administrator; make someone else one first")
)

// save validates c.After against all officers, writes her record, and updates the sign-in list. o.mu is held.
func (o *Office) save(ctx context.Context, all []Officer, c Change) (Officer, error) {
	f := c.After
	if o.Province && o.OwnRecords == nil {
		return f, node.Errorf(node.ReadOnly,
			"Cán bộ của máy chủ tỉnh nằm trong tệp node.json của máy. Hãy sửa ở đó rồi khởi động lại chương trình.",
			"the officers of a province's node are named in its node.json; change them there and start the program again")
	}
	values, err := o.values(all, f)
	if err == nil && o.BeforeChange != nil {
		err = o.BeforeChange(ctx, c)
	}
	if err != nil {
		return f, err
	}
	n := note{Ends: o.endsAdministrator(c)}
	if c.Before.Review != nil {
		n.Chosen = values
	}
	if values[fieldNote], err = encodeNote(n, c.By.ID, all); err != nil {
		return f, err
	}
	changes := []engine.Change{{Collection: Collection, Record: f.record, Values: values}}
	id, err := o.write(ctx, c.By.Name, append(changes, c.Before.sameAsChanges()...)...)
	if err != nil {
		return f, err
	}
	return o.officerOf(id, values), o.follow()
}

func (o *Office) write(ctx context.Context, by string, changes ...engine.Change) (id crdt.RecordID, err error) {
	ids, err := o.Engine.Save(ctx, engine.Save{
		Officer: by, Class: crdt.ClassRecords, Keeper: Collection, Changes: changes,
	})
	if err != nil {
		return id, err
	}
	return ids[0], nil
}

// values validates f against all officers, and returns the values of her record. Errors use the API's field names.
func (o *Office) values(all []Officer, f Officer) (map[string]any, error) {
	c, _ := o.Pack().Collection(Collection)
	values := map[string]any{fieldID: f.ID}
	var wrong []node.FieldError
	fault := func(place, vi, en string) {
		wrong = append(wrong, node.FieldError{Field: place, Message: node.Text{VI: vi, EN: en}})
	}
	for _, part := range []struct {
		place, field string
		value        any
	}{
		{"name", fieldName, f.Name}, {"roles", o.rolesField(), f.Roles}, {"fields", fieldFields, f.Fields},
		{"stand_in", fieldStandIn, f.StandIn}, {"left", fieldLeft, f.Left}, {"post", fieldPost, f.Post},
	} {
		field, _ := c.Field(part.field)
		v, ferr := field.Parse(part.value)
		if ferr != nil {
			fault(part.place, ferr.Message.VI, ferr.Message.EN)
		}
		values[part.field] = v
	}
	if err := auth.CheckOfficer(f.ID, fields.Text(fieldName).Get(values)); err != nil {
		why := node.Reason(err)
		fault("name", why.VI, why.EN)
	}
	f.addLimits(values, fault)
	if len(f.Roles) == 0 && o.Works(f) {
		fault("roles", "hãy chọn ít nhất một vai trò", "choose one role at least")
	}
	unknown := func(role string) bool { return !slices.Contains(o.everyRole(), role) }
	if o.Province && slices.ContainsFunc(f.Roles, unknown) {
		fault("roles", "hãy chọn trong các vai trò của tỉnh", "choose among the province's roles")
	}
	if f.StandIn != "" && (f.StandIn == f.ID || find(all, f.StandIn) < 0) {
		fault("stand_in", "cần một cán bộ khác của văn phòng", "another officer of the office is wanted")
	}
	if len(wrong) > 0 {
		return nil, &node.Error{Code: node.Invalid, Fields: wrong, Message: node.Text{
			VI: "Chưa lưu được: có chỗ cần sửa.", EN: "not saved: something needs mending",
		}}
	}
	return values, nil
}

// Code is a one-time code for an officer.
type Code struct {
	Code  string
	Until time.Time // when it expires
}

// NewCode makes a one-time code with which the officer id signs in at device, or here if that is empty, and notes in
// her record that there was one. by is the name of the officer who issues it.
func (o *Office) NewCode(ctx context.Context, by, id, device string) (c Code, err error) {
	return o.NewCodeAs(ctx, auth.Officer{Name: by}, id, device)
}

// NewCodeAs is like NewCode, but knows which officer issues the code, even if she has a namesake or is renamed later.
func (o *Office) NewCodeAs(ctx context.Context, by auth.Officer, id, device string) (c Code, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil {
		return c, err
	}
	i := find(all, id)
	if i >= 0 && all[i].mayBe(o.Works) && !o.Works(all[i]) {
		return c, errInReview
	}
	if i < 0 || !all[i].works(o.today()) {
		return c, errUnknown
	}
	if all[i].Undecided && slices.ContainsFunc(all[i].People, o.worksAsAdministrator) &&
		!o.worksAsAdministrator(all[i]) { // The main machine may have kept her role.
		return c, errUndecided
	}
	if device == "" {
		c.Until = o.Now().Add(auth.CodeLifetime)
		c.Code, err = o.Auth.NewCodeBy(auth.Issuer{ID: by.ID, Name: by.Name}, id)
	} else {
		var pair auth.Pair
		if pair, err = o.Pair(device); err == nil {
			c.Code, c.Until, err = o.Auth.NewCodeElsewhere(pair, id)
		}
	}
	if err == nil && all[i].record != nil {
		values := map[string]any{fieldCode: o.Now().UnixMilli()}
		_, err = o.write(ctx, by.Name, engine.Change{Collection: Collection, Record: all[i].record, Values: values})
	}
	return c, err
}

// Console returns the officer whom a link from the machine's console signs in: the one with the given handle, or else
// an administrator, preferably one from node.json. If no administrator is left, the first officer becomes one.
// She gets no other role, and none back if she had left.
func (o *Office) Console(ctx context.Context, id string) (Officer, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil {
		return Officer{}, err
	}
	today := o.today()
	if id != "" {
		if i := find(all, id); i >= 0 && (all[i].works(today) || all[i].mayBe(o.Works)) {
			admitted, err := o.admitted(all) // The last administrator may have kept her role here.
			if err != nil {
				return Officer{}, err
			}
			if i := find(admitted, id); i >= 0 {
				return admitted[i], nil
			}
		}
		return Officer{}, errUnknown
	}
	slices.SortStableFunc(all, func(a, b Officer) int { return o.place(a) - o.place(b) })
	if i := slices.IndexFunc(all, o.worksAsAdministrator); i >= 0 {
		return all[i], nil
	}
	for _, f := range all {
		if f.Undecided && slices.ContainsFunc(f.People, o.worksAsAdministrator) {
			return o.undecidedAdministrator(ctx, all, f)
		}
	}
	admitted, err := o.admitted(all)
	if err != nil {
		return Officer{}, err
	}
	for _, f := range admitted { // While the administrators wait for a review, only the main machine has one.
		if f.mayBe(o.worksAsAdministrator) && (o.AddedOnMain == nil || o.isAdministrator(f.Roles...)) {
			return f, nil
		}
	}
	candidates := slices.DeleteFunc(slices.Clone(all), func(f Officer) bool { return f.Undecided || f.Retired })
	if len(candidates) == 0 {
		return Officer{}, node.Errorf(node.Invalid,
			"Máy này chưa biết cán bộ nào. Nếu máy vừa được thêm vào, hãy chạy nó cho tới khi nhận được dữ liệu.",
			"this machine knows no officers; if it has just been added, run it until it has received the records")
	}
	first := candidates[max(0, slices.IndexFunc(candidates, func(f Officer) bool { return f.works(today) }))]
	promoted := first
	if promoted.Left = ""; !first.works(today) {
		promoted.Roles = nil
	}
	promoted.Roles = append(slices.Clone(promoted.Roles), o.administratorRole()...)
	return o.save(ctx, all, Change{By: auth.Officer{Name: program}, Before: first, After: promoted})
}

// administratorRole returns the role with the fewest rights that makes an administrator, if the pack has one.
func (o *Office) administratorRole() []string {
	roles := slices.DeleteFunc(o.everyRole(), func(role string) bool { return !o.isAdministrator(role) })
	rights := func(role string) int { return len(o.Pack().Rights([]string{role})) }
	slices.SortStableFunc(roles, func(a, b string) int { return rights(a) - rights(b) })
	return roles[:min(1, len(roles))]
}

// place returns an officer's index in node.json. Officers that it doesn't name sort last.
func (o *Office) place(f Officer) int {
	if i := slices.IndexFunc(o.Named, func(n auth.Officer) bool { return n.ID == f.ID }); i >= 0 {
		return i
	}
	return len(o.Named)
}
