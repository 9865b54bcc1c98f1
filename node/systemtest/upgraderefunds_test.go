//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"time"
)

// refund has an upgraded machine give part of a fee back. Its colleague, which may run the last release, has taken the
// fee, and then lowers it.
func (u *upgrade) refund() {
	author, colleague := u.newestFirst()
	if !author.upgraded() {
		return
	}
	dossier := colleague.create("dossiers", values{
		"MaTTHC": "2.000635", "ChuHoSo": u.text(author), "Phi": 8000, "NgayThuPhi": time.Now().Format(time.RFC3339),
	})
	body := values{"version": author.read(dossier, nil).Version, "amount": 3000, "reason": "Thu thừa"}
	author.do("POST", dossier+"/refunds", body, &record{})
	author.edit(dossier, values{"SoBienLai": "7"})
	colleague.read(dossier, values{"SoBienLai": "7"})
	colleague.edit(dossier, values{"Phi": 7000})
	type cash struct {
		Entries []struct {
			Kind   string
			Amount int
		}
	}
	knowsRefunds := func(m *upgradeMachine) bool { return author.inOffice(m) && m.upgraded() }
	expectAnswer(u, dossier+"/cash", knowsRefunds, func(c cash) bool {
		return fmt.Sprint(c.Entries) == "[{payment 8000} {refund -3000} {correction -1000}]"
	})
}
