// Package reportsapi serves the routes by which reports are requested, filled in and sent.
// Package reports has the rules. An officer who is limited to some fields of work is refused a report that
// lists the records of others.
package reportsapi

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/workspace"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Handlers has what the routes of reports need.
type Handlers struct {
	*workspace.Workspace
	// Unfiltered is what reports are counted in. They list no restricted record.
	Unfiltered Engine
	// Undecided, unless nil, returns the records that wait for a person's decision, by collection.
	Undecided func(context.Context) (map[string][]crdt.RecordID, error)
	// Colleagues, unless nil, returns the office's other machines that count.
	Colleagues func() ([]roster.Colleague, error)
	// Centre is set at the centre, which asks provinces instead of communes.
	Centre bool

	desk func() *reports.Desk
}

// Engine is the part of the engine that reports are counted in.
type Engine interface {
	reports.Engine
	reports.ScopedRecords
}

// Routes returns the routes of reports.
func (h Handlers) Routes() []route.Route {
	h.desk = sync.OnceValue(h.reportDesk)
	return append(h.officeRoutes(), route.Group(route.TagReports, route.Everywhere,
		route.New(route.Get("/reports", schema.Read, "reports", "All reports, the most urgent first.").
			With(route.Policy{Impersonal: true}), h.list),
		route.New(route.Post("/reports", schema.Write, "request-report",
			"Send an Excel template and a deadline to communes.").
			With(route.Policy{Idempotency: route.CachedKey}).WithFile(form.MaxBytes), h.request),
		route.New(route.Post("/reports/preview", schema.Write, "preview-report",
			"How a template is understood. Nothing is saved.").WithFile(form.MaxBytes), h.preview),
		route.New(route.Post("/reports/disaster", schema.Write, "begin-disaster",
			"Begin a disaster report on the built-in form; a province asks communes for it.").
			With(route.Policy{Idempotency: route.CachedKey}), h.disaster),
		route.New(route.Get("/reports/{id}", schema.Read, "report",
			"An office's draft or answer; at a province, the total and who is missing."), h.open),
		route.New(route.Patch("/reports/{id}", schema.Write, "fill-report",
			"Change the draft, which stays on this machine. An empty change reopens a sent report.").
			WithFile(form.MaxBytes), h.fill),
		route.Raw(route.Get("/reports/{id}/workbook", schema.Read, "report-workbook",
			"The same as an Excel file.").
			With(route.Policy{Access: access.Export}), h.workbook),
		route.Raw(route.Get("/reports/{id}/rows", schema.Read, "report-rows",
			"The records that a cell counts."), h.rows),
		route.New(route.Get("/reports/{id}/households", schema.SeeResidents, "relief-list",
			"The households that a disaster has hit, each once.").With(route.Policy{On: route.Office}), h.households),
		h.filingRoute(),
		route.New(route.Post("/reports/{id}/send", schema.Write, "send-report",
			"Send the draft by whatever carrier comes next."), h.send),
		route.New(route.Post("/reports/{id}/remind", schema.Write, "remind-report",
			"Ask the communes that are missing."), h.remind),
		route.New(route.Put("/reports/{id}/closed", schema.Write, "close-report",
			"Stop asking for a report, or ask again."), h.close),
		h.switchSumRoute(),
	)...)
}

func (h Handlers) reportDesk() *reports.Desk {
	records := unfilteredCounts{h.Unfiltered, h.Records}
	d := &reports.Desk{Engine: records, Pack: h.Pack, Now: h.Now, Undecided: h.Undecided, Centre: h.Centre}
	d.Colleagues = h.Colleagues
	if h.Communes != nil {
		d.SaveIn, d.Unconfirmed = h.Communes.SaveIn, downlink.Unconfirmed(h.Communes)
		d.Scoped = h.Unfiltered
	} else {
		d.Office, d.Unguarded = h.Desk().Commune, h.Unfiltered
		d.Roll, d.Sees = h.Roll, h.Records.Sees
		d.Replies = Replies(h.Unfiltered, h.Pack)
		d.SeesPeople = func(ctx context.Context) bool { return slices.Contains(h.Rights(ctx), schema.SeeResidents) }
	}
	return d
}

type (
	reportBegun struct {
		ID string `json:"id"`
	}
)

type listInput struct {
	Commune string `query:"commune" maxLength:"16" doc:"Only this commune's reports, each as it stands for it."`
	News    bool   `query:"news" doc:"Also find out which reports have news from the hamlets."`
}

func (h Handlers) list(ctx context.Context, _ route.Caller, in *listInput) (jsontype.List[reports.Report], error) {
	if in.Commune != "" {
		return h.desk().ListFor(in.Commune)
	}
	list, err := h.desk().List()
	if err == nil && in.News {
		err = h.desk().MarkNews(ctx, list)
	}
	return list, err
}

func cellValues(cells map[string]string) (form.Values, error) {
	v := form.Values{}
	for cell, value := range cells {
		ref, err := form.ParseRef(cell)
		if err != nil {
			return nil, err
		}
		v[ref] = value
	}
	return v, nil
}

func (h Handlers) scopes(codes []string) (all []crdt.Scope, err error) {
	communes, err := downlink.Chosen(h.Communes, codes)
	for _, c := range communes {
		all = append(all, downlink.ScopeOf(c.Code))
	}
	return all, err
}

// ReportTemplate is the Excel workbook that defines a report, with the clerk's corrections to what its cells mean.
// Marks give the cells' types, and Ties link cells to the records that fill them.
type ReportTemplate struct {
	Workbook []byte            `json:"workbook"`
	Marks    map[string]string `json:"marks,omitempty" maxProperties:"2000" doc:"By cell: fixed, number, rate, text or moment; with a figure, as rate:dossiers.on_time."`

	Ties  []sources.Tie `json:"ties,omitempty" maxItems:"1000" doc:"Only confirmed ties, and marks with a figure, fill cells. Left out: the ties of the last form of the same kind, if any; the built-in forms need none. Headings alone fill nothing."`
	Trial *ReportTrial  `json:"trial,omitempty" doc:"For a preview: whose records the ties are counted in."`
}

// ReportTrial chooses the commune and the period in which a template is tried.
type ReportTrial struct {
	Commune string `json:"commune,omitempty" maxLength:"32" doc:"An office counts in its own records."`
	From    string `json:"from,omitempty" maxLength:"10" doc:"Left out: the template's period, or this month."`
	To      string `json:"to,omitempty" maxLength:"10"`
}

func (h Handlers) preview(
	ctx context.Context, _ route.Caller, in *struct{ Body ReportTemplate },
) (*reports.ReportPage, error) {
	marks, err := cellValues(in.Body.Marks)
	if err != nil {
		return nil, err
	}
	o := reports.Order{Template: in.Body.Workbook, Marks: marks, Ties: in.Body.Ties}
	if trial := in.Body.Trial; trial != nil {
		o.From, o.To = trial.From, trial.To
		if h.Communes != nil {
			o.Communes, err = h.scopes([]string{trial.Commune})
		}
	}
	if err != nil {
		return nil, err
	}
	return h.desk().Try(ctx, o)
}

type reportOrder struct {
	ReportTemplate
	Title    string    `json:"title" maxLength:"300"`
	From     string    `json:"from" maxLength:"10"`
	To       string    `json:"to" maxLength:"10"`
	Due      time.Time `json:"due"`
	Disaster bool      `json:"disaster,omitempty"`
	Communes []string  `json:"communes,omitempty" maxItems:"500" doc:"None: all."`
}

func (h Handlers) request(
	ctx context.Context, caller route.Caller, in *struct{ Body reportOrder },
) (_ reportBegun, err error) {
	b := in.Body
	o := reports.Order{Template: b.Workbook, Title: b.Title, From: b.From, To: b.To, Due: b.Due, Disaster: b.Disaster}
	o.Ties = b.Ties
	if o.Communes, err = h.scopes(b.Communes); err != nil {
		return reportBegun{}, err
	}
	if o.Marks, err = cellValues(b.Marks); err != nil {
		return reportBegun{}, err
	}
	id, err := h.desk().Request(context.WithoutCancel(ctx), caller.Officer.Name, o)
	return reportBegun{id}, err
}

type disasterInput struct {
	Body struct {
		Began    time.Time `json:"began" doc:"The minute at which a known disaster began picks that one."`
		Kind     string    `json:"kind,omitempty" enum:"storm,flood,flash_flood,landslide,hail,whirlwind,cold,drought,wildfire,earthquake,other"`
		Communes []string  `json:"communes,omitempty" maxItems:"500" doc:"At a province. None: all."`
	}
}

func (h Handlers) disaster(ctx context.Context, caller route.Caller, in *disasterInput) (_ reportBegun, err error) {
	var communes []crdt.Scope
	if h.Communes != nil {
		if communes, err = h.scopes(in.Body.Communes); err != nil {
			return reportBegun{}, err
		}
	}
	id, err := h.desk().BeginDisasterOf(ctx, caller.Officer.Name, in.Body.Kind, in.Body.Began, communes)
	return reportBegun{id}, err
}

type reportInput struct {
	ID      string `path:"id" maxLength:"64"`
	Commune string `query:"commune" maxLength:"32" doc:"At a province: this commune's answer instead of the total."`
	Sending int    `query:"sending" minimum:"0" doc:"An earlier answer, counted from 1."`
}

var errListsOthers = node.Errorf(node.Forbidden,
	"Báo cáo này liệt kê cả hồ sơ ngoài lĩnh vực của bạn. Hãy nhờ cán bộ xem được mọi hồ sơ lập và gửi.",
	"this report lists dossiers outside your fields too; ask an officer who sees all of them to send it")

// admit keeps a report from an officer who is limited to some fields of work, if it lists the records of all. It
// also keeps an own form from one who may not see its source.
func (h Handlers) admit(ctx context.Context, id string) error {
	if err := h.desk().AdmitOwn(ctx, id); err != nil || h.Limits(ctx).Fields == nil {
		return err
	}
	listed, err := h.desk().Listed(ctx, id)
	if slices.ContainsFunc(listed, h.Limits(ctx).Narrow) {
		return errListsOthers
	}
	return err
}

func (h Handlers) open(ctx context.Context, _ route.Caller, in *reportInput) (*reports.ReportPage, error) {
	return h.report(ctx, in)
}

func (h Handlers) report(ctx context.Context, in *reportInput) (*reports.ReportPage, error) {
	if err := h.admit(ctx, in.ID); err != nil {
		return nil, err
	}
	return h.desk().Open(ctx, in.ID, in.Commune, in.Sending)
}

// after returns the updated report as the response to a change, or err if the change failed.
func (h Handlers) after(ctx context.Context, id string, err error) (*reports.ReportPage, error) {
	if err != nil {
		return nil, err
	}
	return h.report(ctx, &reportInput{ID: id})
}

type reportWorkbookOutput struct {
	ContentType string `header:"Content-Type" hidden:"true"`
	Disposition string `header:"Content-Disposition" hidden:"true"`
	Body        []byte `contentType:"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"`
}

func (h Handlers) workbook(ctx context.Context, _ route.Caller, in *reportInput) (*reportWorkbookOutput, error) {
	page, err := h.report(ctx, in)
	if err != nil {
		return nil, err
	}
	content, err := page.Workbook()
	return &reportWorkbookOutput{"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", `attachment; filename="bao-cao.xlsx"`, content}, err
}

type fillReportInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Cells    map[string]string `json:"cells,omitempty" doc:"As typed, by cell."`
		Reset    string            `json:"reset,omitempty" doc:"A cell that the program fills again."`
		TakeList bool              `json:"take_list,omitempty" doc:"Instead: take the household list's numbers."`
		Workbook []byte            `json:"workbook,omitempty" doc:"Instead: the form as it was filled in with Excel."`

		Confirmed bool `json:"confirmed,omitempty" doc:"Take the workbook although it names another period or unit."`

		Offer string   `json:"offer,omitempty" doc:"Instead: decide about this version of the hamlets' answers."`
		Take  []string `json:"take,omitempty" maxItems:"2000" doc:"The cells that get the hamlets' answers."`
	}
}

func (h Handlers) fill(ctx context.Context, _ route.Caller, in *fillReportInput) (*reports.ReportPage, error) {
	if err := h.admit(ctx, in.ID); err != nil {
		return nil, err
	}
	if in.Body.Workbook != nil && in.Body.Confirmed {
		return h.after(ctx, in.ID, h.desk().TakeConfirmedWorkbook(ctx, in.ID, in.Body.Workbook))
	}
	if in.Body.Workbook != nil {
		return h.after(ctx, in.ID, h.desk().TakeWorkbook(ctx, in.ID, in.Body.Workbook))
	}
	if in.Body.Offer != "" {
		return h.after(ctx, in.ID, h.desk().TakeReplies(ctx, in.ID, in.Body.Offer, in.Body.Take))
	}
	if in.Body.TakeList {
		return h.after(ctx, in.ID, h.desk().TakeList(ctx, in.ID))
	}
	typed, err := cellValues(in.Body.Cells)
	var reset form.Ref
	if err == nil && in.Body.Reset != "" {
		reset, err = form.ParseRef(in.Body.Reset)
	}
	if err != nil {
		return nil, err
	}
	return h.after(ctx, in.ID, h.desk().Type(ctx, in.ID, typed, reset))
}

type sendReportInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Version string `json:"version" doc:"Of the draft that the officer checked."`
		Final   bool   `json:"final,omitempty" doc:"The disaster is over."`
	}
}

func (h Handlers) send(ctx context.Context, caller route.Caller, in *sendReportInput) (*reports.ReportPage, error) {
	if err := h.admit(ctx, in.ID); err != nil {
		return nil, err
	}
	return h.after(ctx, in.ID, h.desk().Send(ctx, caller.Officer.Name, in.ID, in.Body.Version, in.Body.Final))
}

type remindReportInput struct {
	ID      string `path:"id" maxLength:"64"`
	Commune string `query:"commune" maxLength:"16" doc:"The code of the only one to remind."`
}

func (h Handlers) remind(
	ctx context.Context, caller route.Caller, in *remindReportInput,
) (*reports.ReportPage, error) {
	if in.Commune != "" {
		return h.after(ctx, in.ID, h.desk().RemindCommune(ctx, caller.Officer.Name, in.ID, in.Commune))
	}
	return h.after(ctx, in.ID, h.desk().Remind(ctx, caller.Officer.Name, in.ID))
}

type closeReportInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Closed bool `json:"closed"`
	}
}

func (h Handlers) close(ctx context.Context, caller route.Caller, in *closeReportInput) (*reports.ReportPage, error) {
	return h.after(ctx, in.ID, h.desk().Close(ctx, caller.Officer.Name, in.ID, in.Body.Closed))
}

type reportRowsInput struct {
	ID   string `path:"id" maxLength:"64"`
	Cell string `query:"cell" maxLength:"20"`
	From int    `query:"from" minimum:"0"`
}

type reportRows struct {
	Rows   jsontype.List[reportRecord] `json:"rows"`
	Hidden int                         `json:"hidden" doc:"Records of this page that the officer may not see."`
	Left   int                         `json:"left" doc:"Records after this page."`
	Next   int                         `json:"next" doc:"Where the next page begins."`
}

type reportRecord struct {
	Task       workspace.Task `json:"task"`
	ReceivedMS *int64         `json:"received_ms"`
	ResolvedMS *int64         `json:"resolved_ms"`
}

const reportRowsPage = 30

func (h Handlers) rows(ctx context.Context, _ route.Caller, in *reportRowsInput) (*struct{ Body reportRows }, error) {
	cell, err := form.ParseRef(in.Cell)
	if err = cmp.Or(err, h.desk().AdmitOwn(ctx, in.ID)); err != nil {
		return nil, err
	}
	all, err := h.desk().Rows(ctx, in.ID, cell)
	from := min(in.From, len(all))
	next := min(from+reportRowsPage, len(all))
	out := reportRows{Left: len(all) - next, Next: next}
	for _, row := range all[from:next] {
		v, err := h.Records.Get(ctx, row.Collection, row.ID)
		if node.CodeOf(err) == node.NotFound {
			out.Hidden++
			continue
		}
		if err != nil {
			return nil, err
		}
		c, _ := h.Pack().Collection(row.Collection)
		received, _, _ := c.Fact(v.Values)
		resolved, err := h.desk().Ending(in.ID, c, v.Values)
		if err != nil {
			return nil, err
		}
		t, err := h.TaskOf(ctx, v)
		if err != nil {
			return nil, err
		}
		out.Rows = append(out.Rows, reportRecord{t, received, resolved})
	}
	return &struct{ Body reportRows }{out}, err
}
