package api

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const overfullVersions = 24

// overfill has a laptop save long rival versions of a field, and the values of last with the last of them.
func (o *office) overfill(record entered, field string, last fieldValues) {
	laptop, id := o.laptop(), testkit.Must(crdt.ParseRecordID(record.ID))
	o.carry(o.engine, laptop)
	for i := range overfullVersions {
		values := fieldValues{}
		if i == overfullVersions-1 && last != nil {
			values = last
		}
		values[field] = fmt.Sprint(i, strings.Repeat("ế", 7900))
		change := engine.Change{Collection: record.Collection, Record: &id, Seen: record.Version, Values: values}
		testkit.Must(laptop.Save(o.t.Context(), engine.Save{Officer: "Páo", Changes: []engine.Change{change}}))
		o.carry(laptop, o.engine)
	}
}

// inboxSummary is how often the inbox lists and counts overfull records and conflicts.
type inboxSummary struct {
	Kinds               string
	Overfull, Conflicts int
}

func (b *tab) inboxSummary() (s inboxSummary) {
	var page inboxapi.InboxAnswer
	b.ask("GET", "/api/v0/inbox", nil).is(200).read(&page)
	for _, item := range page.Items {
		s.Kinds += item.Kind
	}
	counts := b.ask("GET", "/api/v0/inbox/counts", nil).is(200).json
	s.Overfull, s.Conflicts = int(counts["overfull"].(float64)), int(counts["conflicts"].(float64))
	return s
}

func TestOverfullRecordIsNamedOnceAndSettledByChoosing(t *testing.T) {
	o := staffed(t)
	b := o.signIn("clerk")
	meeting := b.put("meetings", fieldValues{"Ten": "Giao ban", "Ngay": "2026-11-23"})
	o.overfill(meeting, "BienBan", nil)
	if got, want := b.inboxSummary(), (inboxSummary{Kinds: "overfull", Overfull: 1}); got != want {
		t.Errorf("the inbox has %+v; want %+v", got, want)
	}
	var record, settled recordAnswer
	b.ask("GET", meeting.path(), nil).is(200).read(&record)
	versions := record.Cells["BienBan"].Siblings
	if !record.Overfull || len(versions) != overfullVersions {
		t.Fatalf("overfull: %v, with %d versions; want all %d", record.Overfull, len(versions), overfullVersions)
	}
	oldest := versions[len(versions)-1].Value
	choice := fieldValues{"version": record.Version, "values": fieldValues{"BienBan": oldest}}
	b.ask("PATCH", meeting.path(), choice).is(200).read(&settled)
	if settled.Overfull || settled.Values["BienBan"] != oldest || b.inboxSummary() != (inboxSummary{}) {
		t.Errorf("after the choice it is overfull: %v, and the inbox has %+v", settled.Overfull, b.inboxSummary())
	}
}

func TestOverfullRecordIsKeptFromTheOfficerWhomItsLastSaveAccuses(t *testing.T) {
	o := staffed(t)
	draft := o.signIn("clerk").put("petitions", fieldValues{"NoiDung": "Đường hỏng"})
	o.overfill(draft, "NoiDung", fieldValues{"VeCanBo": "deputy"})
	for who, want := range map[string]inboxSummary{"chairman": {Kinds: "overfull", Overfull: 1}, "deputy": {}} {
		if got := o.signIn(who).inboxSummary(); got != want {
			t.Errorf("the inbox of the %s has %+v; want %+v", who, got, want)
		}
	}
	o.signIn("deputy").ask("GET", draft.path(), nil).is(404)
}
