package packs

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/records/fields"
)

// byLabel are the released fields that are money or years by their labels alone. Nothing is added here.
var byLabel = []string{
	"dossiers.Phi", "dossiers.NamSinh", "dossiers.NamSinhTre", "dossiers.NamSinhVoChong", "dossiers.NamSinhNguoiMat",
	"dossiers.NamSinhDuongSu", "copies.Phi", "copy_fees.TrangDau", "copy_fees.TrangSau", "copy_fees.ToiDa",
	"signatures.Phi", "transactions.Phi", "attestation_fees.ChuKy", "attestation_fees.GiaoDich",
	"attestation_fees.SuaDoi", "attestation_fees.SuaLoi", "residents.NamSinh", "poverty_reviews.Nam",
	"poverty_reviews.NamSinh", "payments.NamSinh", "pension_rules.MucTroCap",
}

func TestNewFieldsDeclareThatTheyAreMoneyOrYears(t *testing.T) {
	var found []string
	for _, c := range commune(t).Collections {
		for _, f := range c.Fields {
			if f.Type == "integer" && f.Unit == "" && (f.IsMoney() || fields.IsYear(f)) {
				found = append(found, c.ID+"."+f.Name)
			}
		}
	}
	if !slices.Equal(found, byLabel) {
		t.Errorf("give a new field the type money or a unit, and keep a released one's meaning; found %q", found)
	}
}
