package derived_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/derived"
	"github.com/vungxa/vungxa/node/testkit"
)

type values = map[string]any

// isRead reports whether a result with a source had to be read. meanwhile runs during the reading.
func isRead(n *testkit.Node, source derived.Source, meanwhile func()) (read bool) {
	testkit.Must(derived.Get(n.Derived(), "result", func() (int, []derived.Source, error) {
		if read = true; meanwhile != nil {
			meanwhile()
		}
		return 1, []derived.Source{source}, nil
	}))
	return read
}

func TestAResultIsKeptUntilItsSourceChanges(t *testing.T) {
	n := testkit.NewWorld(t).Box("03646")
	task := n.Create("tasks", values{"NoiDung": "Một"})
	edit := func(text string) func() { return func() { n.Edit("tasks", task, values{"NoiDung": text}) } }
	for _, c := range []struct {
		name   string
		source derived.Source
		change func()
	}{
		{"a record", derived.Record(task), edit("Hai")},
		{"a value that a record gets", derived.Having("tasks", "NoiDung", "Ba"), edit("Ba")},
		{"a value that a record loses", derived.Having("tasks", "NoiDung", "Ba"), edit("Bốn")},
		{"a collection", derived.Collection("tasks"), func() { n.Create("tasks", values{"NoiDung": "Năm"}) }},
	} {
		n.Derived().Clear()
		isRead(n, c.source, nil)
		n.Create("petitions", values{"NoiDung": "Ba"})
		n.Restart()
		if isRead(n, c.source, nil) {
			t.Errorf("%s: read again after another save and a start", c.name)
		}
		if c.change(); !isRead(n, c.source, nil) {
			t.Errorf("%s: kept after a change", c.name)
		}
	}
}

func TestAResultIsNotKeptIfItsSourceChangedDuringTheReading(t *testing.T) {
	n := testkit.NewWorld(t).Box("03646")
	source := derived.Having("tasks", "NoiDung", "Một")
	isRead(n, source, func() { n.Create("tasks", values{"NoiDung": "Một"}) })
	if !isRead(n, source, n.Derived().Clear) {
		t.Error("kept after a save")
	}
	if !isRead(n, source, func() { n.Create("tasks", values{"NoiDung": "Hai"}) }) {
		t.Error("kept although all records may have changed")
	}
	if isRead(n, source, nil) {
		t.Error("dropped for another record")
	}
}

// The last release leaves the stored results as a crash does: they are older than the records.
func TestStoredResultsAreIgnoredAfterSavesThatTheyHaveNotSeen(t *testing.T) {
	n := testkit.NewWorld(t).Box("03646")
	source := derived.Collection("tasks")
	isRead(n, source, nil)
	n.Restart()
	if isRead(n.Image()(), source, nil) {
		t.Error("read again although nothing was saved")
	}
	n.Create("tasks", values{"NoiDung": "Một"})
	if !isRead(n.Image()(), source, nil) {
		t.Error("an outdated result was resumed")
	}
}

func TestATableReadsOnlyTheChangedRecordsAlsoAfterAStart(t *testing.T) {
	n := testkit.NewWorld(t).Box("03646")
	expect := func(wantRead []crdt.RecordID, want map[crdt.RecordID]string) {
		t.Helper()
		var read []crdt.RecordID
		got := testkit.Must(derived.Table(n.Derived(), "tasks", []string{"tasks"},
			func(only []crdt.RecordID, add func(crdt.RecordID, string)) error {
				read = only
				for _, task := range n.All("tasks") {
					if only == nil || slices.Contains(only, task.ID) {
						add(task.ID, task.Values["NoiDung"].(string))
					}
				}
				return nil
			}))
		if !slices.Equal(read, wantRead) || !maps.Equal(got, want) {
			t.Errorf("read %v and got %v, want %v and %v", read, got, wantRead, want)
		}
	}
	first := n.Create("tasks", values{"NoiDung": "Một"})
	expect(nil, map[crdt.RecordID]string{first: "Một"})
	second := n.Create("tasks", values{"NoiDung": "Hai"})
	n.Restart()
	expect([]crdt.RecordID{second}, map[crdt.RecordID]string{first: "Một", second: "Hai"})
	seen := testkit.Must(n.Get(t.Context(), "tasks", first)).Version
	n.Write(engine.Change{Collection: "tasks", Record: &first, Seen: seen, Delete: true})
	expect([]crdt.RecordID{first}, map[crdt.RecordID]string{second: "Hai"})
}

func TestForgetLeavesNoStoredResult(t *testing.T) {
	n := testkit.NewWorld(t).Box("03646")
	isRead(n, derived.Collection("tasks"), nil)
	n.Restart()
	isStored := func() bool { return testkit.Must(n.Local("view", "derived/0")) != nil }
	if !isStored() {
		t.Fatal("a clean shutdown has stored nothing")
	}
	if testkit.Check(t, derived.Forget(n.Store)); isStored() {
		t.Error("the result is still stored")
	}
}
