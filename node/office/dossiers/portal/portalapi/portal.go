// Package portalapi serves the routes that bring the national portal's list into an office's dossiers, and
// those that hand dossiers to the authority. Packages portal and submit have the rules.
package portalapi

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Handlers has what the routes of the portal's list need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered finds deleted and hidden dossiers too, so that a list adds none a second time.
	Unfiltered portal.Store
	Machine    string // this machine's ID
	Commune    string // its commune's code

	// Importing lets a repeated request see what the first has saved. It is shared with [portal.Meanings], if that runs.
	Importing *sync.Mutex
}

// Routes returns the routes of the portal's list.
func (h Handlers) Routes() []route.Route {
	h.Importing = cmp.Or(h.Importing, new(sync.Mutex))
	return h.importRoutes()
}

// mostLines is the maximum number of dossiers in a response. Once those are handled, the list is compared again.
const mostLines = 300

type comparisonAnswer struct {
	Rows    int                       `json:"rows"`
	Same    int                       `json:"same" doc:"Rows whose dossier says the same."`
	Total   int                       `json:"total" doc:"Of the lines, of which the first are here."`
	Lines   jsontype.List[listLine]   `json:"lines"`
	Missing jsontype.List[missingRow] `json:"missing" doc:"Rows of which nothing is here: the first."`
	Absent  int                       `json:"absent" doc:"How many those are."`
	Words   jsontype.List[statusWord] `json:"words"`
	Faults  jsontype.List[listFault]  `json:"faults"`
}

type listLine struct {
	Row        int                       `json:"row" doc:"Of the file, as a spreadsheet counts."`
	Code       string                    `json:"code"`
	By         string                    `json:"by" enum:"code,number,name,minute" doc:"Found by its code; or proposed, by the citizen's number or name, the procedure and the day, or by the procedure and the minute."`
	Doubt      string                    `json:"doubt" enum:",day,unsaid,name,several,person" doc:"Why a proposal isn't sure: received on another day; unknown when or what for; found by the name alone; the row or the dossier has another match; or they name different people. Empty: it is sure."`
	Collection string                    `json:"collection"`
	ID         string                    `json:"id"`
	Version    string                    `json:"version"`
	Who        string                    `json:"who"`
	About      string                    `json:"about"`
	Number     string                    `json:"number" doc:"The office's own."`
	Changes    jsontype.List[listChange] `json:"changes"`
	Safe       jsontype.List[string]     `json:"safe" doc:"The fields to take once a doubtful match is confirmed."`
}

type listChange struct {
	Field  string `json:"field"`
	Ours   any    `json:"ours"`
	Theirs any    `json:"theirs"`
	Take   bool   `json:"take" doc:"It is proposed: nothing here is lost by it."`
}

type missingRow struct {
	Row   int    `json:"row"`
	Code  string `json:"code"`
	Who   string `json:"who"`
	About string `json:"about"`
}

type statusWord struct {
	Text   string `json:"text"`
	Status string `json:"status" doc:"Empty: nobody has said what it means."`
	Rows   int    `json:"rows"`
}

type listFault struct {
	Row    int            `json:"row"`
	Column string         `json:"column"`
	Reason jsontype.Label `json:"reason"`

	AwaitsWord bool `json:"awaits_word,omitempty" doc:"The row only waits for the meaning of its status."`

	Who  string `json:"who,omitempty" doc:"The row's applicant, if it could be read."`
	Code string `json:"code,omitempty"`
}

func (h Handlers) answerOf(found *portal.Comparison) comparisonAnswer {
	out := comparisonAnswer{Rows: found.Rows, Same: found.Same, Total: len(found.Lines), Absent: len(found.Missing)}
	for _, l := range found.Lines[:min(mostLines, len(found.Lines))] {
		out.Lines = append(out.Lines, h.listLineOf(l))
	}
	for _, w := range found.Words {
		out.Words = append(out.Words, statusWord(w))
	}
	out.Missing, out.Faults = firstRows(found.Missing), faultsOf(found.Faults)
	return out
}

func firstRows(rows []portal.Missing) (first jsontype.List[missingRow]) {
	for _, m := range rows[:min(mostLines, len(rows))] {
		first = append(first, missingRow(m))
	}
	return first
}

func faultsOf(findings []imports.RowError) (all jsontype.List[listFault]) {
	for _, f := range findings {
		all = append(all, listFault{
			Row: f.Row, Column: f.Column, Reason: jsontype.Label(f.Reason), AwaitsWord: portal.AwaitsWord(f),
		})
	}
	return all
}

func (h Handlers) listLineOf(l portal.Line) listLine {
	c, _ := h.Pack().Collection(l.Record.Collection)
	words := h.TaskWords(c, l.Record)
	out := listLine{
		Row: l.Row, Code: l.Code, By: string(l.By), Doubt: string(l.Doubt),
		Collection: c.ID, ID: words.ID, Version: words.Version,
		Who: words.Who, About: words.About, Number: words.Code, Safe: l.Safe,
	}
	for _, change := range l.Changes {
		f, _ := c.Field(change.Field)
		out.Changes = append(out.Changes, listChange{
			f.Name, f.Present(l.Record.Values[f.Name]), f.Present(change.Theirs), change.Take,
		})
	}
	return out
}

// takeRow saves the values that an officer has accepted from a row of the portal's list.
func (h Handlers) takeRow(ctx context.Context, v *engine.View, values map[string]any) error {
	c, err := route.Collection(h.Pack(), v.Collection)
	if err != nil {
		return err
	}
	taken := map[string]any{}
	for name, value := range values {
		f, _ := c.Field(name)
		taken[name] = f.Present(value)
	}
	before, err := h.Records.Get(ctx, c.ID, v.ID)
	if err != nil {
		return err
	}
	given := portal.ValuesToSave(c, before.Values, taken)
	by := h.Saver(ctx)
	by.Office.Relays, by.Office.Listed = true, true // The portal's list says it, so it needs no leader's approval.
	by.Office.KeepSignature = true
	return h.SaveForm(ctx, by, c.ID, engine.Change{Record: &v.ID, Seen: v.Version}, given)
}

// firstField returns an error's first field error, which is more specific than its overall message.
func firstField(err error) error {
	var e *node.Error
	if errors.As(err, &e) && len(e.Fields) > 0 {
		return &node.Error{Code: e.Code, Message: e.Fields[0].Message}
	}
	return err
}
