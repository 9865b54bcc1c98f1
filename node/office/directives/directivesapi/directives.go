// Package directivesapi serves the routes by which a leader issues directives and follows their figures.
// Package directives has the rules.
package directivesapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Handlers has what the routes of directives need.
type Handlers struct {
	*workspace.Workspace
	Auth *auth.Auth
	// Overview returns the service that computes figures.
	Overview func() (*overview.Desk, error)
}

// Routes returns the routes of directives.
func (h Handlers) Routes() []route.Route {
	routes := route.Group(route.TagReports, route.Everywhere,
		route.New(route.Get("/directives", schema.Read, "directives",
			"The newest directives, each with its figures before and after."), withBook(h, h.listDirectives)),
		route.New(route.Get("/directives/{id}", schema.Read, "directive",
			"One directive."), withBook(h, getDirective)),
		route.New(route.Post("/directives/preview", schema.Write, "preview-directive",
			"A draft's baselines, and the units that it may go to."), withBook(h, h.previewDirective)),
		route.New(route.Post("/directives", schema.Write, "issue-directive",
			"Issue a directive. At a commune, only leaders may.").
			With(route.Policy{Idempotency: route.CachedKey}), withBook(h, h.issueDirective)),
		route.New(route.Patch("/directives/{id}", schema.Write, "step-directive",
			"Acknowledge or withdraw a directive, or send its communes the comparison with the others."),
			withBook(h, h.stepDirective)),
		route.New(route.Post("/directives/{id}/remind", schema.Write, "remind-directive",
			"Remind communes of a province's directive.").
			With(route.Policy{On: route.Province}), withBook(h, remindDirective)),
	)
	awaited := route.Group(route.TagReports, route.Office,
		route.New(route.Get("/awaited-directives", schema.Write, "awaited-directives",
			"The province's directives that the office has to answer."), withBook(h, listAwaited)),
	)
	return slices.Concat(routes, awaited, h.observerRoutes())
}

func listAwaited(ctx context.Context, book *directives.Book, _ *struct{}) (directives.AwaitedDirectives, error) {
	return book.Awaited(ctx)
}

func withBook[I, O any](
	h Handlers, do func(context.Context, *directives.Book, *I) (O, error),
) func(context.Context, route.Caller, *I) (O, error) {
	return func(ctx context.Context, caller route.Caller, in *I) (none O, err error) {
		desk, err := h.Overview()
		if err != nil {
			return none, err
		}
		book := &directives.Book{Desk: desk, Records: h.Records, Officer: caller.Officer.Name}
		if h.Communes != nil {
			book.SaveIn, book.Unconfirmed = h.Communes.SaveIn, downlink.Unconfirmed(h.Communes)
		}
		return do(ctx, book, in)
	}
}

// directs reports whether the officer may issue directives.
func (h Handlers) directs(ctx context.Context) bool {
	leads := h.Pack().Oversees(h.Viewer(ctx).Roles)
	return slices.Contains(h.Rights(ctx), schema.Write) && (h.Communes != nil || leads && h.MayStep(ctx))
}

type directivesInput struct {
	Limit int `query:"limit" minimum:"0" maximum:"1000" required:"true"`
}

type directiveList struct {
	Directives jsontype.List[directives.Directive] `json:"directives"`
	MayIssue   bool                                `json:"may_issue"`
}

func (h Handlers) listDirectives(ctx context.Context, book *directives.Book, in *directivesInput) (directiveList, error) {
	all, err := book.List(ctx, in.Limit)
	return directiveList{all, h.directs(ctx)}, err
}

type directiveInput struct {
	ID string `path:"id" maxLength:"64"`
}

func getDirective(ctx context.Context, book *directives.Book, in *directiveInput) (directives.Directive, error) {
	return book.Get(ctx, in.ID)
}

type directiveDraftInput struct{ Body directives.Draft }

// addressed checks the right to issue a directive, and at a province expands its recipients into commune codes.
func (h Handlers) addressed(ctx context.Context, draft directives.Draft) (directives.Draft, error) {
	if !h.directs(ctx) {
		return draft, route.ErrNoRight
	}
	if h.Communes == nil {
		return draft, nil
	}
	communes, err := downlink.Chosen(h.Communes, downlink.OfficesOf(h.Communes, h.Pack(), draft.Units))
	draft.Units = nil
	for _, c := range communes {
		draft.Units = append(draft.Units, c.Code)
	}
	return draft, err
}

func (h Handlers) previewDirective(ctx context.Context, book *directives.Book, in *directiveDraftInput) (directives.Preview, error) {
	draft, err := h.addressed(ctx, in.Body)
	if err != nil {
		return directives.Preview{}, err
	}
	return book.Preview(ctx, draft)
}

func (h Handlers) issueDirective(ctx context.Context, book *directives.Book, in *directiveDraftInput) (d directives.Directive, err error) {
	draft, err := h.addressed(ctx, in.Body)
	if err != nil {
		return d, err
	}
	id, err := book.Issue(context.WithoutCancel(ctx), draft) // a closed tab must not leave half the communes without it
	if err != nil {
		return d, err
	}
	var officers []string
	for _, o := range h.Auth.Officers() {
		officers = append(officers, o.Name)
	}
	if collection, task, ok := book.OwnerTask(id, draft.Owner, officers); ok {
		if err := h.create(context.WithoutCancel(ctx), collection, task); err != nil {
			return d, node.Errorf(node.CodeOf(err),
				"Chỉ đạo đã ban hành, nhưng chưa giao được việc: %w. Hãy mở chỉ đạo và bấm Giao việc.",
				"the directive was issued, but not its task: %w; open the directive and make one", err)
		}
	}
	return book.Get(ctx, id)
}

type directiveStepInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body directiveStep
}

type directiveStep struct {
	Step string `json:"step" enum:"acknowledge,withdraw,share"`
}

func (h Handlers) stepDirective(ctx context.Context, book *directives.Book, in *directiveStepInput) (d directives.Directive, err error) {
	if !h.directs(ctx) && (in.Body.Step != "acknowledge" || !h.MayStep(ctx)) {
		return d, route.ErrNoRight
	}
	if d, err = book.Get(ctx, in.ID); err != nil {
		return d, err
	}
	steps := map[string]func(context.Context, directives.Directive) error{"acknowledge": book.Acknowledge, "withdraw": book.Withdraw, "share": book.Share}
	if err := steps[in.Body.Step](ctx, d); err != nil {
		return d, err
	}
	return book.Get(ctx, in.ID)
}

type remindDirectiveInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body directiveReminder
}

type directiveReminder struct {
	Communes []string `json:"communes,omitempty" maxItems:"200" nullable:"false" doc:"Absent: all that haven't acknowledged it."`
}

func remindDirective(ctx context.Context, book *directives.Book, in *remindDirectiveInput) (directives.Directive, error) {
	d, err := book.Get(ctx, in.ID)
	if err != nil {
		return d, err
	}
	if err := book.Remind(context.WithoutCancel(ctx), d, in.Body.Communes); err != nil {
		return d, err
	}
	return book.Get(ctx, in.ID)
}

// create saves a new record in the caller's name, with all the rules of a save.
func (h Handlers) create(ctx context.Context, collection string, values map[string]any) error {
	return h.SaveForm(ctx, h.Saver(ctx), collection, engine.Change{}, values)
}
