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
	add := s.group(route.TagOfficers, route.Everywhere)
	add(route.New(route.Get("/office/acts", schema.Manage, "acts",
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
