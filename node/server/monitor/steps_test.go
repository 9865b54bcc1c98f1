package monitor

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
)

// observed is what a province knows of one commune.
type observed struct {
	machines []Machine // nil if it hasn't joined
	madeMS   []int64   // of its officers a, b and so on
	signIns  string    // "" if it has sent no digest
}

func (o observed) Facts() (Facts, error) {
	c := Commune{Code: testkit.Commune, Machines: o.machines, JoinedMS: int64(len(o.machines))}
	return Facts{Communes: []Commune{c}}, nil
}

func (o observed) EachPlaced(_ string, f func(engine.Placed) error) (err error) {
	for i := 0; i < len(o.madeMS) && err == nil; i++ {
		values := map[string]any{"TenDangNhap": string(rune('a' + i))}
		err = f(engine.Placed{Scope: testkit.CommuneScope, MadeMS: o.madeMS[i], Values: values})
	}
	return err
}

func (o observed) steps(pack *schema.Pack) *Steps {
	return &Steps{
		Monitor: o, Unfiltered: o, Pack: func() *schema.Pack { return pack },
		EachSignIn: func(_ context.Context, _ crdt.Scope, visit func(string) bool) (bool, error) {
			_ = slices.IndexFunc(strings.Fields(o.signIns), func(officer string) bool { return !visit(officer) })
			return o.signIns != "", nil
		},
	}
}

func TestNextStepIsTheFirstThatIsKnownToBeMissing(t *testing.T) {
	machine := func(name string, keys fleet.Keys, backupDay uint64) (m Machine) {
		m.Name, m.Last = name, fleet.Heard{Number: 1, Beat: fleet.Beat{Keys: keys, BackupDay: backupDay}}
		m.Last.Readiness = fleet.Ready
		return m
	}
	ready, bare := machine("ready", fleet.KeysProtectedPassword, 1), machine("bare", fleet.KeysProtectedPassword, 0)
	open, silent := machine("open", fleet.KeysPassword, 0), Machine{Name: "silent"}
	revoked := open
	revoked.CutMS = 1
	unready, older := ready, ready
	unready.Name, unready.Last.Readiness, older.Name, older.Last.Readiness = "unready", fleet.Unready, "older", 0
	spare := unready
	spare.NotInUse = true
	type machines = []Machine
	two := []int64{1, 2}
	for name, c := range map[string]struct {
		observed
		want string
	}{
		"not joined":                   {observed{}, "join []"},
		"never heard":                  {observed{machines{silent}, two, "b"}, "unknown [silent]"},
		"one machine is unprotected":   {observed{machines{ready, open, silent}, two, "b"}, "protect [open]"},
		"no backup":                    {observed{machines{bare}, two, "b"}, "backup []"},
		"the unheard may have backups": {observed{machines{bare, silent}, two, "b"}, "unknown [silent]"},
		"the unheard may be open":      {observed{machines{ready, silent}, two, "b"}, "unknown [silent]"},
		"it has only its founder":      {observed{machines{ready}, []int64{1}, ""}, "sign_in []"},
		"only the founder signed in":   {observed{machines{ready}, two, "a a stranger"}, "sign_in []"},
		"no digest has come":           {observed{machines{ready}, two, ""}, "unknown []"},
		"no officer's record has come": {observed{machines{ready}, nil, "b"}, "unknown []"},
		"one of two founders":          {observed{machines{ready}, []int64{1, 1}, "b b"}, "sign_in []"},
		"a checklist is open":          {observed{machines{ready, older, unready}, two, ""}, "checklist [unready]"},
		"only a spare's is open":       {observed{machines{ready, spare}, two, "a b"}, "done"},
		"a machine runs 1.0.0":         {observed{machines{ready, older}, two, "a b"}, "unknown [older]"},
		"both founders":                {observed{machines{ready}, []int64{1, 1}, "b a"}, "done"},
		"a colleague signed in":        {observed{machines{ready, bare, revoked}, two, "a b a"}, "done"},
	} {
		all, got := testkit.Must(c.steps(&schema.Pack{}).List(t.Context())), "done"
		if all.Done == 0 {
			got = fmt.Sprint(all.Communes[0].Step, " ", all.Communes[0].Machines)
		}
		testkit.Equal(t, name, got, c.want)
	}
}

func TestNextStepsLeaveOutACommuneThatWasMergedAway(t *testing.T) {
	merger, pack := succession.Change{Merged: []string{testkit.Commune}, Into: "01294"}, &schema.Pack{}
	pack.Successors.Communes = succession.On("2026-01-01", []succession.Change{merger}, strings.ToUpper)
	testkit.Equal(t, "steps", testkit.Must(observed{}.steps(pack).List(t.Context())), NextSteps{})
}

// pilot is a province that has invited one of its two communes.
type pilot struct{}

func (pilot) Facts() (Facts, error) {
	return Facts{Communes: []Commune{{Code: "01294", Uninvited: true}, {Code: testkit.Commune}}}, nil
}

func TestNextStepsCountOnlyInvitedCommunes(t *testing.T) {
	steps := observed{}.steps(&schema.Pack{})
	steps.Monitor = pilot{}
	want := NextSteps{Communes: []NextStep{{Code: testkit.Commune, Step: "join"}}}
	testkit.Equal(t, "steps", testkit.Must(steps.List(t.Context())), want)
}

func TestAPracticeProvinceAsksNoOfficeForProtection(t *testing.T) {
	var open Machine
	open.Last = fleet.Heard{Number: 1, Beat: fleet.Beat{Keys: fleet.KeysNone}}
	steps := observed{machines: []Machine{open}}.steps(testkit.Pack(t))
	steps.Practice = true
	if got := testkit.Must(steps.List(t.Context())).Communes; len(got) != 1 || got[0].Step != "backup" {
		t.Errorf("the next steps are %+v, want a backup", got)
	}
}
