package statute

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// table is one that is being read. Formulas are often drawn as tables, and a fraction then looks like two rows.
type table struct {
	above map[int]string // the latest cell of each column
	start int            // its first paragraph
	rows  int

	hasEquals       bool // A cell is one side of an equation, or the sign alone.
	hasBar, hasGrid bool // It draws horizontal lines, and vertical ones.
}

// rowsOfFraction is the most that a fraction takes, with one for its bar.
const rowsOfFraction = 3

func (t *table) isFormula() bool {
	return t.hasEquals || t.hasBar && !t.hasGrid && t.rows > 1 && t.rows <= rowsOfFraction
}

func (t *table) noteCell(text string) {
	t.hasEquals = t.hasEquals || strings.HasPrefix(text, "=") ||
		strings.HasSuffix(text, "=") && !strings.HasSuffix(text, ">=") && !strings.HasSuffix(text, "<=")
	t.hasBar = t.hasBar || strings.Trim(text, "-_–—─ ") == "" && utf8.RuneCountInString(text) > 2
}

func (t *table) noteBorder(side, style string) {
	if style == "nil" || style == "none" {
		return
	}
	isHorizontal := slices.Contains([]string{"top", "bottom", "insideH"}, side)
	t.hasBar, t.hasGrid = t.hasBar || isHorizontal, t.hasGrid || !isHorizontal
}

// endTable points to the original above a formula. Its words stay, so that the search finds them.
func (r *wordReader) endTable() {
	t := r.tables[len(r.tables)-1]
	r.tables = r.tables[:len(r.tables)-1]
	if t.isFormula() && t.start < len(r.paragraphs) && (r.inBody || t.start > paragraphsOfHead) {
		r.paragraphs = slices.Insert(r.paragraphs, t.start, paragraph{text: tidy(seeOriginal), row: true})
	}
}
