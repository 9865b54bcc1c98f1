package search_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestANumberIsFoundWithEachDigitThatIsTyped(t *testing.T) {
	n := testkit.NewWorld(t).Box("00001")
	const both, other, short = "Cơ Lâu 7812 7813", "Cơ Lâu 7900", "Lò 78"
	n.Create("residents", map[string]any{"HoTen": other})
	n.Create("residents", map[string]any{"HoTen": short})
	id := n.Create("residents", map[string]any{"HoTen": both})
	expect := func(text string, want ...string) {
		t.Helper()
		expectFound(t, n, engine.Query{Collection: "residents", Text: text}, "HoTen", want...)
	}
	expect("7", both, other, short)
	expect("78", both, short)
	expect("781", both)
	expect("7812", both)
	expect("782")
	expect("78 l", short)
	expect("colau 78", both)
	expect("colau 7900", other)

	n.Edit("residents", id, map[string]any{"HoTen": "Lâu 7813"})
	expect("781", "Lâu 7813")
	n.Edit("residents", id, map[string]any{"HoTen": "Lâu"})
	expect("781")
}
