package schema

import (
	"fmt"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Holiday is a holiday that the law repeats every year. Its days are proposed for the years that [Pack.Days] lacks.
type Holiday struct {
	Month    int  `yaml:"month"`
	Day      int  `yaml:"day"`
	Lunar    bool `yaml:"lunar"`    // Month and Day are those of the Vietnamese lunar calendar
	Before   int  `yaml:"before"`   // further days off before it
	After    int  `yaml:"after"`    // further days off after it
	Adjacent bool `yaml:"adjacent"` // one further day, on the side that makes the longer weekend
	InLieu   bool `yaml:"in_lieu"`  // each of its days on a weekend gives the next working day off
	Since    int  `yaml:"since"`    // its first year
	Until    int  `yaml:"until"`    // its last year, or 0

	Label      node.Text  `yaml:"label"`
	Source     string     `yaml:"source"`
	Confidence Confidence `yaml:"confidence"`
}

func (v *verifier) holidays() {
	for i, h := range v.src.Holidays {
		key := fmt.Sprintf("holidays[%d]", i)
		exists := h.Month >= 1 && h.Month <= 10 && h.Day >= 1 && h.Day <= 29
		if h.Lunar {
			v.want(exists, key+".day", "want a lunar month from 1 to 10, and a day from 1 to 29")
		} else {
			_, err := time.Parse("2006-1-2", fmt.Sprintf("2001-%d-%d", h.Month, h.Day))
			v.want(err == nil, key+".day", "want a month and a day that exist in every year")
		}
		v.want(min(h.Before, h.After) >= 0 && max(h.Before, h.After) <= 10, key+".day",
			"want 0 to 10 days before it and after it")
		v.want(h.Since > 0 && (h.Until == 0 || h.Until >= h.Since), key+".since",
			"want its first year, which isn't after its last")
		v.label(h.Label, key+".label")
		v.founded(h.Source, h.Confidence, key)
	}
}
