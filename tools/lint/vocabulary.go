package lint

import (
	"fmt"
	"go/ast"
	"go/token"
	"path"
	"reflect"
	"regexp"
	"strconv"
	"strings"
)

// retiredWords lists what messages may not say, with the term of docs/glossary.md. Words that also have an ordinary
// meaning, such as "line", "act" and "cut", are matched only in phrases that leave no doubt.
var retiredWords = []struct {
	pattern *regexp.Regexp
	usual   string
}{
	{phrase(`sticks?`), "USB drive"},
	{phrase(`(no|slow|fast|metered|broken|own|over an?|over the) lines?|the line to`), "connection"},
	{phrase(`collections?|this book`), "register"},
	{phrase(`(a|the|last|of) beats?`), "heartbeat"},
	{phrase(`envoys?`), "uplink"},
	{phrase(`(an|each|of|the|%d) acts?|deeds?`), "audit event"},
	{phrase(`cuts? (\w+ ){0,2}(it|machines?|devices?) off`), "revoke"},
	{phrase(`(next|first) contact`), "sync"},
	{phrase(`anew|afresh|once more`), "again"},
	{phrase(`xoá`), "xóa"},
	{phrase(`(ổ|thẻ|thanh) USB`), "USB"},
	{phrase(`đường nối`), "đường truyền"},
	{phrase(`lần (kết nối|liên lạc) (tới|sau)`), "lần đồng bộ tới"},
}

// phrase matches whole words, unless they are part of a flag, a path, a placeholder or an identifier.
func phrase(pattern string) *regexp.Regexp {
	return regexp.MustCompile(`(?i)(?:^|[\s(“"'])(` + pattern + `)(?:$|[\s,;:!?)”"'’]|\.(?:$|\s))`)
}

var (
	// otherSenses matches a retired word where it has its ordinary meaning, or is the released name of a field or value.
	otherSenses = regexp.MustCompile(`no line (end|break)|the field anew|\. stick: |(?m:^[ -]*collections?:)`)
	pageString  = regexp.MustCompile(`'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"`)
	packString  = regexp.MustCompile(`\b(?:vi|en): ("[^"]*"|[^,}]*)`)
)

// Vocabulary finds retired words in what users read: the strings of the program, its help and API tags, the page's
// texts and the packs' labels. A string of one word is taken for a name. The libraries crdt and kpi keep their own
// terms.
func Vocabulary(t *Tree) []Finding {
	var found []Finding
	for _, f := range t.Files {
		for line, text := range userTexts(f) {
			if !strings.Contains(text, " ") {
				continue
			}
			text = otherSenses.ReplaceAllString(codeSpan.ReplaceAllString(text, " "), " ")
			for _, retired := range retiredWords {
				if match := retired.pattern.FindStringSubmatch(text); match != nil {
					what, do := fmt.Sprintf("a message says %q", match[1]), fmt.Sprintf("write %q", retired.usual)
					found = append(found, Finding{f.Path, line, what, do + ", as the manual does"})
				}
			}
		}
	}
	return found
}

// userTexts yields the strings of a file that a user may read, each with its line.
func userTexts(f *File) func(yield func(int, string) bool) {
	return func(yield func(int, string) bool) {
		switch {
		case f.Go != nil && speaksToUsers(f):
			goTexts(f, yield)
		case holdsPageTexts(f):
			matchedTexts(f, pageString, "//", yield)
		case IsPack(f.Path):
			matchedTexts(f, packString, "#", yield)
		}
	}
}

// PageTexts is the folder of the texts that all pages share.
const PageTexts = "desktop/frontend/src/base/i18n"

// holdsPageTexts reports whether a file has shared texts of the page, or those of one of its folders.
func holdsPageTexts(f *File) bool {
	ofFolder := strings.HasPrefix(f.Path, pageSource) && strings.HasPrefix(path.Base(f.Path), "texts.")
	return (ofFolder || f.Dir() == PageTexts) && !strings.Contains(f.Path, ".test.")
}

// IsPack reports whether a file belongs to a built-in pack.
func IsPack(file string) bool {
	return strings.HasPrefix(file, "node/packs/") && path.Ext(file) == ".yaml" && !strings.Contains(file, "/testdata/")
}

// speaksToUsers reports whether a Go file is part of what users run, and not of a library, a test or a tool.
func speaksToUsers(f *File) bool {
	if f.Path == "sync/reconcile/refusal.go" { // Its texts are bytes of the released protocol.
		return false
	}
	folder := top(f.Path)
	return folder != "crdt" && folder != "kpi" && folder != "tools" &&
		!f.Test() && !strings.HasSuffix(f.Dir(), "test") && !strings.Contains(f.Path, "/testkit/")
}

func goTexts(f *File, yield func(int, string) bool) {
	tags := map[*ast.BasicLit]bool{}
	for n := range ast.Preorder(f.Go) {
		if field, ok := n.(*ast.Field); ok {
			tags[field.Tag] = true
		}
		literal, ok := n.(*ast.BasicLit)
		if !ok || literal.Kind != token.STRING {
			continue
		}
		text := unquoted(literal)
		if tag := reflect.StructTag(text); tags[literal] {
			text = tag.Get("help") + " " + tag.Get("vi") + " " + tag.Get("doc")
		}
		if !yield(f.Line(literal.Pos()), text) {
			return
		}
	}
}

// unquoted returns the value of a string literal, which the parser has found to be valid.
func unquoted(literal *ast.BasicLit) string {
	text, _ := strconv.Unquote(literal.Value)
	return text
}

// matchedTexts yields what a pattern matches in the lines that aren't comments.
func matchedTexts(f *File, pattern *regexp.Regexp, comment string, yield func(int, string) bool) {
	for i, line := range strings.Split(string(f.Data), "\n") {
		if strings.HasPrefix(strings.TrimSpace(line), comment) {
			continue
		}
		for _, match := range pattern.FindAllStringSubmatch(line, -1) {
			if !yield(i+1, match[len(match)-1]) {
				return
			}
		}
	}
}
