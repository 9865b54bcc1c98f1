package passwords

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSharedPasswordOfACollidedNameUnlocksUntilTheSeparation(t *testing.T) {
	o, main, pc, _ := newOffice(t)
	add := func(m *machine, name, role string) *officers.Office {
		staff := &officers.Office{
			Engine: m.engine, Pack: func() *schema.Pack { return m.cfg.LoadedPack }, Auth: m.accounts, Now: m.cfg.Now,
			Named: o.officers[:1],
		}
		testkit.Must(staff.Add(t.Context(), hoa.Name, officers.Officer{Name: name, Roles: []string{role}}))
		return staff
	}
	staff := add(main, "Hà Thị Thủy", "quan-tri")
	add(pc, "Hà Thị Thúy", "mot-cua")
	sync := func() {
		pc.push(main)
		check(t, staff.Follow())
		o.officers = main.accounts.Officers()
		meet(main, pc)
	}
	collided := main.accounts.Officers()[0]
	slip := main.slipFor(collided)
	sync()
	session := pc.change(collided, slip, first)
	sync()
	pc.want(collided, first, both)
	equal(t, "roles", len(pc.accounts.Officer(session).Roles), 0)

	decision := officers.Settlement{ID: collided.ID, Separate: true}
	for _, person := range testkit.Must(staff.Find(collided.ID)).People {
		decision.Seen = append(decision.Seen, person.Fingerprint())
	}
	testkit.Must(staff.Settle(t.Context(), hoa, decision))
	sync()
	equal(t, "the session lives", pc.accounts.Live(session), false)
	for _, account := range append(main.accounts.Officers()[:2], collided) {
		account.Name = account.ID // Namesakes sign in by their handles.
		pc.want(account, first, nothing)
	}
}
