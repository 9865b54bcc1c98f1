package api

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/records/engine"
)

const (
	birthRegistration = "1.001193" // of the field "Hộ tịch"
	certifiedCopy     = "2.000815" // of the field "Chứng thực"
	hoasRoute         = staffRoute + "/nong-thi-hoa"
)

// specialist adds Hoa with further fields of the request, and signs her in.
func (b *tab) specialist(more fieldValues) *tab {
	request := hoa("chuyen-mon")
	for name, value := range more {
		request[name] = value
	}
	return b.o.enter(fieldValues{"code": b.ask("POST", staffRoute, request).is(201).json["code"]})
}

func (b *tab) wantWithheld(want string) {
	b.o.t.Helper()
	if got := fmt.Sprint(b.ask("GET", "/api/v0/session", nil).is(200).json["withheld"]); got != want {
		b.o.t.Errorf("the withheld rights are %s, want %s", got, want)
	}
}

func TestEachSeparateRightIsRefusedOnItsOwn(t *testing.T) {
	lan := newOffice(t).signIn("lan")
	b := lan.specialist(nil)
	b.wantWithheld("<nil>") // A caller from before the rights existed gets what it always got.
	gone := lan.put("petitions", fieldValues{"NoiDung": "Đường hỏng"})
	lan.ask("POST", gone.path()+"/delete", fieldValues{"version": gone.Version}).is(200)

	for _, right := range []string{"export", "delete", "deleted", "fee"} {
		change := hoa("chuyen-mon")
		change["withheld"] = []string{right}
		lan.ask("PUT", hoasRoute, change).is(200)
		live := lan.put("petitions", fieldValues{"NoiDung": "Mất điện"})
		for _, try := range []struct {
			needs, method, path string
			body                any
		}{
			{"export", "POST", "/api/v0/collections/petitions/export", fieldValues{"search": fieldValues{}, "format": "csv"}},
			{"deleted", "GET", "/api/v0/collections/petitions/deleted", nil},
			{"deleted", "GET", gone.path(), nil},
			{"deleted", "GET", gone.path() + "/history", nil},
			{"", "GET", live.path() + "/history", nil},
			{"delete", "POST", live.path() + "/delete", fieldValues{"version": live.Version}},
		} {
			want := map[bool]int{true: 403, false: 200}[try.needs == right]
			if got := b.ask(try.method, try.path, try.body).StatusCode; got != want {
				t.Errorf("without the right %s, %s %s answers %d, want %d", right, try.method, try.path, got, want)
			}
		}
	}
}

func TestOfficersKeepTheirRightsUntilAnAdministratorChangesThem(t *testing.T) {
	o := newOffice(t)
	lan := o.signIn("lan")
	lan.ask("PUT", staffRoute+"/hung", fieldValues{"name": "Trần Văn Hùng", "roles": []string{"chuyen-mon"}}).is(200)
	o.signIn("hung").wantWithheld("<nil>")

	b := lan.specialist(fieldValues{"withheld": []string{"delete"}})
	lan.ask("PUT", hoasRoute, hoa("mot-cua")).is(200) // A caller from before the rights existed.
	b.wantWithheld("[delete]")

	// An older program on another machine writes every field that it knows.
	var record crdt.RecordID
	o.must(o.engine.EachRecord(officers.Collection, func(id crdt.RecordID, _ int64, values map[string]any) error {
		if values["TenDangNhap"] == "nong-thi-hoa" {
			record = id
		}
		return nil
	}))
	_, err := o.engine.Save(t.Context(), engine.Save{
		Officer: "lan", Class: crdt.ClassRecords, Keeper: officers.Collection,
		Changes: []engine.Change{{Collection: officers.Collection, Record: &record, Values: fieldValues{
			"HoTen": "Nông Thị Hòa", "VaiTro": []string{"lanh-dao"}, "LinhVuc": nil, "NguoiThay": nil, "NgayThoi": nil,
		}}},
	})
	o.must(err)
	b.wantWithheld("[delete]")

	all := hoa("mot-cua")
	all["withheld"] = []string{}
	lan.ask("PUT", hoasRoute, all).is(200)
	b.wantWithheld("<nil>")
}

func TestATokenLacksOnlyWhatWasWithheldFromIt(t *testing.T) {
	lan := newOffice(t).signIn("lan")
	made := lan.ask("POST", "/api/v0/office/tokens", fieldValues{
		"name": "new", "rights": []string{"write"}, "collections": []string{"petitions"}, "withheld": []string{"delete"},
	}).is(200)
	petition := lan.put("petitions", fieldValues{"NoiDung": "Đường hỏng"})
	version := fieldValues{"version": petition.Version}
	lan.o.stranger().with("Authorization", "Bearer "+made.json["secret"].(string)).
		ask("POST", petition.path()+"/delete", version).is(403)
	lan.program("old", "write", "petitions").ask("POST", petition.path()+"/delete", version).is(200)
}

func TestASpecialistSeesOnlyTheDossiersOfHerFields(t *testing.T) {
	lan := newOffice(t).signIn("lan")
	limited := hoa("chuyen-mon")
	limited["fields_only"] = true
	lan.ask("POST", staffRoute, limited).is(422)
	if fields := string(lan.ask("GET", "/api/v0/office/fields", nil).is(200).raw); !strings.Contains(fields, "Hộ tịch") {
		t.Errorf("the fields of work are %s", fields)
	}
	b := lan.specialist(fieldValues{"fields": []string{"Chứng thực", "NN"}, "fields_only": true, "withheld": []string{}})
	lan.put("own_procedures", fieldValues{"Ma": "xa-1", "Ten": "Xác nhận", "LinhVuc": "chung thuc"})
	dossier := func(name string, values fieldValues) entered {
		values["ChuHoSo"], values["SoDienThoai"] = name, "0912345678"
		return lan.put("dossiers", values)
	}
	birth := dossier("Người Ẩn", fieldValues{"MaTTHC": birthRegistration})
	dossier("Người Ẩn Nữa", fieldValues{"MaTTHC": "unknown"})
	dossier("Người Một", fieldValues{"MaTTHC": certifiedCopy})
	dossier("Người Hai", fieldValues{"MaTTHC": "xa-1"})
	dossier("Người Ba", fieldValues{"MaTTHC": "unknown", "MaLinhVuc": "NN"})
	dossier("Người Bốn", fieldValues{"MaTTHC": birthRegistration, "GiaoCho": "nong-thi-hoa"})
	file := filesIn(lan.attach(fieldValues{"collection": "dossiers", "id": birth.ID}, "a.txt", []byte("x")).is(201))[0]

	for _, path := range []string{"", "/history", "/person", "/links", "/files/" + file["hash"].(string)} {
		lan.ask("GET", birth.path()+path, nil).is(200)
		b.ask("GET", birth.path()+path, nil).is(404)
	}
	b.ask("PATCH", birth.path(), fieldValues{"version": birth.Version, "values": fieldValues{"ChuHoSo": "B"}}).is(404)
	b.ask("POST", birth.path()+"/delete", fieldValues{"version": birth.Version}).is(404)

	read := func(who *tab) map[string]string {
		texts := map[string]string{
			"export": who.exported("dossiers", "csv", fieldValues{}),
			"search": string(who.ask("POST", "/api/v0/collections/dossiers/search", fieldValues{}).is(200).raw),
		}
		for path, words := range map[string]string{"find": "nguoi", "people/search": "0912345678"} {
			texts[path] = string(who.ask("POST", "/api/v0/"+path, fieldValues{"q": words}).is(200).raw)
		}
		for _, path := range []string{"changes", "figures/all.received/rows"} {
			texts[path] = string(who.ask("GET", "/api/v0/"+path, nil).is(200).raw)
		}
		return texts
	}
	lan.after(time.Minute)
	whole := read(lan)
	for where, text := range read(b) {
		if !strings.Contains(whole[where], "Người Ẩn") || strings.Contains(text, "Người Ẩn") {
			t.Errorf("%s: only an officer without the limit should find the other fields' dossiers: %s", where, text)
		}
		for _, name := range []string{"Người Một", "Người Hai", "Người Ba", "Người Bốn"} {
			if strings.Contains(whole[where], name) && !strings.Contains(text, name) {
				t.Errorf("%s lacks %s", where, name)
			}
		}
	}
}

func TestRecordingTheComputedFeeIsOrdinaryWorkAndChangingItIsNot(t *testing.T) {
	lan := newOffice(t).signIn("lan")
	b := lan.specialist(fieldValues{"withheld": []string{"fee"}})
	const paidAt = "2026-11-23T02:00:00Z"
	for _, try := range []struct {
		collection string
		values     fieldValues
		want       int
	}{
		{"dossiers", fieldValues{"ChuHoSo": "A", "MaTTHC": certifiedCopy, "SoTrang": 2, "Phi": 4000}, 201},
		{"dossiers", fieldValues{"ChuHoSo": "A", "MaTTHC": certifiedCopy, "SoTrang": 2, "Phi": 1000}, 403},
		{"dossiers", fieldValues{"ChuHoSo": "A", "MaTTHC": certifiedCopy, "SoTrang": 2, "NgayThuPhi": paidAt}, 403},
		{"dossiers", fieldValues{"ChuHoSo": "A", "MaTTHC": "unknown", "Phi": 0, "LyDoMienPhi": "Hộ nghèo"}, 403},
		{"copies", fieldValues{"NguoiYeuCau": "A", "GiayTo": "B", "SoTrang": 2, "SoBan": 2, "Phi": 8000}, 201},
		{"copies", fieldValues{"NguoiYeuCau": "A", "GiayTo": "B", "SoTrang": 2, "SoBan": 2, "Phi": 0}, 403},
		{"signatures", fieldValues{"NguoiYeuCau": "A", "GiayTo": "B", "Phi": 10000}, 201},
		{"transactions", fieldValues{"BenA": "A", "GiayTo": "B", "Loai": "SuaDoi", "Phi": 30000}, 201},
		{"transactions", fieldValues{"BenA": "A", "GiayTo": "B", "Phi": 30000}, 403},
	} {
		path := "/api/v0/collections/" + try.collection + "/records"
		if got := b.ask("POST", path, fieldValues{"values": try.values}); got.StatusCode != try.want {
			t.Errorf("%s %v: got %d, want %d: %s", try.collection, try.values, got.StatusCode, try.want, got.raw)
		}
	}

	// Nobody can compute the fee of an unknown procedure.
	dossier := b.put("dossiers", fieldValues{"ChuHoSo": "A", "MaTTHC": "unknown", "MaHoSo": "K-1"})
	edit := func(who *tab, want int, values fieldValues) {
		t.Helper()
		who.edit(dossier, values).is(want)
	}
	edit(b, 200, fieldValues{"Phi": 20000})
	edit(b, 403, fieldValues{"Phi": 10000})
	edit(lan, 200, fieldValues{"Phi": 10000})
	edit(b, 200, fieldValues{"NgayThuPhi": paidAt, "NguoiThuPhi": "Hoa"})
	edit(b, 403, fieldValues{"NgayThuPhi": nil})
	edit(b, 200, fieldValues{"SoBienLai": "17", "SoDienThoai": "0912345678"})

	exported := lan.exported("dossiers", "csv", fieldValues{"text": "K-1"})
	raised := strings.Replace(exported, "10000", "12000", 1)
	b.imported("dossiers", raised)
	lan.imported("dossiers", strings.Replace(exported, "10000", "1", 1)) // No right lets an import lower a payment.
	b.fresh(dossier).has(t, fieldValues{"Phi": 10000.0})
	lan.imported("dossiers", raised)
	b.fresh(dossier).has(t, fieldValues{"Phi": 12000.0})
}
