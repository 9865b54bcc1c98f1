package directives

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/views/figures"
)

// Draft is a directive as a leader words it.
type Draft struct {
	Text     string   `json:"text" maxLength:"2000"`
	Owner    string   `json:"owner" maxLength:"200"`
	Issued   string   `json:"issued,omitempty" maxLength:"10" doc:"For one that was given earlier on paper. Absent: today."`
	Deadline string   `json:"deadline" maxLength:"10"`
	By       string   `json:"by,omitempty" enum:"hamlet,department,kind,officer" doc:"At a commune, what its units are. Absent: the whole office."`
	Units    []string `json:"units" maxItems:"200" nullable:"false" doc:"At a province, communes' codes; none means all."`
	Aims     []Aim    `json:"aims" minItems:"1" maxItems:"5" nullable:"false"`
}

// Preview is what a leader needs to finish a draft.
type Preview struct {
	Before    overview.Period   `json:"before"`
	Figures   []overview.About  `json:"figures" nullable:"false"`
	Baselines []overview.Amount `json:"baselines" nullable:"false"`
	Units     []overview.Unit   `json:"units" nullable:"false" doc:"Those to choose from."`
}

func refuse(vi, en string) error { return node.Errorf(node.Invalid, "%[1]s", "%[2]s", vi, en) }

// baseline returns the query for a draft's units in the days before it.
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

func (b *Book) amounts(ctx context.Context, q figures.Query, aims []Aim) (amounts []overview.Amount, err error) {
	for _, aim := range aims {
		values, err := b.Values(ctx, q, q.Range, aim.Figure)
		if err != nil {
			return nil, err
		}
		amounts = append(amounts, overview.AmountOf(values[0]))
	}
	return amounts, nil
}

// Preview returns a draft's baselines, and the units that have work in its first figure.
func (b *Book) Preview(ctx context.Context, d Draft) (p Preview, err error) {
	q, err := b.baseline(d)
	if err != nil {
		return p, err
	}
	p = Preview{Before: overview.PeriodOf(q.Range), Units: []overview.Unit{}}
	if p.Baselines, err = b.amounts(ctx, q, d.Aims); err != nil {
		return p, err
	}
	for _, aim := range d.Aims {
		f, _ := b.Pack.Figure(aim.Figure)
		p.Figures = append(p.Figures, overview.AboutOf(f))
	}
	first, _ := b.Pack.Figure(d.Aims[0].Figure)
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
		return refuse("Chỉ đạo của tỉnh gửi cho cả xã, và cần ít nhất một xã đã vào tỉnh.", "a province directs whole communes, and at least one must have joined")
	case d.By != "" && len(d.Units) == 0:
		return refuse("Hãy chọn ít nhất một đơn vị.", "choose at least one unit")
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

// values returns the record's fields, but for the aims.
func (b *Book) values(d Draft) (map[string]any, error) {
	c, _ := b.Pack.Collection(OfCommune)
	values := map[string]any{"NgayGiao": d.Issued, "NguoiGiao": b.Officer, "Han": (dayOf(d.Deadline) + 1).Start(b.Pack.Zone()).UnixMilli() - 60_000}
	typed := map[string]any{"NoiDung": d.Text, "ChuTri": d.Owner}
	if d.By != "" {
		typed["Theo"], typed["DonVi"] = d.By, d.Units
	}
	for _, f := range c.Fields {
		if said, ok := typed[f.Name]; ok {
			v, fault := f.Parse(said)
			if fault != nil {
				return nil, refuse(f.Label.VI+": "+fault.Message.VI, f.Label.EN+": "+fault.Message.EN)
			}
			if values[f.Name] = v; v == nil {
				return nil, refuse("Hãy điền “"+f.Label.VI+"”.", "fill in “"+f.Label.EN+"”")
			}
		}
	}
	return values, nil
}

// Issue saves a directive with its baselines and returns its id. At a province, Units must
// name the communes.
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
	collection, scopes := OfCommune, []string{""}
	if b.SaveIn != nil {
		collection, scopes = OfProvince, q.Scopes
		values["Ma"] = fmt.Sprintf("%.8x", sha256.Sum256(fmt.Append(nil, b.Clock.NowMS, d)))
	}
	var saves []engine.Save
	for _, scope := range scopes {
		if scope != "" {
			q.Scopes = []string{scope}
		}
		if values["MucTieu"], err = b.keptAims(ctx, q, d.Aims, together); err != nil {
			return "", err
		}
		saves = append(saves, engine.Save{Scope: crdt.Scope(scope), Changes: []engine.Change{{Collection: collection, Values: maps.Clone(values)}}})
	}
	ids, err := b.save(ctx, saves)
	if err != nil {
		return "", err
	}
	return ids[0].String(), nil
}

func (b *Book) keptAims(ctx context.Context, q figures.Query, aims []Aim, together []overview.Amount) (string, error) {
	own, err := b.amounts(ctx, q, aims)
	if err != nil {
		return "", err
	}
	var kept []keptAim
	for i, aim := range aims {
		kept = append(kept, keptAim{aim, own[i].Value, together[i].Value})
	}
	encoded, err := json.Marshal(kept)
	return string(encoded), err
}

// save takes one save for each commune: at an office, one in all.
func (b *Book) save(ctx context.Context, saves []engine.Save) ([]crdt.RecordID, error) {
	for i := range saves {
		saves[i].Officer, saves[i].Class, saves[i].Keeper = b.Officer, crdt.ClassRecords, keeper
	}
	if b.SaveIn == nil {
		saves[0].Scope = ""
		return b.Records.Save(ctx, saves[0])
	}
	ids, err := b.SaveIn(ctx, saves)
	return slices.Concat(ids...), err
}

// write changes every copy. The pack refuses fields that belong to the other side.
func (b *Book) write(ctx context.Context, d Directive, values map[string]any) error {
	var saves []engine.Save
	for _, c := range d.Copies {
		saves = append(saves, engine.Save{Scope: c.scope, Changes: []engine.Change{{Collection: d.Collection, Record: &c.id, Values: values}}})
	}
	_, err := b.save(ctx, saves)
	return err
}

// Acknowledge notes who took a directive in at the office, unless somebody already has.
func (b *Book) Acknowledge(ctx context.Context, d Directive) error {
	if d.Copies[0].AcknowledgedMS != nil {
		return nil
	}
	return b.write(ctx, d, map[string]any{"NgayNhan": b.Clock.NowMS, "NguoiNhan": b.Officer})
}

// Withdraw ends a directive. It stays in the list, and its tasks stay as they are.
func (b *Book) Withdraw(ctx context.Context, d Directive) error {
	return b.write(ctx, d, map[string]any{"NgayRut": cmp.Or(d.Withdrawn, b.Clock.Today().String())})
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
	return b.write(ctx, d, map[string]any{"SoSanh": string(encoded)})
}
