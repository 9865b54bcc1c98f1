package api

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// policyKey is the extension under which the OpenAPI document states an operation's policy.
const policyKey = "x-policy"

// describedPolicy is the part of a policy for which OpenAPI has no words of its own.
type describedPolicy struct {
	Rights    []schema.Right `json:"rights,omitempty"`
	Audit     string         `json:"audit,omitempty"`
	AccessLog access.Kind    `json:"access_log,omitempty"`
	Steps     []auth.Step    `json:"sign_in_steps,omitempty"`
	Local     bool           `json:"local,omitempty"`
}

func describePolicy(o route.Operation) describedPolicy {
	p := describedPolicy{Audit: deeds[o.ID].kind, AccessLog: operationKinds[o.ID], Local: o.Local}
	if !o.Public {
		p.Rights = append([]schema.Right{cmp.Or(o.Right, "anyone")}, separateRights[o.ID]...)
	}
	if slices.Contains(impersonalOperations, o.ID) {
		p.AccessLog = "impersonal"
	}
	for _, step := range []auth.Step{auth.StepSecondFactor, auth.StepPassword, auth.StepEnrol} {
		if o.ID == "session" || o.ID == "sign-out" || slices.Contains(operationsOfStep[step], o.ID) {
			p.Steps = append(p.Steps, step)
		}
	}
	return p
}
