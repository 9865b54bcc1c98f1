package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestARequestFindsOtherSpellingsAndARowWithoutAHousehold(t *testing.T) {
	o := newOffice(t)
	const number = "049053004444"
	resident, _ := o.copied(households.Residents, households.Resident{Name: "Cơlâu Nâm", Number: number})
	payment, _ := o.copied(households.Payments,
		households.Payment{Name: "Cơ-lâu Nâm", Number: number, Kind: households.Pension})
	row, _ := o.copied(households.Reviews, households.Review{Name: "Cơ Lâu Nâm", Year: 2026, Class: households.Poor})

	her := o.record(resident)
	matches := map[string]string{}
	for _, h := range testkit.Must(o.recordsOf(t.Context(), o.directory(), her.person(her.c.People()[0]))) {
		matches[h.ref()] = h.match
	}
	testkit.Equal(t, "matches", matches,
		map[string]string{resident: matchSame, payment: matchSame, row: matchNamesake})

	testkit.Check(t, o.erase("theo đơn đề nghị", row))
	testkit.Equal(t, "the row's name", o.record(row).text("HoTen"), "")
}
