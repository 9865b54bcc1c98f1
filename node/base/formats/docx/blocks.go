package docx

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// Block is a paragraph of a document's body, or a table.
type Block struct {
	Runs []Run    // of a paragraph
	Rows [][]Cell // of a table
}

// Cell is a cell of a table. Its paragraphs are divided by line breaks.
type Cell struct {
	Runs      []Run
	From, To  int  // where its borders are, in twentieths of a point
	Continues bool // it is merged with the cell above
}

// Run is a piece of text with the formatting that bears on its meaning.
type Run struct {
	Text, Font, Colour string
	Struck             bool
}

// ReadBlocks returns a document's paragraphs and tables as Word shows them once all changes are accepted, without
// hidden words, headers, footers and notes. main names the part with the body.
func ReadBlocks(parts *upload.Zip, main string) ([]Block, error) {
	r := &blockReader{lines: []int{0}, counts: map[string]*[listLevels]int{}}
	parse := func(name string, take func([]*element) bool) (*element, error) {
		part := parts.Part(name)
		if part == nil {
			return &element{}, nil
		} else if part.UncompressedSize64 > maxBody {
			return nil, errLongBody
		}
		content, err := upload.ReadPart(part)
		if err != nil {
			return nil, err
		}
		root, err := uploadLimits.stream(content, new(0), take)
		if node.CodeOf(err) == node.TooLarge || r.pieces > maxPieces {
			return nil, errLongBody
		}
		return root, err
	}
	styles, styleErr := parse(resolve(main, "styles.xml"), nil)
	numbering, err := parse(resolve(main, "numbering.xml"), nil)
	if err := cmp.Or(styleErr, err); err != nil {
		return nil, err
	}
	r.styles, r.lists = stylesOf(styles), listsOf(numbering)
	_, err = parse(main, r.take)
	return r.blocks, err
}

// blockReader collects the blocks of a body while it is parsed.
type blockReader struct {
	styles styles
	lists  lists
	counts map[string]*[listLevels]int // how many items each level of a numbered list has had, by the list's id

	blocks  []Block
	inTable bool  // the last block takes further rows
	lines   []int // where the lines of its grid are
	pieces  int   // the cells, paragraphs, runs and lines so far
}

// take reads a child of the body or of one of its tables, so that no more than a row is in memory as XML.
func (r *blockReader) take(open []*element) bool {
	last := len(open) - 1
	isBlock := last == 2 || last == 3 && open[2].name == "w:tbl"
	if !isBlock || open[1].name != "w:body" || r.pieces > maxPieces {
		return false
	}
	holder := (&element{}).add(open[last])
	new(Template).acceptChanges(holder)
	r.read(holder)
	return true
}

func (r *blockReader) read(e *element) {
	switch e.name {
	case "w:p":
		r.blocks, r.inTable = append(r.blocks, Block{Runs: r.appendRuns(nil, e, style{})}), false
	case "w:tblGrid":
		r.lines = []int{0}
		for i, column := range e.children {
			r.lines = append(r.lines, r.lines[i]+cmp.Or(wholeNumber(column.get("w:w"), 0), usualWidth))
		}
	case "w:tr":
		r.readRow(e)
	default:
		for _, child := range e.children {
			r.read(child)
		}
		r.inTable = r.inTable && e.name != "w:tbl"
	}
}

// usualWidth is taken for a column whose width the grid doesn't state.
const usualWidth = 1000

func (r *blockReader) positionOf(line int) int {
	known := min(line, len(r.lines)-1)
	return r.lines[known] + usualWidth*(line-known)
}

func (r *blockReader) readRow(row *element) {
	elements := appendCells(nil, row)
	if len(elements) == 1 && elements[0].child("w:tbl") != nil { // It only frames what it holds.
		r.inTable = false
		r.read(elements[0])
		return
	}
	var cells []Cell
	line := min(wholeNumber(row.child("w:trPr").child("w:gridBefore").get("w:val"), 0), maxGrid)
	for _, e := range elements {
		format := e.child("w:tcPr")
		continues := func(merge string) bool {
			return format.child(merge) != nil && format.child(merge).get("w:val") != "restart"
		}
		c := Cell{From: r.positionOf(line), Continues: continues("w:vMerge")}
		line += min(max(1, wholeNumber(format.child("w:gridSpan").get("w:val"), 1)), maxGrid)
		if r.pieces++; continues("w:hMerge") && len(cells) > 0 {
			cells[len(cells)-1].To = r.positionOf(line)
			continue
		}
		if c.To = r.positionOf(line); !c.Continues {
			c.Runs = r.appendRuns(nil, e, style{})
		}
		cells = append(cells, c)
	}
	if r.pieces++; !r.inTable {
		r.blocks, r.inTable = append(r.blocks, Block{}), true
	}
	table := &r.blocks[len(r.blocks)-1]
	table.Rows = append(table.Rows, cells)
}

// appendCells adds a row's cells, which may stand in content controls.
func appendCells(cells []*element, e *element) []*element {
	for _, child := range e.children {
		if child.name != "w:tc" {
			cells = appendCells(cells, child)
		} else if child.child("w:tcPr").child("w:cellDel") == nil {
			cells = append(cells, child)
		}
	}
	return cells
}

// appendRuns adds all text within an element, which stands in a paragraph of some style.
func (r *blockReader) appendRuns(runs []Run, e *element, around style) []Run {
	switch e.name {
	case "mc:Fallback": // It repeats a text box for older programs.
		return runs
	case "w:p":
		if r.pieces++; len(runs) > 0 {
			runs = append(runs, Run{Text: "\n"})
		}
		around = r.styles.ofParagraph(e)
	}
	before, format := len(runs), e.child("w:rPr")
	if e.name == "w:r" && isSet(format.child("w:vanish")) {
		return runs
	}
	look := Run{
		Font: cmp.Or(fontOf(format), r.styles.byID[format.child("w:rStyle").get("w:val")].font, around.font,
			r.styles.defaultFont),
		Colour: format.child("w:color").get("w:val"),
		Struck: isSet(format.child("w:strike")) || isSet(format.child("w:dstrike")),
	}
	isRaised := format.child("w:vertAlign").get("w:val") == "superscript"
	for _, child := range e.children {
		if e.name == "w:r" {
			runs = r.appendShown(runs, child, look, isRaised)
		}
		runs = r.appendRuns(runs, child, around)
	}
	if e.name != "w:p" {
		return runs
	}
	// A generated number is the whole text of a serial's cell. Before other text, it is no part of the value.
	label := r.nextLabel(e, around)
	for _, run := range runs[before:] {
		if strings.TrimSpace(run.Text) != "" {
			return runs
		}
	}
	if label != "" {
		runs = append(runs, Run{Text: label, Struck: isSet(e.child("w:pPr").child("w:rPr").child("w:strike"))})
	}
	return runs
}

// boxes has, for each font of signs, the codes of its ticks and crosses, and those of its empty boxes.
var boxes = map[string][2]string{
	"Wingdings": {"xûüýþ", "opqr¨"}, "Wingdings 2": {"OPQRST", "£*"}, "Symbol": {"Ö", ""},
}

var endsWithDigit = lazyregexp.New(`\d$`)

// appendShown adds what a child of a run shows. run has the format, and no text yet.
func (r *blockReader) appendShown(runs []Run, e *element, run Run, isRaised bool) []Run {
	switch e.name {
	case "w:t":
		run.Text = e.content()
	case "w:tab", "w:ptab":
		run.Text = " "
	case "w:br", "w:cr":
		run.Text = "\n"
	case "w:noBreakHyphen":
		run.Text = "-"
	case "w:sym":
		if code, err := strconv.ParseUint(e.get("w:char"), 16, 16); err == nil {
			run.Text, run.Font = string(rune(code)), e.get("w:font")
		}
	case "w:fldChar":
		box := e.child("w:ffData").child("w:checkBox")
		if isSet(cmp.Or(box.child("w:checked"), box.child("w:default"))) {
			return append(runs, Run{Text: "x"})
		}
	}
	if signs, ok := boxes[run.Font]; ok {
		run.Text = strings.Map(func(c rune) rune {
			if code := c &^ 0xF000; strings.ContainsRune(signs[0], code) { // Word may add that to a sign's code.
				return 'x'
			} else if strings.ContainsRune(signs[1], code) {
				return -1
			}
			return c
		}, run.Text)
	}
	if run.Text == "" {
		return runs
	}
	if isRaised && len(runs) > 0 && endsWithDigit.MatchString(runs[len(runs)-1].Text) {
		run.Text = "^" + run.Text // The mark of a note is no further digit.
	}
	r.pieces += 1 + strings.Count(strings.TrimSuffix(run.Text, "\n"), "\n") // Each line may become a row.
	return append(runs, run)
}

const (
	listLevels    = 9
	stepsPerPiece = 50 // A list's definitions are searched for each of its paragraphs.
)

// nextLabel counts a paragraph in its numbered list, and returns the number that Word shows before it, or "".
func (r *blockReader) nextLabel(paragraph *element, s style) string {
	if r.pieces > maxPieces {
		return ""
	}
	own := paragraph.child("w:pPr").child("w:numPr")
	id := cmp.Or(own.child("w:numId").get("w:val"), s.list)
	at := min(wholeNumber(cmp.Or(own.child("w:ilvl").get("w:val"), s.level), 0), listLevels-1)
	list := r.lists.byID[id]
	named := r.lists.looks[list.child("w:abstractNumId").get("w:val")]
	look, search := r.lists.linkedBy(named), budget{steps: (len(s.list) + len(s.level)) / bytesPerStep}
	for _, definition := range []*element{list, named, look} {
		if definition != nil {
			search.share(definition)
		}
	}
	if r.pieces += search.steps / stepsPerPiece; list == nil || look == nil {
		return ""
	}
	if r.counts[id] == nil {
		r.counts[id] = new([listLevels]int)
	}
	counts, label := r.counts[id], ""
	counts[at]++
	clear(counts[at+1:])
	for depth := at; depth >= 0; depth-- {
		override := find(list, "w:ilvl", strconv.Itoa(depth))
		level := cmp.Or(override.child("w:lvl"), find(look, "w:ilvl", strconv.Itoa(depth)))
		if depth == at {
			label = level.child("w:lvlText").get("w:val")
		}
		if !strings.Contains(label, "%") || len(label) > 40 {
			break
		}
		start := wholeNumber(cmp.Or(override.child("w:startOverride"), level.child("w:start")).get("w:val"), 0)
		numeral := numeralOf(start+max(counts[depth], 1)-1, level.child("w:numFmt").get("w:val"))
		if label = strings.ReplaceAll(label, "%"+strconv.Itoa(depth+1), numeral); !strings.Contains(label, "%") {
			return label
		}
	}
	return "" // It is a bullet.
}

// numeralOf writes a number in the format of a list. Groups of rows are numbered by capitals, and are few.
func numeralOf(n int, format string) string {
	switch {
	case format == "upperRoman" && n > 0 && n < 40:
		return strings.Repeat("X", n/10) + strings.Split(",I,II,III,IV,V,VI,VII,VIII,IX", ",")[n%10]
	case format == "upperLetter" && n > 0 && n <= 26:
		return string(rune('A' + n - 1))
	}
	return strconv.Itoa(n)
}

// isSet reports whether a property such as w:strike is there, and isn't switched off.
func isSet(property *element) bool {
	value := property.get("w:val")
	return property != nil && value != "0" && value != "false" && value != "off"
}

func wholeNumber(text string, otherwise int) int {
	if n, err := strconv.ParseUint(text, 10, 20); err == nil {
		return int(n)
	}
	return otherwise
}
