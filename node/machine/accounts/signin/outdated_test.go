package signin

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRoleForFiguresWaitsUntilEveryMachineKnowsIt(t *testing.T) {
	head, leader, old := []string{"dang-mat-tran"}, []string{"dang-mat-tran", "lanh-dao"}, []string{"Máy một cửa"}
	for _, c := range []struct {
		before, after, outdated []string
		refused                 bool
	}{
		{nil, head, old, true}, {leader, head, old, true},
		{nil, head, nil, false}, {nil, leader, old, false}, {head, head, old, false},
	} {
		cfg := Config{
			Env:      part.Env{Pack: func() *schema.Pack { return testkit.Pack(t) }},
			Outdated: func() []string { return c.outdated },
		}
		change := officers.Change{Before: officers.Officer{Roles: c.before}, After: officers.Officer{Roles: c.after}}
		if err := refuseAmongOutdated(cfg, change); (err != nil) != c.refused {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
