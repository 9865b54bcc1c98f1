package lateness

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

var noon = time.Date(2026, 11, 23, 12, 0, 0, 0, deadline.Vietnam)

func begin(t *testing.T) (*Past, *schema.Pack) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	week := deadline.Week{Open: map[time.Weekday][]deadline.Span{}}
	for day := time.Monday; day <= time.Friday; day++ {
		week.Open[day] = []deadline.Span{{From: 7*60 + 30, To: 11*60 + 30}, {From: 13 * 60, To: 17 * 60}}
	}
	return NewPast(&deadline.Calendar{Zone: deadline.Vietnam, Weeks: []deadline.Week{week}}, noon), pack
}

func task(department string, given, due time.Time) map[string]any {
	return map[string]any{"BoPhan": department, "NgayGiao": given.UnixMilli(), "Han": due.UnixMilli()}
}

func TestTheGeneratedOfficeIsForeseen(t *testing.T) {
	past, pack := begin(t)
	for _, r := range sample.Office(1, noon, pack, "c/00000") {
		c, _ := pack.Collection(r.Collection)
		past.Add(c, r.Values)
	}
	m := Learn(past)
	if m.Silent != nil || m.Error >= m.Plain {
		t.Fatalf("got %+v, %v", m.Trial, m.Silent)
	}
	tasks, _ := pack.Collection("tasks")
	fresh := m.Chance(tasks, task("", noon, noon.AddDate(0, 0, 14)), noon)
	old := m.Chance(tasks, task("", noon.AddDate(0, 0, -14), noon.Add(4*time.Hour)), noon)
	if fresh.Value == Likely || old.Value != Likely || !strings.Contains(old.Why.EN, "96% of its term") {
		t.Errorf("a fresh task: %+v; one that is due today: %+v", fresh, old)
	}
	if overdue := m.Chance(tasks, task("", noon.AddDate(0, 0, -14), noon.Add(-time.Hour)), noon); overdue != nil {
		t.Errorf("what is late already has a chance: %+v", overdue)
	}
}

// Each office finishes its tasks of a week in the last minutes, or late, so time tells nothing.
func TestItSpeaksOnlyWhereItBeatsThePlainShare(t *testing.T) {
	const tasks = 600
	for _, c := range []struct {
		name   string
		n      int
		chance func(i int, slow bool) float64
		reason string // empty: silent
	}{
		{"one department is slow", tasks, func(_ int, slow bool) float64 { return map[bool]float64{true: 0.7, false: 0.1}[slow] }, "in this department"},
		{"chance alone", tasks, func(int, bool) float64 { return 0.3 }, ""},
		{"the past no longer holds", tasks, func(i int, slow bool) float64 { return map[bool]float64{true: 0.7, false: 0.1}[slow == (i > tasks/4)] }, ""},
		{"too few", 60, func(_ int, slow bool) float64 { return map[bool]float64{true: 1}[slow] }, ""},
	} {
		past, pack := begin(t)
		register, _ := pack.Collection("tasks")
		draw := rand.New(rand.NewPCG(1, 1))
		for i := range c.n {
			deadline, slow := noon.AddDate(0, 0, -3-i/3).Add(3*time.Hour), i%2 == 0
			values := task(map[bool]string{true: "slow", false: "quick"}[slow], deadline.AddDate(0, 0, -7), deadline)
			values["NgayXong"] = deadline.Add(map[bool]time.Duration{true: time.Hour}[draw.Float64() < c.chance(i, slow)]).UnixMilli()
			past.Add(register, values)
		}
		m := Learn(past)
		got := m.Chance(register, task("slow", noon, noon.AddDate(0, 0, 7)), noon)
		if (got == nil) != (c.reason == "") || (m.Silent != nil) != (got == nil) || got != nil && !strings.Contains(got.Why.EN, c.reason) {
			t.Errorf("%s (seed 1): got %+v after %+v", c.name, got, m.Trial)
		}
	}
}
