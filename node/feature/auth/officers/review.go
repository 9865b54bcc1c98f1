package officers

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
)

// Review is a question about one officer's record, which machines changed while they were apart.
type Review struct {
	// Doubted names an administrator who changed it while her own rights were ended elsewhere. If it is empty, two
	// administrators gave the officer different rights.
	Doubted string
	// Versions are what an administrator can choose from. Until then the officer has only the rights of them all.
	Versions []Version
}

// Version is an officer as one side of a [Review] has her.
type Version struct {
	Officer
	By string // who made her so; empty for the version without the doubted changes
}

var errInReview = node.Errorf(node.Conflict,
	"Tài khoản này có thay đổi đang chờ xem lại. Hãy quyết định việc đó trước, ở Cài đặt › Cán bộ.",
	"a change of this account waits for a review; decide that first, under Settings › Officers")

// Record returns the id of the officer's record, which is zero if only node.json names her.
func (f Officer) Record() crdt.RecordID {
	if f.record == nil {
		return crdt.RecordID{}
	}
	return *f.record
}

// InReview returns those of an account's records that wait for a review.
func (f Officer) InReview() []Officer {
	return slices.DeleteFunc(slices.Clone(f.records()), func(person Officer) bool { return person.Review == nil })
}

// mayBe reports whether a version of an account that waits for a review passes a test.
func (f Officer) mayBe(test func(Officer) bool) bool {
	return !f.Retired && slices.ContainsFunc(f.InReview(), func(person Officer) bool {
		return slices.ContainsFunc(person.Review.Versions, func(v Version) bool { return test(v.Officer) })
	})
}

// Choose settles a review with one of its versions.
func (o *Office) Choose(ctx context.Context, by auth.Officer, chosen Version) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	all, err := o.List()
	if err != nil {
		return err
	}
	i := find(all, chosen.ID)
	isChosen := func(f Officer) bool {
		return f.Record() == chosen.Record() && o.outcome(f) == o.outcome(chosen.Officer)
	}
	if i < 0 {
		return errOutdated
	}
	for _, before := range all[i].InReview() {
		switch ends := before.mayBe(o.manages) && !o.manages(chosen.Officer); {
		case !before.mayBe(isChosen):
			continue
		case ends && by.ID == chosen.ID && !slices.ContainsFunc(all, o.manages):
			return errLast
		case ends && o.Protected && o.AddedOnMain == nil:
			return errReviewOnMain // A PC can't know whether hers is the last administrator's password there.
		}
		_, err = o.save(ctx, all, Change{By: by, Before: before, After: chosen.Officer})
		return err
	}
	return errOutdated
}

var errReviewOnMain = node.Errorf(node.Conflict,
	"Lựa chọn này bớt đi một người quản trị, nên hãy làm trên trang của máy chính (Cài đặt › Các máy).",
	"this choice removes an administrator, so make it on the main machine's page (Settings › Machines)")

// endsAdministrator reports whether a change takes an administrator's role away, or gives her a day of leaving.
func (o *Office) endsAdministrator(c Change) bool {
	ends := func(before Officer) bool {
		return o.isAdministrator(before.Roles...) &&
			(!o.isAdministrator(c.After.Roles...) || c.After.Left != "" && c.After.Left != before.Left)
	}
	return ends(c.Before) || c.Before.mayBe(ends)
}
