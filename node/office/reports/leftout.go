package reports

import (
	"strings"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/schema"
)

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

// shortSourcesOf returns the sources whose lists fall short of what a draft's cells count.
func (d *Desk) shortSourcesOf(w *filling) ([]portallists.ShortSource, error) {
	if w.listedRegister() == nil {
		return nil, nil
	}
	reach, err := portallists.ReadReach(d.Engine, d.Pack(), d.now())
	short := reach.ShortOnceFixed(w.from, w.to)
	return short[:min(len(short), schema.MaxItems)], err
}

// encodeShortSources returns a line for each source: its last day, or its first and two dots, then a bar and its name.
// Release 1.3.0 reads a first day as "incomplete".
func encodeShortSources(short []portallists.ShortSource) (lines []string) {
	for _, s := range short {
		day := s.Until
		if s.From != "" {
			day = s.From + ".."
		}
		lines = append(lines, day+"|"+s.Name)
	}
	return lines
}

func decodeShortSources(lines string) (short []portallists.ShortSource) {
	for line := range strings.Lines(lines) {
		day, name, _ := strings.Cut(strings.TrimSpace(line), "|")
		s := portallists.ShortSource{Name: name, Until: day}
		if from, isFirst := strings.CutSuffix(day, ".."); isFirst {
			s.From, s.Until = from, ""
		}
		short = append(short, s.Described())
	}
	return short
}
