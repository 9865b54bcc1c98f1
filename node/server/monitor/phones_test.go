package monitor

import (
	"maps"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestPhoneBookFollowsTheOfficesSettings(t *testing.T) {
	w := testkit.NewWorld(t)
	server, box := w.Province(testkit.Commune), w.Box(testkit.Commune)
	var book phoneBook
	want := func(when string, want map[string]string) {
		t.Helper()
		w.Push(box, server)
		if got := testkit.Must(book.read(server.Engine, testkit.Pack(t))); !maps.Equal(got, want) {
			t.Errorf("%s: the numbers are %v; want %v", when, got, want)
		}
	}
	want("without settings", nil)
	id := box.Create("office", map[string]any{"TenCoQuan": "UBND XÃ THỬ", "DienThoai": "0000 111"})
	want("once entered", map[string]string{testkit.Commune: "0000 111"})
	box.Edit("office", id, map[string]any{"DienThoai": "0000 222"})
	want("once changed", map[string]string{testkit.Commune: "0000 222"})
	box.Edit("office", id, map[string]any{"DienThoai": nil})
	want("once removed", nil)
}
