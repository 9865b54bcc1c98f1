//go:build outside

package imports_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

const realFile = "../../../../shared/data/requests-2012-11.csv"

// The thousand real requests all go in, the odd ones flagged, and a second import
// changes nothing. The counts were taken from the file by other means.
func TestRealRequests(t *testing.T) {
	c := collection(t, "petitions")
	sink := newShelf(c)
	planned, err := planFile(t.Context(), imports.File(realFile), example(t), c)
	testkit.Check(t, err)
	report, err := runFile(t.Context(), imports.File(realFile), example(t), c, sink)
	testkit.Check(t, err)
	var shown strings.Builder
	testkit.Check(t, report.Print(&shown, false))
	t.Log(shown.String(), sink.batches, "batches")
	if report.Rows != 1000 || report.Created != 1000 || report.Rejected != 0 || report.Doubtful != 1 || report.Unended { // one was closed in 1900
		t.Errorf("want 1,000 of 1,000 in, got %+v", report)
	}
	want := map[string]int{"resolved-before-received": 7, "resolved-not-marked": 16}
	if !maps.Equal(report.Flagged, want) || !maps.Equal(planned.Flagged, want) {
		t.Errorf("flagged %v, planned %v, want %v", report.Flagged, planned.Flagged, want)
	}
	present := map[string]int{}
	for _, r := range sink.records {
		for name, v := range r {
			if v != nil {
				present[name]++
			}
		}
	}
	for name, n := range map[string]int{"NgayTiepNhan": 1000, "HanGiaiQuyet": 285, "NgayGiaiQuyet": 982, "Kenh": 820, "TraLoi": 999, "DiaDiem": 1000} {
		if present[name] != n {
			t.Errorf("%d records have %s, want %d: what is missing stays missing", present[name], name, n)
		}
	}
	again, err := runFile(t.Context(), imports.File(realFile), example(t), c, sink)
	if err != nil || again.Unchanged != 1000 || again.Created+again.Changed != 0 {
		t.Errorf("a second import did %+v, %v; want nothing changed", again, err)
	}
}
