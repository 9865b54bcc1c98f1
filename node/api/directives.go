package api

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/directives"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/downlink"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerDirectives() {
	add := s.group(route.TagReports, route.Everywhere)
	add(route.New(route.Get("/directives", schema.Read, "directives",
		"The newest directives, each with its figures before and after."), withBook(s, s.listDirectives)))
	add(route.New(route.Get("/directives/{id}", schema.Read, "directive",
		"One directive."), withBook(s, getDirective)))
	add(route.New(route.Post("/directives/preview", schema.Write, "preview-directive",
		"A draft's baselines, and the units that it may go to."), withBook(s, s.previewDirective)))
	add(route.New(route.Post("/directives", schema.Write, "issue-directive",
		"Issue a directive. At a commune, only leaders may.").
		With(route.Policy{Idempotency: route.CachedKey}), withBook(s, s.issueDirective)))
	add(route.New(route.Patch("/directives/{id}", schema.Write, "step-directive",
		"Acknowledge or withdraw a directive, or send its communes the comparison with the others."),
		withBook(s, s.stepDirective)))
}

func withBook[I, O any](s *server, do func(context.Context, *directives.Book, *I) (O, error)) handler[I, O] {
	return func(ctx context.Context, caller route.Caller, in *I) (none O, err error) {
		desk, err := s.overview()
		if err != nil {
			return none, err
		}
		book := &directives.Book{Desk: desk, Records: s.Engine, Officer: caller.Officer.Name}
		if s.Communes != nil {
			book.SaveIn, book.Unconfirmed = s.Communes.SaveIn, downlink.Unconfirmed(s.Communes)
		}
		return do(ctx, book, in)
	}
}

// directs reports whether the officer may issue directives.
func (s *server) directs(ctx context.Context) bool {
	roles := s.viewer(ctx).Roles
	leads := slices.ContainsFunc(s.Pack().Roles, func(r *schema.Role) bool { return r.Oversees && slices.Contains(roles, r.ID) })
	return slices.Contains(s.rightsOf(ctx), schema.Write) && (s.Communes != nil || leads && s.mayStep(ctx))
}

type directivesInput struct {
	Limit int `query:"limit" minimum:"0" maximum:"1000" required:"true"`
}

type directiveList struct {
	Directives list[directives.Directive] `json:"directives"`
	MayIssue   bool                       `json:"may_issue"`
}

func (s *server) listDirectives(ctx context.Context, book *directives.Book, in *directivesInput) (directiveList, error) {
	all, err := book.List(ctx, in.Limit)
	return directiveList{all, s.directs(ctx)}, err
}

type directiveInput struct {
	ID string `path:"id" maxLength:"64"`
}

func getDirective(ctx context.Context, book *directives.Book, in *directiveInput) (directives.Directive, error) {
	return book.Get(ctx, in.ID)
}

type directiveDraftInput struct{ Body directives.Draft }

// addressed checks the right to issue a directive, and at a province expands its recipients into commune codes.
func (s *server) addressed(ctx context.Context, draft directives.Draft) (directives.Draft, error) {
	if !s.directs(ctx) {
		return draft, route.ErrNoRight
	}
	if s.Communes == nil {
		return draft, nil
	}
	communes, err := downlink.Chosen(s.Communes, downlink.OfficesOf(s.Communes, s.Pack(), draft.Units))
	draft.Units = nil
	for _, c := range communes {
		draft.Units = append(draft.Units, c.Code)
	}
	return draft, err
}

func (s *server) previewDirective(ctx context.Context, book *directives.Book, in *directiveDraftInput) (directives.Preview, error) {
	draft, err := s.addressed(ctx, in.Body)
	if err != nil {
		return directives.Preview{}, err
	}
	return book.Preview(ctx, draft)
}

func (s *server) issueDirective(ctx context.Context, book *directives.Book, in *directiveDraftInput) (d directives.Directive, err error) {
	draft, err := s.addressed(ctx, in.Body)
	if err != nil {
		return d, err
	}
	id, err := book.Issue(context.WithoutCancel(ctx), draft) // a closed tab must not leave half the communes without it
	if err != nil {
		return d, err
	}
	var officers []string
	for _, o := range s.Auth.Officers() {
		officers = append(officers, o.Name)
	}
	if collection, task, ok := book.OwnerTask(id, draft.Owner, officers); ok {
		if _, err := s.save(context.WithoutCancel(ctx), s.saver(ctx), collection, engine.Change{}, task); err != nil {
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

func (s *server) stepDirective(ctx context.Context, book *directives.Book, in *directiveStepInput) (d directives.Directive, err error) {
	if !s.directs(ctx) && (in.Body.Step != "acknowledge" || !s.mayStep(ctx)) {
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
