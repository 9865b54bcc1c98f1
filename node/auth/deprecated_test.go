package auth

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node"
)

func TestPutAndRetainChangeOnlyWhatTheyName(t *testing.T) {
	d := newDesk(t)
	want := func(officers string) {
		t.Helper()
		got := ""
		for _, o := range d.Officers() {
			got += fmt.Sprintf("%s %s %v; ", o.ID, o.Name, o.Roles)
		}
		if got != officers {
			t.Errorf("got %q, want %q", got, officers)
		}
	}
	d.must(d.Put("an", "Lò Văn An"))
	d.must(d.Put("lan", "Lý Thị Lan"))
	if err := d.Put("No Handle", "X"); node.CodeOf(err) != node.Invalid {
		t.Errorf("an invalid handle: %v", err)
	}
	want("an Lò Văn An []; hung Trần Văn Hùng []; lan Lý Thị Lan [mot-cua]; ")
	d.must(d.Retain([]string{"lan", "unknown"}))
	want("lan Lý Thị Lan [mot-cua]; ")
	if _, err := d.NewCode("hung"); err == nil {
		t.Error("a removed officer gets a sign-in code")
	}
}
