package node

import "testing"

func TestTextfPutsATextArgumentIntoEachLanguage(t *testing.T) {
	args := []any{3, Text{VI: "ngày", EN: "days"}}
	got := Textf("Còn %d %s", "%d %s left", args...)
	if want := (Text{VI: "Còn 3 ngày", EN: "3 days left"}); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
	if _, kept := args[1].(Text); !kept {
		t.Errorf("the caller's arguments were changed to %v", args)
	}
}

func TestErrorfPutsATextArgumentIntoEachLanguage(t *testing.T) {
	got := Errorf(Invalid, "Còn %d %s", "%d %s left", 3, Text{VI: "ngày", EN: "days"}).Message
	if want := (Text{VI: "Còn 3 ngày", EN: "3 days left"}); got != want {
		t.Errorf("got %v, want %v", got, want)
	}
}
