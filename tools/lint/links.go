package lint

import (
	"bytes"
	"fmt"
	"net/url"
	"path"
	"regexp"
	"strings"
)

var (
	inlineLink    = regexp.MustCompile(`\]\(<?([^)\s>]+)>?(?:\s+"[^"]*")?\)`)
	referenceLink = regexp.MustCompile(`^\s{0,3}\[[^\]]+\]:\s+<?([^\s>]+)>?\s*(?:["'(][^"')]*["')])?\s*$`)
	codeSpan      = regexp.MustCompile("`[^`]*`")
	heading       = regexp.MustCompile(`^#{1,6}\s+(.*?)\s*$`)
	notInAnchors  = regexp.MustCompile(`[^\p{L}\p{M}\p{N}\p{Pc} -]`)
)

// Links finds links in Markdown files that lead to no file or folder of the
// project, or to no heading of a Markdown file. Links to other hosts are not
// followed: the house builds with no line.
func Links(t *Tree) []Finding {
	exists := map[string]bool{".": true}
	anchors := map[string]map[string]bool{}
	for _, f := range t.Files {
		for p := f.Path; p != "."; p = path.Dir(p) {
			exists[p] = true
		}
		if path.Ext(f.Path) == ".md" {
			anchors[f.Path] = anchorsOf(f.Data)
		}
	}
	var found []Finding
	for _, f := range t.Files {
		if path.Ext(f.Path) != ".md" {
			continue
		}
		for line, target := range linksIn(f.Data) {
			p, anchor, local := resolve(f.Path, target)
			if local && (!exists[p] || anchor != "" && anchors[p] != nil && !anchors[p][anchor]) {
				found = append(found, Finding{f.Path, line, "a link to nothing: " + target, "correct it or remove it"})
			}
		}
	}
	return found
}

// linksIn yields the 1-based line and the target of every link outside code.
func linksIn(text []byte) func(func(int, string) bool) {
	return func(yield func(int, string) bool) {
		for i, line := range prose(text) {
			line = codeSpan.ReplaceAll(line, nil)
			for _, re := range []*regexp.Regexp{inlineLink, referenceLink} {
				for _, m := range re.FindAllSubmatch(line, -1) {
					if !yield(i, string(m[1])) {
						return
					}
				}
			}
		}
	}
}

// prose yields the lines outside fenced code, with their 1-based numbers.
func prose(text []byte) func(func(int, []byte) bool) {
	return func(yield func(int, []byte) bool) {
		fenced := false
		for i, line := range bytes.Split(text, []byte("\n")) {
			if bytes.HasPrefix(bytes.TrimSpace(line), []byte("```")) {
				fenced = !fenced
				continue
			}
			if !fenced && !yield(i+1, line) {
				return
			}
		}
	}
}

// anchorsOf names the headings of a Markdown file as GitHub does: in small letters,
// without signs, hyphens for spaces, numbered from the second of a name on.
func anchorsOf(text []byte) map[string]bool {
	anchors := map[string]bool{}
	for _, line := range prose(text) {
		m := heading.FindSubmatch(line)
		if m == nil {
			continue
		}
		name := inlineLink.ReplaceAllString(string(m[1]), "")
		name = strings.ReplaceAll(notInAnchors.ReplaceAllString(strings.ToLower(name), ""), " ", "-")
		anchor := name
		for n := 1; anchors[anchor]; n++ {
			anchor = fmt.Sprintf("%s-%d", name, n)
		}
		anchors[anchor] = true
	}
	return anchors
}

// resolve is the path in the tree that a link in a file means, and the heading
// there; not local is anything with a scheme.
func resolve(from, target string) (p, anchor string, local bool) {
	u, err := url.Parse(target)
	switch {
	case err != nil:
		return target, "", true
	case u.Scheme != "" || u.Host != "":
		return "", "", false
	case u.Path == "":
		return from, u.Fragment, true
	case strings.HasPrefix(u.Path, "/"):
		return u.Path, "", true
	}
	return path.Join(path.Dir(from), u.Path), u.Fragment, true
}
