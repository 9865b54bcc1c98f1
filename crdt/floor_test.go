package crdt

import (
	"slices"
	"testing"
)

// A commune that was silent for a year comes back with what it saved. Its entries
// keep their dots and merge as any; its inbox has the true conflicts, and what it
// wrote to a record that was deleted and forgotten, and nothing else.
func TestLapsedDeviceComesBack(t *testing.T) {
	lapsed, office := newDesk(t, 0, "A"), newDesk(t, 1, "B")
	create := office.save(aTime, office.record.Create(nil))
	one := office.write(aTime+1, "một")
	lapsed.receive(create, one)
	late := lapsed.write(aTime+2, "ở xa")

	office.write(aTime+3, "ở đây")
	floor := []Pos{{office.log, 3}}
	if !office.record.Compact(floor) {
		t.Fatal("a record that exists was forgotten")
	}
	office.receive(late)
	r := office.read(nil, Review)
	want(t, r, "ở đây", "ở xa")
	if !r.Review || len(r.Waiting) != 0 {
		t.Errorf("the true conflict: %+v", r)
	}
	if got := office.record.Cells[testField].Writes[1].Over; !slices.Equal(got, []Pos{one.Pos()}) {
		t.Errorf("it replaced %v; want %v", got, one.Pos())
	}

	// The same, with the record deleted and forgotten in between.
	office = newDesk(t, 1, "B")
	office.receive(create, one)
	office.save(aTime+3, office.record.Delete(nil))
	if !office.record.Compact([]Pos{{office.log, 2}}) {
		t.Fatal("forgotten before everyone knows of the deletion")
	}
	if NewRecord(testScope, "things", testRef).Closed(floor) || lapsed.record.Closed([]Pos{{office.log, 9}}) {
		t.Error("closed, and never deleted")
	}
	if !office.record.Closed(floor) || office.record.Closed([]Pos{{office.log, 2}}) {
		t.Error("closed at another floor than the deletion's")
	}
	if office.record.Compact(floor) {
		t.Fatal("not forgotten")
	}
	if !late.Late(0, floor) {
		t.Error("a late entry would create a record that everyone has deleted")
	}
	if late.Late(0, nil) {
		t.Error("late without a floor")
	}
	// By a dot, it is late if the creation is at or below the floor.
	byDot := Entry{Ops: []Op{{Record: Ref{Dot: Dot{Log: office.log, Seq: 3}}}}}
	if !byDot.Late(0, floor) || byDot.Late(0, []Pos{{office.log, 2}}) {
		t.Error("judged by something else than its creation")
	}
	// A creation by key that saw nothing makes a new record.
	anew := lapsed.save(aTime+5, NewRecord(testScope, "things", testRef).Create(nil))
	if anew.Late(0, floor) {
		t.Error("a new record is late")
	}
}

// Had the deletion not seen the late edit while the record was still kept, the
// edit would show as such, and the record stays until a person settles.
func TestEditedAfterDeletionIsKept(t *testing.T) {
	away, office := newDesk(t, 0, "A"), newDesk(t, 1, "B")
	create := office.save(aTime, office.record.Create(nil))
	away.receive(create)
	edit := away.write(aTime+1, "ở xa")
	office.save(aTime+2, office.record.Delete(nil))
	office.receive(edit)
	is, after := office.record.Existence()
	if is != EditedAfter || len(after) != 1 || after[0].Dot != edit.Dot(0) {
		t.Fatalf("%d, %+v", is, after)
	}
	if is, after := (Reader{}).Existence(office.record, nil); is != EditedAfter || len(after) != 1 {
		t.Errorf("read: %d, %+v", is, after)
	}
	floor := []Pos{{away.log, 1}, {office.log, 2}}
	if !office.record.Compact(floor) {
		t.Fatal("forgotten before a person has settled it")
	}
	if is, _ := office.record.Existence(); is != EditedAfter {
		t.Errorf("after compaction: %d", is)
	}
	office.save(aTime+3, office.record.Delete(nil))
	if is, after := office.record.Existence(); is != Deleted || after != nil {
		t.Errorf("settled: %d, %+v", is, after)
	}
	office.save(aTime+4, office.record.Create(nil))
	if is, _ := office.record.Existence(); is != Present || !office.record.Exists() {
		t.Errorf("restored: %d", is)
	}
	want(t, office.read(nil, LWW), "ở xa")
}

// A deletion that a cut hides never was, and a creation that one hides is unknown.
func TestExistenceUnderACut(t *testing.T) {
	good, bad := newDesk(t, 0, "A"), newDesk(t, 1, "X")
	create := good.save(aTime, good.record.Create(nil))
	bad.receive(create)
	bad.save(aTime+1, bad.record.Delete(nil))
	h := newHub(t)
	h.next(aTime, cutting(Subject{Kind: SubjectOfficer, Officer: "X"}))
	prior := func(field uint32, elem string) []Write {
		return h.authority.History(bad.entries(), bad.hash, testRef.ID(), field, elem)
	}
	if is, _ := (Reader{Authority: h.authority}).Existence(bad.record, prior); is != Present {
		t.Errorf("after a hidden deletion: %d", is)
	}
	if is, _ := (Reader{}).Existence(bad.record, prior); is != Deleted {
		t.Errorf("without the cut: %d", is)
	}
	h.next(aTime, cutting(Subject{Kind: SubjectOfficer, Officer: "A"}))
	if is, _ := (Reader{Authority: h.authority}).Existence(bad.record, prior); is != Unknown {
		t.Errorf("with nothing left: %d", is)
	}
}

// A restored disk begins a new incarnation: what it had written and others hold
// comes back to it as another log, and nothing collides.
func TestRestoredDisk(t *testing.T) {
	a, b := newDesk(t, 0, "A"), newDesk(t, 1, "B")
	one, two := a.write(aTime, "một"), a.write(aTime+1, "hai")
	b.receive(one, two)
	restored := a.back(1) // the backup was made after the first
	restored.log.Incarnation[0]++
	three := restored.write(aTime+2, "ba") // on what it has
	restored.receive(two)
	b.receive(three)
	if !sameRecord(restored.record, b.record) {
		t.Fatalf("%v\n%v", dump(restored.record), dump(b.record))
	}
	want(t, b.read(nil, LWW), "ba", "hai") // the true conflict: it hadn't seen what it lost
	restored.write(aTime+3, "cả hai")
	want(t, restored.read(nil, LWW), "cả hai")
}

// back is a desk as it was when it had written n entries: its disk was restored,
// and it doesn't know.
func (d *desk) back(n int) *desk {
	b := newDesk(d.t, 0, d.officer)
	b.log = d.log
	b.receive(d.held[d.log][:n]...)
	return b
}
