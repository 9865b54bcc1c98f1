//go:build outside

package bench

import "testing"

func TestRealQuestionsFindTheirArticlesOfLaw(t *testing.T) {
	const dir = "../../../../shared/data/law/"
	got, err := lawFigures(dir+"articles.jsonl.gz", dir+"questions.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	t.Log(got)
	floors := map[string]float64{"at3": 75, "at10": 88, "at3_without_accents": 75, "at10_without_accents": 88}
	for name, floor := range floors {
		if got[name] < floor {
			t.Errorf("%s is %.1f %%, want at least %v", name, got[name], floor)
		}
	}
	if got["memory_mib"] > 16 {
		t.Errorf("it takes %.1f MiB, want at most 16", got["memory_mib"])
	}
}
