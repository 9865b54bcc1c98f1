package relay

import (
	"context"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns a province's routes.
func (p *Province) Routes() []route.Route {
	return route.Group(route.TagReports, route.Province,
		route.New(route.Get("/province/from-centre", schema.Read, "from-centre",
			"The centre's directives, report requests and rules, and what the province has done with each.").
			With(route.Policy{Impersonal: true}), p.list),
		route.New(route.Post("/province/from-centre", schema.Write, "pass-on",
			"Pass one of them on to communes, or decline it. A rule needs the right to manage."), p.decide),
		route.Raw(route.Get("/province/from-centre/template", schema.Read, "centre-template",
			"The empty form of the centre's report request.").
			With(route.Policy{Impersonal: true}), p.template),
	)
}

// Routes returns the centre's routes.
func (c *Centre) Routes() []route.Route {
	return route.Group(route.TagReports, route.Centre,
		route.New(route.Get("/centre/deliveries", schema.Figures, "centre-deliveries",
			"How far a directive, report request or rule has come in each province."), c.list),
	)
}

type messageList struct {
	Messages jsontype.List[Message] `json:"messages"`
}

func (p *Province) list(context.Context, route.Caller, *struct{}) (messageList, error) {
	all, err := p.List()
	return messageList{all}, err
}

func (p *Province) decide(ctx context.Context, caller route.Caller, in *struct{ Body Decision }) (messageList, error) {
	kind, _, _ := strings.Cut(in.Body.ID, "/")
	manages := slices.Contains(p.Pack().Rights(caller.Officer.Roles), schema.Manage)
	if (kind == kindRule || kind == kindCalendar) && !manages {
		return messageList{}, route.ErrNoRight
	}
	// A closed tab must not leave half of the communes without it.
	if err := p.Decide(context.WithoutCancel(ctx), caller.Officer.Name, in.Body); err != nil {
		return messageList{}, err
	}
	return p.list(ctx, caller, nil)
}

type templateInput struct {
	ID string `query:"id" maxLength:"100" required:"true" doc:"The message's id."`
}

type templateOutput struct {
	ContentType string `header:"Content-Type" hidden:"true"`
	Disposition string `header:"Content-Disposition" hidden:"true"`
	Body        []byte `contentType:"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"`
}

func (p *Province) template(ctx context.Context, _ route.Caller, in *templateInput) (*templateOutput, error) {
	up := p.Uplink()
	r, err := p.find(up, in.ID)
	if err != nil {
		return nil, err
	}
	if r.kind() != kindReport {
		return nil, errUnknown
	}
	content, err := r.template(ctx, up)
	return &templateOutput{
		ContentType: "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
		Disposition: `attachment; filename="bieu-mau.xlsx"`, Body: content,
	}, err
}

type deliveriesInput struct {
	ID string `query:"id" maxLength:"100" required:"true" doc:"A directive's id, a rule's record, or report/ID."`
}

type deliveryList struct {
	Provinces jsontype.List[Delivery] `json:"provinces"`
}

func (c *Centre) list(_ context.Context, _ route.Caller, in *deliveriesInput) (deliveryList, error) {
	all, err := c.Deliveries(in.ID)
	return deliveryList{all}, err
}
