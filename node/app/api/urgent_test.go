package api

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
)

// The office of these tests works 7.5 hours a day, and it is Monday, 30 November, 09:00.

func TestUrgentPetitionHasItsOwnShortTerm(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	const eightHours, roads = "2026-12-01T02:30:00Z", "2026-12-30T07:00:00Z"
	due := func(p entered, want string) {
		t.Helper()
		b.fresh(p).has(t, fieldValues{"HanGiaiQuyet": want, "HanDau": nil})
	}
	landslide := b.put("petitions", fieldValues{"NoiDung": "Sạt lở"})
	b.press(landslide, "sort", fieldValues{"LinhVuc": "roads", "Khan": true}).is(200)
	due(landslide, eightHours)
	b.edit(landslide, fieldValues{"Khan": false}).is(200)
	due(landslide, roads)
	due(b.put("petitions", fieldValues{"NoiDung": "x", "Khan": true}), eightHours)

	chosen := b.put("petitions", fieldValues{"NoiDung": "x", "HanGiaiQuyet": "2026-11-30T04:00:00Z"})
	b.edit(chosen, fieldValues{"Khan": true}).is(200)
	due(chosen, "2026-11-30T04:00:00Z") // never later than it was

	old := b.put("petitions", fieldValues{"NoiDung": "x", "LinhVuc": "roads", "NgayTiepNhan": "2026-11-16T02:00:00Z"})
	b.edit(old, fieldValues{"Khan": true}).is(200)
	due(old, eightHours) // from now
	o.counts("2026-11-01..2026-11-29", "petitions.overdue=0")

	b.put("terms", fieldValues{"TuNgay": "2026-11-01", "So": "petitions", "GioKhan": 2, "CanCu": "QĐ 1"})
	b.edit(landslide, fieldValues{"Khan": true}).is(200)
	due(landslide, "2026-11-30T04:00:00Z")
	o.pass(3 * time.Hour)
	b = o.signIn("chairman")
	b.edit(landslide, fieldValues{"Khan": false}).is(200) // which doesn't undo that it was missed
	b.fresh(landslide).has(t, fieldValues{"HanGiaiQuyet": roads, "HanDau": "2026-11-30T04:00:00Z"})
}

func TestUrgentPetitionStandsFirstEvenWithALongDeadline(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	for range 2 {
		b.put("petitions", fieldValues{"NoiDung": "Overdue", "NgayTiepNhan": "2026-10-01T02:00:00Z"})
	}
	ids, err := o.engine.Save(t.Context(), engine.Save{Officer: "x", Class: crdt.ClassRecords, Changes: []engine.Change{{
		Collection: "petitions", Values: fieldValues{ // as an earlier release has stored it
			"NoiDung": "Sạt lở", "LinhVuc": "roads", "Khan": true, "TrangThai": "sorting", "NgayTiepNhan": o.Now().UnixMilli(),
			"HanGiaiQuyet": time.Date(2026, 12, 30, 7, 0, 0, 0, time.UTC).UnixMilli(),
		},
	}}})
	o.must(err)
	landslide := entered{Collection: "petitions", ID: ids[0].String()}

	var today struct{ Tasks []struct{ ID string } }
	b.ask("GET", "/api/v0/today?limit=1", nil).is(200).read(&today)
	var reminders struct {
		Items []struct{ Record struct{ ID string } }
	}
	b.ask("GET", "/api/v0/reminders?everyone=true", nil).is(200).read(&reminders)
	if today.Tasks[0].ID != landslide.ID || reminders.Items[0].Record.ID != landslide.ID {
		t.Errorf("%s is not first in today's list %v and the reminders %v", landslide.ID, today, reminders)
	}
	if got := b.listed("urgent"); !slices.Equal(got, []string{landslide.ID}) {
		t.Errorf("the chairman's urgent work is %v", got)
	}
	b.press(landslide, "accept", nil).is(200)
	b.fresh(landslide).has(t, fieldValues{"HanGiaiQuyet": "2026-12-01T02:30:00Z"})
	b.press(landslide, "resolve", fieldValues{"TraLoi": "Đã thông đường"}).is(200)
	if got := b.listed("urgent"); got != nil {
		t.Errorf("resolved work is still urgent: %v", got)
	}
}
