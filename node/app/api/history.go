package api

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
)

type historyInput struct {
	C      string `path:"c" maxLength:"48" doc:"The register's id."`
	ID     string `path:"id" maxLength:"64" doc:"The record's id."`
	Cursor string `query:"cursor" maxLength:"16384" doc:"The value of next in the previous page."`
	Limit  int    `query:"limit" minimum:"1" maximum:"100" default:"20" doc:"The most items on a page."`
}

type historyAnswer struct {
	Saves   list[saved] `json:"saves" doc:"The newest first."`
	Total   int         `json:"total" doc:"How many are held here."`
	Next    *string     `json:"next" doc:"Send this as cursor to get the next page. It is null on the last page."`
	Older   bool        `json:"older" doc:"Older saves may have been dropped here, which every device had acknowledged; the province has them."`
	Damaged int         `json:"damaged" doc:"Saves that belong to this page and can't be read here."`
}

// saved is the part of one save that concerns a record, as its history shows it. Tick is the save's delivery status.
type saved struct {
	ID          string      `json:"id" doc:"The save's id."`
	Officer     string      `json:"officer" doc:"The name of the officer or the program that saved it."`
	Device      string      `json:"device" doc:"The id of the machine on which it was saved."`
	DeviceName  string      `json:"device_name" doc:"The name of the machine on which it was saved."`
	AtMS        int64       `json:"at_ms" doc:"As its device's clock claimed."`
	EffectiveMS int64       `json:"effective_ms" doc:"The claim or, if that lies in the future, when the province committed it; 0: not believed."`
	Witnessed   bool        `json:"witnessed" doc:"The province has committed it."`
	Suspect     bool        `json:"suspect" doc:"Its clock was wrong."`
	Uncertain   bool        `json:"uncertain,omitempty" doc:"Its clock was wrong or in doubt, or at_ms is to come."`
	CorrectedMS int64       `json:"corrected_ms,omitempty" doc:"The time that a leader has given in place of at_ms."`
	Redates     bool        `json:"redates,omitempty" doc:"It corrects dates that a wrong clock gave."`
	Repeated    bool        `json:"repeated,omitempty" doc:"Another machine had taken the same step, which counts once."`
	Overruled   bool        `json:"overruled,omitempty" doc:"A person has chosen a step that excludes it."`
	Tick        string      `json:"tick" enum:"here,office,province,covered" doc:"How far it has got: this machine, another of the office, the province, or a checkpoint that the province signed."`
	Wrote       list[wrote] `json:"wrote" doc:"What it wrote, field by field."`
	Step        *takenStep  `json:"step,omitempty" doc:"The step that this save took, or took back."`

	Corrects []string      `json:"corrects,omitempty" doc:"The fields in which it corrects a date or a payment."`
	Booking  *savedBooking `json:"booking,omitempty" doc:"The refund that it books or cancels."`
	Reason   string        `json:"reason,omitempty" doc:"The reason for the correction or the refund, if it has one."`
}

// wrote is what a save did to one field of a record, with the values that it replaced, for the record's history.
type wrote struct {
	workspace.Said
	Hidden   string     `json:"hidden,omitempty" enum:"device,officer,grant,rejected,built_on" doc:"Why it isn't shown: whose key was revoked, or the province's ruling."`
	Stands   bool       `json:"stands" doc:"It stands in its field now."`
	Conflict bool       `json:"conflict" doc:"It stands, and something that differs stands beside it."`
	Replaced list[past] `json:"replaced" doc:"What stood there before, as far as its officer had seen it."`
	Lost     int        `json:"lost" doc:"How many replaced values are no longer held here."`
}

type past struct {
	workspace.Said
	Officer    string `json:"officer" doc:"The name of the officer or the program that saved it."`
	DeviceName string `json:"device_name" doc:"The name of the machine on which it was saved."`
	AtMS       int64  `json:"at_ms" doc:"When it was saved, in Unix milliseconds by that machine's clock."`
}

func (s *server) history(ctx context.Context, _ route.Caller, in *historyInput) (historyAnswer, error) {
	c, id, err := s.ws.Address(in.C, in.ID)
	if err != nil {
		return historyAnswer{}, err
	}
	h, err := s.Records.History(ctx, c.ID, id, in.Cursor, in.Limit)
	if err != nil {
		return historyAnswer{}, err
	}
	out := historyAnswer{Total: h.Total, Next: jsontype.OrNull(h.Next), Older: h.Older, Damaged: h.Damaged}
	for _, v := range h.Saves {
		out.Saves = append(out.Saves, s.savedOf(c, v))
	}
	if s.SaveTimes == nil {
		return out, nil
	}
	times, err := s.SaveTimes(ctx, id, h.Saves)
	for i, t := range times {
		out.Saves[i].CorrectedMS, out.Saves[i].Uncertain, out.Saves[i].Redates = t.CorrectedMS, t.Uncertain, t.Redates
	}
	return out, err
}

func (s *server) savedOf(c *schema.Collection, v engine.Saved) saved {
	d := v.At.Log.Device
	out := saved{
		ID: fmt.Sprintf("%v/%d", v.At.Log, v.At.Seq), Officer: v.Officer, Device: d.String(), DeviceName: s.Node.DeviceName(d), AtMS: v.AtMS,
		EffectiveMS: v.EffectiveMS, Witnessed: v.Witnessed, Suspect: v.Suspect, Uncertain: v.Uncertain,
		Tick: v.Tick.String(), Repeated: v.Repeated, Overruled: v.Overruled,
	}
	if step, ok := undo.OfSave(c, v); ok {
		out.Step = new(s.takenStepOf(c, step))
		if step.Settles {
			out.Step.Label = labelOf(saving.ChoiceLabel(c, v))
		}
	}
	addCorrection(c, v, &out)
	for _, w := range v.Wrote {
		endings, _ := c.ReopeningFields()
		if f, ok := c.Field(w.Field); ok && (slices.Contains(untoldKeepers, f.KeptBy) || f.Name == endings) {
			continue // the step says it
		}
		if c.ID == households.Copies && w.Field == households.FieldPaidRows {
			continue // Its marks mean nothing to a reader.
		}
		answer := wrote{Said: workspace.SaidOf(c, w.Said), Hidden: whys[w.Why], Stands: w.Stands, Conflict: w.Conflict, Lost: w.Lost}
		if answer.What == "submitted" && answer.Value == submit.State("") {
			continue
		}
		if answer.What == "printed" || answer.What == "submitted" {
			w.Replaced, answer.Lost = nil, 0 // it stands beside those before
		}
		for _, p := range w.Replaced {
			answer.Replaced = append(answer.Replaced, past{workspace.SaidOf(c, p.Said), p.Officer, s.Node.DeviceName(p.Device), p.AtMS})
		}
		out.Wrote = append(out.Wrote, answer)
	}
	return out
}

var whys = map[crdt.Why]string{
	crdt.CutDevice: "device", crdt.CutOfficer: "officer", crdt.CutGrant: "grant", crdt.RejectedBy: "rejected", crdt.BuiltOnOne: "built_on",
}

// untoldKeepers selects the program-kept fields that a record's history omits, since the save's step or the
// record's page explains them.
var untoldKeepers = []string{
	schema.KeeperSteps, schema.KeeperRequests, schema.KeeperSignature, schema.KeeperDispatch,
	schema.KeeperCorrections, schema.KeeperRefunds,
}
