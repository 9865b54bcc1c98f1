package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/reports/stock"
)

func TestARenamedHamletsDeadAreNeverAddedUp(t *testing.T) {
	for _, c := range []struct{ name, steps, total, row string }{
		{"renamed first", "a B3=Nà Mới, b C3=3", "C3=3", "B3=Nà Mới|C3=3"},
		{"raised first", "b C3=3, a B3=Nà Mới", "C3=3", "B3=Nà Mới|C3=3"},
		{"raised on both", "a B3=Nà Mới|C3=4, b C3=3", "C3=4", "B3=Nà Mới|C3=4"},
		{"renamed on both", "a B3=Nà Mới, b B3=Nà Khác|C3=3", "C3=3", "C3=3"},
		{"two hamlets after all", "a B3=Nà Mới, b C3=3|B3+1=Nà Mới|C3+1=2", "C3=5", "B3=Nà Một|C3=3"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newApart(t)
			w.ask(must(stock.Bytes(damageByHamlet)), true)
			w.play("a B3=Nà Một|C3=2, meet, " + c.steps + ", meet")
			w.shows(w.page(w.hub), c.total)
			w.shows(w.page(w.b), c.row)
		})
	}
}

func TestADraftsRowFollowsARenamingThatArrives(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(damageByHamlet)), true)
	w.play("a B3=Nà Một|C3=2, meet")
	w.enter(w.b, "C3=3")
	w.play("a B3=Nà Mới, meet, b, meet")
	w.shows(w.page(w.hub), "C3=3")
	w.shows(w.page(w.a), "B3=Nà Mới|C3=3")
}

func TestAHamletRenamedInItsRegisterIsOneRow(t *testing.T) {
	w := newApart(t)
	w.ask(must(stock.Bytes(damageByHamlet)), true)
	w.play("a B3=Nà Mới|C3=2, b B3=Nà Một|C3=3, meet")
	w.shows(w.page(w.hub), "C3=5") // Answers travel ahead of the register.
	w.a.node.Create("hamlets", map[string]any{"Ten": "Nà Mới", "Ma": "Nà Một"})
	w.meet()
	w.shows(w.page(w.hub), "C3=3")
}
