package route

import (
	"context"
	"net/http"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/records/schema"
)

func greet(_ context.Context, _ Caller, in *named) (string, error) { return "Chào " + in.Name, nil }

func TestARouteWithoutAWholePolicyFailsItsCheck(t *testing.T) {
	get, open := Get("/x", schema.Read, "x", ""), Open(http.MethodGet, "/x", "x", "")
	grouped := func(op Operation) Route { return Group(TagRecords, Office, New(op, greet))[0] }
	for name, c := range map[string]struct {
		route Route
		valid bool
	}{
		"a right in a group":         {grouped(get), true},
		"a public route":             {grouped(open), true},
		"outside a group":            {New(get, greet), false},
		"no right":                   {grouped(Operation{Method: http.MethodGet, Path: "/x", ID: "x"}), false},
		"public, with tokens":        {grouped(open.With(Policy{Tokens: true})), false},
		"tokens, without an example": {grouped(get.With(Policy{Tokens: true})), false},
		"tokens, with an example":    {grouped(get.With(Policy{Tokens: true}).WithExample("/x", "")), true},
		"impersonal and logged":      {grouped(get.With(Policy{Impersonal: true, Access: access.Export})), false},
	} {
		if err := c.route.Check(); (err == nil) != c.valid {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAGroupKeepsARoutesOwnKindsOfNode(t *testing.T) {
	op := Get("/x", schema.Read, "x", "")
	routes := Group(TagReports, Servers, New(op, greet), New(op.With(Policy{On: Office}), greet))
	if got := routes[0].On.Names(); !slices.Equal(got, []string{"province", "centre"}) {
		t.Errorf("the first route is served on %v", got)
	}
	if routes[1].On != Office || routes[1].Tag != TagReports {
		t.Errorf("the second route is served on %v, under %s", routes[1].On.Names(), routes[1].Tag)
	}
}

func TestAnAuditRuleSeesTheRequestAndTheAnswer(t *testing.T) {
	r := New(Operation{}, greet, Audit("greeting", func(in *named, out string) string { return in.Name + ": " + out }))
	if got := r.AuditSubject(&named{"Lan"}, "Chào Lan"); r.AuditKind != "greeting" || got != "Lan: Chào Lan" {
		t.Errorf("the event is %s about %q", r.AuditKind, got)
	}
}
