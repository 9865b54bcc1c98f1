package staff

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const baoLam, lyBon = "01290", "01294"

var founder = auth.Officer{ID: "nong-thi-lan", Name: "Nông Thị Lan"}

type accounts struct{ stored []byte }

func (a *accounts) LoadOfficers() ([]byte, error) { return a.stored, nil }
func (a *accounts) StoreOfficers(b []byte) error  { a.stored = b; return nil }

// office is a commune's main machine, whose only officer is its founder.
type office struct {
	*Office
	t    *testing.T
	node *testkit.Node
}

func newOffice(t *testing.T, world *testkit.World, code string) *office {
	n := world.Box(code)
	staff := &officers.Office{
		Engine: n.Engine, Pack: func() *schema.Pack { return testkit.Pack(t) }, Now: world.Now,
		Auth: testkit.Must(auth.New(&accounts{}, world.Now, rand.NewChaCha8([32]byte{}))),
	}
	o := &office{t: t, node: n, Office: &Office{
		Env:      part.Env{Unfiltered: n.Engine, Audit: (&audit.Log{Engine: n.Engine}).Note},
		Communes: func() *communes.Index { return communes.AtOffice(code, schema.Successors{}) },
		Officers: func() *officers.Office { return staff },
	}}
	testkit.Must(o.Officers().Add(t.Context(), "", officers.Officer{Name: founder.Name, Roles: []string{"quan-tri"}}))
	return o
}

func (o *office) preview(file string) []StaffRow {
	return testkit.Must(o.Preview(o.t.Context(), []byte(file))).Rows
}

func (o *office) accept(rows []StaffRow) []string {
	return testkit.Must(o.Accept(o.t.Context(), founder, rows))
}

// describe returns a line for each row: its name, its post, its state, and what is proposed or wrong.
func describe(rows []StaffRow) string {
	var lines []string
	for _, row := range rows {
		line := fmt.Sprintf("%s|%s|%s", row.Name, row.Post, row.State)
		if row.Add {
			line += fmt.Sprint(" ", row.Roles)
		}
		if row.Namesake {
			line += " namesake"
		}
		if row.Fault != nil {
			line += ": " + row.Fault.EN
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}
