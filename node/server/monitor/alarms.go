package monitor

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/sync/fleet"
)

// newAlarm words an alarm about a trouble. of tells it from others of its kind, and where begins its text. It names no
// office's machine, since those are often named after their owners.
func newAlarm(kind, of, where string, clause node.Text, communes ...string) alarms.Alarm {
	return alarms.Alarm{
		ID: kind + "/" + of, Kind: kind, Communes: append([]string{}, communes...),
		Text: where + ": " + clause.VI + ".", English: where + ": " + clause.EN + ".",
	}
}

// serverAlarm words an alarm about a server, with its advice, since whoever gets it can act on that.
func serverAlarm(code trouble.Code, at level.Level, name string) alarms.Alarm {
	t := trouble.Of(code)
	alarm := newAlarm(string(code), name, "Vùng Xa", t.Clause(at, name, 0))
	alarm.Text += " " + t.Advice.VI
	alarm.English += " " + t.Advice.EN
	return alarm
}

// alarms returns the active alarms: one for each trouble of an office or a server, and one for each shared outage.
func (s *survey) alarms() (all []alarms.Alarm) {
	clause := func(kind, name string, n int) node.Text {
		return trouble.Of(trouble.Code(kind)).Clause(s.level, name, n)
	}
	names := map[string]string{}
	for _, o := range s.offices {
		names[o.Code] = o.Name
		for _, item := range o.Attention {
			if need := item.Need; need != nil {
				text := clause(need.Kind, need.Version, need.Value)
				all = append(all, newAlarm(need.Kind, o.Code+"/"+need.Device, o.Name, text, o.Code))
			}
		}
	}
	for _, g := range s.alarming() {
		kind, where := "outage-"+g.Cause, names[g.Communes[0]]+", …"
		all = append(all, newAlarm(kind, g.Name, where, clause(kind, g.Name, len(g.Communes)), g.Communes...))
	}
	for _, need := range s.serverTroubles() {
		text := s.level.Textf("ở máy chủ {tỉnh}, %s", "at the {province}'s server, %s",
			clause(need.Kind, "", need.Value))
		all = append(all, newAlarm("server-"+need.Kind, "", "Vùng Xa", text))
	}
	for _, name := range s.MembersOut {
		kind := string(trouble.Member)
		all = append(all, newAlarm(kind, name, "Vùng Xa", clause(kind, name, 0)))
	}
	if s.CentreSilent {
		all = append(all, serverAlarm(trouble.Centre, s.level, ""))
	}
	return all
}

// groupWork is the group of the alarms that follow from records. They don't end while those can't be read.
const groupWork = "work"

// told is what the last round found of one kind of a commune's work.
type told struct {
	LastMS int64 `json:"last_ms"` // the latest missed deadline
	Count  int   `json:"count"`
	Alarms int   `json:"alarms"` // how many it has raised since there was last none of it
}

// after returns what is told once an item is as given. More has become overdue if there is a later deadline, or if the
// count has grown, as when older work arrives late or is marked as urgent.
func (t told) after(item officestatus.AttentionItem) told {
	if item.SinceMS > t.LastMS || item.Value > t.Count {
		t.Alarms++
	}
	return told{item.SinceMS, item.Value, t.Alarms}
}

// raiseWork sends the alarms about the offices' work. They have the commune and a count, and nothing of a record. One
// is sent again when more work has become overdue, and not when some of it is done.
func (w *Watch) raiseWork(ctx context.Context, s *survey) error {
	offices := s.statuses()
	errRecords := w.cfg.Attend(ctx, s.Facts, offices)
	var before map[string]told // by kind and commune
	if err := w.load(KindWatch, nameTold, &before); err != nil {
		return errors.Join(errRecords, err)
	}
	var all []alarms.Alarm
	next := map[string]told{}
	for _, o := range offices {
		for _, item := range o.Attention {
			if t := trouble.Of(trouble.Code(item.Kind)); t.Alarm {
				key := item.Kind + "/" + o.Code
				next[key] = before[key].after(item)
				of := o.Code + "/" + strconv.Itoa(next[key].Alarms)
				all = append(all, newAlarm(item.Kind, of, o.Name, t.Clause(s.level, "", item.Value), o.Code))
			}
		}
	}
	if errRecords != nil && !errors.Is(errRecords, errOnlyAdvice) && all == nil {
		return errRecords
	}
	var errSave error
	if !maps.Equal(next, before) {
		errSave = w.save(KindWatch, nameTold, next)
	}
	return errors.Join(errRecords, errSave, w.Alarms.RaiseGroup(ctx, groupWork, all))
}

// alarming returns the silences that are worth an alarm. One whose cause is over isn't: an office
// that is only due next week would keep the alarm open, and so hide the next outage.
func (s *survey) alarming() []officestatus.Silence {
	gone := map[string]bool{}
	for _, o := range s.offices {
		gone[o.Code] = o.is(fleet.Explained) && !o.over && o.trulyGone(s.Now)
	}
	return slices.DeleteFunc(s.silences(), func(g officestatus.Silence) bool {
		announced := g.Cause == string(fleet.CauseNotice) || g.Cause == string(fleet.CauseBye)
		return announced || !slices.ContainsFunc(g.Communes, func(code string) bool { return gone[code] })
	})
}

// lateStart is how late neighbours may open on the same morning without an alarm.
const lateStart = 3 * time.Hour

func (o *office) trulyGone(now time.Time) bool {
	w := o.witness(now)
	return w.Dropped || now.Sub(w.Missed) >= lateStart
}
