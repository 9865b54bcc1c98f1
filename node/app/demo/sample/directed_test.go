package sample

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// onTime returns the share that was punctual of the records that were finished in the four weeks after from.
func onTime(records []Record, finishedField, dueField fields.Number, from time.Time) float64 {
	var punctual, all float64
	for _, r := range records {
		finished, due := finishedField.Get(r.Values), dueField.Get(r.Values)
		if due == 0 || finished < from.UnixMilli() || finished >= from.AddDate(0, 0, 28).UnixMilli() {
			continue
		}
		if all++; finished <= due {
			punctual++
		}
	}
	return punctual / all
}

func TestOneDirectiveWorksAndOneFailsAllYearRound(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	for day := 1; day < 365; day += 17 {
		now := time.Date(2027, 1, day, day%24, 0, 0, 0, time.UTC)
		records := DirectedOffice(1, now, now.AddDate(0, 0, -30), pack, "c/1")
		before, after := now.AddDate(0, 0, -58), now.AddDate(0, 0, -28)
		was := onTime(records, "NgayKetThucXuLy", "NgayHenTra", before)
		if is := onTime(records, "NgayKetThucXuLy", "NgayHenTra", after); is < was+0.05 {
			t.Errorf("%v: dossiers on time went from %.2f to %.2f", now, was, is)
		}
		was = onTime(records, "NgayGiaiQuyet", "HanGiaiQuyet", before)
		if is := onTime(records, "NgayGiaiQuyet", "HanGiaiQuyet", after); is > was+0.05 || is > 0.9 {
			t.Errorf("%v: petitions on time went from %.2f to %.2f", now, was, is)
		}
	}
}

func TestAWorkloadImprovesAfterItsTurnAllYearRound(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	for day := 1; day <= 365; day += 3 {
		now := time.Date(2027, 1, day, day%24, 0, 0, 0, time.UTC)
		turn := now.AddDate(0, 0, -31)
		w := Workload{Since: now.AddDate(0, 0, -66), Dossiers: 14, Late: 0.5, Turn: turn, LateAfterTurn: 0.15}
		records := w.Records(1, now, pack)
		was := onTime(records, "NgayKetThucXuLy", "NgayHenTra", turn.AddDate(0, 0, -28))
		if is := onTime(records, "NgayKetThucXuLy", "NgayHenTra", turn); is < was+0.15 {
			t.Errorf("%v: dossiers on time went from %.2f to %.2f", now, was, is)
		}
	}
}

func TestAnOpeningIsValidAndKnowsNoLaterEvent(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2027, 1, 4, 3, 0, 0, 0, time.UTC)
	deadlines := map[string]bool{"NgayHenTra": true, "HanGiaiQuyet": true, "Han": true}
	opened := map[string]bool{}
	for _, r := range DirectedOffice(1, now, now.AddDate(0, 0, -30), pack, "c/1") {
		first, differs := r.Opening()
		if differs {
			opened[r.Collection] = true
		}
		c, _ := pack.Collection(r.Collection)
		if wrong := c.Validate(first.Values, true); len(wrong) > 0 {
			t.Fatalf("%s: %v", c.ID, wrong)
		}
		for _, f := range c.Fields {
			isEvent := f.Type == schema.Datetime && !deadlines[f.Name]
			if isEvent && fields.Number(f.Name).Get(first.Values) > first.At.UnixMilli() {
				t.Fatalf("%s: the save of %v has a later %s", c.ID, first.At, f.Name)
			}
		}
	}
	if len(opened) != len(openings) {
		t.Errorf("only these collections have openings: %v", opened)
	}
}
