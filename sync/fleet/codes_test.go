package fleet

import "testing"

func TestCodesKeepTheirBeginningAndSurviveAnOlderMember(t *testing.T) {
	var m Machine
	for day, codes := range []uint64{1, 3, 6} {
		m, _ = m.Take(&Run{From: uint64(day + 1), Beats: []Beat{{Codes: codes}}}, at(day+1, 9), true)
	}
	want := map[uint64]int64{2: at(2, 9).UnixMilli(), 4: at(3, 9).UnixMilli()}
	older := m
	older.Last.Codes, older.CodesSinceMS = 0, nil
	for _, got := range []Machine{m, Merge(m, older, nil), Merge(older, m, nil)} {
		equal(t, "the codes", got.Last.Codes, uint64(6))
		equal(t, "their beginnings", got.CodesSinceMS, want)
	}
}

func TestReadinessSurvivesAnOlderMember(t *testing.T) {
	m, _ := Machine{}.Take(&Run{From: 1, Beats: []Beat{{Readiness: Unready, OpenItems: 5}}}, at(1, 9), true)
	older := m
	older.Last.Readiness, older.Last.OpenItems = 0, 0
	for _, got := range []Machine{Merge(m, older, nil), Merge(older, m, nil)} {
		equal(t, "the readiness", got.Last.Readiness, uint64(Unready))
		equal(t, "the open items", got.Last.OpenItems, uint64(5))
	}
}
