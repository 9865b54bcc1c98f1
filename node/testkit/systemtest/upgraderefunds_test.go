//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"net/http"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// takeFee receives a dossier with 8,000 đồng, and returns its path.
func (u *upgrade) takeFee(m *upgradeMachine, citizen string) string {
	if u.box.inOffice(m) {
		u.fees += 8000
	}
	return m.create("dossiers", values{
		"MaTTHC": "2.000635", "ChuHoSo": citizen, "Phi": 8000, "NgayThuPhi": time.Now().Format(time.RFC3339),
	})
}

// refund gives 3,000 đồng back.
func (u *upgrade) refund(m *upgradeMachine, dossier, reason string) {
	if u.box.inOffice(m) {
		u.refunds += 3000
	}
	m.do("POST", dossier+"/refunds", values{
		"version": m.read(dossier, nil).Version, "amount": 3000, "reason": reason,
	}, nil)
}

// bookMoney has the colleague take a fee, and then lower it. In between, the author gives a part of it back.
// The release f83b1fc can't do that, and only it still lowers the fee after a refund.
func (u *upgrade) bookMoney(author, colleague *upgradeMachine) {
	dossier, want := u.takeFee(colleague, u.text(author)), []string{"{payment 8000}"}
	if author.atLeastV1() {
		u.refund(author, dossier, "Thu thừa")
		want = append(want, "{refund -3000}")
	}
	author.edit(dossier, values{"SoBienLai": "7"})
	_, err := colleague.page.change("dossiers", colleague.read(dossier, values{"SoBienLai": "7"}), values{"Phi": 7000})
	if author.atLeastV1() && colleague.atLeastV1() {
		wantStatus(u.T, http.StatusConflict, err)
	} else {
		testkit.Check(u.T, err)
		u.fees -= 1000
		want = append(want, "{correction -1000}")
	}
	type cash struct {
		Entries []struct {
			Kind   string
			Amount int
		}
	}
	expectAnswer(u, dossier+"/cash", sinceV1(author.inOffice), func(c cash) bool {
		return fmt.Sprint(c.Entries) == fmt.Sprint(want)
	})
}

// cash expects the money that the box's office holds by now. The release f83b1fc leaves refunds out.
func (u *upgrade) cash() expectation {
	now := time.Now().In(vietnam)
	path := "cash?from=" + now.AddDate(0, 0, -1).Format(time.DateOnly) + "&to=" + now.Format(time.DateOnly)
	what := fmt.Sprintf("fees of %d and refunds of %d", u.fees, u.refunds)
	return expectation{what, u.box.inOffice, func(m *upgradeMachine) error {
		want := u.fees
		if m.atLeastV1() {
			want -= u.refunds
		}
		return answerCheck(path, func(c struct{ Total int }) bool { return c.Total == want })(m)
	}}
}
