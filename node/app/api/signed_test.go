package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAChangeToASignedDossierAsksOnlyTheCallerThatWantsIt(t *testing.T) {
	o := staffed(t)
	clerk, chairman := o.signIn("clerk"), o.signIn("chairman")
	r := clerk.dossier("2026-12-30T10:00:00Z")
	clerk.press(r, "submit", nil).is(200)
	chairman.press(r, "sign", nil).is(200)

	change := fieldValues{"version": clerk.fresh(r).Version, "values": fieldValues{"ChuHoSo": "Lò Thị Khác"}}
	change["keep_signature"] = true
	refusal := clerk.ask("PATCH", r.path(), change).is(422).json["errors"].([]any)[0].(map[string]any)
	testkit.Equal(t, "the error's place", refusal["location"], "keep_signature")
	clerk.fresh(r).has(t, fieldValues{"TrangThaiHoSo": "9"})

	delete(change, "keep_signature") // as a client from before that field
	clerk.ask("PATCH", r.path(), change).is(200)
	clerk.fresh(r).has(t, fieldValues{"TrangThaiHoSo": "4", "ChuHoSo": "Lò Thị Khác", "NgayKetThucXuLy": nil})
}
