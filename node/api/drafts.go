package api

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
)

// maxDraft is the maximum size of an unsaved form's draft, in bytes.
const maxDraft = 64 << 10

func (s *server) registerDrafts(api huma.API) {
	add(s, api, s.signedIn(anyone, http.MethodGet, "/drafts/{key}", "draft", "What the officer has typed into a form and hasn't saved yet."), s.draft)
	op := s.signedIn(anyone, http.MethodPut, "/drafts/{key}", "keep-draft",
		"Keep what the officer has typed, on this machine alone: it is there after a crash, and when they sign in again. The newest 20 are kept, for 30 days.")
	op.MaxBodyBytes = maxDraft
	add(s, api, op, s.keepDraft)
	add(s, api, s.signedIn(anyone, http.MethodDelete, "/drafts/{key}", "drop-draft", "Forget it: the form is saved, or given up."),
		func(ctx context.Context, in *draftInput) (*struct{}, error) {
			return nil, s.Engine.PutDraft(sessionOf(ctx).Officer.ID, in.Key, nil)
		})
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
	Form optional[map[string]any] `json:"form" doc:"null: nothing is kept."`
	AtMS int64                    `json:"at_ms" doc:"When it was kept."`
}

type draftOutput struct{ Body draftAnswer }

func (s *server) draft(ctx context.Context, in *draftInput) (*draftOutput, error) {
	kept, at, err := s.Engine.Draft(sessionOf(ctx).Officer.ID, in.Key)
	out := &draftOutput{draftAnswer{AtMS: at}}
	if err == nil && kept != nil {
		out.Body.Form.Value = new(map[string]any)
		err = json.Unmarshal(kept, out.Body.Form.Value)
	}
	if err != nil {
		return nil, fmt.Errorf("read a draft: %w", err)
	}
	return out, nil
}

func (s *server) keepDraft(ctx context.Context, in *keepDraftInput) (*struct{}, error) {
	form, err := json.Marshal(in.Body.Form)
	if err != nil {
		return nil, err
	}
	return nil, s.Engine.PutDraft(sessionOf(ctx).Officer.ID, in.Key, form)
}
