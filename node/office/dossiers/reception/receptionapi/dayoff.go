package receptionapi

import (
	"context"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) dayOffRoutes() []route.Route {
	return route.Group(route.TagReception, route.Everywhere,
		route.New(route.Get("/office/days/{id}/promised", schema.Read, "promised",
			"Open dossiers whose due date a day off of the office's own moves."), h.promised),
		route.New(route.Post("/office/days/{id}/promised", schema.Write, "redate",
			"Move the due dates of these dossiers, each with its reason; the answer is what is left."), h.redate),
	)
}

type dayOffInput struct {
	ID string `path:"id" maxLength:"64" doc:"Of the day's record in the register office_days, or of the province's rule."`
}

// Promise is a dossier whose due date a day off moves.
type Promise struct {
	Collection string `json:"collection"`
	ID         string `json:"id"`
	Who        string `json:"who"`
	Code       string `json:"code"`
	About      string `json:"about"`
	Phone      string `json:"phone"`
	WasMS      int64  `json:"was_ms" doc:"When it is promised for."`
	DueMS      int64  `json:"due_ms" doc:"When it is due by the calendar with the day off."`
}

func (h Handlers) dayOff(ctx context.Context, id string) ([]reception.Redated, error) {
	record, err := route.RecordID(id)
	if err != nil {
		return nil, err
	}
	words, err := rules.Words(h.Records, h.Pack(), "office_days")
	if err != nil {
		return nil, err
	}
	for _, w := range words {
		if w.Province && w.Record == record {
			return h.Desk().DayOff(ctx, w.Values)
		}
	}
	v, err := h.Records.Get(ctx, "office_days", record)
	if err != nil {
		return nil, err
	}
	return h.Desk().DayOff(ctx, v.Values)
}

func (h Handlers) promised(ctx context.Context, _ route.Caller, in *dayOffInput) (jsontype.List[Promise], error) {
	all, err := h.dayOff(ctx, in.ID)
	out := jsontype.List[Promise]{}
	for _, r := range all {
		c, _ := h.Pack().Collection(r.View.Collection)
		t := h.TaskWords(c, r.View)
		out = append(out, Promise{c.ID, t.ID, t.Who, t.Code, t.About, t.Phone, r.Was, r.Due})
	}
	return out, err
}

func (h Handlers) redate(ctx context.Context, caller route.Caller, in *dayOffInput) (jsontype.List[Promise], error) {
	all, err := h.dayOff(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	for _, r := range all { // one by one, so a record that fails is listed again next time
		if err := moveDueDate(ctx, h.Desk(), caller, r); err != nil {
			return nil, err
		}
	}
	return h.promised(ctx, caller, in)
}

// moveDueDate saves the date to which a day off moves a dossier. If that is its first deadline, it takes a step.
func moveDueDate(ctx context.Context, desk *reception.Desk, caller route.Caller, r reception.Redated) error {
	v, err := caller.Records.Get(ctx, r.View.Collection, r.View.ID)
	if err != nil {
		return err
	}
	office := workflow.Office{Desk: desk, Me: caller.Officer, Reason: "Cơ quan nghỉ"}
	change := engine.Change{Collection: v.Collection, Record: &v.ID, Seen: r.View.Version, Values: r.Values}
	if err := office.LogEdit(ctx, v, change.Values); err != nil {
		return err
	}
	_, err = caller.Records.Save(ctx, engine.Save{
		Officer: caller.Officer.Name, Class: crdt.ClassRecords, Changes: []engine.Change{change},
	})
	return err
}
