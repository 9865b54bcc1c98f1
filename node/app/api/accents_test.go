package api

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
)

func TestAProcedureIsGuessedFromACitizensWords(t *testing.T) {
	b := newOffice(t).signIn("lan")
	find := func(words string) (found []receptionapi.FoundProcedure) {
		b.ask("POST", "/api/v0/procedures/search", fieldValues{"q": words}).is(200).read(&found)
		return found
	}
	const words, birth = "con tôi mới sinh", "1.001193"
	if got := find(words); len(got) == 0 || got[0].Code != birth || got[0].Suggested == nil {
		t.Fatalf("want a marked guess first, got %+v", got)
	}
	if got := find("sang tên sổ đỏ"); len(got) == 0 || got[0].Code != "2.001035" || got[0].Suggested == nil {
		t.Errorf("want the commune's part of a transfer of land first, got %+v", got)
	}
	if got := find("khai sinh"); got[0].Suggested != nil {
		t.Errorf("a match by name is marked as a guess: %+v", got[0])
	}
	if got := find("Lò Thị Hoa"); slices.ContainsFunc(got, func(f receptionapi.FoundProcedure) bool { return f.Suggested != nil }) {
		t.Errorf("a person's name suggests %+v", got)
	}
	b.saved("own_procedures", map[string]any{"Ma": birth, "Ten": "Khai sinh", "Ngung": true})
	if slices.ContainsFunc(find(words), func(f receptionapi.FoundProcedure) bool { return f.Code == birth }) {
		t.Error("a procedure that has ended is suggested")
	}
	b.saved(ml.Switches, map[string]any{string(ml.Procedure): false})
	if got := find("bố tôi vừa qua đời"); len(got) > 0 {
		t.Errorf("switched off, it suggests %+v", got)
	}
}

func TestOnlyASureProcedureMayBePreselected(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for words, want := range map[string]string{
		"khai sinh":                "1.001193",
		"bố tôi vừa qua đời":       "1.000656",
		"1.001776":                 "1.116909",
		"trâu chết rét xin hỗ trợ": "",
		"hỗ trợ thiên tai":         "", // these words are scattered over the names of other procedures
	} {
		var found []receptionapi.FoundProcedure
		b.ask("POST", "/api/v0/procedures/search", fieldValues{"q": words}).is(200).read(&found)
		var inForm, inBar string
		if len(found) > 0 && !found[0].Unsure {
			inForm = found[0].Code
		}
		var bar receptionapi.FindAnswer
		b.ask("POST", "/api/v0/find", fieldValues{"q": words}).is(200).read(&bar)
		if len(bar.Groups) > 0 && !bar.Groups[0].Items[0].Unsure {
			inBar = bar.Groups[0].Items[0].ID
		}
		if inForm != want || inBar != want {
			t.Errorf("%q preselects %q in the form and %q in the search bar; want %q", words, inForm, inBar, want)
		}
	}
}

func TestAccentsAreSuggestedUnlessSwitchedOff(t *testing.T) {
	b := newOffice(t).signIn("lan")
	ask := func(name bool) *answer {
		return b.ask("POST", "/api/v0/suggestions/accents", map[string]any{"text": "hanh phuc", "name": name})
	}
	if text, name := ask(false).is(200).json["text"], ask(true).is(200).json["text"]; text != "hạnh phúc" || name != "hanh phuc" {
		t.Errorf("got %q, and as a name %q", text, name)
	}
	b.saved(ml.Switches, map[string]any{string(ml.Accents): false})
	ask(false).is(409).problem(node.Conflict)
}
