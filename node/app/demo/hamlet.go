package demo

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"strings"

	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
)

// housePhoto is a drawing, small enough to be sent in one piece.
//
//go:embed house.jpg
var housePhoto string

const slipHamlet = "Thôn Thượng"

// printHamletSlip switches hamlets' phones on, and returns what stands after the # on one hamlet's slip.
func (t today) printHamletSlip() (key string) {
	t.province.do("PUT province/public/phones", `{"on": true}`)
	const register = hamletforms.RegisterForm + repairsID
	repeat(t.box, func(all hamletforms.HamletSlips) bool { return all.PhonesOn }, "GET hamlet-slips", "")
	slip := t.box.do("POST hamlet-slips", `{"hamlet": %q, "forms": [%q, %q, %q]}`,
		slipHamlet, hamletforms.DangerForm, hamletforms.DamageForm, register)
	_, key, _ = strings.Cut(slip.Address, "#")
	repeat(t.box, func(all hamletforms.HamletSlips) bool { return all.Slips[0].AtProvince }, "GET hamlet-slips", "")
	return key
}

// sendHamletForms has a hamlet's phone list some households, whose forms then wait at the office. None is a
// danger, which would put a red line above every page of the tour.
func (t today) sendHamletForms(key string) {
	phone := &session{script: t.box.script, page: t.province.publicPage(), slip: key}
	send := func(id int, name, photos string, answers ...string) {
		var given []string
		for _, answer := range answers {
			field, value, _ := strings.Cut(answer, ": ")
			given = append(given, fmt.Sprintf(`{"name": %q, "label": %[1]q, "value": %q}`, field, value))
		}
		phone.do(fmt.Sprintf("PUT forms/%032x", id),
			`{"form": %q, "name": %q, "written_ms": %d, "answers": [%s], "photos": [%s]}`,
			hamletforms.DamageForm, name, t.now.UnixMilli(), strings.Join(given, ","), photos)
	}
	hash := sha256.Sum256([]byte(housePhoto))
	photo := fmt.Sprintf(`{"sha256": "%x", "size": %d}`, hash, len(housePhoto))
	send(1, "Vàng Mí Sính", photo, "ChuHo: Vàng Mí Sính", "MoTaNha: Tốc hết mái", "Lua: 0.3")
	phone.do(fmt.Sprintf("PUT forms/%032x/photos/%x?offset=0", 1, hash), "%s", housePhoto)
	send(2, "Giàng A Pháo", "", "ChuHo: Giàng A Pháo", "MoTaNha: Đất tràn vào bếp", "GiaSuc: 2")
	send(3, "Thào Seo Súa", "", "ChuHo: Thào Seo Súa", "HoaMau: 0.5", "GiaCam: 30")
}

// address returns where a session's request goes. A phone has a slip in place of a sign-in.
func (s *session) address(path string) string {
	if s.slip != "" {
		return s.page + slipcode.PhonePath + path
	}
	return s.page + "api/v0/" + path
}
