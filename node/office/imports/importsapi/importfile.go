package importsapi

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/office/dossiers/clockhours"
	"github.com/vungxa/vungxa/node/office/exports"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// registerImportFile registers the steps of an import. Each step uploads the file again, so the node keeps nothing
// between them.
func (h Handlers) fileRoutes() []route.Route {
	upload := func(path, id, summary string) route.Operation {
		op := route.Post(path, schema.Write, id, summary)
		op.Slow = true
		op.Upload, op.MaxFileBytes = true, sheet.MaxUpload
		return op
	}
	return route.Group(route.TagTransfers, route.Everywhere,
		route.New(upload("/collections/{c}/import/look", "look-at-file",
			"How a workbook or CSV file would be read: its columns, and the fields proposed for them."), h.lookAtFile),
		route.Streamed[ImportReport](route.Raw(upload("/collections/{c}/import", "import-file",
			"Import a file. The pieces are a workbook with every finding. Hanging up stops it; sending the file again goes on."),
			h.importFile)),
	)
}

type uploadInput struct {
	C         string `path:"c" maxLength:"48"`
	Choices   string `query:"choices" doc:"JSON, all optional: sheet, header (its row), dates (dmy or mdy), columns (field by letter), values (by field), words (by field: code by word; remembered unless the import is dry), accents (fields), sheets (a list of SheetChoice), similar (holds back rows that resemble records; may have seen, their version, with a decision for all and others by rows)."`
	Dry       bool   `query:"dry" doc:"Only say what would happen."`
	Cautious  bool   `query:"cautious" doc:"Also hold back rows without an export's mark that might undo newer work, as the page does."`
	Overwrite bool   `query:"overwrite" doc:"Also apply rows that would be held back."`
	request   *http.Request
}

// Resolve keeps the raw request, so that the uploaded file can be streamed and is never held whole in memory.
func (in *uploadInput) Resolve(ctx huma.Context) []error {
	in.request, _ = humago.Unwrap(ctx)
	return nil
}

// maxUploads is how many files are read at once, which bounds their memory and disk.
const maxUploads = 3

// receive stores an uploaded file temporarily, and returns the import job for it. Calling done discards the file.
func (h Handlers) receive(ctx context.Context, in *uploadInput) (job imports.Job, done func(), err error) {
	job = imports.Job{CodeLists: h.Pack().CodeLists, Now: h.Now().In(h.Pack().Zone())}
	if len(h.Scopes) == 1 {
		job.Stored, job.Scope = h.Records.Each, h.Scopes[0]
		job.Communes = communes.AtOffice(downlink.CommuneOf(h.Scopes[0]), h.Pack().Successors)
	}
	if job.Collection, err = route.Collection(h.Pack(), in.C); err != nil {
		return job, nil, err
	}
	if json.Unmarshal([]byte(cmp.Or(in.Choices, "{}")), &job.Choices) != nil {
		return job, nil, route.Invalid(node.FieldError{Field: "choices", Message: node.Text{VI: "không đọc được", EN: "can't be read"}})
	}
	if job.Remembered, err = h.importMemory().Words(); err != nil {
		return job, nil, err
	}
	if len(job.Choices.Accents) > 0 {
		if err := ml.Accents.Require(h.Records); err != nil {
			return job, nil, err
		}
	}
	if in.request.ContentLength > sheet.MaxUpload {
		return job, nil, sheet.ErrTooLarge
	}
	if h.uploads.Add(1) > maxUploads {
		h.uploads.Add(-1)
		return job, nil, node.Errorf(node.Conflict, "Máy đang đọc các tệp khác. Hãy thử lại khi xong.", "other files are being read; try again when they are done")
	}
	file, discard, err := h.Spool(ctx, in.request.Body)
	if job.File = file; err != nil {
		h.uploads.Add(-1)
		return job, nil, err
	}
	done = func() { discard(); h.uploads.Add(-1) }
	if err := h.recallLayout(&job); err != nil {
		done()
		return job, nil, err
	}
	return job, done, nil
}

// keepsLayouts reports whether a person at an office sees how a job reads its file. No other import depends on what
// she has chosen before.
func (h Handlers) keepsLayouts(job imports.Job) bool {
	return job.Choices.Sheets != nil && len(h.Scopes) == 1
}

func (h Handlers) recallLayout(job *imports.Job) error {
	if !h.keepsLayouts(*job) {
		return nil
	}
	known, err := layouts.Read(h.Layouts, job.Collection.ID)
	if err != nil {
		return err
	}
	return known.Recall(job)
}

// rememberLayout keeps the columns of a file that has headings and has been imported, and the order that its dates show.
func (h Handlers) rememberLayout(ctx context.Context, officer string, job imports.Job, shown imports.Order) error {
	if !h.keepsLayouts(job) {
		return nil
	}
	known, err := layouts.Read(h.Layouts, job.Collection.ID)
	if err != nil {
		return err
	}
	file, err := job.Look()
	if err != nil {
		return err
	}
	l := known.After(file, job.Choices)
	l.Dates = cmp.Or(job.Choices.Dates, shown, job.UsualDates)
	hasOwnOrder := l.Dates == imports.MonthFirst || job.UsualDates != ""
	if file.Header > 0 && (len(l.Columns) > 0 || l.Header > 0 || hasOwnOrder) {
		return known.Remember(ctx, h.Layouts, officer, file, l)
	}
	return nil
}

func (h Handlers) importMemory() imports.Memory {
	return imports.Memory{Engine: h.Records, Pack: h.Pack()}
}

// ImportPreview says how a file would be read.
type ImportPreview struct {
	Encoding string                        `json:"encoding" doc:"Empty for a workbook."`
	Sheets   jsontype.List[string]         `json:"sheets"`
	Sheet    string                        `json:"sheet"`
	Header   int                           `json:"header" doc:"The row with the headings; 0: there is none."`
	Columns  jsontype.List[importColumn]   `json:"columns"`
	Lacking  jsontype.List[string]         `json:"lacking" doc:"Required fields that no column fills."`
	Notes    jsontype.List[jsontype.Label] `json:"notes"`

	Layout *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`
}

type importColumn struct {
	Letter  string                     `json:"letter"`
	Heading string                     `json:"heading"`
	Field   string                     `json:"field" doc:"Empty: it isn't imported."`
	By      string                     `json:"by" enum:",name,content,choice"`
	Samples jsontype.List[importValue] `json:"samples"`
	Unknown jsontype.List[string]      `json:"unknown" doc:"Words that nobody has given a meaning yet."`
	Known   map[string]string          `json:"known,omitempty" doc:"Codes by word, as remembered from earlier imports; empty for no value."`
	Bare    bool                       `json:"bare,omitempty" doc:"It has free text without accents."`
}

type importValue struct {
	Text   string `json:"text"`
	Became string `json:"became" doc:"What it was converted to; else empty."`
}

func importValueOf(text, became string) importValue {
	return importValue{fmt.Sprintf("%.200s", text), fmt.Sprintf("%.200s", became)}
}

func (h Handlers) lookAtFile(ctx context.Context, _ route.Caller, in *uploadInput) (ImportPreview, error) {
	job, done, err := h.receive(ctx, in)
	if err != nil {
		return ImportPreview{}, err
	}
	defer done()
	p, err := job.Look()
	if err != nil {
		return ImportPreview{}, err
	}
	return PreviewOf(p), nil
}

// PreviewOf returns a preview as the API shows it.
func PreviewOf(p *imports.Preview) ImportPreview {
	out := ImportPreview{
		Encoding: p.Encoding, Sheets: p.Sheets, Sheet: p.Sheet, Header: p.Header, Lacking: p.Lacking,
		Notes: importNotes(p.Notes), Layout: p.Layout,
	}
	for _, c := range p.Columns {
		column := importColumn{
			Letter: c.Letter, Heading: c.Heading, Field: c.Field, By: string(c.By), Unknown: c.Unknown,
			Bare: c.Bare,
		}
		column.Known = map[string]string{}
		for _, word := range c.Known {
			column.Known[word.Text] = word.Meaning
		}
		for _, cell := range c.Samples {
			if cell.Was == "" {
				cell.Was, cell.Text = cell.Text, ""
			}
			column.Samples = append(column.Samples, importValueOf(cell.Was, cell.Text))
		}
		out.Columns = append(out.Columns, column)
	}
	return out
}

func importNotes(notes []node.Text) (all jsontype.List[jsontype.Label]) {
	for _, note := range notes {
		all = append(all, jsontype.Label(note))
	}
	return all
}

// ImportReport is the result of importing a file.
type ImportReport struct {
	Rows      int                           `json:"rows"`
	Created   int                           `json:"created"`
	Changed   int                           `json:"changed"`
	Unchanged int                           `json:"unchanged"`
	Rejected  int                           `json:"rejected"`
	Repeated  int                           `json:"repeated" doc:"Rows equal to an earlier one."`
	Held      int                           `json:"held" doc:"Rows that were not applied, because they might undo newer work."`
	Groups    jsontype.List[importGroup]    `json:"groups" doc:"Every kind of finding, by column."`
	Notes     jsontype.List[jsontype.Label] `json:"notes"`
	Taken     jsontype.List[takenRow]       `json:"taken" doc:"The first rows that are created, changed or unchanged."`

	Layout  *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`
	Similar *imports.SimilarRows `json:"similar,omitempty" doc:"Only if the request has similar."`
}

type takenRow struct {
	Row    int    `json:"row"`
	Result string `json:"result" enum:"created,changed,unchanged"`
	Text   string `json:"text" doc:"Its first texts."`
}

type importGroup struct {
	Level  string                       `json:"level" enum:"left-out,doubtful,flagged,noted,held"`
	Kind   string                       `json:"kind"`
	Column string                       `json:"column"`
	Count  int                          `json:"count"`
	First  jsontype.List[importFinding] `json:"first"`
}

type importFinding struct {
	Row    int            `json:"row"`
	Value  importValue    `json:"value"`
	Reason jsontype.Label `json:"reason"`
	Record string         `json:"record,omitempty" doc:"The number of a row that might undo newer work."`
	Stored *string        `json:"stored,omitempty" doc:"What its record has in place of the value."`
}

func (h Handlers) importFile(ctx context.Context, caller route.Caller, in *uploadInput) (*huma.StreamResponse, error) {
	job, done, err := h.receive(ctx, in)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, done)
	inEnglish := h.InEnglish(in.request)
	allowed, fees := job.Allow(h.Viewer(ctx)), h.FeeGuard(ctx)
	allow := func(stored, after map[string]any) error {
		if err := allowed(stored, after); err != nil {
			return err
		}
		if err := clockhours.Check(in.C, stored, after, h.OlderMachines); err != nil {
			return err
		}
		return fees.Check(job.Collection, stored, after)
	}
	sink := imports.EngineSink{
		Engine: h.Unfiltered, Officer: caller.Officer.Name, Collection: in.C, Dry: in.Dry, Allow: allow,
		Cautious: in.Cautious, Overwrite: in.Overwrite,
	}
	author, desk := caller.Current().ID, h.Desk()
	sink.Complete = func(collection string, rows []engine.Row) error {
		job.NameAuthor(author, rows)
		return desk.AddDeadlines(collection, rows)
	}
	return h.Stream(ctx, func(ctx context.Context, tell func(any) error) (any, error) {
		pieces := exports.Pieces(tell)
		file, err := imports.NewReportFile(pieces, sheet.XLSX, inEnglish)
		if err != nil {
			return nil, err
		}
		job.Found = file.Add
		job.Progress = func(p imports.Progress) { _ = tell(exports.Piece{Done: p.Done, Total: p.Total}) } // if the page is gone, ctx ends
		report, err := job.Run(ctx, sink)
		if err == nil && !in.Dry {
			err = h.importMemory().Remember(ctx, sink.Officer, report.Learned)
		}
		if err == nil && !in.Dry && report.Created+report.Changed+report.Unchanged > 0 {
			err = h.rememberLayout(ctx, sink.Officer, job, report.Dates.Shown)
		}
		if err != nil {
			return nil, err
		}
		return importReportOf(report), errors.Join(file.Close(), pieces.Flush())
	}), nil
}

func importReportOf(r *imports.Report) ImportReport {
	out := ImportReport{
		Rows: r.Rows, Created: r.Created, Changed: r.Changed, Unchanged: r.Unchanged, Rejected: r.Rejected,
		Repeated: r.Repeated, Notes: importNotes(r.Notes), Layout: r.Layout,
	}
	out.Held, out.Similar = r.Held, r.Similar
	results := map[imports.State]string{
		imports.Created: "created", imports.Changed: "changed", imports.Unchanged: "unchanged",
	}
	for _, row := range r.Taken {
		out.Taken = append(out.Taken, takenRow{row.Row, results[row.State], row.Cells.Reveal()})
	}
	for _, g := range r.Groups {
		group := importGroup{
			Level: string(g.First[0].Level), Kind: g.First[0].Kind, Column: g.First[0].Column, Count: g.Count,
		}
		for _, e := range g.First {
			group.First = append(group.First, importFindingOf(e))
		}
		out.Groups = append(out.Groups, group)
	}
	return out
}

func importFindingOf(e imports.RowError) importFinding {
	out := importFinding{
		Row: e.Row, Value: importValueOf(e.Value.Reveal(), e.Became.Reveal()), Reason: jsontype.Label(e.Reason),
		Record: e.Record.Reveal(),
	}
	if e.Compared {
		out.Stored = new(fmt.Sprintf("%.200s", e.Stored.Reveal()))
	}
	return out
}
