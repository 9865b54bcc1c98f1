package overview_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

// petitionOn returns a petition that was received at the start of a day in 2024.
func petitionOn(t *testing.T, month time.Month, day int) map[string]any {
	received := time.Date(2024, month, day, 0, 0, 0, 0, testkit.Pack(t).Zone())
	return map[string]any{"NoiDung": "Đèn hỏng", "NgayTiepNhan": received.UnixMilli()}
}

func TestFiguresAreUnknownBeforeTheFirstRecord(t *testing.T) {
	o := newOffice(t)
	o.saveCopies(2, "petitions", petitionOn(t, time.October, 31))
	o.saveCopies(1, "petitions", map[string]any{"NoiDung": "Không ghi ngày"})
	desk := o.desk(connectedBox)
	for _, c := range []struct {
		id, period, lastThree string
		hasChange             bool
	}{
		{"petitions.received", "2024-09", "<nil> <nil> <nil>", false},
		{"petitions.received", "2024-10", "<nil> <nil> 2", false},
		{"petitions.received", "2024-11", "<nil> 2 0", true},
		{"petitions.received", "2024-11-01", "<nil> 2 0", true},
		{"petitions.open", "2024-11", "<nil> 3 3", true},
		{"dossiers.received", "2024-11", "<nil> 0 0", false},
	} {
		q := testkit.Must(desk.Query(overview.Question{Period: c.period}))
		e := testkit.Must(desk.Explain(t.Context(), q, c.id))
		got := fmt.Sprint(shown(e.Card.Trend[4]), shown(e.Card.Before.Value), shown(e.Card.Now.Value))
		testkit.Equal(t, c.id+" up to "+c.period, got, c.lastThree)
		testkit.Equal(t, "a change of "+c.id+" in "+c.period, e.Change != nil, c.hasChange)
	}
}

func TestACommuneThatBeganLaterHasNoEarlierValue(t *testing.T) {
	w := testkit.NewWorld(t)
	province := w.Province("01290", "03646")
	for code, month := range map[string]time.Month{"03646": time.October, "01290": time.November} {
		box := w.Box(code)
		box.Create("petitions", petitionOn(t, month, 1))
		w.Push(box, province)
	}
	province.Figures().Wait()
	machines := []overview.Machine{connectedBox, {Commune: "01290", Connected: true}}
	desk := testkit.Must(overview.Open(province, testkit.Pack(t), machines))
	const id = "petitions.received"
	q := testkit.Must(desk.Query(overview.Question{Period: "2024-11"}))
	inOctober := testkit.Must(desk.Offices(t.Context(), q.Range.Shift(-1), []string{id}))
	testkit.Equal(t, "why it has no rank", inOctober[0].Standings[0].Apart, "no_value")

	before := map[string]any{}
	for _, part := range testkit.Must(desk.Explain(t.Context(), q, id)).Change.Parts {
		before[part.Key] = shown(part.Before.Value)
	}
	testkit.Equal(t, "the parts of the change", fmt.Sprint(before), "map[01290:<nil> 03646:1]")
}
