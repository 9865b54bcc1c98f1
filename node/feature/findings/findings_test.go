package findings_test

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSettleAppliesOnlyAnAllowedChoiceOfTheFindingThatWasRead(t *testing.T) {
	applied := 0
	withFee := func(fee int) findings.Finding {
		return findings.Finding{Kind: "fee", Choices: []findings.Choice{{
			ID: "keep", Values: map[string]any{"Phi": fee},
			Check: func(_ context.Context, caller route.Caller) error {
				if caller.Officer.ID != "pao" {
					return node.Errorf(node.Forbidden, "không", "no")
				}
				return nil
			},
			Apply: func(context.Context, route.Caller) error { applied++; return nil },
		}}}
	}
	settle := func(officer string, feeRead int, choice string) error {
		caller := route.Caller{Officer: auth.Officer{ID: officer}}
		return findings.Settle(t.Context(), caller, []findings.Finding{withFee(8000)}, withFee(feeRead).ID(), choice)
	}
	testkit.Refused(t, "a finding that has changed", settle("pao", 5000, "keep"), node.Conflict)
	testkit.Refused(t, "an unknown choice", settle("pao", 8000, "drop"), node.Invalid)
	testkit.Refused(t, "without the right", settle("hoa", 8000, "keep"), node.Forbidden)
	testkit.Check(t, settle("pao", 8000, "keep"))
	testkit.Equal(t, "choices applied", applied, 1)
}

func TestAllSkipsRulesThatCannotReadAndReportsOtherErrors(t *testing.T) {
	failing := func(code node.Code) findings.Rule {
		return func(context.Context) ([]findings.Finding, error) { return nil, node.Errorf(code, "lỗi", "error") }
	}
	one := func(context.Context) ([]findings.Finding, error) { return make([]findings.Finding, 1), nil }
	rules := []findings.Rule{failing(node.Unavailable), failing(node.Damaged), one}
	found := testkit.Must(findings.All(t.Context(), rules))
	testkit.Equal(t, "findings", len(found), 1)
	_, err := findings.All(t.Context(), []findings.Rule{one, failing(node.Internal)})
	testkit.Refused(t, "a rule that fails", err, node.Internal)
}
