package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/records/schema"
)

// policyKey is the extension under which the OpenAPI document states an operation's policy.
const policyKey = "x-policy"

// describedPolicy is the part of a policy for which OpenAPI has no words of its own.
type describedPolicy struct {
	Nodes     []string       `json:"nodes"`
	Rights    []schema.Right `json:"rights,omitempty"`
	Audit     string         `json:"audit,omitempty"`
	AccessLog access.Kind    `json:"access_log,omitempty"`
	Steps     []auth.Step    `json:"sign_in_steps,omitempty"`
	Local     bool           `json:"local,omitempty"`
}

func describePolicy(r route.Route) describedPolicy {
	p := describedPolicy{Nodes: r.On.Names(), Audit: r.AuditKind, AccessLog: r.Access, Steps: r.Steps, Local: r.Local}
	if !r.Public {
		p.Rights = append([]schema.Right{r.Right}, r.Also...)
	}
	if r.Impersonal {
		p.AccessLog = "impersonal"
	}
	return p
}

// audit records a route's success in the audit log, if its declaration asks for that.
func (s *server) audit(ctx context.Context, r route.Route, in, out any) error {
	if r.AuditKind == "" || s.Acts == nil {
		return nil
	}
	about := r.AuditSubject(in, out)
	if about == "" {
		return nil
	}
	event := audit.Act{Kind: r.AuditKind, By: sessionOf(ctx).Officer.Name, About: about}
	_, isFile := out.(*huma.StreamResponse)
	isPrint := !isFile && r.AuditKind == audit.Export && r.Access == access.Export
	if isPrint || r.AuditKind == audit.Backup {
		return auditlog.NoteOrPostpone(ctx, s.Acts, event)
	}
	return s.Acts.Note(ctx, event)
}
