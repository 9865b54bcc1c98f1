package drafts

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/vungxa/vungxa/node/internal/base/jsontype"
	"github.com/vungxa/vungxa/node/internal/feature/route"
)

// ReleasedHandlers serves the released routes of drafts, which keep one form under each key.
type ReleasedHandlers struct {
	Store interface {
		Draft(officer, key string) (form []byte, atMS int64, err error)
		PutDraft(officer, key string, form []byte) error
	}
}

// maxDraft is the maximum size of an unsaved form's draft, in bytes.
const maxDraft = 64 << 10

// Routes returns those routes.
func (h ReleasedHandlers) Routes() []route.Route {
	op := route.Put("/drafts/{key}", route.Anyone, "keep-draft",
		"Keep what the officer has typed, on this machine alone: it is there after a crash, and when they sign in "+
			"again. The newest 50 are kept, for 30 days.")
	op.MaxBodyBytes = maxDraft
	return route.Group(route.TagWork, route.Everywhere,
		route.New(route.Get("/drafts/{key}", route.Anyone, "draft",
			"What the officer has typed into a form and hasn't saved yet."), h.draft),
		route.Raw(op, h.keepDraft),
		route.Raw(route.Delete("/drafts/{key}", route.Anyone, "drop-draft",
			"Forget it: the form is saved, or given up."),
			func(_ context.Context, caller route.Caller, in *draftInput) (*struct{}, error) {
				return nil, h.Store.PutDraft(caller.Officer.ID, in.Key, nil)
			}),
	)
}

type draftInput struct {
	Key string `path:"key" maxLength:"200" doc:"The page's own name of the form."`
}

type keepDraftInput struct {
	Key  string `path:"key" maxLength:"200" doc:"The page's own name of the form."`
	Body struct {
		Form map[string]any `json:"form" doc:"As the page wants it back."`
	}
}

type draftAnswer struct {
	Form jsontype.Optional[map[string]any] `json:"form" doc:"null: nothing is kept."`
	AtMS int64                             `json:"at_ms" doc:"When it was kept."`
}

func (h ReleasedHandlers) draft(_ context.Context, caller route.Caller, in *draftInput) (draftAnswer, error) {
	kept, at, err := h.Store.Draft(caller.Officer.ID, in.Key)
	out := draftAnswer{AtMS: at}
	if err == nil && kept != nil {
		out.Form.Value = new(map[string]any)
		err = json.Unmarshal(kept, out.Form.Value)
	}
	if err != nil {
		return draftAnswer{}, fmt.Errorf("read a draft: %w", err)
	}
	return out, nil
}

func (h ReleasedHandlers) keepDraft(_ context.Context, caller route.Caller, in *keepDraftInput) (*struct{}, error) {
	form, err := json.Marshal(in.Body.Form)
	if err != nil {
		return nil, err
	}
	return nil, h.Store.PutDraft(caller.Officer.ID, in.Key, form)
}
