package erasures

import (
	"time"

	"github.com/vungxa/vungxa/node/base/deadline"
)

// A purge may rewrite the whole store. A large province goes on working meanwhile, but it takes minutes of processor
// time, so it purges once a night for all of the day's orders. Its receipts wait for that.
const (
	nightBegins = 22 * time.Hour
	nightLasts  = 7 * time.Hour
	// longestWait is for a server that is switched off at night.
	longestWait = 48 * time.Hour
)

// nightLeft returns how long the night still lasts, or zero by day.
func nightLeft(now time.Time) time.Duration {
	hour, minute, _ := now.Add(-nightBegins).In(deadline.Vietnam).Clock()
	return max(0, nightLasts-time.Duration(hour)*time.Hour-time.Duration(minute)*time.Minute)
}

func (s *Service) nightly() bool { return s.cfg.Nightly != nil && s.cfg.Nightly() }

// waitsForNight reports whether a purge that is due has to wait. It stores since when, for the next start.
func (s *Service) waitsForNight(now time.Time) (bool, error) {
	if !s.nightly() || nightLeft(now) > 0 {
		return false, nil
	}
	stored, _ := s.cfg.Unfiltered.Local(kindPurged, "waiting") // If it is damaged, the wait begins again.
	if since, err := time.Parse(time.RFC3339, string(stored)); err == nil {
		return now.Sub(since).Abs() < longestWait, nil
	}
	return true, s.cfg.Unfiltered.StoreLocal(kindPurged, "waiting", []byte(now.Format(time.RFC3339)))
}

// afterNightlyPurge ends the wait, and leaves further orders for the next night.
func (s *Service) afterNightlyPurge() error {
	if !s.nightly() {
		return nil
	}
	now := s.cfg.Now()
	s.restEnds = now.Add(nightLeft(now))
	return s.cfg.Unfiltered.StoreLocal(kindPurged, "waiting", []byte{})
}
