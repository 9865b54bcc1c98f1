package api

import (
	"bytes"
	"strings"
	"testing"
)

func TestASearchByBodyAnswersLikeItsTwin(t *testing.T) {
	b := newOffice(t).signIn("lan")
	b.received(map[string]any{"ChuHoSo": "Hoàng Thị Hồng", "MaDoiTuong": "004190000001"})
	for _, c := range []struct{ get, post, body, want string }{
		{"/find?q=hong", "/find", `{"q":"hong"}`, "Hoàng Thị Hồng"},
		{"/people?q=hong&limit=1", "/people/search", `{"q":"hong","limit":1}`, "Hoàng Thị Hồng"},
		{"/procedures?q=khai+sinh", "/procedures/search", `{"q":"khai sinh"}`, "1.001193"},
	} {
		got := b.ask("POST", prefix+c.post, strings.NewReader(c.body)).is(200).raw
		if !bytes.Equal(got, b.ask("GET", prefix+c.get, nil).is(200).raw) || !bytes.Contains(got, []byte(c.want)) {
			t.Errorf("POST %s answers %s", c.post, got)
		}
	}
}
