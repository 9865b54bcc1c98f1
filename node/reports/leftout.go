package reports

import "github.com/vungxa/vungxa/node/internal/base/portallists"

// leftOutOf returns how many rows of the portal's lists are missing from what a draft's cells count.
func (d *Desk) leftOutOf(w *filling) (int64, error) {
	if w.disaster { // Nothing may hold up a disaster report.
		return 0, nil
	}
	for _, in := range w.inputs {
		for _, c := range w.plan.Of(in.Ref).Collections() {
			if c.OfficialField != "" {
				n, err := portallists.LeftOut(d.Engine, c, w.from, w.to)
				return int64(n), err
			}
		}
	}
	return 0, nil
}
