package clock_test

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
)

// In these histories, times are hours after the first start.
func TestPeriodsKnowTheirErrorsAndSetbacks(t *testing.T) {
	const nextYear, noBattery = 8760, -150_000
	type event func(*testing.T, *clocktest.Machine)
	at := func(hours int) time.Time { return time.Date(2026, 11, 23, hours, 0, 0, 0, time.UTC) }
	on := func(do func(*clocktest.Machine, time.Time)) func(int) event {
		return func(hours int) event { return func(_ *testing.T, m *clocktest.Machine) { do(m, at(hours)) } }
	}
	boot, system := on((*clocktest.Machine).Reboot), on((*clocktest.Machine).SetSystem)
	peer := on(func(m *clocktest.Machine, now time.Time) { m.Hear(clock.Peer{Device: "box", Time: now}) })
	pass := func(hours time.Duration) event {
		return func(_ *testing.T, m *clocktest.Machine) { m.Pass(hours * time.Hour) }
	}
	answer := func(hours int) event {
		return func(t *testing.T, m *clocktest.Machine) {
			if err := m.Set(at(hours)); err != nil {
				t.Fatal(err)
			}
		}
	}
	for name, c := range map[string]struct {
		events         []event
		errors, behind []int // of each period; nil means that all are zero
	}{
		"a dead battery on two mornings": {
			[]event{boot(noBattery), answer(24), boot(noBattery), answer(48)}, []int{0, 24, 0, 24, 0}, nil},
		"next year, undone": {[]event{answer(nextYear), answer(0)}, []int{0, -nextYear, 0}, nil},
		"next year, undone a day later": {
			[]event{answer(nextYear), boot(24), answer(24)}, []int{0, -nextYear, -nextYear, 0}, nil},
		"next year, undone, and weeks later last year, undone": {
			[]event{answer(nextYear), answer(0), pass(600), boot(noBattery), answer(615 - nextYear), answer(615)},
			[]int{0, -nextYear, 0, 15, nextYear, 0}, []int{0, 0, 0, 0, nextYear - 15, 0}},
		"next year, undone after a restart, and weeks later last year, undone": {
			[]event{answer(nextYear), boot(24), answer(24), pass(600), boot(noBattery), answer(639 - nextYear), answer(639)},
			[]int{0, -nextYear, -nextYear, 0, 15, nextYear, 0}, []int{0, 0, 0, 0, 0, nextYear - 15, 0}},
		"a correction doesn't reach the runs before a peer agreed": {
			[]event{
				boot(noBattery), answer(24), pass(600), boot(640), peer(640),
				system(640 - nextYear), answer(640 - nextYear), answer(640),
			},
			[]int{0, 24, 0, 0, 0, nextYear, 0}, []int{0, 0, 0, 0, 0, nextYear, 0}},
		"next year without a battery": {
			[]event{boot(noBattery), answer(nextYear + 24), answer(24)}, []int{0, 24, -nextYear, 0}, nil},
		"a hold over two starts, answered three times": {
			[]event{boot(1000), boot(1024), answer(1024), answer(1030), answer(1024)},
			[]int{0, 1000, 1024, 0, -6, 0}, nil},
		"a run that a peer agreed with stays right": {
			[]event{boot(1000), answer(1000), peer(1000), boot(1024), answer(1096)}, []int{0, 1000, 0, 72, 0}, nil},
		"the held time after a jump": {[]event{system(nextYear), answer(0)}, nil, nil},
		"a setback to before the last run, undone": {
			[]event{boot(24), answer(-48), answer(24)}, []int{0, 0, 72, 0}, []int{0, 0, 72, 0}},
		"a slow clock is confirmed after a weekend, and corrected": {
			[]event{boot(24), boot(15), answer(15), answer(87)}, []int{0, 0, 63, 72, 0}, []int{0, 0, 0, 9, 0}},
		"a setback outlasts a restart and an answer": {
			[]event{answer(-5), boot(24), answer(19)}, []int{-5, 0, 0, 0}, []int{0, 5, 5, 5}},
		"the system's clock is set back too": {
			[]event{system(-72), answer(-72), boot(-48), boot(1), peer(1)},
			[]int{-72, -72, 0, 0, 0}, []int{0, 0, 72, 72, 0}},
		"a setback by way of next year": {
			[]event{boot(noBattery), answer(96), answer(nextYear), answer(24)},
			[]int{0, 24, -72, 24 - nextYear, 0}, []int{0, 0, 0, 0, 72}},
		"earlier than the system's": {[]event{boot(1000), answer(928)}, []int{0, 928, 0}, []int{0, 0, 72}},
		"earlier than a peer's":     {[]event{peer(72), answer(0)}, nil, []int{0, 72}},
		"a peer bears it out":       {[]event{peer(-72), answer(-72)}, []int{-72, 0}, nil},
		"a peer bears it out later": {[]event{answer(-72), boot(24), peer(-48)}, []int{-72, 0, 0}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			m := clocktest.New(t, at(0))
			for _, happen := range c.events {
				happen(t, m)
			}
			var errors, behind []int
			for _, p := range m.Periods() {
				errors, behind = append(errors, int(p.Error.Hours())), append(behind, int(p.Behind.Hours()))
			}
			same := func(got, want []int) bool {
				return slices.Equal(got, want) || want == nil && slices.Equal(got, make([]int, len(got)))
			}
			if !same(errors, c.errors) || !same(behind, c.behind) {
				t.Errorf("errors %v and setbacks %v, want %v and %v", errors, behind, c.errors, c.behind)
			}
		})
	}
}
