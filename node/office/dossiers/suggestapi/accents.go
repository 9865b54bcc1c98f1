package suggestapi

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/accents"
)

// Sureness is the confidence score and the explanation that accompany an automatic suggestion.
type Sureness struct {
	Score float64        `json:"score" doc:"How sure the machine is, from 0 to 1."`
	Why   jsontype.Label `json:"why"`
}

// SurenessOf returns a suggestion's score and explanation, or nil if there is no suggestion.
func SurenessOf[T any](s *ml.Suggestion[T]) *Sureness {
	if s == nil {
		return nil
	}
	return &Sureness{s.Score, jsontype.Label(s.Why)}
}

type accentsInput struct {
	Body struct {
		Text string `json:"text" maxLength:"20000"`
		Name bool   `json:"name,omitempty" doc:"All of it is a name: nothing is changed, and each syllable is asked for."`
	}
}

type accentsAnswer struct {
	Text      string                       `json:"text"`
	Doubts    jsontype.List[accents.Doubt] `json:"doubts"`
	Suggested Sureness                     `json:"suggested"`
}

func (h Handlers) suggestAccents(_ context.Context, _ route.Caller, in *accentsInput) (accentsAnswer, error) {
	if err := ml.Accents.Require(h.Records); err != nil {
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
	return accentsAnswer{got.Value.Text, got.Value.Doubts, *SurenessOf(&got)}, nil
}
