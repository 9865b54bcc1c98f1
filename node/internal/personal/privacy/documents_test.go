package privacy

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/schema"
)

func TestFileAndErasureCoverHerDocumentsAndLeaveTheirNumbers(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name, "MaDoiTuong", number)
	document := func(values map[string]any) string {
		values["Loai"], values["TrangThai"] = "CV", "issued"
		return o.add("outgoing", values)
	}
	reply := document(map[string]any{
		"TuHoSo": o.record(dossier).ID.String(), "TrichYeu": "Trả lời", "SoDi": "07/UBND-VP", "NgayBanHanh": "2026-11-23",
		"KinhGui": []string{"Bà " + name}, "TepDinhKem": []string{schema.File{Size: 1, Type: "a/b", Name: "a.docx"}.Item()},
	})
	invitation := document(map[string]any{"TrichYeu": "Mời họp", "KinhGui": []string{"Ông Vi Văn Khác", "bà lò thị mẫu"}})
	document(map[string]any{"TrichYeu": "Trả lời tố cáo của " + name, "HanChe": true})
	document(map[string]any{"TrichYeu": "Về bà Lò Thị Mẫun"})

	matches := map[string]string{}
	for _, c := range testkit.Must(o.Holdings(dossier, seesAll)) {
		matches[c.Ref] = c.Match
	}
	equal(t, "her records", matches, map[string]string{dossier: matchSame, reply: matchSame, invitation: matchNamesake})
	equal(t, "found by her identity number", len(testkit.Must(o.Find(number))), 3)
	file := asJSON(testkit.Must(o.Extract(dossier, []string{reply, invitation}, seesAll)))
	equal(t, "her file has the number", strings.Contains(file, "07/UBND-VP"), true)
	equal(t, "her file names another addressee", strings.Contains(file, "Khác"), false)

	plan := testkit.Must(o.Plan([]string{dossier}))
	equal(t, "the reply's files go with the dossier", plan.Records[1].Files, 1)
	check(t, o.erase("theo đơn", dossier))
	equal(t, "what stays of the reply", o.record(reply).Values, map[string]any{
		"Loai": "CV", "TrangThai": "issued", "SoDi": "07/UBND-VP", "NgayBanHanh": "2026-11-23",
		"TuHoSo": o.record(dossier).ID.String(),
	})
}
