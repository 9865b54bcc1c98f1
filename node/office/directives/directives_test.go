package directives_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestCommunesWithADirectiveBesideThoseWithout(t *testing.T) {
	now, dir := time.Date(2026, 12, 1, 5, 0, 0, 0, time.UTC), t.TempDir()
	daysAgo := func(n int) int64 { return now.AddDate(0, 0, -n).UnixMilli() }
	pack := testkit.Pack(t)
	chance := rand.NewChaCha8([32]byte{})
	open := func(role identity.Role, scopes ...crdt.Scope) *engine.Bare {
		e := testkit.OpenEngine(t, dir, testkit.Key("box"), engine.Config{
			Pack: pack, Role: role, Scopes: scopes, Now: func() time.Time { return now }, Rand: chance,
		})
		e.Figures().Wait()
		return e
	}

	// The communes write into one store in turn, which the province then opens.
	var machines []overview.Machine
	var scopes []crdt.Scope
	for _, c := range []struct {
		code                      string
		before, after, silentDays int // before and after: of four petitions, those in time
	}{{"00001", 1, 4, 0}, {"00002", 2, 3, 3}, {"00003", 0, 0, 0}, {"00004", 0, 0, 15}} {
		save := engine.Save{Officer: "thu", Class: crdt.ClassRecords}
		for at, inTime := range map[int64]int{daysAgo(40): c.before, daysAgo(20): c.after} {
			for i := range 4 {
				values := map[string]any{"NoiDung": "Đèn hỏng", "NgayTiepNhan": at - 9, "HanGiaiQuyet": at + int64(inTime-1-i), "NgayGiaiQuyet": at}
				save.Changes = append(save.Changes, engine.Change{Collection: "petitions", Values: values})
			}
		}
		scope := crdt.Scope("c/" + c.code)
		office := open(identity.RoleBox, scope)
		_, err := office.Save(t.Context(), save)
		testkit.Check(t, err)
		testkit.Check(t, office.Close())
		scopes, machines = append(scopes, scope), append(machines, overview.Machine{Commune: c.code, HeardMS: new(daysAgo(c.silentDays))})
	}
	province := open(identity.RoleHub, scopes...)
	defer func() { testkit.Check(t, province.Close()) }()
	desk, err := overview.Open(province, pack, machines)
	testkit.Check(t, err)
	var index uint64
	book := directives.Book{Desk: desk, Records: province, Officer: "lan", SaveIn: func(ctx context.Context, saves []engine.Save) ([][]crdt.RecordID, error) {
		segment, ids, err := province.Compose(ctx, saves[0])
		testkit.Check(t, err)
		index++
		return [][]crdt.RecordID{ids}, province.ApplySegments(index, []*wire.Segment{segment})
	}}
	var id string
	for _, code := range []string{"00003", "00001"} {
		id, err = book.Issue(t.Context(), directives.Draft{
			Text: "Trả lời đúng hạn", Owner: "Chủ tịch", Issued: "2026-11-01", Deadline: "2026-12-31",
			Units: []string{code}, Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 90}},
		})
		testkit.Check(t, err)
	}
	desk.Undecided = func(context.Context) (map[string][]crdt.RecordID, error) {
		all := map[string][]crdt.RecordID{}
		return all, province.EachPlaced("petitions", func(p engine.Placed) error {
			all["petitions"] = append(all["petitions"], p.ID)
			return nil
		})
	}
	d, err := book.Get(t.Context(), id)
	testkit.Check(t, err)
	if d.Reach.Undecided != 8 {
		t.Errorf("%d records are said to be undecided, want the directed commune's 8", d.Reach.Undecided)
	}

	// Only the second commune compares: the third has its own directive, and the fourth is silent.
	e := d.Effects[0]
	got := fmt.Sprint(*e.Baseline, *e.Directed.After.Value, e.Others.Units, *e.Others.Before.Value, *e.Others.After.Value)
	if want := "25 100 1 50 75"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	// The line rises from the value before the directive to the value after it.
	var line []string
	for _, point := range e.Line.Points {
		if point.Value != nil {
			line = append(line, fmt.Sprint(point.Day, " ", *point.Value))
		}
	}
	got = strings.Join(line, ", ")
	want := "2026-10-26 25, 2026-11-02 25, 2026-11-09 25, 2026-11-16 62.5, 2026-11-23 100, 2026-11-30 100"
	if got != want {
		t.Errorf("the line is %s, want %s", got, want)
	}
	testkit.Check(t, book.Share(t.Context(), d))
}
