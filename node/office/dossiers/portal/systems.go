package portal

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/records/engine"
)

// System is an official system from which the office gets lists. Days are written as 2026-12-31.
type System struct {
	ID, Name string
	From     string // the first day that its lists reach, or "" if that wasn't noted
	Until    string // the last day that its lists reach, or "" if none of them was complete
	Ended    bool   // it is no longer used, so no report waits for it
	// ExportFrom is the day of receipt from which the next list has to begin. Only [Importer.Systems] sets it.
	ExportFrom string

	Channel string // the code of its usual one, or ""
	// Only [Importer.Systems] counts its dossiers: those that lack a channel, those that another usual one would
	// change, and those that it would change if their year weren't closed.
	NoChannel, Following, Closed int
}

// Systems returns the office's systems.
func (im Importer) Systems(ctx context.Context) ([]System, error) {
	g, err := im.readGlossary()
	if err != nil || g == nil || len(g.systems) == 0 {
		return nil, err
	}
	c, stored := g.dossiers, g.systems
	list, oldest := &comparing{desk: im.Desk, c: c}, map[string]int64{}
	var followers []follower
	err = im.Store.EachHeld(c, "", func(h engine.Held) { // The list also has to cover those that she may not see.
		if d := codedOf(c, h.ID, h.Values); d.open && !h.Deleted {
			oldest[d.system] = earliest(oldest[d.system], list.dayInCode(d.code))
		}
		if f, ok := g.channelOf(h); ok {
			followers = append(followers, f)
		}
	})
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return nil, err
	}
	if followers, err = g.confirm(followers); err != nil {
		return nil, err
	}
	leftOutMS, err := im.firstLeftOut(list)
	if err != nil {
		return nil, err
	}
	oldest[""] = earliest(oldest[""], leftOutMS)
	var all []System
	for _, s := range stored {
		one := System{ID: s.ID, Name: s.Name, Ended: s.Ended, Channel: s.Channel}
		one.count(followers)
		if s.FromMS > 0 {
			one.From = list.day(s.FromMS)
		}
		if s.UntilMS > 0 {
			one.Until = list.day(s.UntilMS)
		}
		// A dossier that no list has had yet, or a row that is left out, may be any system's.
		if ms := earliest(earliest(oldest[s.ID], oldest[""]), s.UntilMS); ms > 0 {
			one.ExportFrom = list.day(ms)
		}
		all = append(all, one)
	}
	return all, nil
}

func (s *System) count(followers []follower) {
	for _, f := range followers {
		switch {
		case f.of != s.ID:
			continue
		case f.isClosed:
			s.Closed++
		default:
			s.Following++
		}
		if f.was == nil {
			s.NoChannel++
		}
	}
}

// firstLeftOut returns the day on which the earliest row that is still left out was received, or 0.
func (im Importer) firstLeftOut(list *comparing) (firstMS int64, _ error) {
	rows, err := portallists.LeftOutRows(im.Store, list.c, "", "9999-12-31")
	for code, row := range rows {
		ms := list.dayInCode(code) // The row's own day may be what is wrong with it.
		if day, err := time.ParseInLocation(time.DateOnly, row.From, im.Desk.Pack().Zone()); ms == 0 && err == nil {
			ms = day.UnixMilli()
		}
		firstMS = earliest(firstMS, ms)
	}
	return firstMS, err
}

// earliest returns the earlier of two moments, of which 0 is none.
func earliest(a, b int64) int64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// ChangeSystem renames a system, ends or resumes it, or corrects its reach. An empty day stays as it is.
func (im Importer) ChangeSystem(ctx context.Context, to System) error {
	stored, err := portallists.Systems(im.Store)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(stored, func(s portallists.System) bool { return s.ID == to.ID })
	if i < 0 {
		return portallists.ErrNoSystem
	}
	s := stored[i]
	if s.Name, err = portallists.ParseName(im.Desk.Pack(), to.Name); err != nil {
		return err
	}
	isNamesake := func(other portallists.System) bool { return other.ID != s.ID && plain(other.Name) == plain(s.Name) }
	if s.Name == "" || s.Name != stored[i].Name && slices.ContainsFunc(stored, isNamesake) {
		return node.Errorf(node.Invalid, "Hãy đặt cho nguồn này một tên riêng.", "give this source a name of its own")
	}
	zone := im.Desk.Pack().Zone()
	for ms, typed := range map[*int64]string{&s.FromMS: to.From, &s.UntilMS: to.Until} {
		if typed != "" && typed != time.UnixMilli(*ms).In(zone).Format(time.DateOnly) {
			day, err := pastDay(typed, im.Desk.Now().In(zone))
			if err != nil {
				return err
			}
			*ms = day.UnixMilli()
		}
	}
	s.Ended = to.Ended
	return portallists.SaveSystem(ctx, im.Store, im.Officer, s)
}
