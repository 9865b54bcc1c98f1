package imports_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/imports"
)

func TestAColumnGetsAccentsOnlyWhenAsked(t *testing.T) {
	const file = "Họ tên,Địa chỉ,Thủ tục\nLe Van Thu,gan truong tieu hoc,1.001193\nLe Van Mau,nha cua ong Hung,1.001193\n"
	plain := take(t, file, imports.Choices{})
	if got := fmt.Sprint(plain.records); !strings.Contains(got, "gan truong") {
		t.Fatalf("unasked: %s; found %q", got, plain.found)
	}
	job := jobFor(t, file, imports.Choices{Accents: []string{"DiaChi"}})
	if p, err := job.Look(); err != nil || p.Columns[0].Bare || !p.Columns[1].Bare {
		t.Errorf("offered for %+v: %v", p, err)
	}
	again, err := job.Run(t.Context(), plain.shelf)
	if err != nil || again.Changed != 2 || again.Created != 0 {
		t.Fatalf("the same rows with accents: %+v, %v", again, err)
	}
	for _, want := range []string{"Le Van Thu", "gần trường tiểu học", "nhà của ông Hung"} {
		if got := fmt.Sprint(plain.records); !strings.Contains(got, want) {
			t.Errorf("%q is not in %s", want, got)
		}
	}
	if last := again.Remarks[len(again.Remarks)-1].Became.Reveal(); !strings.HasSuffix(last, "[Hung]") {
		t.Errorf("the name isn't asked for: %q", last)
	}
	if _, err := jobFor(t, file, imports.Choices{Accents: []string{"ChuHoSo"}}).Look(); err == nil {
		t.Error("a column of names may get accents")
	}
}
