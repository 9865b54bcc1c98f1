package batch

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

type batchAnswer struct {
	Rows []BatchOutcome `json:"rows" nullable:"false" doc:"One for each record, in the order given."`
}

type batchRows struct {
	Rows []BatchRow `json:"rows" nullable:"false"`
}

type assigneesAnswer struct {
	Officers []Assignee `json:"officers" nullable:"false"`
}

type officerInput struct {
	Officer string `path:"officer" maxLength:"64" doc:"A sign-in name."`
}

// Handlers has what the routes of batches need.
type Handlers struct {
	*workspace.Workspace
}

// Routes returns the routes of batches.
func (h Handlers) Routes() []route.Route {
	type requestInput = struct{ Body BatchRequest }
	answer := func(rows []BatchOutcome, err error) (batchAnswer, error) { return batchAnswer{rows}, err }
	post := func(path, id, summary string) route.Operation {
		op := route.Post(path, schema.Write, id, summary)
		op.Slow = true // Each row is synced to the disk by itself.
		return op
	}
	return route.Group(route.TagWork, route.Everywhere,
		route.New(post("/batches/preview", "preview-batch", "What a batch would do to each row. Nothing is saved."),
			func(ctx context.Context, _ route.Caller, in *requestInput) (batchAnswer, error) {
				return answer(h.runner(ctx).Preview(ctx, in.Body))
			}),
		route.New(post("/batches", "run-batch",
			"Assign or submit several records, each by the rules of a single save.").
			With(route.Policy{Idempotency: route.CachedKey}),
			func(ctx context.Context, _ route.Caller, in *requestInput) (batchAnswer, error) {
				return answer(h.runner(ctx).Run(ctx, in.Body))
			}),
		route.New(post("/batches/take-back", "take-back-batch", "Take a batch back, given the rows that it answered.").
			With(route.Policy{Idempotency: route.CachedKey}),
			func(ctx context.Context, _ route.Caller, in *struct{ Body batchRows }) (batchAnswer, error) {
				return answer(h.runner(ctx).TakeBack(ctx, in.Body.Rows))
			}),
		route.New(route.Get("/assignees", schema.Write, "assignees", "The officers who can be given work."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (assigneesAnswer, error) {
				return assigneesAnswer{h.runner(ctx).Assignees()}, nil
			}),
		route.New(route.Get("/assignees/{officer}/work", schema.Write, "open-work",
			"An officer's open work in all registers, as far as the caller may see it."),
			func(ctx context.Context, _ route.Caller, in *officerInput) (batchRows, error) {
				rows, err := h.runner(ctx).OpenWork(ctx, in.Officer)
				return batchRows{rows}, err
			}),
	)
}

// runner returns the Runner of a request's officer, which saves as the routes of single records do.
func (h Handlers) runner(ctx context.Context) Runner {
	return Runner{Saver: h.Saver(ctx), Name: h.rowName, Log: h.Log}
}

func (h Handlers) rowName(c *schema.Collection, v *engine.View) string {
	t := h.TaskWords(c, v)
	if t.Secret {
		return t.Code
	}
	return workspace.Joined(t.Code, cmp.Or(t.Subject, t.Who), t.About)
}
