package api

import (
	"testing"

	"github.com/vungxa/vungxa/node"
)

func TestProblemThatIntroducesAListEndsWithItsColon(t *testing.T) {
	several := node.Errorf(node.Invalid, "Hãy dùng mã của máy:", "use the number of the one that you mean:")
	for lang, want := range map[tongue]string{
		vietnamese: "Hãy dùng mã của máy:", english: "Use the number of the one that you mean:",
	} {
		if got := problemOf(several, lang).Detail; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestABadParameterIsNotCalledBadJSON(t *testing.T) {
	for message, want := range map[string]string{
		"required query parameter is missing": "this required parameter is missing",
		"invalid integer":                     "this must be a whole number",
		"invalid boolean":                     "this must be true or false",
		"invalid character 'x'":               "this isn't JSON",
	} {
		if got := translate(message).EN; got != want {
			t.Errorf("%s: got %q, want %q", message, got, want)
		}
	}
}
