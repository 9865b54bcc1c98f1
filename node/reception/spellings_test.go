package reception_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestVisitorIsOnePersonHoweverHerNameIsDivided(t *testing.T) {
	desk, box := deskOf(t)
	spellings := []string{"Cơlâu H'Bia", "Cơ Lâu Hbia", "Cơ-lâu H’ Bia"}
	for _, name := range spellings {
		box.Create("dossiers", dossier(pension, values{"ChuHoSo": name, "MaDoiTuong": "049153004444"}))
	}
	for _, typed := range spellings {
		people := testkit.Must(desk.People(t.Context(), typed, 5))
		if len(people) != 1 || people[0].Times != len(spellings) {
			t.Errorf("%q finds %v; want one person with all dossiers", typed, people)
		}
	}
}
