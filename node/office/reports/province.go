package reports

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/sources"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

var errOnlyProvince = node.Errorf(node.NotFound, "Việc này làm ở máy chủ của tỉnh.", "this is done on the province's server")

// Order is a province's request for a report: the template, period, deadline and communes.
type Order struct {
	Template []byte
	Marks    form.Values
	Title    string
	From, To string // days, as "2026-11-15"
	Due      time.Time
	Disaster bool
	Communes []crdt.Scope

	// Ties say what is counted. Nil takes over those of the last request for a form of the same kind.
	Ties []sources.Tie
}

// ID returns the ID of the report that the request asks for.
func (o Order) ID() string {
	named := fmt.Appendln(nil, o.Title, downlink.Digest(o.Template), o.Marks.Encode(), o.From, o.To, o.Disaster)
	var choices []string
	for _, t := range o.Ties {
		if t.Edited = false; t.Confirmed {
			choices = append(choices, fmt.Sprint(t))
		} else if t.Type != "" {
			choices = append(choices, t.Line+t.Type)
		}
	}
	slices.Sort(choices)
	return downlink.Digest(append(named, strings.Join(choices, "")...))[:12]
}

var errPeriod = invalid("Kỳ báo cáo cần ngày đầu, rồi đến ngày cuối, không quá 5 năm.",
	"the period needs a first day and then a last one, within 5 years")

// Request sends a template to communes. The same template, title, period and ties again are the same
// report, which adds communes, moves their deadline, or completes an interrupted attempt.
func (d *Desk) Request(ctx context.Context, officer string, o Order) (id string, err error) {
	r, template, err := d.ordered(ctx, o)
	if err != nil {
		return "", err
	}
	if o.Due.Before(d.Now()) || o.Due.After(d.Now().AddDate(2, 0, 0)) {
		return "", invalid("Hạn gửi phải nằm trong hai năm tới.", "the deadline must be within the next two years")
	}
	all, err := d.among(requests.Name(), subset.Equal{Field: requests.To.Name(), Value: o.To})
	if err != nil {
		return "", err
	}
	for _, sent := range all { // What was sent already goes on being filled as it was.
		same := sent.title == r.title && sent.template == r.template && sent.from == r.from && sent.to == r.to &&
			sent.disaster == r.disaster && sent.marks == r.marks && sent.ties == r.ties
		if same || sent.id == r.id {
			r.id, r.marks, r.ties = sent.id, sent.marks, sent.ties
			break
		}
	}
	return r.id, d.ask(ctx, officer, r, o.Due, o.Communes, forms.Pieces(template))
}

// ordered checks an order's form, title and period, and returns its report with the template as it is stored.
func (d *Desk) ordered(ctx context.Context, o Order) (r *report, template []byte, err error) {
	t, err := d.tie(ctx, o.Template, o.Marks, o.Ties)
	if err != nil {
		return nil, nil, err
	}
	f := t.form
	from, badFrom := time.Parse(time.DateOnly, o.From)
	to, badTo := time.Parse(time.DateOnly, o.To)
	switch o.Title = strings.Join(strings.Fields(o.Title), " "); {
	case len(f.Inputs(nil)) == 0:
		return nil, nil, invalid("Biểu không có ô nào để xã điền. Hãy kẻ khung cho bảng, hoặc chọn từng ô.",
			"the form has no cell to fill in; give its table borders, or choose the cells")
	case d.Centre && !hasSums(f):
		return nil, nil, errNoSums
	case o.Title == "":
		return nil, nil, invalid("Hãy đặt tên cho báo cáo.", "give the report a title")
	case badFrom != nil || badTo != nil || to.Before(from) || from.Year() < 2000 || to.Year() > from.Year()+5:
		return nil, nil, errPeriod
	}
	r = &report{
		id: o.ID(), title: o.Title, template: downlink.Digest(t.template), series: f.Series(), from: o.From, to: o.To,
		disaster: o.Disaster,
	}
	r.marks, r.ties, err = t.encode()
	return r, t.template, err
}

// ask saves a report's template and request for each commune. The template is saved first, so that it arrives first.
func (d *Desk) ask(ctx context.Context, officer string, r *report, due time.Time, communes []crdt.Scope, template []engine.Change) error {
	if d.SaveIn == nil {
		return errOnlyProvince
	}
	if len(communes) == 0 && d.Centre {
		return invalid("Chưa có tỉnh nào kết nối với trung ương.", "no province has joined the centre yet")
	}
	if len(communes) == 0 {
		return invalid("Chưa có xã nào kết nối với tỉnh.", "no commune has joined the province yet")
	}
	out := r.outbox(officer)
	for _, scope := range communes {
		for _, piece := range template {
			out.Add(scope, piece)
		}
		out.Add(scope, d.requestsFor(r, scope, due.UnixMilli(), requests.Closed.Set(false))...)
	}
	return out.Send(ctx, d.SaveIn)
}

func (r *report) outbox(officer string) *downlink.Outbox {
	out := downlink.NewOutbox(requests, officer)
	out.Class = r.class()
	return out
}

// request returns the change that stores a commune's request for the report, with its deadline and one extra value.
// Only what differs from the stored request is written.
func (r *report) request(dueMS int64, more fields.Value) engine.Change {
	values := append(r.description(), requests.Disaster.Set(r.disaster), requests.DueMS.Set(dueMS), more)
	return requests.Put(r.id, values...)
}

// description returns the values that a request shares with an own form.
func (r *report) description() []fields.Value {
	return []fields.Value{
		requests.Report.Set(r.id), requests.Title.Set(r.title), requests.Template.Set(r.template),
		requests.Marks.Set(chunks(r.marks)), requests.Ties.Set(chunks(r.ties)),
		requests.Series.Set(r.series), requests.From.Set(r.from), requests.To.Set(r.to),
	}
}

// Remind sends a reminder about a report to every commune that still owes an answer.
func (d *Desk) Remind(ctx context.Context, officer, id string) error {
	return d.tell(ctx, officer, id, requests.RemindedMS.Set(d.Now().UnixMilli()), d.owes)
}

// RemindCommune is like [Desk.Remind] for the commune with a code. It refuses if that commune owes no answer.
func (d *Desk) RemindCommune(ctx context.Context, officer, id, commune string) error {
	found := false
	err := d.tell(ctx, officer, id, requests.RemindedMS.Set(d.Now().UnixMilli()), func(r *report, p *part) bool {
		is := p.scope == downlink.ScopeOf(commune) && d.owes(r, p)
		found = found || is
		return is
	})
	if err == nil && !found {
		return invalid("Nơi này không còn phải gửi báo cáo này.", "that office owes no answer to this report")
	}
	return err
}

// Close stops asking the communes for a report, or asks for it again if closed is false. Late answers still count.
func (d *Desk) Close(ctx context.Context, officer, id string, closed bool) error {
	return d.tell(ctx, officer, id, requests.Closed.Set(closed), func(*report, *part) bool { return true })
}

// tell sets a field in a report's requests to the communes that whom selects. A commune that began a disaster report
// unasked gets a request.
func (d *Desk) tell(ctx context.Context, officer, id string, v fields.Value, whom func(*report, *part) bool) error {
	if d.SaveIn == nil {
		return errOnlyProvince
	}
	r, err := d.find(id)
	if err != nil {
		return err
	}
	out := r.outbox(officer)
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		if p := r.parts[scope]; whom(r, p) && !p.unconfirmed {
			out.Add(scope, d.requestsFor(r, scope, p.dueMS, v)...)
		}
	}
	return out.Send(ctx, d.SaveIn)
}

func (p *part) commune(pack *schema.Pack) (code, name string) {
	code = downlink.CommuneOf(p.scope)
	return code, overview.OfficeName(pack, code)
}
