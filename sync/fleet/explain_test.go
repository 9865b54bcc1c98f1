package fleet

import (
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"
)

// Offices fail on Monday morning, and the province looks for a reason on Wednesday.
var (
	heard    = Witness{Last: at(4, 8)}
	missing  = Witness{Last: at(2, 9), Missed: at(3, 17)}
	dropped  = Witness{Last: at(2, 9), Dropped: true}
	askingAt = at(4, 9)
)

func (w Witness) on(feeder, line string) Witness {
	w.Feeder, w.Line = feeder, line
	return w
}

func (w Witness) running(version string, since time.Time) Witness {
	w.Version, w.Updated = version, since
	return w
}

// offices returns groups of witnesses as one list, with the codes "0", "1" and so on.
func offices(groups ...[]Witness) []Witness {
	all := slices.Concat(groups...)
	for i := range all {
		all[i].Code = fmt.Sprint(i)
	}
	return all
}

func times(n int, w Witness) []Witness { return slices.Repeat([]Witness{w}, n) }

func TestSilencesAreExplainedByWhatTheOfficesShare(t *testing.T) {
	bye := missing
	bye.Bye = true
	droppedWithBye := dropped
	droppedWithBye.Bye = true
	updated, heardUpdated := missing.running("v2", at(2, 8)), heard.running("v2", at(2, 8))
	heardOnFeeder := times(1, heard.on("F", ""))
	for name, c := range map[string]struct {
		silent, others []Witness
		want           Reason // for each silent office; the others get none
	}{
		"three are all":         {times(3, missing), nil, Reason{CauseProvince, "", Likely}},
		"two are all":           {times(2, missing), nil, Reason{}},
		"another is heard":      {times(3, missing), times(1, heard), Reason{}},
		"three on a feeder":     {times(3, missing.on("F", "")), nil, Reason{CausePower, "F", Likely}},
		"three on a line":       {times(3, missing.on("", "L")), nil, Reason{CauseLine, "L", Likely}},
		"three on both":         {times(3, missing.on("F", "L")), nil, Reason{CausePower, "F", Possible}},
		"two on a feeder":       {times(2, missing.on("F", "")), nil, Reason{CausePower, "F", Possible}},
		"one on a feeder":       {times(1, missing.on("F", "")), nil, Reason{}},
		"one has a generator":   {times(3, missing.on("F", "")), heardOnFeeder, Reason{CausePower, "F", Possible}},
		"a third are heard":     {times(2, missing.on("F", "")), heardOnFeeder, Reason{}},
		"the line fits better":  {times(3, missing.on("F", "L")), heardOnFeeder, Reason{CauseLine, "L", Likely}},
		"a third of a version":  {times(2, updated), times(4, heardUpdated), Reason{CauseVersion, "v2", Likely}},
		"less than a third":     {times(2, updated), times(5, heardUpdated), Reason{}},
		"one after an update":   {times(1, updated), nil, Reason{}},
		"a day after an update": {times(2, missing.running("v2", at(1, 9))), nil, Reason{}},
		"three drop out":        {times(3, dropped), times(1, heard), Reason{CauseTogether, "2026-11-02", Possible}},
		"two drop out":          {times(2, dropped), times(1, heard), Reason{}},
		"three are shut down":   {times(3, droppedWithBye), times(1, heard), Reason{}},
		"missing after goodbye": {times(1, bye), nil, Reason{CauseBye, "", Sure}},
	} {
		all := offices(c.silent, c.others)
		want := map[string]Reason{}
		for _, w := range all[:len(c.silent)] {
			if c.want != (Reason{}) {
				want[w.Code] = c.want
			}
		}
		equal(t, name, Explain(all, nil, askingAt), want)
	}
}

func TestAnOutageDoesNotExplainAnOfficeThatFailedBeforeIt(t *testing.T) {
	earlier := Witness{Last: at(-2, 9), Missed: at(-1, 17)}
	reasons := Explain(offices(times(3, missing.on("F", "")), times(1, earlier.on("F", ""))), nil, askingAt)
	equal(t, "explained", slices.Sorted(maps.Keys(reasons)), "[0 1 2]")
}

func TestABatteryMayOutlastThePowerByTwoHours(t *testing.T) {
	for hour, want := range map[int]Sureness{11: Likely, 12: Possible} {
		all := offices(times(3, dropped.on("F", "")), times(1, Witness{Last: at(2, hour), Feeder: "F"}))
		got := Explain(all, nil, askingAt)["0"]
		equal(t, fmt.Sprint("with one heard at ", hour), got, Reason{CausePower, "F", want})
	}
}

func TestAnInferredReasonExpiresAfter14Days(t *testing.T) {
	all := offices(times(3, missing.on("F", "")))
	equal(t, "explained just before", len(Explain(all, nil, at(17, 16))), 3)
	equal(t, "explained after 14 days", len(Explain(all, nil, at(17, 17))), 0)
}

func TestANoticeExplainsItsOfficesWhileInForceButHidesNoOlderSilence(t *testing.T) {
	broken := Witness{Last: at(-2, 9), Missed: at(-1, 17)}
	all := offices(times(2, missing), []Witness{broken, heard})
	storm := []Notice{{ID: "storm", From: at(4, 0), Until: at(6, 0), Codes: []string{"0", "2", "3"}}}
	equal(t, "before", len(Explain(all, storm, at(3, 23))), 0)
	equal(t, "in force", Explain(all, storm, askingAt), map[string]Reason{"0": {CauseNotice, "storm", Sure}})
	equal(t, "afterwards", len(Explain(all, storm, at(6, 1))), 0)

	onFeeder := offices(times(3, missing.on("F", "")))
	equal(t, "beside an inferred reason", Explain(onFeeder, storm, askingAt)["0"].Cause, CauseNotice)
}

func TestTheBusiestMomentIsFoundInAnyOrderOfOffices(t *testing.T) {
	long := Witness{Last: at(1, 9), Missed: at(9, 9)}
	early, late := Witness{Last: at(2, 9), Missed: at(3, 9)}, Witness{Last: at(5, 9), Missed: at(6, 9)}
	for _, all := range [][]Witness{{early, early, late, long}, {long, late, early, early}, {early, long, late, early}} {
		equal(t, "the moment", busiest(all), at(2, 9))
	}
}
