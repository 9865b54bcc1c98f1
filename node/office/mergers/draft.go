package mergers

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// MergerDraft is a decision that an administrator has typed.
type MergerDraft struct {
	From   string   `json:"from" maxLength:"10" doc:"Its first day, as 2027-01-01. It may be in the past."`
	Merged []string `json:"merged,omitempty" maxItems:"30" nullable:"false" doc:"Codes of the units that cease to exist."`
	Into   string   `json:"into" maxLength:"64" doc:"The code of the unit that continues."`
	Name   string   `json:"name,omitempty" maxLength:"200" doc:"Its new name. Absent: it keeps its name."`
	Basis  string   `json:"basis,omitempty" maxLength:"400" doc:"The resolution that orders it."`
}

// maxYears is how far from today a decision's day may lie. Anything further is a mistyped year.
const maxYears = 5

func invalid(vi, en string, args ...any) error { return node.Errorf(node.Invalid, vi, en, args...) }

// check returns what a draft would do, and the values of its record.
func (s *Service) check(st state, draft MergerDraft) (succession.Step, []fields.Value, error) {
	change := succession.Change{
		From: draft.From, Merged: draft.Merged, Into: draft.Into, Name: strings.Join(strings.Fields(draft.Name), " "),
	}
	change.Name = withOrganisation(change.Name, change.Into, s.cfg.Pack().Label.VI)
	if err := st.checkFields(change, s.cfg.Now()); err != nil {
		return succession.Step{}, nil, err
	}
	step := st.stepOf(change)
	if change.Name == step.FormerName {
		change.Name, step.Name = "", ""
	}
	if change.Name == "" && len(change.Merged) == 0 {
		return step, nil, invalid("Hãy ghi tên mới, hoặc chọn nơi được sáp nhập vào.",
			"give a new name, or choose what is merged into it")
	}
	if err := st.checkAgainstOthers(change); err != nil {
		return step, nil, err
	}
	values, err := s.log.Parse(s.cfg.Pack(),
		s.log.From.Set(change.From), s.log.Merged.Set(change.Merged), s.log.Into.Set(change.Into),
		s.log.Name.Set(change.Name), s.log.Listed.Set(st.original(change.Into)), s.log.Basis.Set(draft.Basis))
	return step, values, err
}

// withOrganisation completes a commune's new name if the unit is the Party's or the Front's office there. Its papers
// would otherwise be headed as the People's Committee's.
func withOrganisation(name, unit, organisation string) string {
	_, isOffice := places.Find(unit)
	if name == "" || !isOffice || packs.Organisation(unit) == "" {
		return name
	}
	words, own := strings.Fields(name), strings.Fields(organisation)
	if len(words) > len(own) && fold.Text(strings.Join(words[:len(own)], " ")) == fold.Text(organisation) {
		words = words[len(own):]
	}
	if slices.Contains([]string{"Xã", "Phường", "Đặc"}, words[0]) {
		words[0] = strings.ToLower(words[0])
	}
	return strings.Join(slices.Concat(own, words), " ")
}

func (st state) checkFields(c succession.Change, now time.Time) error {
	day, err := time.Parse(time.DateOnly, c.From)
	if err != nil || day.Before(now.AddDate(-maxYears, 0, 0)) || day.After(now.AddDate(maxYears, 0, 0)) {
		return invalid("Hãy ghi ngày có hiệu lực, cách hôm nay không quá %d năm.",
			"give the day from which it holds, within %d years of today", maxYears)
	}
	units := append([]string{c.Into}, c.Merged...)
	for i, code := range units {
		if !slices.Contains(st.codes, code) {
			return invalid("Không có %q trong danh sách. Hãy chọn lại.", "%q isn't in the list; choose again", code)
		}
		if slices.Contains(units[:i], code) {
			return invalid("%s được chọn hai lần. Một nơi không thể sáp nhập vào chính nó.",
				"%s is chosen twice; a unit can't be merged into itself", st.original(code))
		}
	}
	return nil
}

func (st state) checkAgainstOthers(c succession.Change) error {
	then := st.on(c.From)
	switch skipped, ok := succession.Check(st.changes, c, st.original); {
	case !ok && skipped.ID == c.ID:
		own, successor := then.OwnName(skipped.Obstacle, ""), then.Name(skipped.Obstacle, "")
		return invalid("Vào ngày đó %[1]s đã thuộc %[2]s. Hãy chọn %[2]s, hoặc thu hồi lần sáp nhập trước.",
			"on that day %[1]s is already part of %[2]s; choose %[2]s, or withdraw the earlier merger", own, successor)
	case !ok:
		says := skipped.Describe()
		return invalid("Trái với một thay đổi đã ghi: %[1]s Hãy thu hồi thay đổi đó trước.",
			"this contradicts a saved decision, which you must withdraw first: %[2]s", says.VI, says.EN)
	}
	for _, code := range st.codes {
		if name := then.OwnName(code, st.original(code)); code != c.Into && strings.EqualFold(name, c.Name) {
			return invalid("Đã có %[1]s. Để giữ tên này, hãy chọn %[1]s làm nơi tiếp tục.",
				"%[1]s exists already; to keep that name, choose it as the one that continues", name)
		}
	}
	return nil
}

// MergerPreview shows what a decision would do.
type MergerPreview struct {
	Says    node.Text        `json:"says"`
	Year    int              `json:"year" doc:"The year that the figures are of."`
	Figures []overview.About `json:"figures" nullable:"false" doc:"None for an officer without the right to figures."`
	Rows    []MergerRow      `json:"rows" nullable:"false" doc:"Each unit as it is, and lastly the result."`
}

// MergerRow is a unit with its figures.
type MergerRow struct {
	Name   string            `json:"name"`
	Values []overview.Amount `json:"values" nullable:"false"`
}

// Preview checks a draft, and shows this year's main figures of its units, apart and together.
func (s *Service) Preview(ctx context.Context, draft MergerDraft, withFigures bool) (MergerPreview, error) {
	st, err := s.state()
	if err != nil {
		return MergerPreview{}, err
	}
	step, _, err := s.check(st, draft)
	if err != nil {
		return MergerPreview{}, err
	}
	pack := s.cfg.Pack()
	out := MergerPreview{
		Says: step.Describe(), Year: s.cfg.Now().In(pack.Zone()).Year(),
		Figures: []overview.About{}, Rows: []MergerRow{},
	}
	if !withFigures || len(pack.FigureSets) == 0 || len(step.Merged) == 0 {
		return out, nil
	}
	rows, err := s.previewRows(ctx, st, step, pack.FigureSets[0].Figures)
	if errors.Is(err, figures.ErrCounting) {
		return out, nil
	}
	for _, id := range pack.FigureSets[0].Figures {
		figure, _ := pack.Figure(id)
		out.Figures = append(out.Figures, overview.AboutOf(figure))
	}
	out.Rows = rows
	return out, err
}

func (s *Service) previewRows(ctx context.Context, st state, step succession.Step, ids []string) ([]MergerRow, error) {
	year, err := tally.ParseRange(st.today[:len("2006")])
	if err != nil {
		return nil, err
	}
	before := st.on(step.From)
	rows := []MergerRow{{Name: step.FormerName}}
	groups := [][]string{before.Members(step.Into)}
	for i, code := range step.Merged {
		rows, groups = append(rows, MergerRow{Name: step.MergedNames[i]}), append(groups, before.Members(code))
	}
	result := MergerRow{Name: step.FormerName}
	if step.Name != "" {
		result.Name = step.Name
	}
	rows, groups = append(rows, result), append(groups, slices.Concat(groups...))
	for i, members := range groups {
		values, err := s.cfg.Unfiltered.Figures().Values(ctx, s.queryOf(year, members), ids...)
		if err != nil {
			return nil, err
		}
		for _, value := range values {
			rows[i].Values = append(rows[i].Values, overview.AmountOf(value))
		}
	}
	return rows, nil
}

func (s *Service) queryOf(days tally.Range, units []string) figures.Query {
	if s.cfg.Province == nil {
		return figures.Query{Range: days, By: "hamlet", Keys: units}
	}
	q := figures.Query{Range: days}
	for _, code := range units {
		q.Scopes = append(q.Scopes, string(downlink.ScopeOf(code)))
	}
	return q
}
