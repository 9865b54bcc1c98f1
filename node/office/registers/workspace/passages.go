package workspace

import (
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/filetext"
)

// Passage is the place in a record's files by which a search has found it.
type Passage struct {
	Before string `json:"before" doc:"The words before the match."`
	Match  string `json:"match" doc:"Empty if this machine hasn't read all of the files, so the words may stand apart."`
	After  string `json:"after" doc:"The words after the match."`
}

// yearInSearch matches what a search may take for the year of a record's date.
var yearInSearch = lazyregexp.New(`(?i)(^|\s)(năm\s+)?(19|20)\d\d(\s|$)`)

// PassageOf returns the passage of a record that a search for some text has returned to the caller, or nil.
func (w *Workspace) PassageOf(c *schema.Collection, v *engine.View, text string) (*Passage, error) {
	if words, _ := filetext.Fields(c); words == nil || v.Values[words.Name] == nil || text == "" {
		return nil, nil
	}
	texts, err := filetext.Of(w.unfiltered.Local, c, v.ID, v.Values)
	if err != nil {
		return nil, err
	}
	text = c.WithoutCodePrefix(text)
	undated := filetext.NewPhrase(yearInSearch.ReplaceAllString(text, " "))
	for _, phrase := range []filetext.Phrase{filetext.NewPhrase(text), undated} {
		if found, err := texts.Passage(phrase); err != nil || found.Match != "" {
			return (*Passage)(&found), err
		}
	}
	verdict, err := undated.Judge(w.unfiltered.Local, c, v.ID, v.Values)
	if err != nil || verdict != filetext.Unknown || undated.Len() < 2 {
		return nil, err
	}
	return &Passage{}, nil
}
