package api

import (
	"context"

	"github.com/vungxa/vungxa/node/infer"
	"github.com/vungxa/vungxa/node/infer/accents"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerAccents() {
	add := s.group(route.TagSuggestions, route.Everywhere)
	add(route.New(route.Post("/suggestions/accents", schema.Read, "suggest-accents",
		"Accents for a text that has none. Nothing is saved.").
		With(route.Policy{Impersonal: true}), s.suggestAccents))
}

// sureness is the confidence score and the explanation that accompany an automatic suggestion.
type sureness struct {
	Score float64 `json:"score" doc:"How sure the machine is, from 0 to 1."`
	Why   label   `json:"why"`
}

func surenessOf[T any](s *infer.Suggestion[T]) *sureness {
	if s == nil {
		return nil
	}
	return &sureness{s.Score, labelOf(s.Why)}
}

type accentsInput struct {
	Body struct {
		Text string `json:"text" maxLength:"20000"`
		Name bool   `json:"name,omitempty" doc:"All of it is a name: nothing is changed, and each syllable is asked for."`
	}
}

type accentsAnswer struct {
	Text      string              `json:"text"`
	Doubts    list[accents.Doubt] `json:"doubts"`
	Suggested sureness            `json:"suggested"`
}

func (s *server) suggestAccents(_ context.Context, _ route.Caller, in *accentsInput) (accentsAnswer, error) {
	if err := infer.Accents.Require(s.Engine); err != nil {
		return accentsAnswer{}, err
	}
	model, err := accents.Shipped()
	if err != nil {
		return accentsAnswer{}, err
	}
	restore := model.Restore
	if in.Body.Name {
		restore = model.AskName
	}
	got := restore(in.Body.Text)
	return accentsAnswer{got.Value.Text, got.Value.Doubts, *surenessOf(&got)}, nil
}
