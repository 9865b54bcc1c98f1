package lint

import (
	"bytes"
	"fmt"
	"path"
	"regexp"
	"unicode/utf8"
)

// proseColumns is the longest line of prose in a Markdown file, in characters.
const proseColumns = 120

var (
	// loneLink matches a line that holds only a link or a picture, perhaps as a list item or with punctuation.
	loneLink = regexp.MustCompile(`^\s*(?:[-*] |\d+\. )?\(?(?:!?\[[^\]]*\]\([^)]*\)|<?https?://\S+)[).,:;]*$`)
	listItem = regexp.MustCompile(`^\s*(?:[-*+]|\d+\.) `)
)

// ProseWidth finds lines of Markdown that are longer than 120 characters. Table rows, code blocks and lone links are
// exempt, because they can't be wrapped.
func ProseWidth(t *Tree) []Finding {
	var found []Finding
	for _, f := range t.Files {
		if path.Ext(f.Path) != ".md" {
			continue
		}
		inParagraph := false
		for n, line := range prose(f.Data) {
			line = bytes.TrimRight(line, " \r")
			// An indented line is code only if it doesn't continue a paragraph or a list item.
			code := !inParagraph && bytes.HasPrefix(line, []byte("    ")) && !listItem.Match(line)
			inParagraph = len(line) > 0 && !code && !heading.Match(line)
			if width := utf8.RuneCount(line); width > proseColumns && !code && wrappable(line) {
				what := fmt.Sprintf("a line of %d characters", width)
				found = append(found, Finding{f.Path, n, what, fmt.Sprintf("wrap it at %d", proseColumns)})
			}
		}
	}
	return found
}

// wrappable reports whether a line is neither a table row nor a lone link.
func wrappable(line []byte) bool {
	return !bytes.HasPrefix(bytes.TrimSpace(line), []byte("|")) && !loneLink.Match(line) && !referenceLink.Match(line)
}
