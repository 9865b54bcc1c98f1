package staff

import (
	"context"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/schema"
)

// StaffSource is where a list comes from.
type StaffSource struct {
	Content []byte `json:"content,omitempty" doc:"A workbook or CSV. Absent: the province's proposals."`

	Sheets listrows.Choices `json:"sheets,omitzero" maxItems:"1000" nullable:"false" required:"false"`
}

// StaffAdded is the result of accepting a list.
type StaffAdded struct {
	Added jsontype.List[string] `json:"added" doc:"The handles of the new officers."`
}

// Routes returns an office's routes.
func (o *Office) Routes() []route.Route {
	preview := route.Post("/office/staff-list/preview", schema.Manage, "preview-staff-list",
		"Compare a list of officers with those that the office has. Nothing is stored.")
	accept := route.Post("/office/staff-list/accept", schema.Manage, "accept-staff-list",
		"Add the ticked people of a previewed list. Repeating it adds nobody twice.")
	preview.MaxFileBytes, accept.Slow = communes.MaxListBytes, true
	return route.Group(route.TagOfficers, route.Office,
		route.New(preview, o.servePreview), route.New(accept, o.serveAccept),
	)
}

func (o *Office) servePreview(ctx context.Context, _ route.Caller, in *struct{ Body StaffSource }) (StaffList, error) {
	if in.Body.Content == nil {
		return o.Proposals()
	}
	return o.Preview(ctx, in.Body.Content, in.Body.Sheets...)
}

func (o *Office) serveAccept(ctx context.Context, by route.Caller, in *struct{ Body StaffList }) (StaffAdded, error) {
	added, err := o.Accept(ctx, by.Officer, in.Body.Rows)
	return StaffAdded{added}, err
}

// Routes returns a province's routes.
func (p *Province) Routes() []route.Route {
	op := route.Post("/province/staff-lists", schema.Manage, "propose-staff",
		"Propose to each commune the officers that a list gives for it. This creates no account.")
	op.MaxFileBytes, op.Slow = communes.MaxListBytes, true
	return route.Group(route.TagOfficers, route.Province,
		route.New(op, p.serve),
	)
}

func (p *Province) serve(
	ctx context.Context, by route.Caller, in *struct{ Body communes.CommuneList },
) (communes.Distribution, error) {
	return p.Distribute(ctx, by.Officer.Name, in.Body)
}
