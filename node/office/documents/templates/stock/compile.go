package stock

import (
	"fmt"
	"html"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// textWidth is the page's width between its margins, in twentieths of a point: 165 mm.
const textWidth = 9354

var continuation = lazyregexp.New(`\n[ \t]+`)

// compiler turns the lines of a source into the XML of a document's body.
type compiler struct {
	strings.Builder
	widths []int // of the open table's columns
	cells  int   // how many the open row has so far; -1 if no row is open
}

func compile(text string) (string, error) {
	var c compiler
	for line := range strings.Lines(continuation.ReplaceAllString(strings.ReplaceAll(text, "\r", ""), " ")) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		switch word, rest, _ := strings.Cut(line, " "); {
		case strings.HasSuffix(word, ":"):
			c.paragraph(strings.TrimSuffix(word, ":"), rest)
		case word == "layout" || word == "grid":
			c.table(word == "grid", strings.Fields(rest))
		case word == "row" || word == "heading":
			c.row(word == "heading")
		case word == "cell" && c.cells >= 0 && c.cells < len(c.widths):
			c.cell()
		case word == "end":
			c.endRow()
			c.WriteString("</w:tbl>")
		default:
			return "", fmt.Errorf("the line %q is neither a paragraph nor part of a table", line)
		}
	}
	return c.String(), nil
}

func (c *compiler) paragraph(style, text string) {
	fmt.Fprintf(c, `<w:p><w:pPr><w:pStyle w:val="%s"/></w:pPr>`, style)
	for i, piece := range strings.Split(text, "**") {
		format := ""
		if i%2 == 1 {
			format = "<w:rPr><w:b/></w:rPr>"
		}
		if piece != "" {
			fmt.Fprintf(c, `<w:r>%s<w:t xml:space="preserve">%s</w:t></w:r>`, format, html.EscapeString(piece))
		}
	}
	c.WriteString("</w:p>")
}

func (c *compiler) table(lines bool, shares []string) {
	c.widths, c.cells = make([]int, len(shares)), -1
	total := 0
	for i, share := range shares {
		c.widths[i], _ = strconv.Atoi(share) // A misspelt width gives a column that is visibly too narrow.
		total += c.widths[i]
	}
	fmt.Fprintf(c, `<w:tbl><w:tblPr><w:tblW w:w="%d" w:type="dxa"/>`, textWidth)
	padding := 0
	if lines {
		padding = 60
		c.WriteString("<w:tblBorders>")
		for _, side := range []string{"top", "left", "bottom", "right", "insideH", "insideV"} {
			fmt.Fprintf(c, `<w:%s w:val="single" w:sz="4" w:space="0" w:color="000000"/>`, side)
		}
		c.WriteString("</w:tblBorders>")
	}
	fmt.Fprintf(c, `<w:tblLayout w:type="fixed"/><w:tblCellMar><w:left w:w="%[1]d" w:type="dxa"/>`+
		`<w:right w:w="%[1]d" w:type="dxa"/></w:tblCellMar></w:tblPr><w:tblGrid>`, padding)
	for i := range c.widths {
		c.widths[i] = c.widths[i] * textWidth / max(total, 1)
		fmt.Fprintf(c, `<w:gridCol w:w="%d"/>`, c.widths[i])
	}
	c.WriteString("</w:tblGrid>")
}

func (c *compiler) row(heading bool) {
	c.endRow()
	c.WriteString("<w:tr><w:trPr><w:cantSplit/>")
	if heading {
		c.WriteString("<w:tblHeader/>")
	}
	c.WriteString("</w:trPr>")
	c.cells = 0
}

func (c *compiler) cell() {
	if c.cells > 0 {
		c.WriteString("</w:tc>")
	}
	fmt.Fprintf(c, `<w:tc><w:tcPr><w:tcW w:w="%d" w:type="dxa"/></w:tcPr>`, c.widths[c.cells])
	c.cells++
}

func (c *compiler) endRow() {
	if c.cells > 0 {
		c.WriteString("</w:tc></w:tr>")
	}
	c.cells = -1
}
