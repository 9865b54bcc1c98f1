package listrows

import (
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

// groups are those that are open at a row, the outermost first. Sections keep a heading such as "Đã chết" open when in
// doubt. A group's heading becomes a stored value, so it ends at the next one of its level.
type groups struct {
	headings     []string // Rows share it, so it is replaced and never changed.
	levels       []groupLevel
	entries      int  // above the last heading
	mayBeSibling bool // The last heading has no number, and interrupts the entries of a group that is unlike it.
}

// groupLevel is how a heading is numbered, and its first word.
type groupLevel struct{ mark, word string }

// groupSize matches the end of "Thôn Hạ (12 hộ)" and "Thôn Hạ: 12 hộ".
var groupSize = lazyregexp.New(`\s*(?:\(\d+ \pL[^()]*\)|: \d+ \pL+|:)$`)

// headsFirstGroup reports whether a line above the columns' headings is lettered as a group is.
func headsFirstGroup(text string) bool {
	_, level := splitMark(clean(text))
	return level == "roman" || level == "letter"
}

func (c *Classifier) headsGroup(l *line, texts []string) bool {
	switch text := clean(texts[0]); l.outcome() {
	case Section:
		return true
	case Remark, Foot: // A heading that follows a subtotal looks like a note.
		return len(texts) == 1 && l.stated == nil && c.signers == 0 &&
			!aside.MatchString(text) && !title.MatchString(text)
	case Data, Left:
		return l.words.size() == 1 && (l.depth == 0 || l.isLeft) && len(texts) < len(c.Headings) &&
			(l.isLeft || len(texts) == 1) && slices.ContainsFunc(texts, place.MatchString)
	}
	return false
}

// begin opens the group that a row heads, below so many entries.
func (g *groups) begin(row sheet.Row, entries int) {
	texts := row.Filled()
	at := slices.IndexFunc(texts, func(text string) bool {
		return strings.ContainsFunc(text, unicode.IsLetter) && !roman.MatchString(text) && !letter.MatchString(text)
	})
	if at < 0 || len(texts[at]) > maxHeading {
		return
	}
	heading, mark := splitMark(clean(texts[at]))
	if at > 0 {
		_, mark = splitMark(strings.TrimSuffix(texts[0], ".") + ". x")
	}
	word, _, _ := strings.Cut(strings.ToLower(heading), " ")
	level := groupLevel{mark, word}
	depth := g.depthOf(level, entries > g.entries)
	g.mayBeSibling = mark == "" && depth > 0 && depth == len(g.levels) && entries > g.entries
	g.headings = append(g.headings[:depth:depth], groupSize.ReplaceAllString(heading, ""))
	g.levels, g.entries = append(g.levels[:depth], level), entries
}

// enter notes an entry. If the serials begin again under a doubtful heading, that heading has ended the group above it.
func (g *groups) enter(row sheet.Row) {
	if n := len(g.headings); g.mayBeSibling && slices.Index(row.Filled(), "1") == 0 {
		g.headings, g.levels = append(g.headings[:n-2:n-2], g.headings[n-1]), g.levels[:n-1]
	}
	g.mayBeSibling = false
}

// depthOf returns how many of the open groups enclose a new one.
func (g *groups) depthOf(next groupLevel, followsEntries bool) int {
	for _, isAlike := range []func(groupLevel) bool{
		func(l groupLevel) bool { return l == next },
		func(l groupLevel) bool { return l.mark == next.mark && (followsEntries || l.mark != "") },
		func(l groupLevel) bool { return l.word == next.word && followsEntries },
	} {
		for i, l := range slices.Backward(g.levels) {
			if isAlike(l) {
				return i
			}
		}
	}
	return len(g.levels)
}
