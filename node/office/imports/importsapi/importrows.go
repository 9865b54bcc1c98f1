package importsapi

import (
	"cmp"
	"context"
	"net/http"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/records/engine"
)

// ImportBody is the body of an import request: one batch of a file's rows.
type ImportBody struct {
	Rows   []ImportRow `json:"rows" maxItems:"32" nullable:"false"`
	DryRun bool        `json:"dry_run,omitempty" doc:"Only say what would happen."`

	Overwrite bool `json:"overwrite,omitempty" doc:"Also apply rows that would be held back."`
}

// ImportRow is one row of an imported file, with its values by field name, as in a record.
type ImportRow struct {
	Number int            `json:"number" doc:"Which row of the file it is."`
	Key    string         `json:"key" minLength:"1" maxLength:"512" doc:"The source's own key of the record; never a personal identifier."`
	Values map[string]any `json:"values"`

	Defaults   map[string]any `json:"defaults,omitempty" doc:"Fill what the values lack, in a new record only."`
	FormerKeys []string       `json:"former_keys,omitempty" maxItems:"8" nullable:"false" doc:"Other keys that earlier imports may have given the row."`
	Mark       string         `json:"mark,omitempty" maxLength:"32767" doc:"The hidden cell of an exported row."`
}

// ImportOutcomes lists the result of importing each row, in the order of the request.
type ImportOutcomes struct {
	Outcomes jsontype.List[ImportOutcome] `json:"outcomes"`
}

// ImportOutcome is the result of importing one row, or the expected result in a dry run.
type ImportOutcome struct {
	Number  int                   `json:"number"`
	Record  string                `json:"record" doc:"The record's id; empty if the row could not be read."`
	Result  string                `json:"result" enum:"created,changed,unchanged,refused"`
	Flags   jsontype.List[string] `json:"flags" doc:"Checks that mark the record."`
	Refusal *jsontype.Label       `json:"refusal,omitempty" doc:"Why the row was refused; without values."`
	Fields  []string              `json:"fields,omitempty" nullable:"false" doc:"Those that a refusal is about."`

	Concerns []engine.Concern `json:"concerns,omitempty" nullable:"false" doc:"How the row might undo newer work."`
	Held     bool             `json:"held,omitempty" doc:"The row has a mark, and was refused because of its concerns."`
	Deleted  bool             `json:"deleted,omitempty" doc:"The row is as it was exported, and its record stays deleted."`
}

type importInput struct {
	Collection string `path:"collection" maxLength:"48"`
	Body       ImportBody
}

func (h Handlers) rowRoutes() []route.Route {
	op := route.Open(http.MethodPost, "/import/{collection}", "import", "Import rows; for the command line only.")
	op.MaxBodyBytes = maxImport
	op.Guard.Scheme = route.ControlScheme
	return route.Group(route.TagTransfers, route.Everywhere,
		route.New(op, h.importRows),
	)
}

// importRows stores the valid rows as one bulk save. Invalid rows are reported, and don't affect the others.
func (h Handlers) importRows(ctx context.Context, _ route.Caller, in *importInput) (ImportOutcomes, error) {
	c, err := route.Collection(h.Pack(), in.Collection)
	if err != nil {
		return ImportOutcomes{}, err
	}
	out := ImportOutcomes{make([]ImportOutcome, len(in.Body.Rows))}
	var rows []engine.Row
	var places []int // each row's index in the outcomes
	for i, row := range in.Body.Rows {
		values, err := route.ParseValues(c, row.Values)
		defaults, also := route.ParseValues(c, row.Defaults)
		if err := cmp.Or(err, also); err != nil {
			out.Outcomes[i] = ImportOutcome{Number: row.Number, Result: "refused", Refusal: workspace.ReasonOf(err)}
			continue
		}
		rows = append(rows, engine.Row{
			Key: row.Key, Values: values, Defaults: defaults, Mark: row.Mark, Overwrite: in.Body.Overwrite,
			FormerKeys: row.FormerKeys,
		})
		places = append(places, i)
	}
	desk := &reception.Desk{Engine: h.Records, Pack: h.Pack, Now: h.Now}
	if err := desk.AddDeadlines(c.ID, rows); err != nil {
		return ImportOutcomes{}, err
	}
	outcomes, err := h.Unfiltered.Upsert(ctx, h.Importer(ctx), c.ID, rows, in.Body.DryRun)
	if err != nil {
		return ImportOutcomes{}, err
	}
	for i, o := range outcomes {
		out.Outcomes[places[i]] = outcomeOf(in.Body.Rows[places[i]].Number, o)
	}
	return out, nil
}

func outcomeOf(number int, o engine.Outcome) ImportOutcome {
	out := ImportOutcome{Number: number, Record: o.Record.String(), Result: "unchanged"}
	out.Concerns, out.Held, out.Deleted = o.Concerns, o.Held, o.Deleted
	switch {
	case o.Held:
		out.Result = "refused"
		out.Refusal = &jsontype.Label{VI: "Dòng này có thể ghi đè việc mới hơn.", EN: "the row might undo newer work"}
	case o.Err != nil:
		out.Result, out.Refusal, out.Fields = "refused", workspace.ReasonOf(o.Err), node.FieldsOf(o.Err)
	case o.Created:
		out.Result = "created"
	case o.Changed:
		out.Result = "changed"
	}
	for _, f := range o.Flags {
		out.Flags = append(out.Flags, f.Check)
	}
	return out
}
