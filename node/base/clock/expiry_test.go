package clock_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

func TestSettingTheTimeBackRevivesNoCredentialAndEndsNoNewOne(t *testing.T) {
	const week = 7 * 24 * time.Hour
	made := time.Date(2026, 11, 2, 8, 0, 0, 0, time.UTC)
	for _, backTo := range []time.Duration{-week, -time.Second, time.Second, week / 2} {
		m := clocktest.New(t, made)
		m.Pass(2 * week)
		if err := m.Set(made.Add(backTo)); err != nil {
			t.Fatal(err)
		}
		if !m.HasExpired(made, made.Add(week)) {
			t.Errorf("going back to %v revives it", backTo)
		}
		if m.HasExpired(made, made.Add(3*week)) || m.HasExpired(m.Now(), m.Now().Add(week)) {
			t.Errorf("going back to %v ends one that hadn't expired", backTo)
		}
	}
}

func TestAnImpossibleDateAgesFromTheFirstRun(t *testing.T) {
	m := clocktest.New(t, time.Date(2026, 11, 2, 8, 0, 0, 0, time.UTC))
	m.Reboot(m.System().Add(time.Hour))
	if age := m.Age(time.Date(2009, 1, 1, 0, 0, 0, 0, time.UTC)); age != time.Hour {
		t.Errorf("the age is %v", age)
	}
}

func TestASecondSetbackRevivesNoCredentialAndEndsNoNewOne(t *testing.T) {
	m := clocktest.New(t, today)
	m.Pass(30 * day)
	answer(t, m, today.Add(3*day))
	m.Pass(day)
	between := m.Now()
	answer(t, m, today.Add(2*day))
	if !m.HasExpired(today, today.Add(7*day)) {
		t.Error("the second setback revives what had expired before the first")
	}
	for _, made := range []time.Time{between, m.Now()} {
		if m.HasExpired(made, made.Add(7*day)) {
			t.Errorf("one that was made at %v has ended", made)
		}
	}
}
