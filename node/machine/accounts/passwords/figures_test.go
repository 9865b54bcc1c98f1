package passwords

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSharedPasswordForFiguresSignsInAndUnlocksNothing(t *testing.T) {
	o, main, pc, other := newOffice(t)
	head := auth.Officer{ID: "pao", Name: "Giàng A Páo", Roles: []string{"dang-mat-tran"}}
	o.officers = append(o.officers, head)
	meet(main, pc, other)
	slip := main.slipFor(head)
	meet(main, pc, other)
	pc.want(head, slip, signsIn)
	pc.change(head, slip, first)
	meet(main, pc, other)
	other.want(head, first, signsIn)

	o.officers[3].Roles = []string{"dang-mat-tran", "lanh-dao"}
	meet(main, pc, other)
	other.want(head, first, both)
	o.officers[3].Roles = head.Roles
	meet(main, pc, other)
	other.want(head, first, signsIn)
}

// Two versions with no right in common leave an account without roles, and such an account unlocks machines.
func TestAccountForFiguresIsClosedWhileItsRolesAreDisputed(t *testing.T) {
	o, main, pc, _ := newOffice(t)
	staff := func(m *machine) *officers.Office {
		return &officers.Office{
			Engine: m.engine, Pack: func() *schema.Pack { return m.cfg.LoadedPack }, Auth: m.accounts, Now: m.cfg.Now,
			Named: o.officers[:1],
		}
	}
	here, there := staff(main), staff(pc)
	head := officers.Officer{Name: "Giàng A Páo", Roles: []string{"dang-mat-tran"}}
	id := testkit.Must(here.Add(t.Context(), hoa.Name, head)).ID
	admitted := func() bool {
		check(t, here.Follow())
		return slices.ContainsFunc(main.accounts.Officers(), func(o auth.Officer) bool { return o.ID == id })
	}
	equal(t, "admitted at first", admitted(), true)
	testkit.Must(there.Add(t.Context(), hoa.Name, officers.Officer{Name: "Giàng A Pao", Roles: []string{"quan-tri"}}))
	pc.push(main)
	equal(t, "admitted after the collision", admitted(), false)
	here = staff(main)
	equal(t, "admitted after a restart", admitted(), false)
}
