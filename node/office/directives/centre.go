package directives

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/records/views/figures"
)

// ProvinceEffect is one province's figure before and after a directive of the centre.
type ProvinceEffect struct {
	Comparison
	Code   string `json:"code"`
	Name   string `json:"name"`
	Silent bool   `json:"silent" doc:"It has sent no figures for a week, so the later value may lack work."`
}

// addProvinces splits each of d's effects by province, if this node is the centre.
func (b *Book) addProvinces(ctx context.Context, d *Directive) error {
	if !b.Figures.Summed() {
		return nil
	}
	for i := range d.Effects {
		d.Effects[i].Provinces = &[]ProvinceEffect{}
	}
	for _, c := range d.Copies {
		q := b.Within(figures.Query{Range: d.after(b.Clock.Today())}, []string{c.Commune})
		reach := b.Reach(q)
		silent := reach.SilentSince(reach.AsOfMS - silence.Milliseconds())
		for i := range d.Effects {
			effect := &d.Effects[i]
			figure, _ := b.Pack.Figure(effect.Figure.ID) // Only known figures have an effect.
			compared, err := b.compare(ctx, d, q, figure)
			if err != nil {
				return err
			}
			*effect.Provinces = append(*effect.Provinces, ProvinceEffect{compared, c.Commune, c.Name, silent})
		}
	}
	return nil
}

// AimsByCommune returns the aims to store in each commune's copy of a directive from the centre, whose record has the
// given values. They keep the centre's targets, and get the communes' own baselines. Unknown figures are left out.
func (b *Book) AimsByCommune(ctx context.Context, values map[string]any, communes []string) (map[string]string, error) {
	aims := slices.DeleteFunc(decode[[]Aim](common.Aims.Get(values)), func(aim Aim) bool {
		_, known := b.Pack.Figure(aim.Figure)
		return !known
	})
	d := Directive{issued: dayOf(common.Issued.Get(values))}
	q := figures.Query{Range: d.before()}
	together, err := b.amounts(ctx, b.Within(q, communes), aims)
	if err != nil {
		return nil, err
	}
	byCommune := map[string]string{}
	for _, code := range communes {
		if byCommune[code], err = b.keptAims(ctx, b.Within(q, []string{code}), aims, together); err != nil {
			return nil, err
		}
	}
	return byCommune, nil
}
