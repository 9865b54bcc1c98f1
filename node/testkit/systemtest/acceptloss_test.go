//go:build linux && integration

package systemtest

import (
	"reflect"
	"testing"

	"github.com/vungxa/vungxa/node/storage/store"
)

func TestAnAcceptedLossReachesTheProvince(t *testing.T) {
	t.Parallel()
	acceptLoss(t, newCommune(t))
}

// acceptLoss has a laptop lose two saves that nobody else has. It is repaired with the program that is installed there,
// and with this checkout's if that fails.
func acceptLoss(t *testing.T, c *commune) {
	c.run()
	_, err := c.laptop.page.create("petitions", values{"NoiDung": "Đã gửi"})
	c.must(err)
	c.settled()
	c.stop(c.province, c.box)
	saved := map[string]record{}
	for _, text := range []string{"Trước", "Sửa", "Xóa", "Sau"} {
		saved[text], err = c.laptop.page.create("petitions", values{"NoiDung": text})
		c.must(err)
	}
	c.stop(c.laptop)
	twoBeforeLast := func(seq, head uint64) bool { return seq == head-1 || seq == head-2 }
	spoilEntries(t, c.laptop, c.laptop, twoBeforeLast, purge)
	repair := c.laptop.runs(t, "", "repair", "--accept-loss")
	if code := repair.code(t); code != 0 && c.laptop.program != "" {
		t.Logf("the installed program's repair ends with %d, and says: %s", code, repair.out.String())
		c.laptop.program = ""
		repair = c.laptop.runs(t, "", "repair", "--accept-loss")
	}
	repair.says(t, 0, "3 records were saved again")

	c.run()
	c.settled()
	c.shows(c.province, 0, "Đã gửi", "Trước", "Sửa", "Xóa", "Sau")
	for text, before := range saved {
		after, err := c.province.page.get("petitions", before.ID)
		if c.must(err); !reflect.DeepEqual(after.Values, before.Values) {
			t.Errorf("the province has %v, want %v", after.Values, before.Values)
		}
		saved[text], err = c.box.page.get("petitions", before.ID)
		c.must(err)
	}
	_, err = c.box.page.change("petitions", saved["Sửa"], values{"NoiDung": "Đã sửa"})
	c.must(err)
	gone := saved["Xóa"]
	path := "collections/petitions/records/" + gone.ID + "/delete"
	c.must(c.box.page.ask("POST", path, values{"version": gone.Version}, nil))
	c.showWithoutConflict(saved["Sửa"].ID, "Đã gửi", "Trước", "Đã sửa", "Sau")
}

func TestALossThatAProvinceAcceptsTooEarlyUndoesNothing(t *testing.T) {
	t.Parallel()
	c := newCommune(t)
	c.run()
	var saved []record
	for _, text := range []string{"Sửa", "Sau"} {
		r, err := c.box.page.create("petitions", values{"NoiDung": text})
		c.must(err)
		saved = append(saved, r)
	}
	c.settled()
	c.stop(c.province)
	_, err := c.box.page.change("petitions", saved[0], values{"NoiDung": "Đã sửa"})
	c.must(err)
	spoilEntries(t, c.province, c.box, func(seq, head uint64) bool { return seq == head-1 }, purge)
	c.province.runs(t, "", "repair", "--accept-loss").says(t, 0, "2 records were saved again")
	c.run(c.province)
	_, err = c.laptop.page.create("petitions", values{"NoiDung": "Mới"})
	c.must(err)
	c.settled()
	c.showWithoutConflict(saved[0].ID, "Đã sửa", "Sau", "Mới")
}

// purge removes a store's older versions of spoiled entries, which a repair would find.
func purge(s *store.Store) error {
	_, err := s.Purge()
	return err
}

// showWithoutConflict checks that all nodes come to list some petitions, have no conflict in one, and are sound.
func (c *commune) showWithoutConflict(id string, texts ...string) {
	for _, p := range c.places() {
		c.shows(p, 0, texts...)
		if r, err := p.page.get("petitions", id); err != nil || len(r.Conflicts) > 0 {
			c.t.Errorf("%s has conflicts in %v (%v)", p.name, r.Conflicts, err)
		}
	}
	c.settled()
	c.stop()
	for _, p := range c.places() {
		p.runs(c.t, "", "verify").says(c.t, 0, "Everything is as it was written")
	}
}
