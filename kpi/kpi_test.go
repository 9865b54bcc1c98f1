package kpi

import (
	"math"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"pgregory.net/rapid"
)

var vietnam = Calendar{OffsetMinutes: 7 * 60}

func TestMissingIsNot1970(t *testing.T) {
	for _, ms := range []int64{minMS - 1, maxMS + 1, math.MinInt64, math.MaxInt64} {
		if At(ms) != (Instant{}) {
			t.Errorf("%d is taken for a date", ms)
		}
	}
	for _, ms := range []int64{minMS, 0, maxMS} {
		if got, ok := At(ms).MS(); !ok || got != ms {
			t.Errorf("%d became %d, %v", ms, got, ok)
		}
	}
}

func TestAShareNeedsADenominatorAndUnknownIsNotZero(t *testing.T) {
	if share, ok := (Figure{1, 3}).Share(); !ok || share != 1.0/3 {
		t.Errorf("one of three is %v, %v", share, ok)
	}
	if share, ok := (Figure{}).Share(); ok {
		t.Errorf("a share of nothing is %v", share)
	}
	if v, known := (Figures{Lacking: 1}).Get(Received); known {
		t.Errorf("an unknown figure became %+v", v)
	}
}

func TestCalendarAgreesWithZoneDatabase(t *testing.T) {
	hanoi, err := time.LoadLocation("Asia/Ho_Chi_Minh")
	if err != nil {
		t.Fatal(err)
	}
	since, until := time.Date(1976, 1, 1, 0, 0, 0, 0, hanoi), time.Date(2200, 1, 1, 0, 0, 0, 0, hanoi)
	rapid.Check(t, func(t *rapid.T) {
		local := time.UnixMilli(rapid.Int64Range(since.UnixMilli(), until.UnixMilli()).Draw(t, "ms")).In(hanoi)
		first := time.Date(local.Year(), local.Month(), 1, 0, 0, 0, 0, hanoi)
		for _, at := range []time.Time{local, first, first.Add(-time.Millisecond)} {
			m, ok := vietnam.Month(At(at.UnixMilli()))
			if !ok || m.String() != at.Format("2006-01") {
				t.Fatalf("%v is in %v", at, m)
			}
			if back, err := ParseMonth(m.String()); err != nil || back != m {
				t.Fatalf("%v is read back as %v, %v", m, back, err)
			}
		}
	})
}

func TestNoSuchDate(t *testing.T) {
	if _, ok := vietnam.Month(Instant{}); ok {
		t.Error("a missing instant has a month")
	}
	for _, s := range []string{"", "2026", "2026-13", "11/2026", "2026-11-01"} {
		if m, err := ParseMonth(s); err == nil {
			t.Errorf("%q is read as %v", s, m)
		}
	}
}

// Definitions are a public contract: what the table says must hold of each row.
func TestDefinitions(t *testing.T) {
	var ids []string
	for i, d := range Definitions() {
		if d.Measure != Measure(i) || (d.Unit == "1") != (d.Kind == Ratio) {
			t.Errorf("row %d: %+v", i, d)
		}
		ids = append(ids, d.Measure.String())
	}
	if got := strings.Join(ids, " "); got != "received resolved open overdue on_time undated" {
		t.Errorf("ids: %s", got)
	}
}
