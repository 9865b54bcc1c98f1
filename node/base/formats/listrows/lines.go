package listrows

import (
	"math/bits"
	"slices"
	"sort"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
)

// line is what the arithmetic keeps of a row.
type line struct {
	number  int
	amounts []figureCell
	filled  columnSet
	stated  *counts // those that it gives in words
	// A sum of other rows covers the lines from its neighbour to the one that is so many places away.
	reach  int
	summed int // how many entries those are
	shape

	kind, proposed Kind // proposed is what its words and its layout suggest
	doubt          doubt
	labels         uint8 // how many of its cells have words that weren't filled down

	isFirst     bool // its serial is 1
	isEntry     bool // it has an identity number or a birth, or somebody has said so
	hasKey      bool // it has a value of its own in the column that identifies records
	isTotalWord bool // its label is nothing but a word for a total
	isApart     bool // it doesn't look like the list's entries
	isEcho      bool // it only equals its neighbour, and no row like it sums more
	isFullSum   bool // its largest number, or each, is the sum of several
	isFirmSum   bool // it is a full sum, or repeats its neighbour, and none of its rows stands apart
	isConfirmed bool // a sum counts it, or rightly doesn't
	isChosen    bool // a person has taken it or left it
	isLeft      bool
	isOmitted   bool // it won't be stored
}

// shape is what the rows of one level of a list have in common.
type shape struct {
	words  columnSet
	depth  uint8 // of its serial: 1 for "3", 2 for "3.1", and 0 without one
	mark   byte  // the first letter of the level of a mark such as "II" or "1 - ", or 0
	isHint bool  // its label begins like a total's
}

// figureCell is a number in a row, as the file has it and as it will be stored, both in the file's unit.
type figureCell struct {
	column          int
	written, stored float64
	step            float64 // see stepOf
}

// columnSet has a bit for each of the first 64 columns.
type columnSet uint64

func (s columnSet) has(column int) bool { return s>>column&1 == 1 }

func (s columnSet) size() int { return bits.OnesCount64(uint64(s)) }

var (
	serialNumber = lazyregexp.New(`^\(?\d+(?:[.,]\d+)*[a-z]?[.)/]?$`)
	ticks        = []string{"x", "X", "×", "✓", "✔"}
)

func isDigits(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

// serialDepth returns 1 for an ordinary serial, more for one such as "2.1", and 0 if the row has none.
func (c *Classifier) serialDepth(row sheet.Row) uint8 {
	if c.Serial < 0 {
		return 0
	}
	text := row.At(c.Serial).Text
	if !isDigits(text) && !serialNumber.MatchString(text) {
		return 0
	}
	text = strings.TrimSuffix(strings.TrimSuffix(text, ".0"), ".")
	return uint8(1 + min(strings.Count(text, ".")+strings.Count(text, ","), 8))
}

// isIdentity reports whether a cell has a person's number, which no amount begins like and no group has.
func (c *Classifier) isIdentity(column int, text string) bool {
	return len(text) >= 9 && isDigits(text) && (text[0] == '0' || slices.Contains(c.identityColumns, column))
}

func (c *Classifier) lineOf(row sheet.Row, kind Kind) line {
	l := line{number: row.Number, kind: kind, proposed: kind, isEntry: c.hasOwnBirth(row)}
	l.depth = c.serialDepth(row)
	label := ""
	for i, cell := range row.Cells[:min(len(row.Cells), len(c.Headings))] {
		if cell.Text == "" {
			continue
		}
		if !cell.Repeated {
			l.filled |= 1 << i
		}
		isOwn := !cell.Repeated && cell.Text != c.above.At(i).Text
		switch n, isNumber := numberIn(cell, c.notations[i]); {
		case i == c.Serial && (l.depth > 0 || c.isLettered(row)):
			l.isFirst = strings.TrimLeft(strings.TrimRight(cell.Text, ".)"), "0") == "1"
		case c.isIdentity(i, cell.Text):
			l.words, l.isEntry = l.words|1<<i, l.isEntry || isOwn
		case isNumber:
			if n != 0 && !cell.Repeated {
				l.amounts = append(l.amounts, figureCell{i, n, n, stepOf(n)})
			}
		case slices.Contains(ticks, cell.Text):
			c.ticked |= 1 << i
		case cell.Kind != sheet.Failed && (hasDigit(cell.Text) || strings.ContainsFunc(cell.Text, unicode.IsLetter)):
			if l.words |= 1 << i; isOwn && l.labels <= maxLabels {
				if l.labels++; label == "" {
					label = cell.Text
				}
			}
		}
	}
	if l.labels <= maxLabels || kind != Data {
		c.readLabel(&l, row, label)
	}
	l.hasKey = kind == Data && !l.isTotalWord && slices.ContainsFunc(c.Key, func(i int) bool {
		key := row.At(i) // A lone phrase there is a group's name.
		isCode := hasDigit(key.Text) && !strings.Contains(key.Text, " ")
		return key.Text != "" && !key.Repeated && (isCode || l.labels > 1 && !l.isHint)
	})
	return l
}

// maxLabels is how many texts of its own a group or a total may have, such as a code, a name and a remark.
const maxLabels = 3

func (c *Classifier) readLabel(l *line, row sheet.Row, label string) {
	label, level := splitMark(clean(label))
	if c.isLettered(row) {
		_, level = splitMark(strings.TrimSuffix(row.At(c.Serial).Text, ".") + ". x")
	}
	if level != "" {
		l.mark = level[0]
	}
	l.isHint = totalHint.MatchString(label)
	l.isTotalWord = l.isHint && totalLine.MatchString(label)
	if l.isHint || l.kind.IsFrame() {
		l.stated = countsIn(row)
	}
}

// hasOwnBirth reports whether a row has a birth that wasn't filled down from the row above.
func (c *Classifier) hasOwnBirth(row sheet.Row) bool {
	born := c.birthIn(row)
	return born != "" && born != c.birthIn(c.above)
}

// lineAt returns the line of a row, or nil.
func (c *Classifier) lineAt(row int) *line {
	// The lines aren't copied, because Omit may write to one while the next rows are classified.
	i := sort.Search(len(c.lines), func(i int) bool { return c.lines[i].number >= row })
	if i == len(c.lines) || c.lines[i].number != row {
		return nil
	}
	return &c.lines[i]
}
