package directives

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// Draft is a directive that a leader has entered but not yet issued.
type Draft struct {
	Text     string   `json:"text" maxLength:"2000"`
	Owner    string   `json:"owner" maxLength:"200"`
	Issued   string   `json:"issued,omitempty" maxLength:"10" doc:"For one that was given earlier on paper. Absent: today."`
	Deadline string   `json:"deadline" maxLength:"10"`
	By       string   `json:"by,omitempty" enum:"hamlet,department,kind,officer" doc:"At a commune, what its units are. Absent: the whole office."`
	Units    []string `json:"units" maxItems:"200" nullable:"false" doc:"At a province, communes' codes; none means all."`
	Aims     []Aim    `json:"aims" maxItems:"5" nullable:"false" doc:"Empty: no effect is measured."`
}

// Preview is what a leader needs to finish a draft.
type Preview struct {
	Before    overview.Period   `json:"before"`
	Figures   []overview.About  `json:"figures" nullable:"false"`
	Baselines []overview.Amount `json:"baselines" nullable:"false"`
	Units     []overview.Unit   `json:"units" nullable:"false" doc:"Those to choose from."`
}

func refuse(vi, en string) error { return node.Errorf(node.Invalid, "%[1]s", "%[2]s", vi, en) }

// baseline returns the query for the figures of a draft's units in the days before it is issued.
func (b *Book) baseline(d Draft) (q figures.Query, err error) {
	issued := Directive{issued: dayOf(cmp.Or(d.Issued, b.Clock.Today().String()))}
	if issued.issued <= window || issued.issued > b.Clock.Today() {
		return q, refuse("Ngày giao phải là hôm nay hoặc một ngày đã qua.", "the day of issue must be today or an earlier day")
	}
	if q.Range = issued.before(); b.SaveIn != nil {
		return b.Within(q, d.Units), nil
	}
	q.By, q.Keys = d.By, d.Units
	return b.Within(q, nil), nil
}

func (b *Book) amounts(ctx context.Context, q figures.Query, aims []Aim) ([]overview.Amount, error) {
	amounts := []overview.Amount{}
	for _, aim := range aims {
		values, err := b.Values(ctx, q, q.Range, aim.Figure)
		if err != nil {
			return nil, err
		}
		amounts = append(amounts, overview.AmountOf(values[0]))
	}
	return amounts, nil
}

// Preview returns a draft's baselines, and the units that have work in its first figure, or any work if it has none.
func (b *Book) Preview(ctx context.Context, d Draft) (p Preview, err error) {
	q, err := b.baseline(d)
	if err != nil {
		return p, err
	}
	p = Preview{Before: overview.PeriodOf(q.Range), Figures: []overview.About{}, Units: []overview.Unit{}}
	if p.Baselines, err = b.amounts(ctx, q, d.Aims); err != nil {
		return p, err
	}
	for _, aim := range d.Aims {
		f, _ := b.Pack.Figure(aim.Figure)
		p.Figures = append(p.Figures, overview.AboutOf(f))
	}
	first := b.widestFigure(d.By)
	if len(d.Aims) > 0 {
		first, _ = b.Pack.Figure(d.Aims[0].Figure)
	}
	if first == nil {
		return p, nil
	}
	q.Range.To = b.Clock.Today()
	units, err := b.Units(ctx, q, first)
	p.Units = append(p.Units, units...)
	return p, err
}

func (b *Book) check(d Draft) error {
	switch {
	case dayOf(d.Deadline) < dayOf(d.Issued):
		return refuse("Hạn phải là một ngày không sớm hơn ngày giao.", "the deadline must be a day, and not before the day of issue")
	case b.SaveIn != nil && (d.By != "" || len(d.Units) == 0):
		return refuse("Chỉ đạo của tỉnh gửi cho cả xã, và cần ít nhất một xã đã tham gia tỉnh.", "a province directs whole communes, and at least one must have joined")
	case d.By != "" && len(d.Units) == 0:
		return refuse("Hãy chọn ít nhất một đơn vị.", "choose at least one unit")
	case d.By != "" && b.widestFigure(d.By) == nil:
		return refuse("Công việc của cơ quan không chia theo loại đơn vị này.",
			"the office's work isn't split by this kind of unit")
	}
	for i, aim := range d.Aims {
		switch f, ok := b.Pack.Figure(aim.Figure); {
		case !ok || f.Better == "" || slices.ContainsFunc(d.Aims[:i], func(a Aim) bool { return a.Figure == aim.Figure }):
			return refuse("Hãy chọn các chỉ số trong danh sách, mỗi chỉ số một lần.", "choose figures for which higher or lower is better, each once")
		case d.By != "" && !slices.Contains(overview.Dimensions(f), d.By):
			return refuse("“"+f.Label.VI+"” không chia được theo loại đơn vị này.", "“"+f.Label.EN+"” can't be split by this kind of unit")
		case aim.Target < 0 || f.Unit == "percent" && aim.Target > 100 || f.Max != nil && aim.Target > *f.Max:
			return refuse("“"+f.Label.VI+"” không thể đạt mục tiêu này.", "“"+f.Label.EN+"” can never reach this target")
		}
	}
	return nil
}

// values returns the fields of a draft's record, except for the aims.
func (b *Book) values(d Draft) ([]fields.Value, error) {
	typed := []fields.Value{common.Text.Set(d.Text), common.Owner.Set(d.Owner)}
	if d.By != "" {
		typed = append(typed, ofCommune.Dimension.Set(d.By), ofCommune.Units.Set(d.Units))
	}
	values, err := ofCommune.Parse(b.Pack, typed...)
	if err != nil {
		return nil, err
	}
	c, _ := b.Pack.Collection(OfCommune)
	parsed := fields.Values(values...)
	for _, f := range c.Fields {
		if v, given := parsed[f.Name]; given && v == nil {
			return nil, refuse("Hãy điền “"+f.Label.VI+"”.", "fill in “"+f.Label.EN+"”")
		}
	}
	lastMinute := (dayOf(d.Deadline) + 1).Start(b.Pack.Zone()).Add(-time.Minute)
	return append(values,
		common.Issued.Set(d.Issued), common.IssuedBy.Set(b.Officer), common.DeadlineMS.Set(lastMinute.UnixMilli())), nil
}

// Issue saves a directive with its baselines and returns its ID. At a province, Units must name the communes, and
// issuing the same directive again completes an interrupted attempt without directing any commune twice.
func (b *Book) Issue(ctx context.Context, d Draft) (string, error) {
	d.Issued = cmp.Or(d.Issued, b.Clock.Today().String())
	q, err := b.baseline(d)
	if err = cmp.Or(err, b.check(d)); err != nil {
		return "", err
	}
	values, err := b.values(d)
	if err != nil {
		return "", err
	}
	together, err := b.amounts(ctx, q, d.Aims)
	if err != nil {
		return "", err
	}
	if b.SaveIn != nil {
		return b.broadcast(ctx, d, q, values, together)
	}
	aims, err := b.keptAims(ctx, q, d.Aims, together)
	if err != nil {
		return "", err
	}
	record := ofCommune.Create(append(values, common.Aims.Set(aims))...)
	ids, err := b.Records.Save(ctx, ofCommune.NewSave(b.Officer, record))
	if err != nil {
		return "", err
	}
	return ids[0].String(), nil
}

// broadcast gives each commune of a baseline's query its copy of a province's directive, with its own baselines.
func (b *Book) broadcast(
	ctx context.Context, d Draft, baseline figures.Query, values []fields.Value, together []overview.Amount,
) (string, error) {
	parsed := fields.Values(values...)
	message := downlink.Broadcast{
		Collection: ofProvince.Collection, IDField: ofProvince.Batch, Officer: b.Officer,
		// The day of issue is left out, because a retry may come on the next day.
		Content: []any{common.Text.Get(parsed), common.Owner.Get(parsed), d.Deadline, d.Aims},
		Closed: func(copies []engine.Placed, complete bool) bool {
			return downlink.WithdrawalBegun(copies, common.WithdrawnOn) ||
				complete && common.Issued.Get(copies[0].Values) != d.Issued
		},
		Copy: func(to crdt.Scope, earlier map[string]any) ([]fields.Value, error) {
			q, own, overall := baseline, slices.Clone(values), slices.Clone(together)
			q.Scopes = []string{string(to)}
			if earlier != nil { // The missing copies say what the others do.
				first := b.read(OfProvince, []engine.Placed{{Values: earlier}})
				q.Range = first.before()
				own = append(own, common.Issued.Set(first.Issued), common.IssuedBy.Set(first.IssuedBy))
				for i := range min(len(overall), len(first.aims)) {
					overall[i].Value = first.aims[i].Together
				}
			}
			aims, err := b.keptAims(ctx, q, d.Aims, overall)
			return append(own, common.Aims.Set(aims)), err
		},
	}
	for _, scope := range baseline.Scopes {
		message.To = append(message.To, crdt.Scope(scope))
	}
	batch, err := message.Send(ctx, b.Records, b.SaveIn)
	if err != nil {
		return "", err
	}
	return ofProvince.IDOf(message.To[0], batch).String(), nil
}

func (b *Book) keptAims(ctx context.Context, q figures.Query, aims []Aim, together []overview.Amount) (string, error) {
	own, err := b.amounts(ctx, q, aims)
	if err != nil {
		return "", err
	}
	kept := []keptAim{}
	for i, aim := range aims {
		kept = append(kept, keptAim{aim, own[i].Value, together[i].Value})
	}
	encoded, err := json.Marshal(kept)
	return string(encoded), err
}

// collection returns the collection that a directive is in.
func (d Directive) collection() fields.Collection {
	if d.Collection == OfProvince {
		return ofProvince.Collection
	}
	return ofCommune.Collection
}

// write changes every record of a directive; an office has only one. The pack refuses the other side's fields.
func (b *Book) write(ctx context.Context, d Directive, values ...fields.Value) error {
	c := d.collection()
	if b.SaveIn == nil {
		return c.Save(ctx, b.Records, b.Officer, c.Update(d.records[0].ID, values...))
	}
	return downlink.Amend(ctx, c, b.SaveIn, b.Officer, d.records, values...)
}

// Acknowledge records which officer received a directive at the office, unless one already has.
func (b *Book) Acknowledge(ctx context.Context, d Directive) error {
	if d.Copies[0].AcknowledgedMS != nil {
		return nil
	}
	return b.write(ctx, d, common.AcknowledgedMS.Set(b.Clock.NowMS), common.AcknowledgedBy.Set(b.Officer))
}

// Withdraw ends a directive. It stays in the list, and its tasks stay as they are.
func (b *Book) Withdraw(ctx context.Context, d Directive) error {
	day := b.Clock.Today().String()
	for _, p := range d.records { // An interrupted withdrawal keeps its day.
		day = cmp.Or(common.WithdrawnOn.Get(p.Values), day)
	}
	if b.SaveIn == nil {
		return b.write(ctx, d, common.WithdrawnOn.Set(day))
	}
	return downlink.Withdraw(ctx, d.collection(), b.SaveIn, b.Officer, d.records, common.WithdrawnOn.Set(day))
}

// Share sends the directed communes the figures of the others, which they can't work out.
func (b *Book) Share(ctx context.Context, d Directive) error {
	shared := map[string]*Comparison{}
	for _, e := range d.Effects {
		if e.Others != nil {
			shared[e.Figure.ID] = e.Others
		}
	}
	if d.Collection != OfProvince || d.Early || len(shared) == 0 {
		return refuse("Chưa có số liệu so sánh nào để gửi.", "there is no comparison to send yet")
	}
	encoded, err := json.Marshal(shared)
	if err != nil {
		return err
	}
	return b.write(ctx, d, ofProvince.Comparisons.Set(string(encoded)))
}
