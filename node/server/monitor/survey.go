package monitor

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// survey is the assessment of all of a province's offices at one moment.
type survey struct {
	Facts
	notes
	excuses map[string]excuse // as of the last round, by commune
	offices []*office
	level   level.Level

	unusable map[crdt.Device]int // see [Config.Unusable]
}

// excuse is the remembered reason for an office's silence, which stays valid until the office is next due. Without it,
// power that returns in the evening would raise an alarm for each office that only opens in the morning.
type excuse struct {
	fleet.Reason
	LastMS int64 `json:"last_ms"` // the office's last contact; a later one ends the excuse
	SeenMS int64 `json:"seen_ms"` // the last hour in which the cause held
}

func (w *Watch) survey() (s *survey, err error) {
	s = &survey{level: w.level()}
	if s.Facts, s.notes, err = w.read(); err != nil {
		return nil, err
	}
	if err := w.load(KindWatch, nameExcuses, &s.excuses); err != nil {
		return nil, err
	}
	if w.cfg.Unusable != nil {
		if s.unusable, err = w.cfg.Unusable(s.Facts); err != nil {
			return nil, err
		}
	}
	for _, c := range s.Communes {
		if c.JoinedMS == 0 {
			continue
		}
		var said expected
		if err := w.load(KindExpected, c.Code, &said); err != nil {
			return nil, err
		}
		s.offices = append(s.offices, s.office(c, said))
	}
	s.explain()
	s.findNeeds()
	return s, nil
}

func (s *survey) explain() {
	witnesses := make([]fleet.Witness, 0, len(s.offices))
	for _, o := range s.offices {
		if o.Machines > 0 {
			witnesses = append(witnesses, o.witness(s.Now))
		}
	}
	reasons := fleet.Explain(witnesses, s.outages(), s.Now)
	for _, o := range s.offices {
		// Provinces share no power feeder or mast, so several that fall silent together don't excuse each other.
		if s.level == level.Province || reasons[o.Code].Cause == fleet.CauseNotice {
			o.reason = reasons[o.Code]
		}
		// Offices that are still silent after an outage keep its reason, and don't count as a new outage.
		if old := s.excuses[o.Code]; o.reason.Cause != old.Cause && !overrules(o.reason, old.Reason) && s.stillExcuses(old, o) {
			o.reason, o.over = old.Reason, true
		}
		if o.reason.Cause != "" && o.reason.Cause != fleet.CauseVersion {
			o.known.Reason = o.since()
		}
		standing := o.contract.Judge(o.known, s.Now)
		o.State, o.SinceMS = string(standing.State), standing.Since.UnixMilli()
	}
}

// overrules reports whether a new reason replaces a remembered one.
func overrules(now, old fleet.Reason) bool {
	if now.Cause == "" || now.Cause == fleet.CauseBye {
		return false
	}
	return now.Cause == fleet.CauseNotice || now.Cause == fleet.CauseVersion || old.Sure == fleet.Possible && now.Cause != fleet.CauseTogether
}

func (s *survey) stillExcuses(e excuse, o *office) bool {
	if e.Cause == fleet.CauseNotice {
		if at := s.notice(e.Name); at < 0 || !slices.Contains(s.Notices[at].Communes, o.Code) {
			return false
		}
	}
	if e.SeenMS > s.Now.Add(time.Hour).UnixMilli() { // It was noted under a wrong date.
		return false
	}
	return o.since().UnixMilli() <= e.LastMS && s.Now.Before(o.contract.Deadline(o.known, time.UnixMilli(e.SeenMS), s.Now))
}

func (s *survey) nextExcuses() map[string]excuse {
	next := map[string]excuse{}
	for _, o := range s.offices {
		if o.over {
			next[o.Code] = s.excuses[o.Code]
		} else if o.is(fleet.Explained) && o.reason.Cause != fleet.CauseBye {
			next[o.Code] = excuse{o.reason, o.since().UnixMilli(), s.Now.Truncate(time.Hour).UnixMilli()}
		}
	}
	return next
}

// silences groups the explained offices by their reason.
func (s *survey) silences() (all []officestatus.Silence) {
	index := map[fleet.Reason]int{}
	for _, o := range s.offices {
		if !o.is(fleet.Explained) {
			continue
		}
		key, ms := fleet.Reason{Cause: o.reason.Cause, Name: o.reason.Name}, o.since().UnixMilli()
		if _, there := index[key]; !there {
			index[key] = len(all)
			all = append(all, officestatus.Silence{Cause: string(key.Cause), Name: key.Name, Sure: string(o.reason.Sure), Over: true, FirstMS: ms})
		}
		g := &all[index[key]]
		g.Communes, g.Over = append(g.Communes, o.Code), g.Over && o.over
		g.FirstMS, g.LastMS = min(g.FirstMS, ms), max(g.LastMS, ms)
	}
	slices.SortStableFunc(all, func(a, b officestatus.Silence) int { return cmp.Compare(len(b.Communes), len(a.Communes)) })
	return all
}

// Offices returns the status of all offices that have joined the province.
func (w *Watch) Offices() (officestatus.ProvinceOffices, error) {
	s, err := w.survey()
	if err != nil {
		return officestatus.ProvinceOffices{}, err
	}
	out := officestatus.ProvinceOffices{NowMS: s.Now.UnixMilli(), Unsent: s.unsent(), Silences: s.silences(), Notices: s.Notices}
	out.Needs, out.Offices = s.provinceNeeds(), s.statuses()
	return out, nil
}

func (s *survey) statuses() (all []officestatus.Office) {
	for _, o := range s.offices {
		all = append(all, o.Office)
	}
	return all
}

// unsentDays is for how many days the page shows what had not reached the province.
const unsentDays = 30

// unsent returns the offices' total of unsent saves for each recent day. An office's machines count the same saves.
func (s *survey) unsent() []int {
	days := make([]int, unsentDays)
	today := uint64(s.Now.UnixMilli() / dayMS)
	for _, o := range s.offices {
		for n := range days[:unsentDays-1] {
			most := uint64(0)
			for _, m := range o.alive {
				most = max(most, m.UnsentOn(today-uint64(unsentDays-1-n)))
			}
			days[n] += int(most)
		}
		days[unsentDays-1] += o.Unsent
	}
	return days
}
