package reports_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// January is the month in which a lone office lives, so its report is counted up to now.
const january = "dossiers_2027-01-01_2027-01-31"

func (o loneOffice) openDossier(procedure string, due time.Time) {
	o.Create("dossiers", map[string]any{
		"MaTTHC": procedure, "ChuHoSo": "Người Mẫu", "KenhThucHien": "1", "TrangThaiHoSo": "2",
		"NgayTiepNhan": onDay(69, 9), "NgayHenTra": due.UnixMilli(),
	})
}

func TestOnlyASaveInWhatAReportReadsHasItCountedAgain(t *testing.T) {
	o := newLoneOffice(t)
	const dossiers = 60
	for range dossiers {
		o.openDossier("XA-01", o.desk.Now().AddDate(0, 0, 3))
	}
	reads := func() int { return o.Reads(func() { must(o.desk.Open(t.Context(), january, "", 0)) }) }
	reads()
	unchanged := reads()
	o.Create("petitions", map[string]any{"NoiDung": "Mẫu"})
	if got := reads(); got != unchanged || got >= dossiers {
		t.Errorf("after a petition the report read %d items; want %d, as without it", got, unchanged)
	}

	const civilRow, otherRow = 7, 16
	want := func(row, n int) {
		t.Helper()
		o.agrees(january, byHand{"C7": map[int]int{civilRow: n}[row]}, "C", civilRow, civilRow)
		o.agrees(january, byHand{"C16": map[int]int{otherRow: n}[row]}, "C", otherRow, otherRow)
	}
	o.openDossier("XA-01", o.desk.Now().AddDate(0, 0, 3))
	want(otherRow, dossiers+1)
	o.Create("own_procedures", map[string]any{"Ma": "XA-01", "Ten": "Thủ tục mẫu", "LinhVuc": "Hộ tịch"})
	want(civilRow, dossiers+1)

	// Hamlets, rules and the office's own items come with another pack.
	pack := *testkit.Pack(t)
	o.desk.Pack = func() *schema.Pack { return &pack }
	if got := reads(); got < dossiers {
		t.Errorf("with another pack the report read %d items; want all %d dossiers", got, dossiers)
	}
}

func TestARunningReportFollowsTheClockAcrossADeadline(t *testing.T) {
	o := newLoneOffice(t)
	start := o.desk.Now()
	now, due := start, start.Add(2*time.Minute)
	o.desk.Now = func() time.Time { return now }
	o.openDossier("1.001193", due)
	inTime, late := byHand{"L7": 1}, byHand{"M7": 1}
	for _, step := range []struct {
		at   time.Time
		want byHand
	}{{start, inTime}, {due, inTime}, {due.Add(time.Millisecond), late}, {start, inTime}} {
		now = step.at
		o.agrees(january, step.want, "LM", 7, 7)
	}
}

func TestACountOfPeopleFollowsTheRollWithoutAnySave(t *testing.T) {
	w := newApart(t)
	w.askForTheOld("2026-10-01", "2026-10-31")
	w.a.live(80)
	w.shows(w.page(w.a), "B3=1 register")
	w.a.Roll = func() (*households.Roll, error) {
		return &households.Roll{People: map[households.ID]*households.Person{
			{1}: {ID: households.ID{1}, Age: 79, Status: households.Present},
		}}, nil
	}
	w.shows(w.page(w.a), "B3=0 register")
}

func TestARegistersReadingChangesWithWhatCanRestrictItsRecords(t *testing.T) {
	o := newLoneOffice(t)
	tasks, dossiers := o.ReadingRevision("tasks"), o.ReadingRevision("dossiers")
	o.Create("petitions", map[string]any{"NoiDung": "Mẫu"})
	if o.ReadingRevision("tasks") == tasks || o.ReadingRevision("dossiers") != dossiers {
		t.Error("want a petition to change the reading of tasks, which can be made from it, and not that of dossiers")
	}
}
