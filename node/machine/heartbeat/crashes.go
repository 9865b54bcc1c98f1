package heartbeat

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/storage/store"
)

// The local item with this machine's runs.
const kindRuns, nameRuns = "runs", "own"

// crashesInADay is how often the program has to die within a day for that to be a trouble.
const crashesInADay = 3

// runs is what a machine remembers in order to count how often its program has died.
type runs struct {
	BeganMS   int64   `json:"began_ms"`   // of the run that hasn't said goodbye; 0 if there is none
	Boot      string  `json:"boot"`       // in which that run began
	CrashesMS []int64 `json:"crashes_ms"` // the latest few
}

// within returns the crashes of the last day. Those that a wrong clock has dated in the future don't count.
func (r runs) within(now time.Time) []int64 {
	return slices.DeleteFunc(slices.Clone(r.CrashesMS), func(ms int64) bool {
		age := now.Sub(time.UnixMilli(ms))
		return age >= 24*time.Hour || age < -time.Hour
	})
}

// NoteReopened says that this process has run the node before. That run didn't die, even if a disk that refused writes
// kept it from recording its stop. Call it before [Sender.UntilGoodbye].
func (s *Sender) NoteReopened() { s.reopened = true }

// noteRun records that the program has begun to run, or is stopping. A run that never stopped counts as a crash, unless
// the machine was restarted meanwhile, as after a power cut.
func (s *Sender) noteRun(running bool) error {
	now := s.cfg.Now()
	return s.cfg.Store.Update(func(tx *store.Tx) error {
		var r runs
		b, err := tx.Local(kindRuns, nameRuns)
		if err == nil && b != nil {
			err = json.Unmarshal(b, &r)
		}
		if err != nil {
			return fmt.Errorf("read the program's earlier runs: %w", err)
		}
		next := runs{Boot: s.cfg.Boot, CrashesMS: r.within(now)}
		if running {
			if next.BeganMS = now.UnixMilli(); r.BeganMS != 0 && !s.reopened && s.stayedOn(r, now) {
				next.CrashesMS = append(next.CrashesMS[max(0, len(next.CrashesMS)+1-crashesInADay):], now.UnixMilli())
			}
		}
		s.runs.Store(&next)
		if b, err = json.Marshal(next); err != nil {
			return err
		}
		return tx.PutLocal(kindRuns, nameRuns, b)
	})
}

// stayedOn reports whether the machine has been on since a run began. Only Linux names its boots.
func (s *Sender) stayedOn(r runs, now time.Time) bool {
	if s.cfg.Boot != "" || s.cfg.Uptime == nil {
		return s.cfg.Boot != "" && s.cfg.Boot == r.Boot
	}
	since := now.Sub(time.UnixMilli(r.BeganMS))
	return since >= 0 && since <= s.cfg.Uptime()
}

// crashes returns the trouble of a program that keeps dying, or none.
func (s *Sender) crashes() trouble.Set {
	if r := s.runs.Load(); r != nil && len(r.within(s.cfg.Now())) >= crashesInADay {
		return trouble.SetOf(trouble.Crashes)
	}
	return 0
}
