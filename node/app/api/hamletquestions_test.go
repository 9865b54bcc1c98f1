package api

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/records/schema"
)

func TestOnlyOfficersAskTheHamletsAndARepeatedRequestAsksOnce(t *testing.T) {
	var now func() time.Time
	o := newOffice(t, func(c *options) {
		pack := *c.Pack()
		pack.CodeLists = map[string]*schema.CodeList{schema.HamletList: {
			Records: "hamlets", Items: []schema.Item{{Code: "Khe Mẫu"}},
		}}
		env := part.Env{Unfiltered: c.engine, Pack: func() *schema.Pack { return &pack }, Scope: "c/03646", Now: c.Now}
		c.Routes, now = append(c.Routes, hamletquestions.New(env).Routes()...), c.Now
	})
	o.doc = describeRoutes(Config{Routes: append(describedFeatures(), new(hamletquestions.Service).Routes()...)})
	lan := o.signIn("lan")
	const all = "/api/v0/hamlet-questions"
	request := fieldValues{
		"title": "Gia súc chết rét", "due_ms": now().Add(time.Hour).UnixMilli(), "hamlets": []string{"Khe Mẫu"},
		"questions": []fieldValues{{"label": "Trâu chết", "kind": "number"}},
	}
	var saved hamletquestions.HamletRequestSaved
	for range 2 {
		lan.with("Idempotency-Key", "0123456789abcdef0123456789abcdef").ask("POST", all, request).is(200).read(&saved)
	}
	one, answer := all+"/"+saved.ID, fieldValues{"hamlet": "Khe Mẫu", "values": fieldValues{"1": "7"}}
	lan.ask("GET", one, nil).is(200)
	lan.ask("POST", one+"/answers", answer).is(200)
	lan.ask("GET", one, nil).is(200)
	for _, path := range []string{all, all + "-waiting"} {
		var list hamletquestions.HamletRequests
		if lan.ask("GET", path, nil).is(200).read(&list); len(list.Items) != 1 || list.Items[0].Answered != 1 {
			t.Errorf("%s has %+v, want one request with an answer", path, list)
		}
	}
	lan.ask("POST", "/api/v0/collections/hamlet_typed_answers/records", fieldValues{"values": fieldValues{}}).is(403)

	administrator := lan.specialist(fieldValues{"roles": []string{"quan-tri"}})
	for _, path := range []string{all, all + "-waiting", one} {
		administrator.ask("GET", path, nil).is(403)
	}
	administrator.ask("POST", all, request).is(403)
	administrator.ask("POST", one+"/answers", answer).is(403)
	administrator.ask("POST", one, fieldValues{"action": "withdraw"}).is(403)
}
