package main

import (
	"strings"
	"testing"
)

func TestAIAnswersLineForLine(t *testing.T) {
	for _, c := range []struct{ in, out, refusal string }{
		{"\ufeffa<\r\n\nb", "\"a<\"\n\"\"\n\"b\"\n", ""},
		{"a\n\xff\n", "\"a\"\n", "line 2 is not UTF-8"},
		{"a\x00\n\x00", "", "line 1 is not UTF-8"},
		{strings.Repeat("a", maxLine+1), "", "line 1 is longer"},
	} {
		var out strings.Builder
		err := answerEach(strings.NewReader(c.in), &out, func(line string) (any, error) { return line, nil })
		if out.String() != c.out || (err == nil) != (c.refusal == "") || err != nil && !strings.Contains(err.Error(), c.refusal) {
			t.Errorf("%.10q: got %q, %v", c.in, out.String(), err)
		}
	}
}
