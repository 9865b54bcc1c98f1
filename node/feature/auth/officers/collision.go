package officers

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file reads the records to which machines gave one handle while they were apart. DESIGN.md has the reasons.

const (
	fieldSameAs  = "CungNguoi"
	fieldFormer  = "TenCu"
	fieldRetired = "DaTach"
)

// Collision says whether an account's handle was given more than once. Adding and changing an officer ignore it.
type Collision struct {
	// People are the records that have the handle, the oldest first. It is empty for an ordinary account.
	People []Officer
	// Undecided is set while they may be different people. The account then has only the rights that all of them have.
	Undecided bool
	// Retired is set for the handle that separated people have left behind. It never has rights again.
	Retired bool
	// Former are the handles that the officer had before she was separated from somebody else.
	Former []string
}

// Fingerprint identifies one of [Collision.People], as her record is now. It is stored, so the formula never changes.
func (f Officer) Fingerprint() string {
	return fmt.Sprintf("%.8x", sha256.Sum256(append([]byte(f.description()), f.record[:]...)))
}

// description has all that tells two people apart, or gives them different rights.
func (f Officer) description() string {
	return fmt.Sprintf("%q %q %q %q %q %q %t %t", f.Name, f.Post, slices.Sorted(slices.Values(f.Roles)),
		slices.Sorted(slices.Values(f.Fields)), f.Left, f.Withheld, f.FieldsOnly, f.SeesResidents)
}

// sameAsMark returns the value which says that f is the same person as first. A change of f's record voids it.
func (f Officer) sameAsMark(first Officer) string {
	return first.record.String() + " " + f.Fingerprint()
}

// accountOf returns the account of the records that have one handle, which are sorted by age.
func (o *Office) accountOf(records []Officer) Officer {
	isRetired := func(f Officer) bool { return f.Retired }
	if i := slices.IndexFunc(records, isRetired); i >= 0 {
		account := records[i]
		account.Roles, account.People = nil, slices.DeleteFunc(records, isRetired)
		account.Undecided = len(account.People) > 0 // A further machine's record has come after the separation.
		return account
	}
	first, account := records[0], records[0]
	for _, other := range records[1:] {
		account.People = records
		if other.description() != first.description() && other.sameAs != other.sameAsMark(first) {
			account = o.narrowed(account, other)
			account.Undecided = true
		}
	}
	return account
}

// narrowed returns a with only the rights that b has too.
func (o *Office) narrowed(a, b Officer) Officer {
	roles := common(a.Roles, b.Roles)
	for _, role := range slices.Concat(a.Roles, b.Roles) {
		if o.includes(a.Roles, role) && o.includes(b.Roles, role) && !o.includes(roles, role) {
			roles = append(roles, role)
		}
	}
	a.Roles = roles
	a.Withheld = common(schema.SeparateRights, slices.Concat(a.Withheld, b.Withheld))
	a.SeesResidents = a.SeesResidents && b.SeesResidents
	if a.FieldsOnly && b.FieldsOnly {
		a.Fields = common(a.Fields, b.Fields)
	} else if b.FieldsOnly {
		a.FieldsOnly, a.Fields = true, b.Fields
	}
	if a.Left == "" || b.Left != "" && b.Left < a.Left {
		a.Left = b.Left
	}
	return a
}

func common[T comparable](a, b []T) []T {
	return slices.DeleteFunc(slices.Clone(a), func(v T) bool { return !slices.Contains(b, v) })
}

// includes reports whether some roles allow all that another one does, as a leader's includes a specialist's.
func (o *Office) includes(roles []string, role string) bool {
	pack, alone := o.Pack(), []string{role}
	opens := func(c *schema.Collection) bool { return c.Secret != nil && slices.Contains(c.Secret.Roles, role) }
	if pack.Oversees(alone) || slices.ContainsFunc(pack.Collections, opens) {
		return slices.Contains(roles, role)
	}
	return slices.Equal(pack.Rights(roles), pack.Rights(slices.Concat(roles, alone)))
}

func (o *Office) isAdministrator(roles ...string) bool {
	return slices.Contains(o.Pack().Rights(roles), schema.Manage)
}

// worksAsAdministrator reports whether an officer is an administrator today.
func (o *Office) worksAsAdministrator(f Officer) bool {
	return o.Works(f) && o.isAdministrator(f.Roles...)
}

func (o *Office) seesOnlyFigures(f Officer) bool { return o.Pack().OnlyFigures(f.Roles) }

// admitted returns the accounts that sign in at this machine, with the roles that they have here.
func (o *Office) admitted(all []Officer) (admitted []Officer, err error) {
	before, passwords := map[string]auth.Officer{}, o.Auth.PasswordStamps()
	for _, account := range o.Auth.Officers() {
		before[account.ID] = account
	}
	unlocks := func(f Officer) bool {
		return o.Works(f) && passwords[f.ID] != "" && !o.seesOnlyFigures(f) &&
			(!o.Province || o.isAdministrator(f.Roles...))
	}
	users := o.usersOfThisPC()
	unlocksByShared := func(f Officer) bool { return o.Works(f) && !o.seesOnlyFigures(f) && slices.Contains(users, f.ID) }
	managesHere := func(f Officer) bool { return o.worksAsAdministrator(f) && (!o.Protected || unlocks(f)) }
	for _, f := range all {
		if !o.Works(f) {
			succeeds := func(other Officer) bool { return o.Works(other) && slices.Contains(other.Former, f.ID) }
			oneStays := before[f.ID].ID != "" &&
				(f.Undecided && slices.ContainsFunc(f.People, o.Works) || f.mayBe(o.Works))
			isLastKey := o.Protected && passwords[f.ID] != "" && slices.ContainsFunc(all, succeeds) &&
				!slices.ContainsFunc(all, unlocks) && !slices.ContainsFunc(all, unlocksByShared)
			if !oneStays && !isLastKey {
				continue
			}
			f.Roles = nil // Its password goes on unlocking the machine, and opens nothing.
		}
		if f.Undecided && slices.ContainsFunc(f.People, func(p Officer) bool { return p.Name == before[f.ID].Name }) {
			f.Name = before[f.ID].Name // She is the one who has been signing in here.
		}
		waits := f.Undecided || f.Review != nil
		if waits && o.isAdministrator(before[f.ID].Roles...) && !slices.ContainsFunc(all, managesHere) {
			kept, err := o.lastAdministratorsRoles(all, f)
			if err != nil {
				return nil, err
			}
			f.Roles = slices.Compact(slices.Sorted(slices.Values(slices.Concat(f.Roles, kept))))
		}
		// An account without roles unlocks machines, which one that was meant for figures alone must never do.
		mayBeForFigures := f.mayBe(o.seesOnlyFigures) || slices.ContainsFunc(f.People, o.seesOnlyFigures)
		wasForFigures := o.Pack().OnlyFigures(before[f.ID].Roles) || before[f.ID].ID == "" && mayBeForFigures
		if o.Province || len(f.Roles) > 0 || !wasForFigures {
			admitted = append(admitted, f)
		}
	}
	return admitted, nil
}

// usersOfThisPC returns the handles that have signed in at a protected PC, and have a password that it takes. That may
// be a shared one. It returns none on a main machine or a server.
func (o *Office) usersOfThisPC() (handles []string) {
	if !o.Protected || o.Province || o.AddedOnMain != nil {
		return nil
	}
	for _, account := range o.Auth.Officers() {
		if account.PasswordSet && o.Auth.LastSeenMS(account.ID) != 0 {
			handles = append(handles, account.ID)
		}
	}
	return handles
}

// lastAdministratorsRoles returns the roles that an account keeps as the last administrator while it waits for a
// decision. It keeps none if another person with its handle was added here, since the password is then probably hers.
func (o *Office) lastAdministratorsRoles(all []Officer, account Officer) (roles []string, err error) {
	if o.AddedOnMain == nil {
		return o.rolesKeptOnPC(all, account)
	}
	for _, person := range account.records() {
		if own := o.administratorsRoles(person); len(own) > 0 {
			roles = append(roles, own...)
		} else if here, err := o.AddedOnMain(*person.record); here || err != nil {
			return nil, err
		}
	}
	return roles, nil
}

// rolesKeptOnPC returns the roles that the office's only administrator keeps on the PC where she was added, if her
// handle belongs to somebody else on the main machine. She keeps none where that person's password would sign in too.
func (o *Office) rolesKeptOnPC(all []Officer, account Officer) (roles []string, err error) {
	if !account.Undecided || o.WhereAdded == nil || o.shares() || slices.ContainsFunc(all, o.worksAsAdministrator) {
		return nil, nil
	}
	for _, person := range account.People {
		here, onMain, err := o.WhereAdded(*person.record)
		if manages := o.worksAsAdministrator(person); err != nil || manages && !here || !manages && !onMain {
			return nil, err
		}
		roles = append(roles, o.administratorsRoles(person)...)
	}
	return roles, nil
}

func (o *Office) shares() bool { return o.Shares != nil && o.Shares() }

// administratorsRoles returns the roles that make a person an administrator today, in any version of her.
func (o *Office) administratorsRoles(person Officer) []string {
	return slices.DeleteFunc(o.everyRole(), func(role string) bool {
		has := func(f Officer) bool { return o.Works(f) && slices.Contains(f.Roles, role) }
		return !o.isAdministrator(role) || !has(person) && !person.mayBe(has)
	})
}
