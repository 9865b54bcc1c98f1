package lint

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"
)

// usualTerms gives the usual term for each word that a package comment may not use. It lists only words that have no
// ordinary meaning in this project, and so leaves out "beat", "cut" and "line".
var usualTerms = map[string]string{
	"anew":     "again",
	"deed":     "audit event",
	"envoy":    "uplink",
	"workshop": "build scripts",
}

var (
	// codeName matches a doc link such as [Post.Envoy], or a path or a qualified name such as tools/scripts.
	codeName    = regexp.MustCompile(`\[[\w.*/]+\]|\w*(?:[./]\w+)+|\w+/`)
	commentWord = regexp.MustCompile(`[\pL\d_]+`)
)

// PackageWording finds lines of package comments that are longer than 120 characters, or that have a word of the
// project's own where a reader would search for the usual term. Such a word is allowed as the name of something in the
// code: in backquotes, in a doc link, in a path or in a qualified name.
func PackageWording(t *Tree) []Finding {
	var found []Finding
	for f := range t.Go {
		if f.Go.Doc == nil {
			continue
		}
		for _, comment := range f.Go.Doc.List {
			for i, line := range strings.Split(comment.Text, "\n") {
				found = append(found, wordingOfLine(f.Path, f.Line(comment.Pos())+i, line)...)
			}
		}
	}
	return found
}

// wordingOfLine checks line n of a file, which belongs to its package comment.
func wordingOfLine(path string, n int, line string) []Finding {
	var found []Finding
	if width := utf8.RuneCountInString(line); width > proseColumns {
		what := fmt.Sprintf("a package comment has a line of %d characters", width)
		found = append(found, Finding{path, n, what, fmt.Sprintf("wrap it at %d", proseColumns)})
	}
	text := codeName.ReplaceAllString(codeSpan.ReplaceAllString(line, " "), " ")
	for _, word := range commentWord.FindAllString(text, -1) {
		if usual, ok := usualTerms[strings.TrimSuffix(strings.ToLower(word), "s")]; ok {
			do := fmt.Sprintf("write %q, or put it in backquotes if it is an identifier", usual)
			found = append(found, Finding{path, n, fmt.Sprintf("a package comment says %q", word), do})
		}
	}
	return found
}
