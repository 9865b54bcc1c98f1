package communes

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

func TestEveryCommuneOfTheCountryIsFoundByItsNamesAndItsCode(t *testing.T) {
	indexes := map[string]*Index{}
	for c := range places.All() {
		if indexes[c.Province.Code] == nil {
			indexes[c.Province.Code] = AtProvince(c.Province.Code, nil)
		}
		_, bare := cutKind(c.Name)
		if bare == "Thanh An" && c.Province.Code == "79" { // It may be Thạnh An without accents.
			bare = c.Name
		}
		for _, text := range []string{
			c.Name, bare, strings.ToUpper(c.Name), norm.NFD.String(c.Name), "UBND " + c.Name,
			c.Name + ", " + c.Province.Name, c.Code, strings.TrimLeft(c.Code, "0"), c.Code + " - " + c.Name,
		} {
			if m := indexes[c.Province.Code].Find(text); m.Code != c.Code {
				t.Errorf("%q gives %+v, want %s", text, m, c.Code)
			}
		}
		if m := indexes[c.Province.Code].Find(fold.Text(c.Name)); m.Code != c.Code && m.Code != "" {
			t.Errorf("%s without accents is taken for %s", c.Name, m.Code)
		}
	}
}

func TestFindTakesUsualSpellingsAndNeverGuesses(t *testing.T) {
	for _, c := range []struct{ province, cells, want string }{
		{"04", "  xa  bao lam ", "01290"},
		{"04", "X. Bảo Lâm", "01290"},
		{"04", "P.Thục Phán", "01273"},
		{"04", "Thị trấn Tân Giang", "01288"},
		{"04", "Ủy ban nhân dân xã Lý Bôn tỉnh Cao Bằng", "01294"},
		{"04", "Lý Bôn (mới)", "01294"},
		{"04", "1290|Bảo Lâm", "01290"},
		{"04", "|Bảo Lâm", "01290"},
		{"11", "Xa Dung", "03208"},
		{"51", "Đắk Hà", "23500"},
		{"66", "Cư Mgar", "24280"},
		{"66", "Tuy Hòa", "22015"},
		{"82", "phuong my tho", "28261"},
		{"82", "Tan Thanh|30157", "30157"},
		{"82", "Tan Thanh", "may be Xã Tân Thành (29938), Xã Tân Thạnh (30157)"},
		{"79", "Thanh An", "may be"},
		{"82", "Tân Thanh", "no such commune"},
		{"04", "Bảo Lạm", "no such commune"},
		{"04", "03646", "no such commune"},
		{"04", "1294|Bảo Lâm", "may be"},
		{"04", "|", "no commune is given"},
	} {
		m := AtProvince(c.province, nil).Find(strings.Split(c.cells, "|")...)
		if m.Code != c.want && (m.Code != "" || !strings.Contains(m.Why.EN, c.want)) {
			t.Errorf("%q gives %+v, want %q", c.cells, m, c.want)
		}
	}
}

func TestFormerNamesAndCodesLeadToTheSuccessor(t *testing.T) {
	merger := succession.Change{From: "2026-01-01", Merged: []string{"01297"}, Into: "01290", Name: "Xã Sông Gâm"}
	x := AtProvince("04", succession.On("2026-06-01", []succession.Change{merger}, func(string) string { return "" }))
	for _, text := range []string{"Nam Quang", "Xã Nam Quang (cũ)", "01297", "Bảo Lâm", "song gam"} {
		if m := x.Find(text); m.Code != "01290" || x.Name(m.Code) != "Xã Sông Gâm" {
			t.Errorf("%q gives %+v", text, m)
		}
	}
	office := AtOffice("01290", schema.Successors{OfficeName: "Xã Sông Gâm"})
	if m := office.Find("Sông Gâm"); m.Code != "01290" || !office.IsElsewhere(office.Find("Lý Bôn")) {
		t.Errorf("the office's new name gives %+v", m)
	}
}

func TestAVagueHeadingCountsOnlyAboveNamesOfCommunes(t *testing.T) {
	headings := []string{"Xã, phường", "Mã xã", "Đơn vị", "Đơn vị tính", "Xã hội", "Xã nơi đến"}
	var row sheet.Row
	for _, text := range []string{"?", "", "UBND xã Lý Bôn", "hộ", "Lý Bôn", "Lý Bôn"} {
		row.Cells = append(row.Cells, sheet.Cell{Text: text})
	}
	if got := AtProvince("04", nil).Columns(headings, []sheet.Row{row}); len(got) != 3 || got[2] != 2 {
		t.Errorf("the columns are %v, want the first three", got)
	}
}

func TestOmitCountsEveryRowAndListsTen(t *testing.T) {
	var d Distribution
	for row := range 25 {
		d.Omit(row, "Mông Ân", node.Text{EN: "unknown"})
	}
	d.Omit(30, "Pác Miầu", node.Text{EN: "unknown"})
	if len(d.Omitted) != 2 || d.Omitted[0].Count != 25 || len(d.Omitted[0].Rows) != 10 {
		t.Errorf("got %+v", d.Omitted)
	}
}

func TestAnOrganisationsOfficeIsFoundByItsOwnNameAndByTheCommunes(t *testing.T) {
	index := AtProvince("04/party", nil)
	for _, text := range []string{"Đảng ủy xã Bảo Lâm", "Xã Bảo Lâm", "bao lam", "1290", "01290/party"} {
		if m := index.Find(text); m.Code != "01290/party" {
			t.Errorf("%q gives %+v", text, m)
		}
	}
}
