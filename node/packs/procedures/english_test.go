package procedures

import (
	"slices"
	"testing"
)

func TestDetailedProceduresAreTranslatedAndFoundInEnglish(t *testing.T) {
	l := all(t)
	for _, e := range l.entries {
		if e.whole == nil {
			continue
		}
		for _, text := range shownTexts(e.whole) {
			if text != "" && l.english[text] == "" {
				t.Errorf("%s: english.json lacks %q", e.code, text)
			}
		}
		if found := l.Find(l.English(e.name), nil, 1); len(found) == 0 || found[0].Code != l.Current(e.code) {
			t.Errorf("%q finds %v, want %s", l.English(e.name), found, l.Current(e.code))
		}
	}
}

func shownTexts(p *Procedure) []string {
	texts := []string{p.Name, p.Short, p.Field}
	if p.Term != nil {
		texts = append(texts, p.Term.Note)
		for _, other := range p.Term.If {
			texts = append(texts, other.When)
		}
	}
	for _, fee := range p.Fees {
		texts = append(texts, fee.When)
	}
	for _, c := range p.Cases {
		texts = append(texts, c.Name)
		for _, paper := range c.Papers {
			texts = append(texts, paper.Name, paper.Note)
		}
	}
	return texts
}

func TestAnEnglishMatchComesAfterTheVietnameseOnes(t *testing.T) {
	found := all(t).Find("de", nil, 1000)
	death := slices.IndexFunc(found, func(f Found) bool { return f.Code == "1.000656" })
	if death < 10 || death < len(found)-2 {
		t.Errorf(`"de" finds "Death registration" at place %d of %d`, death, len(found))
	}
}
