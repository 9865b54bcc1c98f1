package fleet

import (
	"fmt"
	"testing"
	"time"
)

// lastHeard describes an office that joined long ago.
func lastHeard(last time.Time) Known { return Known{Joined: at(-300, 0), Last: last, Set: true} }

func TestAnOfficeIsDueThenLateThenSilent(t *testing.T) {
	k := lastHeard(at(2, 9))
	for now, want := range map[time.Time]Standing{
		at(3, 6): {Well, at(2, 9)}, at(3, 7): {Due, at(3, 7)}, at(3, 17): {Late, at(3, 17)},
		at(5, 8): {Late, at(3, 17)}, at(5, 9): {Silent, at(5, 9)},
	} {
		equal(t, now.String(), Usual.Judge(k, now), want)
	}
}

func TestAnOfficeIsNotSilentBeforeItsNextHoursHavePassed(t *testing.T) {
	friday := lastHeard(at(6, 9))
	equal(t, "Monday noon", Usual.Judge(friday, at(9, 12)).State, Due)
	equal(t, "Monday evening", Usual.Judge(friday, at(9, 17)), Standing{Silent, at(9, 17)})
}

func TestAnOfficeWithoutFixedDaysIsNeverDueOrLate(t *testing.T) {
	c, k := Contract{To: 24, SilentHours: 48}, lastHeard(at(2, 9))
	equal(t, "within its allowance", c.Judge(k, at(4, 8)).State, Well)
	equal(t, "after it", c.Judge(k, at(4, 9)).State, Silent)
	equal(t, "its deadline", c.Deadline(k, k.Last, at(2, 9)), at(4, 9))
}

func TestHolidaysAndTheServersDowntimeAreNotHeldAgainstAnOffice(t *testing.T) {
	holiday, down := lastHeard(at(2, 9)), lastHeard(at(2, 9))
	holiday.DaysOff = map[string]bool{"2026-11-03": true}
	down.Ran = hoursOf(1, 9, func(t time.Time) bool { return t.Day() != 3 || t.Hour() < 7 || t.Hour() >= 17 })
	for name, k := range map[string]Known{"a holiday": holiday, "downtime": down} {
		equal(t, "the evening of "+name, Usual.Judge(k, at(3, 20)).State, Well)
		equal(t, "the deadline after "+name, Usual.Deadline(k, k.Last, at(3, 20)), at(4, 17))
		equal(t, "the silence after "+name, Usual.Judge(k, at(7, 0)), Standing{Silent, at(6, 9)})
	}
}

func TestRevocationComesBeforeAnExplanationAndBothBeforeSilence(t *testing.T) {
	k := lastHeard(at(2, 9))
	k.Reason = at(3, 0)
	equal(t, "explained", Usual.Judge(k, at(20, 9)), Standing{Explained, at(3, 0)})
	k.Cut = at(4, 0)
	equal(t, "revoked", Usual.Judge(k, at(20, 9)), Standing{CutOff, at(4, 0)})
}

func TestAnOfficeIsNewForAWeekUnlessItIsSilentOrHasAContract(t *testing.T) {
	joined := at(2, 9)
	for name, c := range map[string]struct {
		known Known
		now   time.Time
		want  State
	}{
		"within the week":        {Known{Last: at(9, 8)}, at(9, 8), New},
		"after the week":         {Known{Last: at(9, 8)}, at(9, 9), Well},
		"with a contract":        {Known{Last: at(3, 8), Set: true}, at(3, 9), Well},
		"never heard":            {Known{Set: true}, at(4, 9), New},
		"never heard for 3 days": {Known{}, at(5, 9), Silent},
	} {
		c.known.Joined = joined
		equal(t, name, Usual.Judge(c.known, c.now).State, c.want)
	}
}

func TestAnOfficeHasDroppedOutOnlyIfItUsuallyStaysConnected(t *testing.T) {
	k := Known{Touched: hoursOf(1, 30, func(t time.Time) bool { return t.Hour() >= 7 && t.Hour() < 17 })}
	k.Last = at(30, 9)
	equal(t, "two hours after a morning's last contact", k.Dropped(at(30, 11)), false)
	equal(t, "three hours after it", k.Dropped(at(30, 12)), true)
	k.Ran = hoursOf(1, 30, always)
	equal(t, "while the server was down", k.Dropped(at(30, 12)), false)
	k.Last, k.Ran = at(30, 16), Hours{}
	equal(t, "at closing time", k.Dropped(at(30, 23)), false)
}

func TestAContractNeedsTwoWeeksAndASilenceDoesNotChangeIt(t *testing.T) {
	mornings := func(t time.Time) bool { return Usual.on(t) && t.Hour() == 9 }
	_, ok := Propose(hoursOf(2, 14, mornings), Hours{}, at(40, 9))
	equal(t, "proposed from twelve days", ok, false)
	for _, day := range []int{28, 85} {
		c, ok := Propose(hoursOf(2, 28, mornings), Hours{}, at(day, 9))
		equal(t, fmt.Sprint("on day ", day), []any{c, ok}, []any{Contract{Usual.Days, 9, 10, 91}, true})
	}
}

func TestAnOfficeThatConnectsAtNightIsExpectedInTheMorning(t *testing.T) {
	c, _ := Propose(hoursOf(2, 30, func(t time.Time) bool { return t.Hour() == 2 }), Hours{}, at(30, 9))
	equal(t, "its days and hours", []any{c.Days, c.From, c.To}, []any{0b1111111, 7, 9})
}

func TestAContractWithImpossibleValuesIsNotGood(t *testing.T) {
	equal(t, "the widest contract", Contract{127, 0, 24, 2160}.Good(), true)
	for _, c := range []Contract{
		{128, 7, 17, 1}, {1, -1, 17, 1}, {1, 7, 7, 1}, {1, 7, 25, 1}, {1, 7, 17, 0}, {1, 7, 17, 2161},
	} {
		equal(t, fmt.Sprint(c), c.Good(), false)
	}
}

func TestAContractsHoursSpanThoseOfAllItsDays(t *testing.T) {
	lateOnMondays := func(t time.Time) bool {
		if t.Weekday() == time.Monday {
			return t.Hour() == 15
		}
		return Usual.on(t) && t.Hour() == 8
	}
	c, _ := Propose(hoursOf(2, 30, lateOnMondays), Hours{}, at(30, 9))
	equal(t, "its hours", []any{c.From, c.To}, []any{8, 16})
}
