//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAHamletsFormNeedsItsRegistersRightsAndIsErasedWithItsRecord(t *testing.T) {
	t.Parallel()
	const head = "Giàng A Phiếu"
	province, dir := anOffice(t)
	switchProtection(t, dir, true)
	box := open(t, dir)
	serve(t, box)
	admin := signIn(t, box)
	admin.ask("PUT", "session/password", object{"password": adminPassword})
	joinProvince(t, province, box)
	clerk := admin.hires(object{"name": "Hùng", "roles": []string{"mot-cua"}, "sees_residents": false})
	lan := admin.hires(object{"name": "Lan", "roles": []string{"mot-cua"}, "sees_residents": true})

	photo, size, err := province.Attachments().Put(t.Context(), strings.NewReader("the roof"))
	must(t, err)
	ids := testkit.Must(province.SaveIn(t.Context(), []engine.Save{{
		Officer: "vungxa", Keeper: "hamletforms", Class: crdt.ClassRecords, Scope: downlink.ScopeOf(officeRequest().Commune),
		Changes: []engine.Change{{Collection: "hamlet_forms", Key: "1", Values: object{
			"Mau": "damage", "Thon": "Khe Mẫu", "VeAi": head, "NhanLuc": time.Now().UnixMilli(),
			"TraLoi":     []string{`{"name": "ChuHo", "value": "` + head + `"}`},
			"TepDinhKem": []string{schema.File{Hash: photo, Size: size, Type: "image/jpeg", Name: "anh-1.jpg"}.Item()},
		}}},
	}}))
	form := "hamlet-forms/" + ids[0][0].String()
	lan.sees("hamlet-forms", "waiting", "1")
	lan.sees(form, "photos.0", photo.String())

	clerk.sees("hamlet-forms", "waiting", "0")
	if list := clerk.ask("POST", "hamlet-forms/search", object{}); fmt.Sprint(list["total"], list["unseen"]) != "0 1" {
		t.Errorf("the clerk's list is %v, want no form and one that she can't see", list)
	}
	clerk.gets(http.StatusNotFound, "GET", form, nil)
	clerk.gets(http.StatusNotFound, "GET", form+"/photos/"+photo.String(), nil)
	clerk.gets(http.StatusNotFound, "POST", form+"/entry", object{})
	clerk.gets(http.StatusNotFound, "POST", form+"/erasure-request", nil)
	for _, b := range []*browser{clerk, lan, admin} {
		b.gets(http.StatusForbidden, "GET", "collections/hamlet_forms/records/"+ids[0][0].String(), nil)
	}

	shown := lan.get(form+"/photos/"+photo.String(), "")
	if shown.StatusCode != http.StatusOK || shown.Header.Get("Content-Type") != "image/jpeg" {
		t.Errorf("the photo is answered with %s and %v", shown.Status, shown.Header)
	}
	record := lan.ask("POST", form+"/entry", object{"values": object{"Nha": "3"}})["record"].(string)
	eventually(t, "her reading in the access log", func() error {
		lines := admin.ask("GET", "access?only=records&officer=lan", nil)["lines"].([]any)
		if !slices.ContainsFunc(lines, func(line any) bool { return line.(object)["record"] == record }) {
			return fmt.Errorf("it has %v", lines)
		}
		return nil
	})

	order := object{"records": []string{"damages/" + record}}
	order["mark"] = admin.ask("POST", "erasures/plan", order)["mark"]
	order["reason"], order["password"] = "Theo đơn đề nghị", adminPassword
	admin.ask("POST", "erasures", order)
	lan.sees(form, "erased", "true")
	for _, d := range []*daemon.Daemon{box, province} {
		patiently(t, "the photo's erasure", func() error {
			if has, err := d.Attachments().Has(photo); has || err != nil {
				return errors.Join(errors.New("it is still there"), err)
			}
			return nil
		})
		wantNotShown(t, d, head)
	}
}
