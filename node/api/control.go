package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/reception"
)

// MaxRows is the maximum number of rows in one import request, which is stored as one save.
const MaxRows = crdt.MaxRecords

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
	Outcomes list[ImportOutcome] `json:"outcomes"`
}

// ImportOutcome is the result of importing one row, or the expected result in a dry run.
type ImportOutcome struct {
	Number  int          `json:"number"`
	Record  string       `json:"record" doc:"The record's id; empty if the row could not be read."`
	Result  string       `json:"result" enum:"created,changed,unchanged,refused"`
	Flags   list[string] `json:"flags" doc:"Checks that mark the record."`
	Refusal *label       `json:"refusal,omitempty" doc:"Why the row was refused; without values."`
	Fields  []string     `json:"fields,omitempty" nullable:"false" doc:"Those that a refusal is about."`

	Concerns []engine.Concern `json:"concerns,omitempty" nullable:"false" doc:"How the row might undo newer work."`
	Held     bool             `json:"held,omitempty" doc:"The row has a mark, and was refused because of its concerns."`
	Deleted  bool             `json:"deleted,omitempty" doc:"The row is as it was exported, and its record stays deleted."`
}

type importInput struct {
	Collection string `path:"collection" maxLength:"48"`
	Body       ImportBody
}

func (s *server) registerControl() {
	add := s.group(route.TagTransfers, route.Everywhere)
	op := route.Open(http.MethodPost, "/import/{collection}", "import", "Import rows; for the command line only.")
	op.MaxBodyBytes = maxImport
	op.Guard = route.Guard{Scheme: "control", Check: s.requireControl}
	add(route.New(op, s.importRows))
}

// requireControl is a middleware that admits only the command line.
func (s *server) requireControl(ctx huma.Context, next func(huma.Context)) {
	r, w := humago.Unwrap(ctx)
	_, name, err := s.authorizeCommand(r, "import")
	if err != nil {
		writeProblem(w, r, err)
		return
	}
	next(huma.WithValue(ctx, importerKey{}, name))
}

// GrantHeader carries the grant that a protected node gives a command for an administrator's password or a token.
const GrantHeader = "X-Vungxa-Grant"

// importerKey is the context's key for the name under which imported rows are saved.
type importerKey struct{}

// authorizeCommand admits the command line to a job. It returns the job's context, and who runs the command.
func (s *server) authorizeCommand(r *http.Request, job string) (context.Context, string, error) {
	if err := s.fromCommandLine(r); err != nil || s.Control.Authorize == nil {
		return r.Context(), s.Control.Officer, err
	}
	ctx, name, err := s.Control.Authorize(r.Context(), job, r.Header.Get(GrantHeader))
	return ctx, cmp.Or(name, s.Control.Officer), err
}

// fromCommandLine returns an error unless a request may use the control endpoint. A request that appears to come from a
// browser is refused, whatever its credentials.
func (s *server) fromCommandLine(r *http.Request) error {
	if route.IsProxied(r.Context()) {
		return errOnlyAtMachine
	}
	for _, sign := range []string{"Origin", "Sec-Fetch-Site", "Sec-Fetch-Mode", "Cookie", sessionHeader} {
		if r.Header.Get(sign) != "" {
			return node.Errorf(node.Forbidden, "Địa chỉ này chỉ dành cho dòng lệnh, không dành cho trình duyệt.",
				"this address is for the command line, not for a browser")
		}
	}
	token, bearer := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
	given, want := sha256.Sum256([]byte(token)), sha256.Sum256([]byte(s.Control.Secret))
	if !bearer || s.Control.Secret == "" || subtle.ConstantTimeCompare(given[:], want[:]) != 1 {
		return node.Errorf(node.Unauthenticated,
			"Lệnh không có chìa khóa của chương trình đang chạy. Nếu chương trình vừa khởi động lại, "+
				"hãy chạy lại lệnh. Nếu không, hãy chạy lệnh bằng người dùng đã khởi động chương trình.",
			"the command lacks the running program's key; repeat it if the program has just restarted, "+
				"and otherwise run it as the user who started the program")
	}
	return nil
}

// importRows stores the valid rows as one bulk save. Invalid rows are reported, and don't affect the others.
func (s *server) importRows(ctx context.Context, _ route.Caller, in *importInput) (ImportOutcomes, error) {
	c, err := route.Collection(s.Pack(), in.Collection)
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
			out.Outcomes[i] = ImportOutcome{Number: row.Number, Result: "refused", Refusal: reasonOf(err)}
			continue
		}
		rows = append(rows, engine.Row{
			Key: row.Key, Values: values, Defaults: defaults, Mark: row.Mark, Overwrite: in.Body.Overwrite,
			FormerKeys: row.FormerKeys,
		})
		places = append(places, i)
	}
	desk := &reception.Desk{Engine: s.Engine, Pack: s.Pack, Now: s.Now}
	if err := desk.AddDeadlines(c.ID, rows); err != nil {
		return ImportOutcomes{}, err
	}
	importer, _ := ctx.Value(importerKey{}).(string)
	outcomes, err := s.Engine.Upsert(ctx, importer, c.ID, rows, in.Body.DryRun)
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
		out.Refusal = &label{VI: "Dòng này có thể ghi đè việc mới hơn.", EN: "the row might undo newer work"}
	case o.Err != nil:
		out.Result, out.Refusal, out.Fields = "refused", reasonOf(o.Err), node.FieldsOf(o.Err)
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

func reasonOf(err error) *label {
	reason := labelOf(node.Reason(err))
	return &reason
}
