package api

import "testing"

func TestOutgoingDocumentIsSignedByALeaderAndThenFrozen(t *testing.T) {
	o := staffed(t)
	clerk, chairman := o.signIn("clerk"), o.signIn("chairman")
	const records = "/api/v0/collections/outgoing/records"
	for _, shortcut := range []fieldValues{{"TrangThai": "signed"}, {"SoDi": "05/TB-UBND"}} {
		shortcut["Loai"], shortcut["TrichYeu"], shortcut["NguoiKy"] = "TB", "Thử", "Chủ Tịch"
		clerk.ask("POST", records, fieldValues{"values": shortcut}).is(422)
	}
	r := clerk.put("outgoing", fieldValues{"Loai": "TB", "TrichYeu": "Lịch tiếp dân"})
	clerk.press(r, "submit", nil).is(422) // without a signer
	clerk.edit(r, fieldValues{"NguoiKy": "Chủ Tịch"}).is(200)
	clerk.edit(r, fieldValues{"TrangThai": "signed"}).is(422)
	clerk.ask("POST", r.path()+"/moves/issue", fieldValues{"version": r.Version}).is(409)
	clerk.press(r, "submit", nil).is(200)
	clerk.press(r, "sign", nil).is(403)
	o.signIn("worker").press(r, "return", fieldValues{"LyDo": "Thử"}).is(403)
	if waiting := chairman.ask("GET", "/api/v0/overview/approvals", nil).is(200).json["total"]; waiting != 1.0 {
		t.Errorf("%v documents wait for the chairman; want 1", waiting)
	}
	seen := chairman.fresh(r).Version
	clerk.edit(r, fieldValues{"NoiDung": "Thêm sau khi trình"}).is(200)
	chairman.ask("POST", r.path()+"/moves/sign", fieldValues{"version": seen}).is(409)
	if offer := chairman.press(r, "sign", nil).is(200).json["take_back"]; offer != nil {
		t.Errorf("a signature can be taken back without sending the document back: %v", offer)
	}

	clerk.edit(r, fieldValues{"TrichYeu": "Khác"}).is(409)
	chairman.ask("POST", r.path()+"/delete", fieldValues{"version": chairman.fresh(r).Version}).is(409)
	number := fieldValues{"SoDi": "05/TB-UBND", "NgayBanHanh": "2026-11-23"}
	clerk.press(r, "record", number).is(200)
	clerk.edit(r, fieldValues{"SoDi": "06/TB-UBND"}).is(409)
	clerk.edit(r, fieldValues{"GhiChu": "Gửi bưu điện"}).is(200)
	clerk.press(r, "withdraw", fieldValues{"LyDo": "Sai ngày"}).is(403)
	chairman.press(r, "withdraw", fieldValues{"LyDo": "Sai ngày"}).is(200)
	clerk.fresh(r).has(t, fieldValues{"TrangThai": "withdrawn", "SoDi": "05/TB-UBND", "TrichYeu": "Lịch tiếp dân"})

	second := chairman.put("outgoing", fieldValues{"Loai": "TB", "TrichYeu": "Thử", "NguoiKy": "Chủ Tịch"})
	chairman.press(second, "sign", nil).is(200)
	chairman.press(second, "record", number).is(422)
}

func TestReplyToARestrictedLetterIsRestricted(t *testing.T) {
	o := staffed(t)
	chairman := o.signIn("chairman")
	letter := chairman.put("letters", fieldValues{"Loai": "denunciation", "NoiDung": "Tố cáo", "NguoiGui": "Vi Thị Thử"})
	reply := chairman.put("outgoing", fieldValues{"Loai": "CV", "TrichYeu": "Trả lời", "TuDonThu": letter.ID})
	chairman.fresh(reply).has(t, fieldValues{"HanChe": true})
	chairman.edit(reply, fieldValues{"HanChe": false}).is(422)
	o.signIn("clerk").ask("GET", reply.path(), nil).is(404)
}

func TestDocumentMadeFromADossierStaysWithinItsFieldOfWork(t *testing.T) {
	lan := newOffice(t).signIn("lan")
	hoa := lan.specialist(fieldValues{"fields": []string{"Chứng thực"}, "fields_only": true})
	from := func(procedure string) entered {
		dossier := lan.put("dossiers", fieldValues{"MaTTHC": procedure, "ChuHoSo": "Người Thử"})
		return lan.put("outgoing", fieldValues{"Loai": "CV", "TrichYeu": "Thử", "TuHoSo": dossier.ID})
	}
	hoa.ask("GET", from(birthRegistration).path(), nil).is(404)
	hoa.ask("GET", from(certifiedCopy).path(), nil).is(200)
	hoa.ask("GET", lan.put("outgoing", fieldValues{"Loai": "TB", "TrichYeu": "Thử"}).path(), nil).is(200)
	for who, want := range map[*tab]float64{hoa: 2, lan: 3} {
		found := who.ask("POST", "/api/v0/collections/outgoing/search", fieldValues{}).is(200)
		if found.json["total"] != want {
			t.Errorf("the list has %v documents, want %v", found.json["total"], want)
		}
	}
}
