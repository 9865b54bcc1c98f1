package api

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/access"
	"github.com/vungxa/vungxa/node/internal/citizens/lookup/slipcode"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/slips"
)

// registerSlips registers the routes that print slips for citizens.
func (s *server) registerSlips() {
	add := s.group(route.TagReception, route.Everywhere)
	add(route.New(route.Post("/collections/{c}/records/{id}/slips/{form}", schema.Write, "print",
		"A slip to print: as it was printed the last time, or the first one from the record as it stands.").
		With(route.Policy{Access: access.Download}), s.print))
}

// PrintedSlip is a slip that was printed for a record.
type PrintedSlip struct {
	Form  string `json:"form" enum:"receipt,missing,refusal,apology,stop-request,stopped" doc:"Which slip it was."`
	Title label  `json:"title" doc:"The slip's title."`
	AtMS  int64  `json:"at_ms" doc:"When it was printed, in Unix milliseconds."`
	By    string `json:"by" doc:"The name of the officer who printed it."`
}

func slipOf(p slips.Slip) PrintedSlip {
	title, _ := slips.TitleOf(p.Form) // a newer program's form has no title
	return PrintedSlip{p.Form, labelOf(title), p.Printed.UnixMilli(), p.Values["officer"]}
}

func printedOf(c *schema.Collection, v *engine.View) *list[PrintedSlip] {
	out := &list[PrintedSlip]{}
	for _, p := range reception.Printed(c, v) {
		*out = append(*out, slipOf(p))
	}
	return out
}

// slipTitle returns the Vietnamese title of the last slip in kept, the value of a record's field of slips, or nil.
func slipTitle(kept any) any {
	lines, _ := kept.([]string)
	if len(lines) == 0 {
		return nil
	}
	p, err := slips.Read(lines[len(lines)-1])
	if err != nil {
		return nil
	}
	return slipOf(p).Title.VI
}

type printInput struct {
	C         string `path:"c" maxLength:"48"`
	ID        string `path:"id" maxLength:"64"`
	Form      string `path:"form" maxLength:"48"`
	Anew      bool   `query:"anew" doc:"Make one from the record as it stands, though the form was printed before."`
	PrintedMS int64  `query:"printed_ms" doc:"Which of those that were printed of the form, by its at_ms; absent: the last."`
}

type slipAnswer struct {
	PrintedSlip
	HTML     string `json:"html" doc:"A whole document of A5, or of what the office's form says. It asks nobody for anything."`
	Outdated bool   `json:"outdated" doc:"It was printed before, and the record says something else by now: set the field anew to print that."`
}

func (s *server) print(ctx context.Context, caller route.Caller, in *printInput) (slipAnswer, error) {
	c, v, err := s.view(ctx, in.C, in.ID)
	if err != nil {
		return slipAnswer{}, err
	}
	officer := caller.Officer.Name
	slip, saved, err := s.desk().Print(v, reception.Order{Form: in.Form, Officer: officer, Anew: in.Anew, Of: moment(in.PrintedMS)})
	if err != nil {
		return slipAnswer{}, err
	}
	html, err := slips.Render(slip)
	if err != nil {
		return slipAnswer{}, err
	}
	out := slipAnswer{PrintedSlip: slipOf(slip), HTML: string(html)}
	changes, err := s.registerCode(ctx, v, slip)
	if err != nil {
		return slipAnswer{}, err
	}
	save := engine.Save{Officer: officer, Class: crdt.ClassRecords, Changes: changes}
	if len(changes) > 0 {
		save.Keeper = slipcode.Keeper
	}
	if saved == nil {
		out.Outdated, err = s.desk().Outdated(v, slip)
	} else {
		save.Changes = append(changes, engine.Change{Collection: c.ID, Record: &v.ID, Seen: v.Version, Values: saved})
	}
	if err == nil && len(save.Changes) > 0 {
		_, err = s.Engine.Save(ctx, save)
	}
	return out, err
}
