package monitor

import (
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/officestatus"
)

// site is a commune's stored power feeder, network line and history of regions, which are decreed for a period.
type site struct {
	Regions []period `json:"regions,omitempty"` // in the order of From
	Feeder  string   `json:"feeder,omitempty"`
	Line    string   `json:"line,omitempty"`
}

// period is the time in which a commune belongs to a region. Both days are included; an empty one leaves that end open.
type period struct {
	Region int    `json:"region"`
	From   string `json:"from,omitempty"`
	Until  string `json:"until,omitempty"`
}

func (s site) on(now time.Time) officestatus.Site {
	out, day := officestatus.Site{Feeder: s.Feeder, Line: s.Line}, now.Format(time.DateOnly)
	for _, p := range s.Regions {
		if p.From <= day && (p.Until == "" || day <= p.Until) {
			out.Region = p.Region
		}
	}
	return out
}

// add records a period in a region, replacing the one that begins on the same day. One without dates replaces all.
func (s *site) add(p period) {
	s.Regions = append(slices.DeleteFunc(s.Regions, func(old period) bool { return old.From == p.From || p.From+p.Until == "" }), p)
	slices.SortFunc(s.Regions, func(a, b period) int { return strings.Compare(a.From, b.From) })
}

// plain returns a name without accents, case and punctuation.
func plain(name string) string { return strings.Join(fold.Words(name), " ") }

// spellings maps variants of a feeder's or line's name, such as "lo 371" and "Lộ 371", to the first spelling seen.
type spellings map[string]string

func (n notes) spellings(except string) spellings {
	known := spellings{}
	for code, s := range n.Sites {
		if code != except {
			known.of(s.Feeder)
			known.of(s.Line)
		}
	}
	return known
}

func (s spellings) of(name string) string {
	key := plain(name)
	if key != "" && s[key] == "" {
		s[key] = strings.Join(strings.Fields(name), " ")
	}
	return s[key]
}

// SetSite sets a commune's region, power feeder and network line. A new region applies from today.
func (w *Watch) SetSite(commune string, to officestatus.Site) error {
	return w.edit(func(f Facts, n *notes) error {
		s, names := n.Sites[commune], n.spellings(commune)
		s.Feeder, s.Line = names.of(to.Feeder), names.of(to.Line)
		if s.on(f.Now).Region != to.Region {
			s.add(period{Region: to.Region, From: f.Now.Format(time.DateOnly)})
		}
		n.Sites[commune] = s
		return f.has(commune)
	})
}

// Regions returns today's region of every commune, joined or not, by its code. It is 0 where none was entered.
func (w *Watch) Regions() (map[string]int, error) {
	f, n, err := w.read()
	regions := map[string]int{}
	for _, c := range f.Communes {
		regions[c.Code] = n.Sites[c.Code].on(f.Now).Region
	}
	return regions, err
}
