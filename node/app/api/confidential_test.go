package api

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const residentName = "Sùng Thị Dấuvết"

func (a *answer) namesResident() bool {
	return strings.Contains(string(testkit.Must(json.Marshal(a.json))), residentName)
}

func TestResidentsAreSeenOnlyWithTheRightThatAnAdministratorGives(t *testing.T) {
	lan := newOffice(t).signIn("lan") // She has every role.
	b := lan.specialist(fieldValues{"sees_residents": true})
	resident := b.put("residents", fieldValues{"HoTen": residentName})
	doors := []struct {
		method, path string
		body         any
	}{
		{"POST", "/api/v0/collections/residents/search", fieldValues{}},
		{"GET", resident.path(), nil},
		{"GET", resident.path() + "/history", nil},
		{"POST", "/api/v0/find", fieldValues{"q": "dauvet"}},
	}
	for _, door := range doors {
		testkit.Equal(t, door.path+" with the right", b.ask(door.method, door.path, door.body).namesResident(), true)
		testkit.Equal(t, door.path+" without it", lan.ask(door.method, door.path, door.body).namesResident(), false)
	}
	for path, body := range map[string]any{
		"/export":  fieldValues{"search": fieldValues{}, "format": "csv"},
		"/records": fieldValues{"values": fieldValues{"HoTen": "Vàng Thị Mỷ"}},
	} {
		refusal := lan.ask("POST", "/api/v0/collections/residents"+path, body).is(403)
		testkit.Equal(t, path+" says what to do", strings.Contains(fmt.Sprint(refusal.json), "Cài đặt, Cán bộ"), true)
	}
	testkit.Equal(t, "the change feed", b.ask("GET", "/api/v0/changes", nil).is(200).namesResident(), false)
	token := fieldValues{"name": "kho", "rights": []string{"read"}, "collections": []string{"residents"}}
	lan.ask("POST", "/api/v0/office/tokens", token).is(422)

	lan.ask("PUT", hoasRoute, hoa("mot-cua")).is(200) // A caller from before the right existed leaves it alone.
	b.ask("GET", resident.path(), nil).is(200)
	change := hoa("mot-cua")
	change["sees_residents"] = false
	lan.ask("PUT", hoasRoute, change).is(200)
	b.ask("GET", resident.path(), nil).is(403)
}

func TestTheInboxCountsOnlyConflictsThatTheOfficerCanOpen(t *testing.T) {
	o := newOffice(t)
	lan, laptop := o.signIn("lan"), o.laptop()
	b := lan.specialist(fieldValues{"sees_residents": true})
	for collection, field := range map[string]string{"residents": "HoTen", "petitions": "NoiDung"} {
		record := b.put(collection, fieldValues{field: "An"})
		o.carry(o.engine, laptop)
		b.edit(record, fieldValues{field: "Bình"}).is(200)
		id := testkit.Must(crdt.ParseRecordID(record.ID))
		change := engine.Change{Collection: collection, Record: &id, Values: map[string]any{field: "Cúc"}}
		testkit.Must(laptop.Save(t.Context(), engine.Save{Officer: "Vàng A Páo", Changes: []engine.Change{change}}))
		o.carry(laptop, o.engine)
	}
	conflicts := func(b *tab) any { return b.ask("GET", "/api/v0/inbox/counts", nil).is(200).json["conflicts"] }
	testkit.Equal(t, "with the right", conflicts(b), any(2.0))
	testkit.Equal(t, "without it", conflicts(lan), any(1.0))
}
