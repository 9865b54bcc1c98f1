package reports

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Totals lets a province answer the centre's reports. An approval is kept in the province's own scope, and Send copies
// it to the uplink.
type Totals struct {
	Desk     *Desk
	Province string                // its name
	Scope    crdt.Scope            // its own, which no commune holds
	Uplink   func() *engine.Engine // returns nil while there is none
}

// TotalPreview is exactly what the centre gets if the province approves it.
type TotalPreview struct {
	Request     Report            `json:"request" doc:"As the centre asked for it, with its deadline and reminder."`
	Blocks      []ReportBlock     `json:"blocks" nullable:"false"`
	Coverage    ReportCoverage    `json:"coverage"`
	OnlyParts   bool              `json:"only_parts,omitempty" doc:"It has answers, but of no whole commune."`
	Withheld    []ReportWithheld  `json:"withheld,omitempty"`
	LongNumbers []TotalLongNumber `json:"long_numbers,omitempty"`
	Version     string            `json:"version" doc:"Approving needs it."`
	Approved    *TotalApproval    `json:"approved,omitempty" doc:"The total that the centre has, or is about to get."`

	Ranges       []ReportRange    `json:"ranges,omitempty"`
	WithoutTotal []ReportWithheld `json:"without_total,omitempty" doc:"Formulas for which the centre gets nothing."`
	Unknown      []ReportUnknown  `json:"unknown,omitempty" doc:"Records that lack a fact. Their numbers go too."`
}

// TotalLongNumber is a commune's number that could be an identity number. Sums leave it out unless it is confirmed.
type TotalLongNumber struct {
	Key       string `json:"key"`
	Commune   string `json:"commune"`
	Name      string `json:"name" doc:"Of its cell."`
	Value     string `json:"value"`
	Confirmed bool   `json:"confirmed"`
}

// TotalApproval describes an approved total.
type TotalApproval struct {
	AtMS     int64          `json:"at_ms"`
	By       string         `json:"by" doc:"Empty if a restore has lost the approval."`
	Coverage ReportCoverage `json:"coverage"`
	Arrived  bool           `json:"arrived" doc:"The centre has signed a receipt for it."`
	Outdated bool           `json:"outdated" doc:"The answers or the total have changed since."`
}

var (
	errNotFromCentre = node.Errorf(node.NotFound,
		"Máy chủ này chưa nhận được yêu cầu nào của trung ương về báo cáo này.",
		"this server has no request from the centre for this report")
	errStalePreview = node.Errorf(node.Conflict,
		"Số liệu của các xã vừa thay đổi nên chưa gửi gì. Hãy xem bản mới rồi duyệt lại.",
		"the communes' answers have just changed, so nothing was sent; look at the new total and approve that")
	errNoAnswers = invalid("Chưa có xã nào gửi báo cáo này.", "no commune has answered this report yet")
)

// proposal is a total that can be approved.
type proposal struct {
	TotalPreview
	total  provinceTotal
	basis  string
	covers []string // the centre's requests that it answers; several if the province has merged them
	number int64    // above that of every approval which the province or the centre is known to have
}

// basis returns a digest of who was asked, of all their answers, and of the sums that are switched off.
func (r *report) basis() string {
	text := []byte(strings.Join(r.off, " "))
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		text = append(text, scope...)
		for _, a := range r.parts[scope].answers {
			text = append(text, a.id[:]...)
		}
	}
	return downlink.Digest(text)
}

func (r *report) ids() []string { return append([]string{r.id}, r.aliases...) }

// latestApprovals returns the last approval of each report, by the centre's ID for it.
func (d *Desk) latestApprovals() (map[string]engine.Placed, error) {
	all, err := approvals.List(d.Engine)
	slices.SortFunc(all, func(a, b engine.Placed) int {
		return cmp.Or(cmp.Compare(approvals.Number.Get(a.Values), approvals.Number.Get(b.Values)),
			cmp.Compare(a.MadeMS, b.MadeMS), bytes.Compare(a.ID[:], b.ID[:]))
	})
	latest := map[string]engine.Placed{}
	for _, record := range all {
		latest[approvals.Report.Get(record.Values)] = record
	}
	return latest, err
}

// Preview returns what approving a report's total would send. confirmed has the keys of the long numbers that a person
// has found to be real figures. If it is nil, those of the last approval apply.
func (t *Totals) Preview(ctx context.Context, id string, confirmed []string) (*TotalPreview, error) {
	p, err := t.propose(ctx, id, confirmed)
	if err != nil {
		return nil, err
	}
	return &p.TotalPreview, nil
}

// Approve stores the total that an officer has previewed, unless an answer has arrived since. Repeating it changes
// nothing, except on another day of a disaster.
func (t *Totals) Approve(ctx context.Context, officer, id, version string, confirmed []string) error {
	p, err := t.propose(ctx, id, confirmed)
	switch {
	case err != nil:
		return err
	case version != p.Version:
		return errStalePreview
	case p.Coverage.Answered == 0 && !p.OnlyParts && p.Approved == nil: // An empty total may correct an earlier one.
		return errNoAnswers
	case p.Approved != nil && !p.Approved.Outdated && (!p.Request.Disaster || p.Request.Missing == 0):
		return nil
	}
	var keys []string
	for _, n := range filter(p.LongNumbers, func(n TotalLongNumber) bool { return n.Confirmed }) {
		keys = append(keys, n.Key)
	}
	values := append(approvals.write(p.Request.ID, p.number, p.total), approvals.Covers.Set(p.covers),
		approvals.Basis.Set(p.basis), approvals.Confirmed.Set(chunks(strings.Join(keys, " "))))
	out := downlink.NewOutbox(approvals, officer)
	out.Add(t.Scope, approvals.Put(fmt.Sprintf("%s/%d/%s", p.Request.ID, p.number, p.Version), values...))
	return out.Send(ctx, t.Desk.SaveIn)
}

func (c totalFields) write(id string, number int64, total provinceTotal) []fields.Value {
	values := []fields.Value{
		c.Report.Set(id), c.Number.Set(number), c.Cells.Set(chunks(total.sums)),
		c.Answered.Set(total.coverage.Answered), c.Asked.Set(total.coverage.Asked),
		c.Low.Set(chunks(total.ends[0])), c.High.Set(chunks(total.ends[1])),
	}
	if total.unknown != "" {
		values = append(values, c.Unknown.Set(chunks(total.unknown)))
	}
	if total.empty != "" {
		values = append(values, c.Empty.Set(chunks(total.empty)))
	}
	if total.merged > 0 {
		values = append(values, c.Merged.Set(total.merged))
	}
	return values
}

// Send saves each report's last approval in the uplink, as the province's answer. The answer's key is the approval's
// ID, so two members that both send it write one record.
func (t *Totals) Send(ctx context.Context, up *engine.Engine) error {
	latest, err := t.Desk.latestApprovals()
	if err != nil || len(latest) == 0 {
		return err
	}
	asked, err := t.deskOf(up).all()
	if err != nil {
		return err
	}
	for _, r := range asked {
		if approval, ok := latest[r.id]; ok && r.own().awaits(approval) {
			values := answers.write(r.id, approvals.Number.Get(approval.Values), approvals.read(approval.Values))
			values = append(values, answers.Covers.Set(approvals.Covers.Get(approval.Values)))
			save := answers.NewSave(t.Province, answers.Put(approval.ID.String(), values...))
			save.Class = r.class()
			_, failed := up.Save(ctx, save)
			err = errors.Join(err, failed)
		} else if ok {
			err = errors.Join(err, t.markOutdated(ctx, up, r, approval))
		}
	}
	return err
}

// awaits reports whether an uplink has neither an approval's answer nor a later one.
func (p *part) awaits(approval engine.Placed) bool {
	id := answers.IDOf(p.scope, approval.ID.String())
	return p.latest().number <= approvals.Number.Get(approval.Values) &&
		!slices.ContainsFunc(p.answers, func(a answer) bool { return a.id == id })
}

// deskOf reads an uplink as an office reads its own records.
func (t *Totals) deskOf(up *engine.Engine) *Desk {
	return &Desk{Engine: up, Pack: t.Desk.Pack, Now: t.Desk.Now, uplink: true}
}

// centreRequests returns the centre's requests for a province's report, with the totals that were sent.
func (t *Totals) centreRequests(up *engine.Engine, r *report) ([]*report, error) {
	if up == nil {
		return nil, errNotFromCentre
	}
	all, err := t.deskOf(up).related(r.id)
	if err != nil {
		return nil, err
	}
	if answered := r.requestsIn(all); len(answered) > 0 {
		return answered, nil
	}
	return nil, errNotFromCentre
}

func (t *Totals) propose(ctx context.Context, id string, confirmed []string) (*proposal, error) {
	d, up := t.Desk, t.Uplink()
	r, err := d.find(id)
	if err != nil {
		return nil, err
	}
	answered, err := t.centreRequests(up, r)
	if err != nil {
		return nil, err
	}
	asked := answered[0]
	r.marks = asked.marks // The centre reads the sums with its own types of cells.
	f, err := d.form(ctx, r)
	if err != nil {
		return nil, err
	}
	latest, err := d.latestApprovals()
	if err != nil {
		return nil, err
	}
	last := latest[asked.id]
	if confirmed == nil {
		confirmed = strings.Fields(joined(approvals.Confirmed.Get(last.Values)))
	}
	added := f.SwitchedOff(r.off)
	parts, long, err := d.screenedAnswers(ctx, r, added, confirmed, func(s summand) form.Values { return s.values })
	if err != nil {
		return nil, err
	}
	sums := added.Sums(d.bySuccessor(added, parts))
	book, err := f.FillSums(t.Province, d.now(), sums)
	if err != nil {
		return nil, err
	}
	reader, err := d.unknownReader(ctx, r)
	if err != nil {
		return nil, err
	}
	lacking, err := d.unknownOf(ctx, r, parts)
	if err != nil {
		return nil, err
	}
	unknown := reader.forCentre(added, lacking)
	book.AddUndivided(reader.place(decodeUnknown(unknown)))
	stored, empty := added.WithZeros(sums)
	open, merged, err := d.openSums(ctx, r, added, confirmed, stored)
	page := newPage(Report{}, book, nil)
	if err := cmp.Or(err, d.setSumRanges(page, f, sums, open)); err != nil {
		return nil, err
	}
	p := &proposal{basis: r.basis(), total: provinceTotal{
		sums: stored.Encode(), empty: empty.Encode(), coverage: d.coverage(r, parts),
		ends: [2]string{open[0].Encode(), open[1].Encode()}, merged: merged, unknown: unknown,
	}}
	for _, request := range answered {
		p.number = max(p.number, approvals.Number.Get(latest[request.id].Values)+1, request.own().latest().number+1)
		if r.disaster {
			p.covers = append(p.covers, request.ids()...)
		}
	}
	p.TotalPreview = TotalPreview{
		Request: d.summary(asked), Blocks: page.Blocks, Ranges: page.Ranges, Coverage: p.total.coverage,
		Withheld: withheldParts(f), LongNumbers: long, Version: downlink.Digest(fmt.Append(nil, p.total, p.basis)),
		WithoutTotal: withoutTotal(book), Unknown: lacking.list(),
		OnlyParts: len(parts) > 0 && p.total.coverage.Answered == 0,
	}
	p.Approved, err = t.approved(ctx, up, asked.own(), last, p)
	return p, err
}

// approved describes the total that counts at the centre once all is sent, or returns nil if there is none. After a
// restore of the province, that can be a later one than its last approval.
func (t *Totals) approved(
	ctx context.Context, up *engine.Engine, sent *part, last engine.Placed, now *proposal,
) (*TotalApproval, error) {
	waiting := last.Values != nil && sent.awaits(last)
	if !waiting && len(sent.answers) == 0 {
		return nil, nil
	}
	out, total := &TotalApproval{}, approvals.read(last.Values)
	if !waiting {
		record, err := up.Get(ctx, answersCollection, sent.latest().id)
		if err != nil {
			return nil, err
		}
		total, out.AtMS, out.Arrived = answers.read(record.Values), sent.latest().atMS, record.Tick >= engine.Province
	}
	if waiting || sent.latest().id == answers.IDOf(sent.scope, last.ID.String()) {
		record, err := t.Desk.Engine.Get(ctx, approvals.Name(), last.ID)
		if err != nil {
			return nil, err
		}
		out.AtMS, out.By = last.MadeMS, record.UpdatedBy
	}
	if total.unknown == "" && len(now.Unknown) == 0 { // An earlier release has approved it, and left out nothing.
		total.unknown = now.total.unknown
	}
	total.empty = now.total.empty // An earlier release stores none, and it changes only with the basis.
	out.Coverage = total.coverage
	out.Outdated = total != now.total || approvals.Basis.Get(last.Values) != now.basis
	return out, nil
}

// screenedAnswers returns the readable answers by their offices' codes, without the long numbers that aren't confirmed.
func (d *Desk) screenedAnswers(
	ctx context.Context, r *report, f *form.Form, confirmed []string, valuesOf func(summand) form.Values,
) (parts map[string]form.Part, long []TotalLongNumber, err error) {
	reader, err := d.unknownReader(ctx, r)
	if err != nil {
		return nil, nil, err
	}
	parts = map[string]form.Part{}
	screen := f.Screen()
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		code, name := p.commune(d.Pack())
		s, err := d.summand(ctx, r, p, name)
		if len(p.answers) == 0 || node.CodeOf(err) == node.Invalid {
			continue
		}
		if err != nil {
			return nil, nil, err
		}
		answer := form.Part{Commune: name, Values: valuesOf(s), Undivided: reader.place(p.unknown(s.merged))}
		parts[code] = screen(answer, func(in *form.Input, value string) bool {
			key := downlink.Digest(fmt.Appendln(nil, code, in.Ref, value))[:10]
			n := TotalLongNumber{key, name, cmp.Or(in.Name(), in.Cell()), value, slices.Contains(confirmed, key)}
			long = append(long, n)
			return n.Confirmed
		})
	}
	return parts, long, nil
}
