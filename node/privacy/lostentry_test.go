package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnOrderErasesADossierWhoseEntryIsLost(t *testing.T) {
	o := newOffice(t)
	ref := o.dossier(name)
	o.dossier("Vàng Văn Khác")
	const firstEntry = "e\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\x00\x01"
	check(t, o.box.Store.Update(func(tx *store.Tx) error { return tx.Delete([]byte(firstEntry)) }))
	if damage := testkit.Must(o.box.Store.Scrub(t.Context(), nil)).Damage; len(damage) != 1 {
		t.Fatalf("the scrub finds %+v, want one hole", damage)
	}
	check(t, o.erase("theo đơn", ref))
	if applicant := o.record(ref).Values["ChuHoSo"]; applicant != nil {
		t.Errorf("the dossier still names %v", applicant)
	}
	check(t, o.cfg.Erasures.Purge(t.Context()))
	if left := testkit.Must(o.box.Engine.Unobeyed()); len(left) > 0 {
		t.Errorf("%d orders are unfinished", len(left))
	}
}
