package api

import (
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/hamletquestions"
	"github.com/vungxa/vungxa/node/records/schema"
)

func TestOnlyOfficersAskTheHamletsAndARepeatedRequestAsksOnce(t *testing.T) {
	var now func() time.Time
	var routes []route.Route
	o := newOffice(t, func(c *options) {
		pack := *c.Pack()
		pack.CodeLists = map[string]*schema.CodeList{schema.HamletList: {
			Records: "hamlets", Items: []schema.Item{{Code: "Khe Mẫu"}},
		}}
		env := part.Env{Unfiltered: c.engine, Pack: func() *schema.Pack { return &pack }, Scope: "c/03646", Now: c.Now}
		questions := hamletquestions.New(env)
		forms := &hamletforms.Service{Env: env, PhoneAddress: slipcode.PhoneAddress, Requests: questions.Waiting}
		routes = slices.Concat(questions.Routes(), forms.Routes())
		c.Routes, now = append(c.Routes, routes...), c.Now
	})
	o.doc = describeRoutes(Config{Routes: append(describedFeatures(), routes...)})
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
	var list hamletquestions.HamletRequests
	var hers, his hamletforms.HamletFormCounts
	lan.ask("GET", all, nil).is(200).read(&list)
	lan.ask("GET", "/api/v0/hamlet-forms", nil).is(200).read(&hers)
	if len(list.Items) != 1 || list.Items[0].Answered != 1 || !slices.Equal(hers.Requests, list.Items) {
		t.Errorf("the list has %+v and her first page %+v, want one request with an answer", list, hers)
	}
	lan.ask("POST", "/api/v0/collections/hamlet_typed_answers/records", fieldValues{"values": fieldValues{}}).is(403)

	administrator := lan.specialist(fieldValues{"roles": []string{"quan-tri"}})
	if administrator.ask("GET", "/api/v0/hamlet-forms", nil).is(200).read(&his); len(his.Requests) > 0 {
		t.Errorf("an administrator who reads no records gets %+v", his.Requests)
	}
	for _, path := range []string{all, one} {
		administrator.ask("GET", path, nil).is(403)
	}
	administrator.ask("POST", all, request).is(403)
	administrator.ask("POST", one+"/answers", answer).is(403)
	administrator.ask("POST", one, fieldValues{"action": "withdraw"}).is(403)
}
