package api

import (
	"context"
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/machine/audittext"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/schema"
)

// maxActs is the maximum number of audit events in one response.
const maxActs = 1000

type actsAnswer struct {
	Acts  list[act] `json:"acts" doc:"The newest first."`
	Total int       `json:"total"`
}

type act struct {
	AtMS  int64  `json:"at_ms" doc:"As the machine's clock said."`
	By    string `json:"by" doc:"A name, or the user at the console; empty: the program noticed it."`
	Kind  label  `json:"kind"`
	About string `json:"about"`
	Why   string `json:"why"`
	Where string `json:"where" doc:"The machine at which it was done, and its office."`

	Sentence label `json:"sentence" doc:"Who did what, in words."`
	Reason   label `json:"reason" doc:"Why, in words; empty if no reason was given."`
}

func (s *server) registerActs() {
	s.add(route.New(route.Get("/office/acts", schema.Manage, "acts",
		"What administrators have done. Nobody changes that or takes it away."), s.acts))
}

func (s *server) acts(context.Context, route.Caller, *struct{}) (actsAnswer, error) {
	all, err := s.Acts.List()
	out := actsAnswer{Total: len(all)}
	kinds := s.Pack().CodeLists[acts.Kinds]
	for _, a := range all[:min(len(all), maxActs)] {
		shown := act{AtMS: a.AtMS, By: a.By, Kind: label{VI: a.Kind, EN: a.Kind}, About: a.About, Why: a.Why, Where: a.Where}
		shown.Sentence, shown.Reason = labelOf(audittext.Sentence(s.Pack(), a)), labelOf(audittext.Reason(a))
		if item, known := kinds.Item(a.Kind); known {
			shown.Kind = labelOf(item.Label)
		}
		out.Acts = append(out.Acts, shown)
	}
	return out, err
}

// deed describes the audit event that an operation produces.
type deed struct {
	kind string
	// about returns the event's subject, or "" if nothing was done and so nothing is logged.
	about func(in, out any) string
}

func deedOf[I, O any](kind string, about func(*I, O) string) deed {
	return deed{kind, func(in, out any) string { return about(in.(*I), out.(O)) }}
}

// deeds are the audit events that no other code records, by operation ID.
var deeds = map[string]deed{
	"add-officer": deedOf(acts.Officer, func(_ *addOfficerInput, out addedOfficer) string {
		return rolesOf(&out.Officer)
	}),
	"change-officer": deedOf(acts.Officer, func(_ *changeOfficerInput, out officeOfficer) string {
		return rolesOf(&out)
	}),
	"officer-code": deedOf(acts.OfficerCode, func(in *codeInput, out CodeAnswer) string {
		return strings.Trim(in.ID+", "+out.DeviceName, ", ")
	}),
	"join-province":   deedOf(acts.Join, func(_ *joinInput, out JoiningState) string { return out.Province }),
	"enter-province":  deedOf(acts.Join, func(_ *enterProvinceInput, out JoiningState) string { return out.Province }),
	"join-by-stick":   deedOf(acts.Join, func(_ *joinStickInput, out JoiningState) string { return out.Province }),
	"set-alarms":      deedOf(acts.Export, func(*alarmsInput, *struct{}) string { return "e-mail, webhook" }),
	"set-submissions": deedOf(acts.Export, func(in *setSubmissionsInput, _ *struct{}) string { return "liên thông: " + in.Body.Where() }),
	"open-metrics":    deedOf(acts.Export, func(*struct{}, *metricsTokenOutput) string { return "/metrics" }),
	"update-now":      deedOf(acts.Update, func(_ *struct{}, out officeUpdate) string { return out.Offered }),
	"back-up":         deedOf(acts.Backup, func(in *backupInput, _ BackupMade) string { return in.Body.To }),
	"invite":          deedOf(acts.Invite, func(_ *inviteInput, out Invited) string { return communes(out.Communes) }),
	"certify": deedOf(acts.Certify, func(_ *struct{ Body CertifyOrder }, out Certifying) string {
		if out.Certified == 0 {
			return ""
		}
		return fmt.Sprint(out.Certified)
	}),
}

// note records an operation in the audit log, if deeds lists it. in and out are the operation's request and response.
func (s *server) note(ctx context.Context, operation string, in, out any) error {
	d, noted := deeds[operation]
	if !noted || s.Acts == nil {
		return nil
	}
	about := d.about(in, out)
	if about == "" {
		return nil
	}
	return s.Acts.Note(ctx, acts.Act{Kind: d.kind, By: sessionOf(ctx).Officer.Name, About: about})
}

func rolesOf(o *officeOfficer) string {
	text := o.Name + ": " + strings.Join(o.Roles, ", ") + limitsText(o.OfficerLimits)
	if o.Left != nil {
		text += ", " + *o.Left
	}
	return text
}

// communes returns the names of a few communes, or only their number if there are many.
func communes(codes []string) string {
	const few = 5
	if len(codes) > few {
		if c, _ := places.Member(codes[0]); c.Province == places.Country {
			return fmt.Sprintf("%d tỉnh", len(codes))
		}
		return fmt.Sprintf("%d xã", len(codes))
	}
	var names []string
	for _, code := range codes {
		if c, known := places.Member(code); known {
			names = append(names, c.Name)
		}
	}
	return strings.Join(names, ", ")
}
