package reports

import (
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ReportShortSource is an official system whose imported lists end before a report's period does.
type ReportShortSource struct {
	Name  string `json:"name"`
	Until string `json:"until" doc:"The last day that they reach. Empty: none of them was complete."`
}

// listedRegister returns the register that official lists fill, if a draft's cells count it.
func (w *filling) listedRegister() *schema.Collection {
	if w.disaster { // Nothing may hold up a disaster report.
		return nil
	}
	for _, in := range w.inputs {
		for _, c := range w.plan.Of(in.Ref).Collections() {
			if c.OfficialField != "" {
				return c
			}
		}
	}
	return nil
}

// leftOutOf returns how many rows of the portal's lists are missing from what a draft's cells count.
func (d *Desk) leftOutOf(w *filling) (int64, error) {
	c := w.listedRegister()
	if c == nil {
		return 0, nil
	}
	n, err := portallists.LeftOut(d.Engine, c, w.from, w.to)
	return int64(n), err
}

// shortSourcesOf returns the systems in use whose lists end before a draft's period does. A reach in the future
// counts as none, but only once the period has ended, so that a slow clock doubts no true one.
func (d *Desk) shortSourcesOf(w *filling) (short []ReportShortSource, _ error) {
	if w.listedRegister() == nil {
		return nil, nil
	}
	systems, err := portallists.Systems(d.Engine)
	hasEnded, horizonMS := w.to < d.now().Format(time.DateOnly), savetime.Horizon(d.now().UnixMilli())
	for _, s := range systems {
		source := ReportShortSource{Name: s.Name}
		if s.UntilMS > 0 && (s.UntilMS <= horizonMS || !hasEnded) {
			source.Until = time.UnixMilli(s.UntilMS).In(d.Pack().Zone()).Format(time.DateOnly)
		}
		if !s.Ended && source.Until < w.to {
			short = append(short, source)
		}
	}
	return short[:min(len(short), schema.MaxItems)], err
}

// encodeShortSources returns a line for each source: its day, a bar and its name.
func encodeShortSources(short []ReportShortSource) (lines []string) {
	for _, s := range short {
		lines = append(lines, s.Until+"|"+s.Name)
	}
	return lines
}

func decodeShortSources(lines string) (short []ReportShortSource) {
	for line := range strings.Lines(lines) {
		until, name, _ := strings.Cut(strings.TrimSpace(line), "|")
		if _, err := time.Parse(time.DateOnly, until); err != nil {
			until = ""
		}
		short = append(short, ReportShortSource{name, until})
	}
	return short
}
