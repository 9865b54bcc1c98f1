package outline

import (
	"strings"
	"testing"
)

func TestBreaks(t *testing.T) {
	for _, c := range []struct{ name, released, current, want string }{
		{"additions", "a\n\tx", "a alias=b\n\tx\n\ty\nc\n\tz required", ""},
		{"removed item", "a\n\tx", "a", "a x: removed"},
		{"changed attribute", "a type=int", "a type=text", "a: type changed from int to text"},
		{"dropped promise", "a always", "a", "a: no longer always"},
		{"dropped demands", "a required max=3 one-of=x pattern=y nullable", "a", ""},
		{"new demand", "a", "a required", "a: now required"},
		{"new limit", "a", "a maxLength=9", "a: now maxLength=9"},
		{"new required child", "a", "a\n\tx required", "a x: new and required"},
		{"wider limits", "a max=9 min=2 one-of=x|y", "a max=10 min=1 one-of=y|z|x", ""},
		{"lower maximum", "a max=10", "a max=9", "a: max changed from 10 to 9"},
		{"higher minimum", "a min=1", "a min=2", "a: min changed from 1 to 2"},
		{"lost value", "a one-of=x|y", "a one-of=x|z", "a: one-of changed from x|y to x|z"},
		{"renamed recursive type", "#T\n\tx see=T\na see=T", "#U\n\tx see=U\na see=U", ""},
		{"inlined type", "#T\n\tx\na see=T", "a\n\tx", ""},
		{"shared type", "#T\n\tx\na see=T\nb see=T", "#T\na see=T\nb see=T", "a x: removed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := strings.Join(Breaks(parse(t, c.released), parse(t, c.current)), "; "); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestTextSurvivesParsing(t *testing.T) {
	root := New()
	root.Child("two words").Set("default", "a=b c").Set("empty", "").Child("x").Mark("required", true).Mark("off", false)
	root.Child("z")
	const want = "two%20words default=a=b%20c\n\tx required\nz\n"
	if got := root.String(); got != want || parse(t, got).String() != want {
		t.Errorf("wrote %q, read back %q, want %q", got, parse(t, got), want)
	}
	if _, err := Parse("a\n\t\tb"); err == nil || !strings.Contains(err.Error(), "line 2") {
		t.Errorf("a line without a parent: %v", err)
	}
}

func parse(t *testing.T, text string) *Item {
	t.Helper()
	root, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return root
}
