package reception

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestWhoIsOnePerson(t *testing.T) {
	hung := Person{Name: "Nguyễn Văn Hùng"}
	with := func(f func(*Person)) Person { p := hung; f(&p); return p }
	numbered := with(func(p *Person) { p.Number = "004196000123" })
	for name, c := range map[string]struct {
		a, b Person
		want bool
	}{
		"a number, and somebody's telephone": {numbered, with(func(p *Person) { p.Phone = "0912000771" }), false},
		"a number, and nothing":              {numbered, hung, false},
		"one name and nothing else":          {hung, hung, true},
		"one address":                        {with(func(p *Person) { p.Address = "Thôn Nà Mẫu" }), with(func(p *Person) { p.Address, p.Number = "thon na mau", "004196000123" }), true},
	} {
		if c.a.same(c.b) != c.want || c.b.same(c.a) != c.want {
			t.Errorf("%s: one person: %v; want %v", name, !c.want, c.want)
		}
	}
}

func TestAFillerForANumberSaysNothingAboutAVisitor(t *testing.T) {
	pack := testkit.Pack(t)
	c, _ := pack.Collection("dossiers")
	visitor := func(number, phone string) Person {
		values := map[string]any{"ChuHoSo": "Giàng A Sử", "MaDoiTuong": number, "SoDienThoai": phone}
		return personOf(c, &engine.View{Values: values})
	}
	p := visitor("000000000000", "0912000771")
	if p.same(visitor("000000000000", "0912000772")) {
		t.Error("a filler makes one person of two namesakes")
	}
	if !p.same(visitor("004196000123", "0912000771")) {
		t.Error("a filler keeps a visitor apart from her record with a number")
	}
	if p.Born != "" {
		t.Errorf("a filler gives the year of birth %s", p.Born)
	}
}
