package mergers

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnAdministratorSettlesDecisionsThatContradictEachOther(t *testing.T) {
	for name, c := range map[string]struct {
		into, name string
		merged     []string
		findings   int
	}{
		"the same decision":   {"Tây", "Mới", []string{"Đông"}, 0},
		"an unrelated one":    {"Nam", "Khác", nil, 0},
		"the opposite merger": {"Đông", "", []string{"Tây"}, 1},
		"another successor":   {"Nam", "", []string{"Đông"}, 1},
		"the same name":       {"Nam", "mới", nil, 1},
	} {
		for choice := range 1 + c.findings {
			w := testkit.NewWorld(t)
			box, laptop := newOffice(t, w, a, "Đông", "Tây", "Nam"), newSite(t, w, w.Laptop(a.Code), nil)
			w.Sync(box.Node, laptop.Node)
			box.decide(today, "Tây", "Mới", "Đông")
			w.Advance(time.Minute)
			laptop.decide(today, c.into, c.name, c.merged...)
			w.Sync(box.Node, laptop.Node)
			open := testkit.Must(findings.All(t.Context(), box.Part().Findings))
			testkit.Equal(t, name, len(open), c.findings)
			for _, f := range testkit.Must(laptop.contradictions(t.Context())) {
				settle := func(role string) error {
					caller := route.Caller{Officer: auth.Officer{Name: "Hoa", Roles: []string{role}}}
					return findings.Settle(t.Context(), caller, open, f.ID(), f.Choices[choice].ID)
				}
				testkit.Refused(t, "a clerk's choice", settle("mot-cua"), node.Forbidden)
				testkit.Check(t, settle("quan-tri"))
			}
			w.Sync(box.Node, laptop.Node)
			testkit.Equal(t, name+", afterwards", len(testkit.Must(laptop.contradictions(t.Context()))), 0)
		}
	}
}
