package reports

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// ReportPage is a report as a page shows it. The types' names are those of the API's document.
type ReportPage struct {
	Report     Report          `json:"report"`
	Blocks     []ReportBlock   `json:"blocks" nullable:"false"`
	Computable bool            `json:"computable" doc:"False: some formulas are left for Excel."`
	Editing    bool            `json:"editing" doc:"It is the office's draft."`
	Version    string          `json:"version,omitempty" doc:"Of the draft; sending needs it."`
	Doubts     []string        `json:"doubts,omitempty" doc:"Rows that fail the template's own checks."`
	Fallen     []string        `json:"fallen,omitempty" doc:"Running totals that are lower than last time."`
	Sendings   []ReportSending `json:"sendings,omitempty" doc:"Of the commune shown, the oldest first."`
	Communes   []ReportCommune `json:"communes,omitempty" doc:"Beside the total."`
	NoTotal    *ReportText     `json:"no_total,omitempty" doc:"Why the answers can't be put into one workbook."`

	Findings []ReportFinding `json:"findings,omitempty" doc:"Cells that are at odds with the template or with others."`
	Tying    *ReportTying    `json:"tying,omitempty" doc:"In a preview."`

	Merged          bool                   `json:"merged,omitempty" doc:"It combines answers that were sent apart."`
	Differences     []ReportDifference     `json:"differences,omitempty" doc:"The commune settles them."`
	Acknowledgement *ReportAcknowledgement `json:"acknowledgement,omitempty" doc:"Of casualties or a request for help."`

	Undecided int64 `json:"undecided,omitempty" doc:"Counted records that wait for a decision, or did at the sending."`
	LeftOut   int64 `json:"left_out,omitempty" doc:"Rows of the portal's lists that its counts lack."`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the period."`

	ShortByCommune map[string][]portallists.ShortSource `json:"short_by_commune,omitempty" doc:"Beside the total."`

	NoChannel    int64  `json:"no_channel,omitempty" doc:"Dossiers without a channel, which no cell by channel counts."`
	RecordsBegin string `json:"records_begin,omitempty" doc:"In a draft: the registers know nothing before this day."`

	Unknown       []ReportUnknown `json:"unknown,omitempty" doc:"Records that lack a fact on which its cells depend."`
	UnknownUntold int64           `json:"unknown_untold,omitempty" doc:"Communes whose unknown part may be missing."`

	Later []ReportLaterCount `json:"later,omitempty" doc:"At the office: counts that have changed since it was sent."`

	CountedOtherwise bool `json:"counted_otherwise,omitempty" doc:"Instead of later: the way of counting has changed."`

	Footnotes []string `json:"footnotes,omitempty" doc:"In Vietnamese: what the form lacks, and how it counts."`

	Unheard []roster.Colleague `json:"unheard,omitempty" doc:"Machines whose work a draft's counted cells may lack."`

	Coverage *ReportCoverage  `json:"coverage,omitempty" doc:"At the centre."`
	Withheld []ReportWithheld `json:"withheld,omitempty" doc:"At the centre: what provinces never send."`

	WithoutTotal []ReportWithheld `json:"without_total,omitempty" doc:"Formulas for which a total shows nothing."`
	Sums         []ReportSum      `json:"sums,omitempty" doc:"Beside the total: what can be switched off."`

	Ranges   []ReportRange  `json:"ranges,omitempty" doc:"Numbers that aren't settled; in a draft, once it is sent."`
	Disaster *DisasterState `json:"disaster,omitempty"`

	Hamlets *ReportOffer `json:"hamlets,omitempty" doc:"At the office, if the hamlets were asked for it."`

	book *form.Book
}

// ReportFinding is a cell to look at again, such as a part that is larger than its whole.
type ReportFinding struct {
	Ref  string     `json:"ref"`
	Name string     `json:"name"`
	Says ReportText `json:"says"`
}

// ReportText is a sentence in both languages.
type ReportText node.Text

// ReportBlock is the view model of a part of a sheet: a table if Boxed is set, or else the lines between tables.
type ReportBlock struct {
	Sheet   string      `json:"sheet"`
	Boxed   bool        `json:"boxed"`
	NextRow string      `json:"next_row,omitempty" doc:"Typing into this cell adds a row to the list."`
	Rows    []ReportRow `json:"rows" nullable:"false"`
}

// ReportRow is the view model of one row of a ReportBlock, with the cells that begin in it.
type ReportRow struct {
	Cells []ReportCell `json:"cells" nullable:"false"`
}

// ReportCell is the view model of a visible cell, which spans Rows and Cols. Head marks a heading, Sum a formula or
// total, Blocked a shaded cell, and Words left-aligned text. Input is nil unless a commune fills the cell in.
type ReportCell struct {
	Ref     string       `json:"ref"`
	Text    string       `json:"text"`
	Rows    int          `json:"rows"`
	Cols    int          `json:"cols"`
	Head    bool         `json:"head,omitempty"`
	Bold    bool         `json:"bold,omitempty"`
	Sum     bool         `json:"sum,omitempty"`
	Blocked bool         `json:"blocked,omitempty"`
	Words   bool         `json:"words,omitempty"`
	Input   *ReportInput `json:"input,omitempty"`
	Unknown int64        `json:"unknown,omitempty" doc:"Records that a sum includes, and none of its parts."`
	Amount  bool         `json:"amount,omitempty" doc:"It takes a number that can be added, and not a code or a date."`
}

// ReportInput is a cell that a commune fills in.
type ReportInput struct {
	Name    string      `json:"name"`
	Kind    string      `json:"kind" enum:"number,rate,text,moment"`
	Origin  string      `json:"origin" enum:"register,last,typed,empty"`
	Value   string      `json:"value"`
	Counted string      `json:"counted,omitempty" doc:"What the registers say."`
	Counts  *ReportText `json:"counts,omitempty" doc:"What is counted."`
	Last    string      `json:"last,omitempty" doc:"Last period's value."`
	Choices []string    `json:"choices,omitempty"`
	Fault   *ReportText `json:"fault,omitempty"`

	Type string     `json:"type" enum:"count,amount,rate,yesno,choice,text,moment" doc:"Its kind, more exactly."`
	Tie  *ReportTie `json:"tie,omitempty" doc:"In a preview."`
}

// ReportSending is one submission of a report. Tick is its delivery status, and Final ends a disaster's daily reports.
type ReportSending struct {
	AtMS  int64  `json:"at_ms"`
	By    string `json:"by"`
	Tick  string `json:"tick" enum:"here,office,province,covered"`
	Final bool   `json:"final"`
}

// ReportCommune is one commune's progress in answering a report. Missing means that it owes an answer, and Final that
// it has sent its last one on a disaster.
type ReportCommune struct {
	Code       string `json:"code"`
	Name       string `json:"name"`
	Missing    bool   `json:"missing"`
	Arrived    bool   `json:"arrived" doc:"The office has signed for the request and any reminder."`
	SentMS     int64  `json:"sent_ms"`
	RemindedMS int64  `json:"reminded_ms"`
	Final      bool   `json:"final"`
	Merged     bool   `json:"merged,omitempty" doc:"Its part of the total combines answers that were sent apart."`

	Coverage *ReportCoverage `json:"coverage,omitempty" doc:"At the centre, where this is a province that has answered."`
	Outdated bool            `json:"outdated,omitempty" doc:"At the centre: its communes' answers have changed since."`
}

func newInput(in *form.Input, value string) *ReportInput {
	return &ReportInput{
		Name: cmp.Or(in.Name(), in.Cell()), Kind: string(in.Kind), Type: string(in.Type), Origin: fromNowhere,
		Value: value, Choices: in.Choices,
	}
}

func newPage(r Report, book *form.Book, inputs map[form.Ref]*ReportInput) *ReportPage {
	page := &ReportPage{Report: r, Blocks: []ReportBlock{}, Computable: book.Computed(), Doubts: book.Doubts(),
		WithoutTotal: withoutTotal(book), book: book}
	for _, found := range book.Findings() {
		page.Findings = append(page.Findings, ReportFinding{found.String(), found.Name, ReportText(found.Says)})
	}
	for _, b := range book.Blocks() {
		block := ReportBlock{Sheet: b.Sheet, Boxed: b.Boxed}
		if b.NextRow != nil {
			block.NextRow = b.NextRow.String()
		}
		for _, row := range b.Rows {
			cells := make([]ReportCell, len(row))
			for i, c := range row {
				cells[i] = ReportCell{
					c.String(), c.Text, c.Rows, c.Cols, c.Head, c.Bold, c.Sum, c.Blocked, c.Words, inputs[c.Ref],
					book.UndividedIn(c.Ref), c.Amount,
				}
			}
			block.Rows = append(block.Rows, ReportRow{cells})
		}
		page.Blocks = append(page.Blocks, block)
	}
	return page
}

// Workbook returns the report that the page shows as an Excel file.
func (p *ReportPage) Workbook() ([]byte, error) {
	if p.NoTotal != nil {
		return nil, &node.Error{Code: node.TooLarge, Message: node.Text(*p.NoTotal)}
	}
	p.book.SetFootnotes(slices.Concat(p.Footnotes, legendOf(p.book)))
	p.book.SetPeriod(p.Report.From, p.Report.To)
	return p.book.Bytes()
}

// Open returns a report's page. An office sees its draft or else its merged answers; a province sees the total, or the
// commune with the given code. sending, unless it is 0, selects an answer, counted from 1.
func (d *Desk) Open(ctx context.Context, id, commune string, sending int) (*ReportPage, error) {
	r, err := d.find(id)
	if err != nil {
		return nil, err
	}
	page, err := d.open(ctx, r, commune, sending)
	if err == nil {
		err = d.notePeoplesDay(ctx, r, page)
	}
	if err != nil {
		return nil, err
	}
	page.Footnotes = append(page.shortfalls(), page.Footnotes...)
	if page.Report.Disaster && commune == "" && sending == 0 {
		err = d.addDisasterState(ctx, page)
	}
	return page, err
}

func (d *Desk) open(ctx context.Context, r *report, commune string, sending int) (_ *ReportPage, err error) {
	switch {
	case d.Centre && commune == "":
		return d.nationalPage(ctx, r)
	case d.Centre:
		return d.provincePage(ctx, r, commune, sending)
	case d.SaveIn != nil && commune == "":
		return d.totalPage(ctx, r)
	}
	p, w := r.parts[downlink.ScopeOf(commune)], &filling{}
	if d.SaveIn == nil {
		if w, err = d.fill(ctx, r); err != nil {
			return nil, err
		}
		p = r.own()
	}
	var state *DisasterState
	if w.list.basis != "" && sending == 0 {
		state = &DisasterState{ListDiffers: w.listDiffers(), Unreported: w.list.hasUnreported(w.sent)}
	}
	var page *ReportPage
	switch {
	case w.editing && sending == 0:
		if page, err = d.draftPage(w); err == nil {
			page.Undecided, err = d.undecidedIn(ctx, w)
		}
		if err == nil {
			page.Unheard, err = d.unheardIn(w)
		}
		if err == nil {
			page.LeftOut, err = d.leftOutOf(w)
		}
		if err == nil {
			page.ShortSources, err = d.shortSourcesOf(w)
		}
	case p == nil || sending < 0 || max(sending, 1) > len(p.answers):
		return nil, errNoReport
	case sending > 0:
		var values form.Values
		if values, err = d.sent(ctx, p.answers[sending-1]); err == nil {
			a := p.answers[sending-1]
			page, err = d.sentPage(ctx, r, p, a, a.unknown(), values, w.cells)
		}
	default:
		if w.sent == nil {
			w.sent, err = d.merge(ctx, r, p)
		}
		if err == nil {
			page, err = d.mergedPage(ctx, r, p, w.sent, w.cells)
		}
		if err == nil && d.SaveIn == nil {
			err = d.compareWithRegisters(ctx, w, page)
		}
	}
	if err == nil && r.disaster && sending == 0 {
		page.Acknowledgement, err = d.acknowledgement(ctx, w.sent)
	}
	if err != nil {
		return nil, err
	}
	if page.Disaster = state; sending == 0 {
		page.Hamlets = w.offer()
	}
	for i, open := range page.Ranges {
		page.Ranges[i].List = w.list.totals[open.Ref].IsRange()
		page.Ranges[i].MayBeDead = open.Ref == missingCell && w.list.basis != "" &&
			w.pending[inputAt(w.inputs, missingCell).Ref].doubted() > 0
	}
	if !page.Editing {
		sent := p.answers[cmp.Or(sending, len(p.answers))-1]
		page.Undecided, page.LeftOut = sent.undecided, sent.leftOut
		page.ShortSources = decodeShortSources(sent.shortSources)
	}
	page.Sendings, err = d.sendings(ctx, p)
	return page, err
}

func (d *Desk) sendings(ctx context.Context, p *part) (all []ReportSending, err error) {
	for _, a := range p.answers {
		v, err := d.Engine.Get(ctx, a.storedIn(), a.id)
		if err != nil {
			return nil, err
		}
		all = append(all, ReportSending{a.atMS, v.CreatedBy, v.Tick.String(), a.final})
	}
	return all, nil
}

func (d *Desk) draftPage(w *filling) (*ReportPage, error) {
	book, err := w.form.Fill(d.Office, d.now(), w.values)
	if err != nil {
		return nil, err
	}
	lacking := w.unknown()
	book.AddUndivided(unknownReader{}.place(lacking))
	if w.plan.Unrecorded {
		var unknown []form.Ref
		for _, in := range w.inputs {
			if w.values[in.Ref] == "" && w.plan.Of(in.Ref) != nil {
				unknown = append(unknown, in.Ref)
			}
		}
		book.MarkUnknown(unknown)
	}
	page := newPage(d.summary(w.report), book, w.cells)
	page.Editing, page.Version, page.Footnotes = true, w.version(), w.options()
	page.RecordsBegin = w.recordsBegin
	page.setUnknown(lacking)
	page.Findings = append(page.Findings, w.outliers()...)
	page.Findings = append(page.Findings, w.peopleOfToday(d.now())...)
	page.setDoubledRows(w.sent)
	page.setDifferences(w.differences())
	for _, in := range w.inputs {
		now, _ := form.ParseNumber(w.values[in.Ref])
		before, _ := form.ParseNumber(w.cells[in.Ref].Last)
		if w.disaster && in.Kind == form.Number && before > 0 && now < before {
			page.Fallen = append(page.Fallen, in.Name())
		}
	}
	return page, d.setOwnRanges(page, w.form, w.values, w.ranges())
}

func (d *Desk) mergedPage(
	ctx context.Context, r *report, p *part, m *merged, today map[form.Ref]*ReportInput,
) (*ReportPage, error) {
	page, err := d.sentPage(ctx, r, p, p.latest(), p.unknown(m.combinesAnswers()), m.values, today)
	if err != nil {
		return nil, err
	}
	_, name := p.commune(d.Pack())
	page.Merged = m.combinesAnswers()
	page.setDoubledRows(m)
	page.setDifferences(m.differences(name))
	return page, d.setOwnRanges(page, m.form, m.values, m.ranges())
}

// sentPage builds the page for a submitted answer. At the office, today has the cells as they are counted now, so that
// they still link to their records.
func (d *Desk) sentPage(
	ctx context.Context, r *report, p *part, a answer, lacking *unknownPart, v form.Values,
	today map[form.Ref]*ReportInput,
) (*ReportPage, error) {
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	for ref, c := range today {
		if c.Value, c.Origin, c.Fault = v[ref], fromRegister, nil; c.Counts == nil {
			delete(today, ref)
		}
	}
	_, name := p.commune(d.Pack())
	book, err := f.Fill(cmp.Or(d.Office, name), d.at(a.atMS), v)
	if err != nil {
		return nil, err
	}
	reader, err := d.unknownReader(ctx, r)
	if err != nil {
		return nil, err
	}
	book.AddUndivided(reader.place(lacking))
	page := newPage(d.summary(r), book, today)
	page.setUnknown(lacking)
	return page, nil
}
