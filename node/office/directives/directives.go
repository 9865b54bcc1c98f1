// Package directives stores leaders' directives, and shows how the figures changed afterwards.
//
// A commune's directive is one record, addressed to the whole office or to some of its departments, hamlets, kinds of
// work or officers. A province's directive is one record in each commune's scope. It therefore syncs down to the
// commune like any other record, and its acknowledgement and tasks sync back up.
package directives

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Records is what directives need of the engine.
type Records interface {
	EachPlaced(collection string, f func(engine.Placed) error) error
	Save(context.Context, engine.Save) ([]crdt.RecordID, error)
	Search(context.Context, engine.Query) (engine.Page, error)
}

// Book reads and writes the directives of a node on behalf of one officer.
type Book struct {
	*overview.Desk
	Records Records
	Officer string
	// SaveIn writes in the communes' scopes. It is nil except at a province.
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	// Unconfirmed, unless nil, returns the communes that a restored province may have directed, by the copies' batch.
	Unconfirmed func(collection string) (map[string][]crdt.Scope, error)
}

// Directive is a leader's instruction, with its progress and its effects on the figures.
type Directive struct {
	ID         string          `json:"id"`
	Collection string          `json:"collection" enum:"directives,province_directives"`
	Text       string          `json:"text"`
	Owner      string          `json:"owner"`
	IssuedBy   string          `json:"issued_by"`
	Issued     string          `json:"issued"`
	Deadline   string          `json:"deadline"`
	Withdrawn  string          `json:"withdrawn" doc:"The day; empty: it stands."`
	By         string          `json:"by" doc:"The dimension of its units; empty: whole offices."`
	Units      []overview.Unit `json:"units" nullable:"false"`
	Copies     []Copy          `json:"copies" nullable:"false" doc:"One for each commune that it went to."`
	Before     overview.Period `json:"before"`
	After      overview.Period `json:"after"`
	Early      bool            `json:"early" doc:"The period after it isn't over, so nothing is concluded."`
	Effects    []Effect        `json:"effects" nullable:"false"`
	Reach      overview.Reach  `json:"reach"`
	FromCentre bool            `json:"from_centre,omitempty" doc:"The province has passed it on from the centre."`
	Reminded   bool            `json:"reminded,omitempty" doc:"At an office: the province's reminder is unanswered."`

	issued, deadline tally.Day
	records          []engine.Placed // one for each of Copies
	keys             []string
	aims             []keptAim
	shared           map[string]Comparison // by figure, as the province sent it
}

// Copy is one commune's copy of a directive, with its delivery status.
type Copy struct {
	Record         string `json:"record" doc:"Empty while a restored province doesn't know whether it went to this commune."`
	Commune        string `json:"commune"`
	Name           string `json:"name"`
	Arrived        bool   `json:"arrived" doc:"A machine of the office has signed for it."`
	AcknowledgedMS *int64 `json:"acknowledged_ms"`
	AcknowledgedBy string `json:"acknowledged_by"`
	Tasks          int    `json:"tasks"`
	Done           int    `json:"done"`
	RemindedMS     int64  `json:"reminded_ms,omitempty" doc:"The province's last reminder."`
	Remindable     bool   `json:"remindable,omitempty" doc:"The commune hasn't acknowledged it, or has open tasks from it."`

	scope crdt.Scope
}

// Aim is a figure that a directive means to move.
type Aim struct {
	Figure string  `json:"figure" maxLength:"64"`
	Target float64 `json:"target"`
}

// keptAim is a stored aim, with the baselines known on the day of issue for this commune and for all together.
type keptAim struct {
	Aim
	Baseline *float64 `json:"baseline"`
	Together *float64 `json:"together"`
}

// decode parses a field that is stored as JSON. It returns the zero value if it can't, so the directive is still shown.
func decode[T any](encoded string) (v T) {
	if json.Unmarshal([]byte(encoded), &v) != nil {
		return *new(T)
	}
	return v
}

// read puts a directive together from its records, without its effects.
func (b *Book) read(collection string, records []engine.Placed) *Directive {
	v := records[0].Values
	d := &Directive{
		ID: records[0].ID.String(), Collection: collection, Text: common.Text.Get(v), Owner: common.Owner.Get(v),
		IssuedBy: common.IssuedBy.Get(v), Issued: common.Issued.Get(v), By: ofCommune.Dimension.Get(v),
		Units: []overview.Unit{}, Effects: []Effect{}, records: records, keys: ofCommune.Units.Get(v),
		aims:   decode[[]keptAim](common.Aims.Get(v)),
		shared: decode[map[string]Comparison](ofProvince.Comparisons.Get(v)),

		FromCentre: ofProvince.FromCentre.Get(v),
	}
	if downlink.Withdrawn(records, common.WithdrawnOn) {
		d.Withdrawn = common.WithdrawnOn.Get(v)
	}
	d.issued, d.deadline = dayOf(d.Issued), tally.DayOf(time.UnixMilli(common.DeadlineMS.Get(v)).In(b.Pack.Zone()))
	d.Deadline = d.deadline.String()
	for _, p := range records {
		d.Copies = append(d.Copies, b.copyOf(p))
	}
	return d
}

// dayOf parses a date such as 2026-11-05. It returns tally.Undated for anything else.
func dayOf(date string) tally.Day {
	t, err := time.Parse(time.DateOnly, date)
	if err != nil {
		return tally.Undated
	}
	return tally.DayOf(t)
}

func (b *Book) copyOf(p engine.Placed) Copy {
	code, acknowledged := downlink.CommuneOf(p.Scope), common.AcknowledgedMS.Has(p.Values)
	c := Copy{
		Record: p.ID.String(), Commune: code, Name: overview.OfficeName(b.Pack, code), scope: p.Scope,
		Arrived:        downlink.StatusOf(p, acknowledged) != downlink.Queued,
		AcknowledgedBy: common.AcknowledgedBy.Get(p.Values), RemindedMS: ofProvince.RemindedMS.Get(p.Values),
	}
	if acknowledged {
		c.AcknowledgedMS = new(common.AcknowledgedMS.Get(p.Values))
	}
	return c
}

// all returns the directives, the newest first, without their effects.
func (b *Book) all() (all []*Directive, err error) {
	local, errLocal := ofCommune.List(b.Records)
	sent, errSent := ofProvince.List(b.Records)
	if err := cmp.Or(errLocal, errSent); err != nil {
		return nil, err
	}
	for _, p := range local {
		all = append(all, b.read(OfCommune, []engine.Placed{p}))
	}
	for _, copies := range downlink.Group(sent, listedBatch) {
		all = append(all, b.read(OfProvince, copies))
	}
	slices.SortStableFunc(all, func(x, y *Directive) int {
		return cmp.Or(cmp.Compare(y.issued, x.issued), cmp.Compare(y.records[0].MadeMS, x.records[0].MadeMS))
	})
	return all, nil
}

// listedBatch identifies the copies that are listed as one directive. A province can withdraw the centre's directive and
// pass it on to other communes, so its withdrawn copies are listed apart.
func listedBatch(values map[string]any) string {
	if ofProvince.FromCentre.Get(values) {
		return ofProvince.Batch.Get(values) + "/" + common.WithdrawnOn.Get(values)
	}
	return ofProvince.Batch.Get(values)
}

// own reports whether this node's level issued a directive: the province at a province, or the commune at an office.
func (b *Book) own(d *Directive) bool { return (b.SaveIn != nil) == (d.Collection == OfProvince) }

// List returns the newest directives with their effects. A province lists only its own.
func (b *Book) List(ctx context.Context, limit int) (list []Directive, err error) {
	all, err := b.all()
	for _, d := range all {
		if len(list) < limit && (b.SaveIn == nil || b.own(d)) {
			if err := cmp.Or(b.follow(ctx, d, all), b.addUnconfirmed(d)); err != nil {
				return nil, err
			}
			list = append(list, *d)
		}
	}
	return list, err
}

// Get finds a directive by the id of any of its records.
func (b *Book) Get(ctx context.Context, id string) (Directive, error) {
	all, err := b.all()
	for _, d := range all {
		if slices.ContainsFunc(d.Copies, func(c Copy) bool { return c.Record == id }) {
			if err := b.follow(ctx, d, all); err != nil {
				return *d, err
			}
			err := cmp.Or(b.addLines(ctx, d), b.addProvinces(ctx, d), b.addRebounds(ctx, d, all), b.addUnconfirmed(d),
				b.addUndecided(ctx, d))
			return *d, err
		}
	}
	return Directive{}, cmp.Or[error](err, node.Errorf(node.NotFound, "Không có chỉ đạo này trên máy này.", "there is no such directive on this machine"))
}

// addUnconfirmed lists the communes as waiting whose copies a restored province may have lost.
func (b *Book) addUnconfirmed(d *Directive) error {
	if b.Unconfirmed == nil || d.Collection != OfProvince {
		return nil
	}
	unconfirmed, err := b.Unconfirmed(OfProvince)
	for _, scope := range unconfirmed[ofProvince.Batch.Get(d.records[0].Values)] {
		code := downlink.CommuneOf(scope)
		d.Copies = append(d.Copies, Copy{Commune: code, Name: overview.OfficeName(b.Pack, code), scope: scope})
	}
	return err
}

// addProgress counts the tasks of d's copies, and works out which communes still owe something.
func (b *Book) addProgress(ctx context.Context, d *Directive) error {
	// Provinces don't acknowledge the centre's directives: they pass them on.
	stands := d.Collection == OfProvince && d.Withdrawn == "" && !b.Figures.Summed()
	for i := range d.Copies {
		c := &d.Copies[i]
		if err := b.countTasks(ctx, d.Collection, c); err != nil {
			return err
		}
		c.Remindable = stands && (c.AcknowledgedMS == nil || c.Done < c.Tasks)
	}
	d.Reminded = b.SaveIn == nil && d.Copies[0].hasUnansweredReminder()
	return nil
}

func (b *Book) countTasks(ctx context.Context, collection string, c *Copy) error {
	c.Tasks, c.Done = 0, 0
	for _, link := range b.Pack.LinksTo(collection) {
		q := engine.Query{Collection: link.Collection.ID, Filters: []engine.Filter{{Field: link.Field.Name, Op: engine.Equal, Value: c.Record}}, Limit: 1}
		all, err := b.Records.Search(ctx, q)
		if err != nil {
			return err
		}
		q.Open = true
		open, err := b.Records.Search(ctx, q)
		if err != nil {
			return err
		}
		c.Tasks, c.Done = c.Tasks+all.Total, c.Done+all.Total-open.Total
	}
	return nil
}
