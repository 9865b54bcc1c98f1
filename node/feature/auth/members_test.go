package auth

import (
	"encoding/base32"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

// exchange has servers merge with the shared copies until none has anything newer.
func exchange(t *testing.T, shared map[string][]byte, servers ...*desk) {
	t.Helper()
	for range 4 {
		written := 0
		for _, d := range servers {
			newer, err := d.MergeWithMembers(shared)
			d.must(err)
			maps.Copy(shared, newer)
			written += len(newer)
		}
		if written == 0 {
			return
		}
	}
	t.Fatal("the servers go on overwriting each other")
}

func TestMembersSpendEachOthersCodes(t *testing.T) {
	one, two, shared := protectedDesk(t), protectedDesk(t), map[string][]byte{}
	key, printed := one.enrolLan()
	exchange(t, shared, one, two)
	use := func(d *desk, code string) error {
		s, _ := d.signInWith("lan", goodPassword)
		return d.VerifySecondFactor(s, code)
	}
	fromApp := codeAt(key, one.clock.Add(30*time.Second))
	one.must(use(one, printed[0])) // The two are apart now.
	two.must(use(two, printed[1]))
	two.must(use(two, fromApp))
	exchange(t, shared, one, two)
	one.wants(node.Invalid, use(one, printed[1]))
	one.wants(node.Invalid, use(one, fromApp))
	two.wants(node.Invalid, use(two, printed[0]))
	two.must(use(two, printed[2]))
}

func TestMembersKeepOlderPasswordsUntilOneIsSet(t *testing.T) {
	one, two, joined, shared := newDesk(t), newDesk(t), newDesk(t), map[string][]byte{}
	one.withPassword("lan", "the first server")
	there, _ := two.withPassword("lan", "the second server")
	one.revisions, two.revisions = nil, nil // as an earlier release has stored them
	byCode, _ := joined.signIn("lan")
	exchange(t, shared, one, two, joined)
	if joined.sessions[byCode.Tag] == nil {
		t.Error("a session at a new server ends when the first password arrives")
	}
	one.must(one.try("a", "lan", "the first server"))
	two.must(two.try("a", "lan", "the second server"))
	joined.must(joined.try("a", "lan", "the first server"))

	one.withPassword("lan", "for all servers")
	exchange(t, shared, one, two, joined)
	two.must(two.try("a", "lan", "for all servers"))
	two.wants(node.Unauthenticated, two.try("a", "lan", "the second server"))
	if two.sessions[there.Tag] != nil {
		t.Error("a session outlasts a change of the password at another server")
	}
}

func TestDisabledOfficerDoesNotGetHerPasswordBack(t *testing.T) {
	one, late, shared := newDesk(t), newDesk(t), map[string][]byte{}
	one.withPassword("lan", "before she left")
	exchange(t, shared, one, late)
	leavesAndReturns := func(d *desk) {
		d.must(d.Follow(staff[1:]))
		d.must(d.Follow(staff))
	}
	leavesAndReturns(one)
	exchange(t, shared, one)
	one.wants(node.Unauthenticated, one.try("a", "lan", "before she left"))

	one.clock = one.clock.Add(time.Hour)
	one.withPassword("lan", "after her return")
	late.clock = one.clock.Add(time.Hour) // This server was down, and only now hears that she had left.
	leavesAndReturns(late)
	exchange(t, shared, one, late)
	late.must(late.try("a", "lan", "after her return"))
}

func TestStaleCodesAreReportedByEveryMemberUntilTheyAreRenewed(t *testing.T) {
	one, two, shared := protectedDesk(t), protectedDesk(t), map[string][]byte{}
	_, printed := one.enrolLan()
	exchange(t, shared, one, two)
	one.must(one.MarkPrintedCodesStale())
	exchange(t, shared, one, two)
	s, _ := two.signInWith("lan", goodPassword)
	two.must(two.VerifySecondFactor(s, printed[0]))
	if !two.Officer(s).StaleCodes {
		t.Fatal("the other member doesn't ask for new codes")
	}

	text, err := two.BeginEnrolment(t.Context(), s, goodPassword)
	two.must(err)
	key, _ := base32.StdEncoding.DecodeString(text)
	_, err = two.FinishEnrolment(s, codeAt(key, two.clock))
	two.must(err)
	exchange(t, shared, one, two)
	if slices.ContainsFunc(append(one.Officers(), two.Officers()...), func(o Officer) bool { return o.StaleCodes }) {
		t.Error("a member still asks for new codes")
	}
}
