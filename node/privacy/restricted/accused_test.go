package restricted

import (
	"math"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

var (
	accusedLeader = auth.Officer{ID: "minh", Name: "Minh", Roles: []string{"lanh-dao"}}
	otherLeader   = auth.Officer{ID: "hoa", Name: "Hoa", Roles: []string{"lanh-dao"}}
	clerk         = auth.Officer{ID: "lan", Name: "Lan", Roles: []string{"mot-cua"}}
	investigator  = auth.Officer{ID: "dung", Name: "Dũng", Roles: []string{"chuyen-mon"}}
	allOfficers   = []auth.Officer{accusedLeader, otherLeader, clerk, investigator}
)

// denounce saves a letter about Minh that Lan has taken down. It is due in some days.
func (m *machine) denounce(days int) crdt.RecordID {
	return m.create("letters", values{
		"Loai": "denunciation", "NoiDung": marker, "VeCanBo": "minh", "NguoiVaoSo": "lan", "Thon": "Nà Pò",
		"TrangThai": "new", "NgayNhan": testkit.Now().AddDate(0, 0, min(days, 0)).UnixMilli(),
		"Han": testkit.Now().AddDate(0, 0, days).UnixMilli(),
	})
}

func (m *machine) officeOf(me auth.Officer) *workflow.Office {
	records := visibletest.As(m.engine, m.w.pack, workflow.ViewerOf(me, allOfficers))
	desk := &reception.Desk{Engine: m.engine, Pack: func() *schema.Pack { return m.w.pack }, Now: testkit.Now}
	return &workflow.Office{Engine: records, Whole: m.engine, Desk: desk, Me: me, Officers: allOfficers}
}

// reminded returns the officers who have a reminder on this machine.
func (m *machine) reminded() (names []string) {
	for _, officer := range allOfficers {
		reminders, _, err := m.officeOf(officer).Reminders(m.w.t.Context(), false)
		if check(m.w.t, err); len(reminders) > 0 {
			names = append(names, officer.ID)
		}
	}
	return names
}

func TestALockedComplaintIsCountedOnlyForThoseWhomItNames(t *testing.T) {
	w, main := newWorld(t)
	pc := w.laptop("pc")
	for range 3 { // They are more than a page, so they have to be left out before counting.
		pc.denounce(30)
	}
	pc.wantCounted("letters", 0, 3, 3)
	main.mark(main)
	w.meet(main, pc)
	main.wantCounted("letters", 0, 3, 3)
	pc.wantCounted("letters", 0, 0, 3)
	main.mark(pc)
	w.meet(main, pc)
	pc.wantCounted("letters", 0, 3, 3)
}

func TestAnEncryptedComplaintRemindsItsClerkAndTheLeadersUntilItIsAssigned(t *testing.T) {
	w, main := newWorld(t)
	pc := w.laptop("pc")
	id := pc.denounce(30)
	equal(t, "without a marked machine", pc.reminded(), []string{"lan"})
	main.mark(main)
	w.meet(main, pc)
	equal(t, "at the PC", pc.reminded(), []string{"lan"})
	equal(t, "at the marked machine", main.reminded(), []string{"hoa", "lan"})
	testkit.Must(main.write("letters", &id, values{"NguoiLam": "dung", "TrangThai": "assigned"}))
	w.meet(main, pc)
	equal(t, "reminders once it is assigned", len(pc.reminded())+len(main.reminded()), 0)
	equal(t, "the investigator's copy at the PC",
		testkit.Must(pc.officeOf(investigator).Engine.Get(t.Context(), "letters", id)).Locked, true)
}

func TestAnOverdueComplaintShowsToTheProvincesReaderEvenBeforeItsKeyArrives(t *testing.T) {
	w, main := newWorld(t)
	main.mark(main)
	main.denounce(-1)
	province := w.province()
	letters, _ := w.pack.Collection("letters")
	overdue := func(roles []string) (locked []bool) {
		for _, v := range testkit.Must(province.engine.Work(t.Context(), engine.Work{
			Collections: []string{"letters"}, Heap: engine.HeapFirstDue, Limit: 5,
			From: math.MinInt64, To: testkit.Now().UnixMilli(), Viewer: &schema.Viewer{Roles: roles},
		})).Items {
			locked = append(locked, v.Locked)
		}
		return locked
	}
	main.push(province)
	equal(t, "without the key", overdue(letters.Secret.Roles), []bool{true})
	w.meet(main, province)
	equal(t, "with the key", overdue(letters.Secret.Roles), []bool{false})
	equal(t, "for anybody else", len(overdue(nil)), 0)
}

func TestAComplaintCountsForItsHamletOnlyUntilItIsEncrypted(t *testing.T) {
	w, main := newWorld(t)
	main.denounce(30)
	hamlet := func() (key string) {
		check(t, main.engine.Each("letters", func(v values) error {
			key = w.pack.Counted["letters"].Row(string(scope), schema.Standing{Values: v}).Keys[0]
			return nil
		}))
		return key
	}
	equal(t, "without a marked machine", hamlet(), "Nà Pò")
	main.mark(main)
	w.meet(main)
	equal(t, "with one", hamlet(), "")
}

func TestAComplaintCannotNameTheAccusedAsWorkingOnIt(t *testing.T) {
	w, main := newWorld(t)
	main.mark(main)
	id := main.denounce(30)
	letters, _ := w.pack.Collection("letters")
	edit := func(said values) error {
		change := engine.Change{Collection: letters.ID, Record: &id, Values: said}
		_, err := main.officeOf(otherLeader).Complete(t.Context(), letters, change)
		return err
	}
	for field, value := range (values{"NguoiLam": "minh", "NguoiVaoSo": "minh", "PhoiHop": []string{"dung", "minh"}}) {
		refused(t, field, edit(values{field: value}), node.Invalid)
	}
	check(t, edit(values{"PhoiHop": []string{"dung"}}))
}
