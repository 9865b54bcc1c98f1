package privacy

import (
	"testing"

	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestFileAndErasureFindBothOfAMergedPerson(t *testing.T) {
	o := newOffice(t)
	o.cfg.Merges = duplicates.New(o.box.Engine, o.cfg.Pack)
	own := o.dossier(name, "MaDoiTuong", number)
	misspelt := o.dossier("Lò Thị Mẫuu", "SoDienThoai", "0900000001")
	o.dossier("Lò Thị Mẫuu", "SoDienThoai", "0900000001")
	sure := func(found []Candidate, err error) (count int) {
		check(t, err)
		for _, c := range found {
			if c.Sure {
				count++
			}
		}
		return count
	}
	counts := func() []int {
		seesAll := func(record) bool { return true }
		return []int{sure(o.Holdings(t.Context(), own, seesAll)),
			sure(o.Holdings(t.Context(), misspelt, seesAll)), sure(o.Find(t.Context(), number))}
	}
	equal(t, "before the merge", counts(), []int{1, 2, 1})

	kept, _ := duplicates.ParseRef(own)
	other, _ := duplicates.ParseRef(misspelt)
	check(t, o.cfg.Merges.Merge(t.Context(), admin, kept, other))
	equal(t, "after the merge", counts(), []int{3, 3, 3})

	groups, err := o.cfg.Merges.Groups()
	check(t, err)
	check(t, o.cfg.Merges.Undo(t.Context(), admin, groups.Decisions()[0].ID))
	equal(t, "after undoing it", counts(), []int{1, 2, 1})
}

func TestNamesakesWithAFillerForANumberAreNotSurelyOnePerson(t *testing.T) {
	const filler = "111111111"
	o := newOffice(t)
	own := o.dossier("Giàng A Sử", "MaDoiTuong", filler)
	namesake := o.dossier("Giàng A Sử", "MaDoiTuong", filler)
	o.dossier("Lò Thị Mai", "MaDoiTuong", filler)
	sure := map[string]bool{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), own, seesAll)) {
		sure[c.Ref] = c.Sure
	}
	equal(t, "what is offered, and how surely", sure, map[string]bool{own: true, namesake: false})
	equal(t, "what the filler finds", len(testkit.Must(o.Find(t.Context(), filler))), 0)
}
