package officers

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Settlement is an administrator's decision about the [Collision.People] of one account.
type Settlement struct {
	ID   string   // the account's handle
	Seen []string // the fingerprints of the people whom she saw, in their order
	// Separate gives each of them a new account. Otherwise they are one person, whom the oldest record describes.
	Separate bool
	// Self is the fingerprint of the administrator, if she separates her own account.
	Self string
}

var (
	errUndecided = node.Errorf(node.Conflict,
		"Tên đăng nhập này đang bị trùng. Hãy xử lý việc đó trước, ở Cài đặt › Cán bộ.",
		"this sign-in name was given more than once; settle that first, under Settings › Officers")
	errRetired = node.Errorf(node.Conflict, "Tài khoản này đã được tách, nên không dùng lại được.",
		"this account has been separated, and can't be used again")
	errOutdated = node.Errorf(node.Conflict, "Tài khoản này vừa thay đổi. Hãy đóng lại rồi xem lại.",
		"this account has just changed; close this and look at it again")
	errNotOnMain = node.Errorf(node.Conflict,
		"Một trong những người này là quản trị, nên hãy làm việc này trên trang của máy chính (Cài đặt › Các máy).",
		"one of them is an administrator, so do this on the main machine's page (Settings › Machines)")
	errOwnAccount = node.Errorf(node.Invalid,
		"Đây là tài khoản của bạn, và bạn phải vẫn là quản trị. Hãy tách ra, và chọn đúng người là bạn.",
		"this is your own account, and you have to remain an administrator; separate it, and say which of them you are")
)

// Settle carries out a decision, and returns the resulting accounts in the order of s.Seen. A separation retires the
// handle, because nobody can tell whose its passwords, sessions, codes and tokens are.
func (o *Office) Settle(ctx context.Context, by auth.Officer, s Settlement) ([]Officer, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil {
		return nil, err
	}
	i := find(all, s.ID)
	if i < 0 {
		return nil, errUnknown
	}
	account := all[i]
	kept, err := o.rolesKeptOnPC(all, account)
	if err != nil {
		return nil, err
	}
	if err := o.checkSettlement(by, account, s, len(kept) > 0); err != nil {
		return nil, err
	}
	if s.Separate {
		return o.separate(ctx, by, all, account)
	}
	changes := account.sameAsChanges()
	for _, change := range changes {
		if change.Values[fieldNote], err = encodeNote(note{}, by.ID, all); err != nil {
			return nil, err
		}
	}
	return o.saveSettlement(ctx, by, account, account.People[:1], changes)
}

func (o *Office) checkSettlement(by auth.Officer, account Officer, s Settlement, keptHere bool) error {
	people := account.People
	matches := func(f Officer, seen string) bool { return f.Fingerprint() == seen }
	self := 0
	if s.Separate {
		self = slices.Index(s.Seen, s.Self)
	}
	switch {
	case len(people) == 0 || !slices.EqualFunc(people, s.Seen, matches):
		return errOutdated
	case account.Retired && !s.Separate:
		return errRetired
	case by.ID == account.ID && (self < 0 || !o.worksAsAdministrator(people[self])):
		return errOwnAccount
	case o.Protected && o.AddedOnMain == nil && !keptHere && slices.ContainsFunc(people, o.worksAsAdministrator) &&
		(s.Separate || !o.worksAsAdministrator(people[0])):
		return errNotOnMain // A PC can't know whether hers is the last administrator's password there.
	}
	return nil
}

// sameAsChanges mark an account's further records as describing the person of its first.
func (f Officer) sameAsChanges() (changes []engine.Change) {
	for _, other := range f.People[min(1, len(f.People)):] {
		values := map[string]any{fieldSameAs: other.sameAsMark(f.People[0])}
		changes = append(changes, engine.Change{Collection: Collection, Record: other.record, Values: values})
	}
	return changes
}

// separate moves each person to a handle of her own. Two machines that do so write the same handles. o.mu is held.
func (o *Office) separate(ctx context.Context, by auth.Officer, all []Officer, account Officer) ([]Officer, error) {
	people := slices.Clone(account.People)
	others := slices.DeleteFunc(slices.Clone(all), func(f Officer) bool { return f.ID == account.ID || !o.Works(f) })
	if len(others)+len(people) >= auth.MaxOfficers { // The retired handle may need a place too.
		return nil, errFull
	}
	changes := []engine.Change{{Collection: Collection, Key: "retired " + account.ID, Values: map[string]any{
		fieldID: account.ID, fieldName: account.Name, fieldRetired: true,
		fieldLeft: min(cmp.Or(account.Left, o.today()), o.today()),
	}}}
	for i, f := range people {
		for sum := sha256.Sum256(f.record[:]); find(all, f.ID) >= 0 || find(people, f.ID) >= 0; {
			f.ID, sum = cut(account.ID, fmt.Sprintf("-%.2x", sum)), sha256.Sum256(sum[:])
		}
		f.Former = append(slices.Clone(f.Former), account.ID)
		people[i] = f
		values := map[string]any{fieldID: f.ID, fieldFormer: f.Former}
		changes = append(changes, engine.Change{Collection: Collection, Record: f.record, Values: values})
	}
	return o.saveSettlement(ctx, by, account, people, changes)
}

func (o *Office) saveSettlement(
	ctx context.Context, by auth.Officer, before Officer, after []Officer, changes []engine.Change,
) ([]Officer, error) {
	if o.BeforeChange != nil {
		for _, f := range after {
			if err := o.BeforeChange(ctx, Change{By: by, Before: before, After: f}); err != nil {
				return nil, err
			}
		}
	}
	if _, err := o.write(ctx, by.Name, changes...); err != nil {
		return nil, err
	}
	return after, o.follow()
}

// undecidedAdministrator serves the console when the office's only administrator is in an undecided account. If the
// main machine can't trust that account, nobody could ever settle it, so it is separated here. o.mu is held.
func (o *Office) undecidedAdministrator(ctx context.Context, all []Officer, account Officer) (Officer, error) {
	admitted, err := o.admitted(all)
	if err != nil {
		return Officer{}, err
	}
	if i := slices.IndexFunc(admitted, func(f Officer) bool { return o.isAdministrator(f.Roles...) }); i >= 0 {
		return admitted[i], nil
	}
	if o.AddedOnMain == nil && find(admitted, account.ID) >= 0 {
		return account, nil
	}
	i := slices.IndexFunc(account.People, o.worksAsAdministrator)
	people, err := o.separate(ctx, auth.Officer{Name: program}, all, account)
	if err != nil {
		return Officer{}, err
	}
	return people[i], nil
}
