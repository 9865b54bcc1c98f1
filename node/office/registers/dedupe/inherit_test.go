package dedupe

import (
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

const declined = "KhongBaoQuaThon"

func TestKeptDossierGetsWhatItLacksAboutTheCitizen(t *testing.T) {
	now := testkit.Start.UnixMilli()
	citizen := values{
		"SoDienThoai": "0912000771", "Email": "thuy@example.org", "DiaChi": "Bản Nà Một", "Thon": "Nà Một",
		"NgaySinh": "1990-02-14", "LoaiDoiTuong": "0", "TenTre": "Hà Văn An", "NoiSinh": "Trạm y tế",
		"GiayToDaNhan": []string{"Tờ khai"}, "GiayToConThieu": []string{"Giấy chứng sinh"},
		"ThanhPhanHoSo": []string{"Tờ khai"}, "TaiLieuNop": []string{"Căn cước"}, declined: true,
	}
	work := values{
		"NgayTiepNhan": now, "NgayHenTra": now + 1, "Phi": int64(8000), "SoBienLai": "7", "MaKetQua": "12/2026",
		"LyDo": "Thiếu giấy", "YKien": "Làm ngay", "NguoiNhan": "Hà Văn Ba", "DaBao": "moi-den", "DaBaoLuc": now,
	}
	none := values{}
	for name := range work {
		none[name] = nil
	}
	for _, c := range []struct {
		name                string
		kept, removed, want values
	}{
		{"the citizen and her papers", nil, citizen, citizen},
		{"work and money", nil, work, none},
		{"its own values", values{"DiaChi": "Bản Hai"}, citizen, values{"DiaChi": "Bản Hai"}},
		{"a wish against consent", values{declined: false}, values{declined: true}, values{declined: true}},
		{"consent against a wish", values{declined: true}, values{declined: false}, values{declined: true}},
		{"a day of her year", values{"NamSinh": int64(1990)}, citizen, values{"NgaySinh": "1990-02-14"}},
		{"a day of another year", values{"NamSinh": int64(1991)}, citizen, values{"NgaySinh": nil}},
		{"a year beside her day", values{"NgaySinh": "1990-02-14"}, values{"NamSinh": int64(1991)},
			values{"NamSinh": nil}},
		{"a paper that came", values{"GiayToDaNhan": []string{"Giấy chứng sinh"}}, citizen,
			values{"GiayToConThieu": nil}},
		{"further answers", values{"TenTre": "Hà Văn An"}, citizen, values{"NoiSinh": "Trạm y tế"}},
		{"an entry in the book", values{"MaTTHC": "2.000815"},
			values{"MaTTHC": "2.000815", "TenGiayTo": "Học bạ", "SoChungThuc": "17"},
			values{"TenGiayTo": "Học bạ", "SoChungThuc": nil}},
		{"another child", values{"TenTre": "Hà Văn Ân"}, citizen, values{"NoiSinh": nil, "DiaChi": "Bản Nà Một"}},
		{"what was signed", values{"TrangThaiHoSo": "9"}, citizen,
			values{"DiaChi": nil, "TenTre": nil, "GiayToConThieu": nil, "Email": "thuy@example.org", declined: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			a, b, sync := office(t)
			first := with(dossier, values{"MaTrenCong": "H01.23-261223-0001"})
			x := a.Create("dossiers", with(first, c.kept))
			b.Create("dossiers", with(first, c.removed))
			sync(1)
			a.keep(x)
			b.keep(x)
			sync(0)
			kept := testkit.Must(b.Get(t.Context(), "dossiers", x))
			for field, want := range c.want {
				if got := kept.Values[field]; !reflect.DeepEqual(got, want) {
					t.Errorf("%s is %v, want %v", field, got, want)
				}
			}
			if len(kept.Conflicts) > 0 {
				t.Errorf("the same choice on both machines leaves conflicts in %v", kept.Conflicts)
			}
		})
	}
}

func TestWishForPrivacyThatAnOlderProgramLeftBehindIsAskedAbout(t *testing.T) {
	a, b, sync := office(t)
	x, _ := a.Create("dossiers", dossier), b.Create("dossiers", with(dossier, values{declined: true}))
	sync(1)
	a.keep(x)
	a.Edit("dossiers", x, values{declined: nil}) // This leaves the records as 1.1.0 does.
	sync(1)
	b.keep(x)
	sync(0)
	if a.value("dossiers", x, declined) != true {
		t.Error("the wish is lost")
	}
}

func TestWishForPrivacyOnACopyThatWasDeletedMeanwhileIsKept(t *testing.T) {
	a, b, sync := office(t)
	x, y := a.Create("dossiers", dossier), b.Create("dossiers", dossier)
	sync(1)
	a.keep(x)
	b.Edit("dossiers", y, values{declined: true})
	sync(1)
	a.keep(x)
	sync(0)
	if b.value("dossiers", x, declined) != true {
		t.Error("the wish is lost")
	}
	a.Edit("dossiers", x, values{declined: false}) // She may still change her mind.
	sync(0)
}
