package reports

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/node/office/reports/form"
)

// DisasterToll is a disaster with its casualties over all who have reported.
type DisasterToll struct {
	ID      string     `json:"id"`
	Title   string     `json:"title"`
	Toll    Toll       `json:"toll"`
	Summary ReportText `json:"summary"`
	Senders []string   `json:"senders" nullable:"false" doc:"The names of the communes, or at the centre provinces."`
	Stale   []string   `json:"stale,omitempty" doc:"At the centre: the provinces whose numbers may be old."`
}

// DisasterState is what a disaster's page has besides its cells.
type DisasterState struct {
	DisasterToll
	Parts []DisasterPart  `json:"parts,omitempty" doc:"On a server: the casualties of each sender."`
	Near  []DisasterToll  `json:"near,omitempty" doc:"Disasters that may be the same, until a person decides."`
	Filed []FiledDisaster `json:"filed,omitempty" doc:"What was merged or moved here."`

	ListDiffers bool `json:"list_differs,omitempty" doc:"Taking the household list's numbers would change a cell."`
	Unreported  bool `json:"unreported,omitempty" doc:"That list has dead or missing people who weren't reported."`
}

// DisasterPart has one sender's casualties.
type DisasterPart struct {
	Code    string     `json:"code"`
	Name    string     `json:"name"`
	Summary ReportText `json:"summary"`
	AtMS    int64      `json:"at_ms" doc:"0: it has only begun the report."`
	Told    bool       `json:"told,omitempty" doc:"At the centre: the numbers aren't from an approved total."`
	Mixed   bool       `json:"mixed,omitempty" doc:"Its last answer may be about another disaster too."`
}

// FiledDisaster is a disaster of which some reports count under another.
type FiledDisaster struct {
	ID      string   `json:"id"`
	Title   string   `json:"title"`
	Senders []string `json:"senders" nullable:"false"`
}

// senders returns the parts that have news, in the order of their codes.
func (r *report) senders() (all []*part) {
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		if len(p.answers)+len(p.notices()) > 0 || slices.ContainsFunc(p.threads, (*thread).isUsed) {
			all = append(all, p)
		}
	}
	return all
}

func (d *Desk) disasterToll(ctx context.Context, r *report) (DisasterToll, error) {
	toll, err := d.toll(ctx, r)
	if err != nil {
		return DisasterToll{}, err
	}
	asked, err := d.askedIn(ctx, r)
	out := DisasterToll{ID: r.id, Title: r.title, Toll: toll, Summary: toll.summaryOf(asked...), Senders: []string{}}
	if !slices.ContainsFunc(r.senders(), func(p *part) bool { return len(p.answers)+len(p.notices()) > 0 }) {
		out.Summary = noNumbers
	}
	for _, p := range r.senders() {
		_, name := p.commune(d.Pack())
		out.Senders = append(out.Senders, name)
		if slices.ContainsFunc(p.notices(), func(n notice) bool { return n.Stopped }) || d.Centre && p.isOutdated() {
			out.Stale = append(out.Stale, name)
		}
	}
	return out, err
}

var noNumbers = ReportText{VI: "chưa có số liệu", EN: "no figures yet"}

// addDisasterState completes the page of a disaster.
func (d *Desk) addDisasterState(ctx context.Context, page *ReportPage) error {
	all, err := d.related(page.Report.ID)
	r := findIn(all, page.Report.ID)
	if err != nil || r == nil {
		return err
	}
	if page.Disaster == nil {
		page.Disaster = &DisasterState{}
	}
	state := page.Disaster
	if state.DisasterToll, err = d.disasterToll(ctx, r); err != nil {
		return err
	}
	for _, other := range r.near(all) {
		near, err := d.disasterToll(ctx, other)
		if err != nil {
			return err
		}
		state.Near = append(state.Near, near)
	}
	state.Filed = d.filedUnder(r)
	if d.SaveIn == nil {
		return nil
	}
	rows := [][]string{{"Tổng cộng", state.Summary.VI}}
	for _, p := range r.senders() {
		toll, err := d.partToll(ctx, r, p)
		if err != nil {
			return err
		}
		asked, err := d.askedOf(ctx, r, p)
		if err != nil {
			return err
		}
		sender := DisasterPart{Summary: toll.summaryOf(asked...), AtMS: p.lastNewsMS(), Told: len(p.notices()) > 0}
		sender.Mixed = p.latest().ambiguous && !p.latest().recount
		if sender.Code, sender.Name = p.commune(d.Pack()); sender.AtMS == 0 {
			sender.Summary = noNumbers
		}
		state.Parts, rows = append(state.Parts, sender), append(rows, []string{sender.Name, sender.Summary.VI})
	}
	if slices.ContainsFunc(state.Parts, func(p DisasterPart) bool { return p.Told }) && page.book != nil {
		page.book.AddSheet("Báo nhanh", append(rows, []string{"Số mới nhất về người; không cộng với bảng đã duyệt."}))
	}
	return nil
}

func (d *Desk) filedUnder(r *report) (all []FiledDisaster) {
	for _, scope := range slices.Sorted(maps.Keys(r.parts)) {
		p := r.parts[scope]
		_, name := p.commune(d.Pack())
		for _, t := range p.threads {
			id, _ := p.cameFrom(t)
			if id == "" {
				continue
			}
			i := slices.IndexFunc(all, func(f FiledDisaster) bool { return f.ID == id })
			if i < 0 {
				filed := d.event(id, cmp.Or(p.folder.threads[id], &thread{}).kind)
				i, all = len(all), append(all, FiledDisaster{ID: id, Title: filed.titleWith(form.MomentLayout)})
			}
			all[i].Senders = slices.Compact(append(all[i].Senders, name))
		}
	}
	return all
}

// Casualties is what a server's red line and first page say.
type Casualties struct {
	Disasters []DisasterToll `json:"disasters,omitempty" doc:"Those with an emergency; at the centre, also open ones."`
	Toll      Toll           `json:"toll" doc:"Of all these disasters, acknowledged news included."`
	Summary   ReportText     `json:"summary"`
}

// Casualties adds up the disasters that have one of the emergencies. At the centre it includes those that aren't closed
// and have a notice or casualties.
func (d *Desk) Casualties(ctx context.Context, open []Emergency) (out Casualties, err error) {
	var ids []string
	for _, e := range open {
		ids = append(ids, e.Report)
	}
	all, err := d.around(ids, d.disasters)
	if err != nil {
		return out, err
	}
	var shown []*report
	for _, r := range slices.Backward(all) {
		waits := slices.ContainsFunc(open, func(e Emergency) bool { return e.Report == r.id })
		if !waits && (!d.Centre || !r.disaster || r.closed) {
			continue
		}
		toll, err := d.disasterToll(ctx, r)
		if err != nil {
			return out, err
		}
		if waits || toll.Toll != (Toll{}) {
			shown, out.Disasters = append(shown, r), append(out.Disasters, toll)
		}
	}
	if out.Toll, err = d.toll(ctx, shown...); err != nil || len(shown) == 0 {
		out.Summary = out.Toll.Summary()
		return out, err
	}
	asked, err := d.askedIn(ctx, shown...)
	out.Summary = out.Toll.summaryOf(asked...)
	return out, err
}
