package portalapi

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

func (h Handlers) importRoutes() []route.Route {
	op := route.Post("/portal/import", schema.Write, "import-portal-list",
		"Update the known dossiers from the portal's list, and add the commune's missing ones. It can be repeated.")
	op.Slow = true
	return route.Group(route.TagReception, route.Office,
		append(h.systemRoutes(), route.New(op.WithFile(communes.MaxListBytes), h.importList))...)
}

type portalListInput struct {
	Body struct {
		Content  []byte          `json:"content" doc:"A workbook or CSV of at most 24 MiB."`
		Apply    bool            `json:"apply,omitempty" doc:"Absent: only say what would happen."`
		Sources  map[string]bool `json:"sources,omitempty" doc:"Whether a source is this commune, by its name."`
		Choices  []lineChoice    `json:"choices,omitempty" maxItems:"300" doc:"Other lines get what is proposed."`
		Separate []int           `json:"separate,omitempty" maxItems:"600" doc:"Rows to add despite a possible match."`
		Reading  listReading     `json:"reading,omitzero" doc:"Answers about the file, as for any import."`

		Procedures map[string]string `json:"procedures,omitempty" maxProperties:"400" doc:"Codes by written name."`
		Officers   map[string]string `json:"officers,omitempty" maxProperties:"100" doc:"Sign-in names by written name."`

		System   string   `json:"system,omitempty" maxLength:"60" doc:"The name of the system that the list is from."`
		Exported string   `json:"exported,omitempty" maxLength:"10" doc:"The day of its export, as 2026-12-31."`
		Skip     []int    `json:"skip,omitempty" maxItems:"2000" doc:"Rows to leave out of this list and later ones."`
		Gone     []string `json:"gone,omitempty" maxItems:"2000" doc:"Lacking codes that the system no longer has."`
		Forget   []string `json:"forget,omitempty" maxItems:"2000" doc:"Codes or keys whose answers are taken back."`

		NoReceipts bool `json:"no_receipts,omitempty" doc:"Nothing was received on the days that the list skips."`
	}
}

type listReading struct {
	Sheets  listrows.Choices             `json:"sheets,omitempty" nullable:"false"`
	Dates   string                       `json:"dates,omitempty" doc:"dmy or mdy."`
	Columns map[string]string            `json:"columns,omitempty" doc:"Fields by letter."`
	Words   map[string]map[string]string `json:"words,omitempty" doc:"By field: codes by word. They are remembered."`
}

type lineChoice struct {
	Row     int      `json:"row"`
	ID      string   `json:"id" maxLength:"64"`
	Version string   `json:"version"`
	Fields  []string `json:"fields" maxItems:"50" nullable:"false" doc:"Those whose values are taken."`
	Same    bool     `json:"same,omitempty" doc:"The row is this dossier's, although it names another person."`
}

type portalImport struct {
	List     comparisonAnswer              `json:"list" doc:"As it was before. Its missing rows are those to add."`
	Further  int                           `json:"further" doc:"Lines beyond those listed that have a proposed change."`
	Sources  jsontype.List[portalSource]   `json:"sources" doc:"The agencies that have rows without a dossier here."`
	Doubtful jsontype.List[missingRow]     `json:"doubtful" doc:"Rows that may be a deleted, erased or hidden dossier."`
	Deleted  int                           `json:"deleted" doc:"Rows whose dossier was deleted."`
	Repeated int                           `json:"repeated" doc:"Rows that equal an earlier one."`
	Rejected int                           `json:"rejected" doc:"Rows that aren't taken; see the list's faults."`
	Remarks  jsontype.List[listFault]      `json:"remarks" doc:"The first doubtful values, which are taken."`
	Notes    jsontype.List[jsontype.Label] `json:"notes" doc:"About the whole file."`
	Older    bool                          `json:"older" doc:"A list with later events has been imported."`
	Added    int                           `json:"added"`
	Updated  int                           `json:"updated"`
	Followed int                           `json:"followed,omitempty" doc:"Of those, changed only by a name's meaning."`
	Stopped  *jsontype.Label               `json:"stopped,omitempty" doc:"Why it stopped after some were saved."`

	Preview importsapi.ImportPreview `json:"preview" doc:"Its lacking fields include those that reports need."`
	Fields  jsontype.List[string]    `json:"fields" doc:"Those that can be chosen for a column."`

	Names jsontype.List[writtenName] `json:"names" doc:"Procedures' names that the catalogue lacks."`

	Memory listMemory `json:"memory"`
	Reach  listReach  `json:"reach"`
}

type writtenName struct {
	Text   string  `json:"text"`
	New    int     `json:"new" doc:"The list's new rows that have it."`
	Stored int     `json:"stored" doc:"The dossiers of earlier lists that have it, and follow its meaning."`
	Closed int     `json:"closed,omitempty" doc:"Others that stay as they are, because their year is closed."`
	Code   *string `json:"code,omitempty" doc:"Its remembered meaning. Empty: it is none of the catalogue's."`

	Proposals jsontype.List[proposedProcedure] `json:"proposals" doc:"The likeliest first, or the remembered one."`
}

type proposedProcedure struct {
	Code string `json:"code"`
	Name string `json:"name"`
}

type portalSource struct {
	Name string `json:"name"`
	Rows int    `json:"rows"`
	Ours bool   `json:"ours"`

	Answered bool `json:"answered,omitempty" doc:"An officer has said whose it is."`
}

func (h Handlers) importList(ctx context.Context, caller route.Caller, in *portalListInput) (portalImport, error) {
	h.Importing.Lock()
	defer h.Importing.Unlock()
	im, r := h.importer(ctx, caller), in.Body.Reading
	im.Choices = imports.Choices{Sheets: r.Sheets, Dates: imports.Order(r.Dates), Columns: r.Columns, Words: r.Words}
	im.Procedures, im.Officers = in.Body.Procedures, in.Body.Officers
	im.System, im.Exported, im.NoReceipts = in.Body.System, in.Body.Exported, in.Body.NoReceipts
	im.Skip, im.Gone, im.Forget = in.Body.Skip, in.Body.Gone, in.Body.Forget
	plan, err := im.Plan(ctx, in.Body.Content, in.Body.Sources)
	if err != nil {
		return portalImport{}, err
	}
	var out portalImport
	if in.Body.Apply {
		var choices []portal.Choice
		for _, choice := range in.Body.Choices {
			choices = append(choices, portal.Choice(choice))
		}
		if out.Added, out.Updated, err = plan.Apply(ctx, choices, in.Body.Separate); err != nil {
			if out.Added+out.Updated == 0 {
				return portalImport{}, err
			}
			out.Stopped = h.Explain("import-portal-list", err)
		}
	}
	return h.describe(ctx, plan, out)
}

func (h Handlers) importer(ctx context.Context, caller route.Caller) portal.Importer {
	im := portal.Importer{Desk: h.Desk(), Store: h.Unfiltered, Officer: caller.Officer.Name}
	im.Machine, im.Commune = h.Machine, h.Commune
	im.Sees = func(values map[string]any) bool { return h.Records.Sees(ctx, submit.Collection, values) }
	im.Save = func(ctx context.Context, v *engine.View, values map[string]any) error {
		return firstField(h.takeRow(ctx, v, values))
	}
	return im
}

// describe completes an answer. The uncertain matches come first, so that a long list doesn't hide a question.
func (h Handlers) describe(ctx context.Context, plan *portal.Plan, out portalImport) (portalImport, error) {
	rank := map[bool]int{true: 1}
	slices.SortStableFunc(plan.Lines, func(a, b portal.Line) int { return rank[a.IsCertain()] - rank[b.IsCertain()] })
	for i, line := range plan.Lines {
		if i >= mostLines && slices.ContainsFunc(line.Changes, func(c portal.Change) bool { return c.Take }) {
			out.Further++
		}
		if i < mostLines && line.By != portal.ByCode { // The access log hasn't seen this dossier yet.
			if _, err := h.Records.Get(ctx, line.Record.Collection, line.Record.ID); err != nil {
				return out, err
			}
		}
	}
	out.List, out.Older, out.Remarks = h.answerOf(plan.Comparison), plan.Older, faultsOf(plan.Remarks)
	for i, fault := range out.List.Faults {
		row := missingRow(plan.Named(fault.Row))
		out.List.Faults[i].Who, out.List.Faults[i].Code = row.Who, row.Code
	}
	out.Deleted, out.Repeated, out.Rejected, out.Followed = plan.Deleted, plan.Repeated, plan.Rejected, plan.Followed
	out.Doubtful, out.Preview, out.Fields = firstRows(plan.Doubtful), importsapi.PreviewOf(plan.Preview), plan.Fields
	for _, s := range plan.Sources {
		out.Sources = append(out.Sources, portalSource{s.Name, s.Rows, s.Ours, s.Answered})
	}
	for _, n := range plan.Names {
		name := writtenName{Text: n.Text, New: n.New, Stored: n.Stored, Closed: n.Closed}
		if n.Answered {
			name.Code = &n.Code
		}
		for _, p := range n.Proposals {
			name.Proposals = append(name.Proposals, proposedProcedure{p.Code, p.Name})
		}
		out.Names = append(out.Names, name)
	}
	for _, note := range plan.Notes {
		out.Notes = append(out.Notes, jsontype.Label(note))
	}
	var err error
	out.Memory = h.memoryOf(plan)
	out.Reach, err = h.reachOf(ctx, plan)
	return out, err
}
