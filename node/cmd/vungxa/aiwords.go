package main

import (
	"github.com/vungxa/vungxa/node/infer/accents"
	"github.com/vungxa/vungxa/node/infer/procedure"
	"github.com/vungxa/vungxa/node/procedures"
)

type aiProcedure struct{}

type suggestedProcedure struct {
	Code  string  `json:"code"`
	Score float64 `json:"score"`
	Name  string  `json:"name"`
	Why   string  `json:"why"`
}

// Run suggests three procedures for each line.
func (aiProcedure) Run(c *console) error {
	model, err := procedure.Shipped()
	if err != nil {
		return err
	}
	list, err := procedures.All()
	if err != nil {
		return err
	}
	names := map[string]string{}
	for p := range list.Each {
		names[p.Code] = p.Name
	}
	return c.answerLines(func(line string) (any, error) {
		best := []suggestedProcedure{}
		for _, s := range model.Suggest(line, 3) {
			best = append(best, suggestedProcedure{s.Value, s.Score, names[s.Value], c.text(s.Why)})
		}
		return map[string]any{"best": best}, nil
	})
}

type aiAccents struct{}

// Run restores the accents of each line.
func (aiAccents) Run(c *console) error {
	model, err := accents.Shipped()
	if err != nil {
		return err
	}
	return c.answerLines(func(line string) (any, error) { return model.Restore(line).Value, nil })
}
