package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

func TestTwoNamesWithOneNumberStayTwoPeople(t *testing.T) {
	const number = "004196000123"
	b := newOffice(t).signIn("lan")
	receive := func(values fieldValues) recordAnswer {
		values["MaTTHC"], values["MaDoiTuong"] = "1.001193", number
		return b.newDossier(fieldValues{"values": values})
	}
	owner := receive(fieldValues{"ChuHoSo": "Lò Thị Hòa", "NgaySinh": "1996-12-23", "SoDienThoai": "0912000771"})
	receive(fieldValues{"ChuHoSo": "LO THI HOA"})

	var similar similarAnswer
	asked := fieldValues{"values": fieldValues{"MaTTHC": "1.001193", "MaDoiTuong": number, "ChuHoSo": "Vàng Thị Mai"}}
	b.ask("POST", "/api/v0/collections/dossiers/similar", asked).is(200).read(&similar)
	if len(similar.Records) != 0 {
		t.Errorf("%d of another woman's dossiers are shown as hers", len(similar.Records))
	}

	other := receive(fieldValues{"ChuHoSo": "Vàng Thị Mai"})
	var hers, owners receptionapi.PersonOfAnswer
	b.ask("GET", dossierRecords+"/"+other.ID+"/person", nil).is(200).read(&hers)
	if hers.Born != "" || hers.Phone != "" || len(hers.Tasks) != 1 {
		t.Errorf("the newcomer has born %q, phone %q and %d dossiers", hers.Born, hers.Phone, len(hers.Tasks))
	}
	b.ask("GET", dossierRecords+"/"+owner.ID+"/person", nil).is(200).read(&owners)
	if owners.Born != "1996-12-23" || len(owners.Tasks) != 2 {
		t.Errorf("the number's owner has born %q and %d dossiers", owners.Born, len(owners.Tasks))
	}

	var people []receptionapi.PersonAnswer
	b.ask("POST", "/api/v0/people/search", fieldValues{"q": number}).is(200).read(&people)
	for _, p := range people {
		if p.Name == "Vàng Thị Mai" && p.Born+p.Phone != "" {
			t.Errorf("the search gives her %q and %q", p.Born, p.Phone)
		}
	}
	if len(people) != 2 {
		t.Errorf("the number finds %d people, want 2", len(people))
	}
}

func TestNamesakesWithOtherBirthdaysStayTwoPeople(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, born := range []string{"1961-03-04", "1996-12-23"} {
		values := fieldValues{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Hòa", "DiaChi": "Thôn Nà Mẫu", "NgaySinh": born}
		b.newDossier(fieldValues{"values": values})
	}
	var people []receptionapi.PersonAnswer
	b.ask("POST", "/api/v0/people/search", fieldValues{"q": "hoa"}).is(200).read(&people)
	if len(people) != 2 {
		t.Errorf("found %d people, want 2", len(people))
	}
}
