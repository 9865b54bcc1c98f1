package alarms

import (
	"context"
	"maps"
	"time"
)

// retryAlone is the wait after a failed delivery by [Sender.RaiseAlone].
const retryAlone = time.Minute

// attempt is the latest delivery of one alarm to one recipient.
type attempt struct {
	at        time.Time
	delivered bool
	done      settled
}

// RaiseAlone sends one alarm without saving anything, for a member that can't write because there is no leader. Each
// channel gets the alarm once, until [Sender.ClearAlone] or a restart.
func (s *Sender) RaiseAlone(ctx context.Context, alarm Alarm) error {
	var channels Channels
	if err := s.with(func(st *state) error { channels = st.Channels; return nil }); err != nil {
		return err
	}
	s.aloneMu.Lock()
	defer s.aloneMu.Unlock()
	if s.alone[alarm.ID] == nil {
		s.alone[alarm.ID] = map[string]attempt{}
	}
	attempts := s.alone[alarm.ID]
	for _, ch := range channels.active() {
		if last := attempts[ch.to]; !last.delivered && s.cfg.Now().Sub(last.at).Abs() >= retryAlone {
			done := settled{}
			maps.Copy(done, last.done)
			_, delivered := s.deliver(ctx, ch, []Alarm{alarm}, done)
			attempts[ch.to] = attempt{s.cfg.Now(), delivered, done}
		}
	}
	return nil
}

// ClearAlone ends an alarm of [Sender.RaiseAlone], so that it is sent again the next time.
func (s *Sender) ClearAlone(id string) {
	s.aloneMu.Lock()
	defer s.aloneMu.Unlock()
	delete(s.alone, id)
}
