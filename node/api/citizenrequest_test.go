package api

import (
	"net/http"
	"testing"

	"github.com/vungxa/vungxa/node/internal/enginetest"
	"github.com/vungxa/vungxa/node/internal/privacy"
	"github.com/vungxa/vungxa/node/schema"
)

func TestAnOfficerWhoSeesHouseholdsAnswersARequestWithoutSeparateRights(t *testing.T) {
	service := new(privacy.Service) // It gets its engine once the office has one.
	routes := privacy.Routes(service)
	o := newOffice(t, func(cfg *Config) { cfg.Routes = routes })
	o.doc = (&server{Config: Config{Routes: routes}}).register(http.NewServeMux())
	lan := o.signIn("lan")
	dossier := fieldValues{"MaTTHC": birthRegistration, "ChuHoSo": residentName}
	own, gone := lan.put("dossiers", dossier), lan.put("dossiers", dossier)
	id := enginetest.Must(recordID(own.ID))
	*service = *privacy.New(privacy.Config{
		Engine: o.engine.Engine, Pack: func() *schema.Pack { return o.pack },
		Scope: enginetest.Must(o.engine.Get(t.Context(), "dossiers", id)).Scope,
	})
	b := lan.specialist(fieldValues{"withheld": []string{"export", "delete", "deleted", "fee"}})
	chosen := fieldValues{"records": []string{"dossiers/" + own.ID, "dossiers/" + gone.ID}}

	b.ask("GET", own.path()+"/person/holdings", nil).is(200)
	b.ask("POST", own.path()+"/person/extract", chosen).is(403)
	lan.ask("POST", gone.path()+"/delete", fieldValues{"version": gone.Version}).is(200)
	b.ask("GET", own.path()+"/person/holdings", nil).is(403)

	change := hoa("chuyen-mon")
	change["sees_residents"] = true
	lan.ask("PUT", hoasRoute, change).is(200)
	b.ask("GET", own.path()+"/person/holdings", nil).is(200)
	enginetest.Equal(t, "the sheet names her", b.ask("POST", own.path()+"/person/extract", chosen).is(200).namesResident(), true)
	b.ask("GET", gone.path(), nil).is(403)
}
