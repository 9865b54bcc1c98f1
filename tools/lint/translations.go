package lint

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var (
	// translatedPage matches the pages that need a translation: the READMEs, the known issues, and the manual.
	translatedPage  = regexp.MustCompile(`^(README|docs/README|docs/known-issues|docs/[^/]+/[^/.]+)\.md$`)
	translationMark = regexp.MustCompile(`<!-- Translated from the English page with the checksum \w+ -->`)
	shellLine       = regexp.MustCompile(`^\s*([$#] .*?)(?:\s+# .*)?\s*$`)
)

// Translations finds pages whose Vietnamese translation, NAME.vi.md, is missing or was made from another English text.
// A translation also needs the original's headings, by whose position the program's help finds a section, and its
// commands, which are only run in English.
func Translations(t *Tree) []Finding {
	pages := map[string][]byte{}
	for _, f := range t.Files {
		pages[f.Path] = f.Data
	}
	var found []Finding
	for _, f := range t.Files {
		name, isTranslation := strings.CutSuffix(f.Path, ".vi.md")
		original := pages[name+".md"]
		add := func(what, do string) { found = append(found, Finding{f.Path, 0, what, do}) }
		switch {
		case translatedPage.MatchString(f.Path) && pages[strings.TrimSuffix(f.Path, ".md")+".vi.md"] == nil:
			add("a page without a translation", "write NAME.vi.md beside it")
		case !isTranslation:
		case original == nil:
			add("a translation without an English page", "move or remove it with its original")
		case !bytes.Contains(f.Data, markOf(original)):
			add("the English page has changed", "translate the change, and run `make translated PAGES="+f.Path+"`")
		case !slices.Equal(outline(f.Data), outline(original)):
			add("other headings or commands than the English page", "give it the same ones, in the same order")
		}
	}
	return found
}

// MarkTranslated returns a translation with a last line that records which text it was made from.
func MarkTranslated(translation, original []byte) []byte {
	return fmt.Appendf(nil, "%s\n\n%s\n", bytes.TrimSpace(translationMark.ReplaceAll(translation, nil)), markOf(original))
}

// markOf ignores how the lines are wrapped.
func markOf(original []byte) []byte {
	sum := sha256.Sum256(bytes.Join(bytes.Fields(original), []byte(" ")))
	return fmt.Appendf(nil, "<!-- Translated from the English page with the checksum %x -->", sum[:6])
}

// outline returns the levels of a page's headings, and its commands without their comments.
func outline(page []byte) []string {
	var parts []string
	fenced := false
	for line := range strings.SplitSeq(string(page), "\n") {
		switch {
		case strings.HasPrefix(strings.TrimSpace(line), "```"):
			fenced = !fenced
		case fenced && shellLine.MatchString(line):
			parts = append(parts, shellLine.FindStringSubmatch(line)[1])
		case !fenced && heading.MatchString(line):
			parts = append(parts, strings.Fields(line)[0])
		}
	}
	return parts
}
