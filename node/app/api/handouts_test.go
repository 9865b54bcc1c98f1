package api

import (
	"crypto/rand"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/handouts"
)

func TestAHandoutTakesAWholeListAndNeedsTheRightToHouseholds(t *testing.T) {
	o := newOffice(t, func(c *options) {
		env := part.Env{Unfiltered: c.engine, Pack: c.Pack, Scope: "c/03646", Now: c.Now, Rand: rand.Reader}
		service := &handouts.Service{Env: env, Roll: benefits.New(benefits.Config{Env: env}).Roll}
		c.Routes = append(c.Routes, service.Routes()...)
	})
	o.doc = describeRoutes(Config{Routes: append(describedFeatures(), new(handouts.Service).Routes()...)})
	lan := o.signIn("lan")
	hoa := lan.specialist(fieldValues{"sees_residents": true})
	for _, head := range []string{"Lý A Chứ", "Lý A Dế", "Mùa A Sính"} {
		hoa.put("households", fieldValues{"ChuHo": head})
	}
	request := fieldValues{
		"key": "a random key", "title": "Quà Tết", "from": "households", "money": "600.000",
		"search": fieldValues{"text": "ly", "limit": 1},
	}
	lan.ask("POST", "/api/v0/handouts", request).is(403)
	var made, sheet handouts.HandoutSaved
	hoa.ask("POST", "/api/v0/handouts", request).is(200).read(&made)
	path := "/api/v0/handouts/" + made.ID
	var view handouts.HandoutView
	hoa.ask("GET", path, nil).is(200).read(&view)
	if view.Totals.Rows != 2 || view.Totals.Planned.Money != 1_200_000 {
		t.Errorf("got %+v, want the two households that were found", view.Totals)
	}

	hoa.ask("POST", path, fieldValues{"action": "sheet"}).is(200).read(&sheet)
	record := "/api/v0/collections/handout_sheets/records/" + sheet.ID
	hoa.ask("POST", record+"/files?name=ky.pdf", strings.NewReader("%PDF-1.4\n")).is(201)
	hoa.ask("POST", "/api/v0/collections/handout_entries/records", fieldValues{"values": fieldValues{"Tien": 1}}).is(403)

	lan.ask("POST", path, fieldValues{"action": "close"}).is(403)
	lan.ask("POST", record+"/files?name=ky.pdf", strings.NewReader("%PDF-1.4\n")).is(403)
	for _, hidden := range []string{"/api/v0/handouts", path, record} {
		lan.ask("GET", hidden, nil).is(403)
	}
}
