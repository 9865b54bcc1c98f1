package form

import (
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// reference matches a quoted text or the name of a table's column, which are skipped, or a cell or range with its sheet.
var reference = lazyregexp.New(`"[^"]*"|\[[^\]]*\]|` +
	`((?:'[^']+'|[\pL\d_.]+)!)?(\$?\b[A-Z]{1,2})(\$?)(\d+)\b(?::(\$?[A-Z]{1,2})(\$?)(\d+)\b)?`)

// span is a reference to a cell or a range in a formula. A pinned row is absolute, as in A$1.
type span struct {
	area
	sheet                   string // empty: the formula's own
	ranged                  bool
	topPinned, bottomPinned bool
}

// rewrite returns a formula with the rows of its references changed by f, which is called with each reference.
func rewrite(formula string, f func(*span)) string {
	return reference.ReplaceAllStringFunc(formula, func(found string) string {
		if found[0] == '"' || found[0] == '[' {
			return found
		}
		m := reference.FindStringSubmatch(found)
		s := span{sheet: strings.Trim(m[1], "'!"), ranged: m[5] != "", topPinned: m[3] != "", bottomPinned: m[6] != ""}
		s.top, s.left = atoi(m[4]), columnNumber(strings.TrimPrefix(m[2], "$"))
		if s.bottom, s.right = s.top, s.left; s.ranged {
			s.bottom, s.right = atoi(m[7]), columnNumber(strings.TrimPrefix(m[5], "$"))
		}
		f(&s)
		out := m[1] + m[2] + m[3] + strconv.Itoa(s.top)
		if s.ranged {
			out += ":" + m[5] + m[6] + strconv.Itoa(s.bottom)
		}
		return out
	})
}

func areaOf(cells string) (a area) {
	rewrite(cells, func(s *span) { a = s.area })
	return a
}

// copiedDown is a formula as Excel copies it some rows down.
func copiedDown(formula string, rows int) string {
	return rewrite(formula, func(s *span) {
		if !s.topPinned {
			s.top += rows
		}
		if !s.bottomPinned {
			s.bottom += rows
		}
	})
}

// onlyAdds reports whether a formula is a plain sum.
func onlyAdds(formula string) bool {
	rest := strings.NewReplacer("SUM", "", "SUBTOTAL(9", "").Replace(reference.ReplaceAllString(formula, ""))
	return formula != "" && strings.Trim(rest, "+(), =") == ""
}

// addsRows reports whether a cell is the sum of other rows of its column.
func (c *cell) addsRows() bool {
	cells, own := 0, true
	rewrite(c.formula, func(s *span) {
		if cells++; s.ranged {
			cells++
		}
		own = own && s.sheet == "" && s.left == c.left && s.right <= c.right
	})
	return own && cells > 1 && onlyAdds(c.formula)
}

// computable reports whether all formulas are of the kinds that are computed here.
func computable(sheets []*sheet) bool {
	return !slices.ContainsFunc(sheets, func(s *sheet) bool {
		return slices.ContainsFunc(s.cells, func(c *cell) bool { return c.formula != "" && parse(c.formula) == nil })
	})
}
