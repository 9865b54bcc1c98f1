package api

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/benefits"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/registers/inboxapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestInboxAsksOnceAboutADeathAndThenStopsHerDossier(t *testing.T) {
	var service *benefits.Service
	o := newOffice(t, func(cfg *options) {
		e := cfg.engine
		service = benefits.New(benefits.Config{
			Env: part.Env{Unfiltered: e, Pack: cfg.Pack, Now: cfg.Now}, Duplicates: duplicates.New(e, cfg.Pack),
		})
		cfg.Findings = service.Part().Findings
	})
	lan, laptop := o.signIn("lan"), o.laptop()
	b := lan.specialist(fieldValues{"sees_residents": true})
	her := b.put("residents", fieldValues{"HoTen": "Lò Thị Khìn", "NamSinh": 1941})
	o.carry(o.engine, laptop)
	decision := benefits.PensionDecision{Action: "prepare"}
	prepared := testkit.Must(service.DecidePension(t.Context(), "Hoa", her.ID, decision))
	b.edit(her, fieldValues{"TinhTrang": "left"}).is(200)
	id := testkit.Must(crdt.ParseRecordID(her.ID))
	death := engine.Change{Collection: "residents", Record: &id, Values: map[string]any{"TinhTrang": "died"}}
	testkit.Must(laptop.Save(t.Context(), engine.Save{Officer: "Páo", Changes: []engine.Change{death}}))
	o.carry(laptop, o.engine)

	count := func(b *tab) any { return b.ask("GET", "/api/v0/inbox/counts", nil).is(200).json["conflicts"] }
	for _, kind := range []string{"presence", "pension_request"} {
		var inbox inboxapi.InboxAnswer
		b.ask("GET", "/api/v0/inbox", nil).is(200).read(&inbox)
		testkit.Equal(t, "listed, counted, and counted without the right",
			[]any{len(inbox.Items), count(b), count(lan)}, []any{1, 1, 0})
		f := inbox.Items[0].Findings[0]
		testkit.Equal(t, "the question", f.Kind, kind)
		b.ask("POST", her.path()+"/settle", fieldValues{"finding": f.ID, "choice": f.Choices[0].ID}).is(204)
	}
	dossier := testkit.Must(o.engine.Get(t.Context(), "dossiers", testkit.Must(crdt.ParseRecordID(prepared.Dossier))))
	testkit.Equal(t, "the status, and what is left", []any{dossier.Values["TrangThaiHoSo"], count(b)}, []any{"3", 0})
}

func TestInboxNamesTheFeeOfADossierThatWasDeletedElsewhere(t *testing.T) {
	o := newOffice(t)
	b, laptop := o.signIn("lan"), o.laptop()
	dossier := b.put("dossiers", fieldValues{"MaTTHC": "2.000635", "ChuHoSo": "Lò Thị Mai", "Phi": 8000})
	o.carry(o.engine, laptop)
	b.edit(dossier, fieldValues{"NgayThuPhi": o.Now()}).is(200)
	id := testkit.Must(crdt.ParseRecordID(dossier.ID))
	deletion := engine.Change{Collection: "dossiers", Record: &id, Delete: true}
	testkit.Must(laptop.Save(t.Context(), engine.Save{Officer: "Páo", Changes: []engine.Change{deletion}}))
	o.carry(laptop, o.engine)
	testkit.Equal(t, "the fee", items(b.ask("GET", "/api/v0/inbox", nil).is(200), "items")[0]["paid"], 8000)
}
