package ml

import (
	"testing"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
)

func TestBecauseQuotesOnlyWholePhrases(t *testing.T) {
	text := norm.NFD.String("Đèn đường hỏng không ai sửa, đường tối và nhiều ổ gà")
	for _, c := range []struct {
		name    string
		phrases []string
		want    string
	}{
		{"the two strongest", []string{"ổ gà", "đèn đường", "đường tối"}, "“ổ gà”, “đèn đường”"},
		{"no repetition", []string{"đèn đường hỏng", "đèn đường", "ổ gà"}, "“đèn đường hỏng”, “ổ gà”"},
		{"no single syllable", []string{"gà", "đèn đường"}, "“đèn đường”"},
		{"nothing across a comma", []string{"sửa đường"}, ""},
		{"no phrases", nil, ""},
	} {
		want := node.Text{}
		if c.want != "" {
			want = node.Text{VI: "vì có " + c.want, EN: "because of " + c.want}
		}
		if got := Because(text, c.phrases); got != want {
			t.Errorf("%s: got %v, want %v", c.name, got, want)
		}
	}
}
