package sheet

import (
	"fmt"

	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

func (w *oldWorkbook) readFont(r *record) {
	const struck, unusedIndex = 8, 4
	var f fontEntry
	r.skip(2) // its height
	if r.uint16()&struck != 0 {
		f.Strike = &property{}
	}
	f.Colour.Indexed = r.uint16()
	r.skip(8) // its weight, underline and family
	f.Name.Value = w.shortText(r)
	if len(w.table.Fonts) == unusedIndex {
		w.table.Fonts = append(w.table.Fonts, fontEntry{})
	}
	w.table.Fonts = append(w.table.Fonts, f)
}

func (w *oldWorkbook) readFormat(r *record) {
	f := formatEntry{ID: r.uint16()}
	if w.version == excel95 {
		f.Code = w.shortText(r)
	} else {
		f.Code = joined(w.text(r, r.uint16(), oldfont.Unicode))
	}
	w.table.Formats = append(w.table.Formats, f)
}

// readCellFormat adds an .xls cell format record to the style table, with a fill entry of its own.
func (w *oldWorkbook) readCellFormat(r *record) {
	const colourBits, patternBits = 0x7f, 0x3f
	c := cellEntry{Font: uint(r.uint16()), Format: r.uint16(), Fill: uint(len(w.table.Fills))}
	var index, pattern int
	if w.version == excel95 {
		r.skip(4) // its protection and alignment
		index, pattern = r.uint16()&colourBits, r.uint8()&patternBits
	} else {
		r.skip(13) // its protection, alignment and borders
		pattern, index = r.uint8()>>2, r.uint16()&colourBits
	}
	var fill fillEntry
	if pattern != 0 {
		fill.Colour.Indexed = index
	}
	w.table.Cells, w.table.Fills = append(w.table.Cells, c), append(w.table.Fills, fill)
}

func (w *oldWorkbook) readPalette(r *record) {
	const colours = 56
	for count := min(r.uint16(), colours); len(w.palette) < count; r.skip(1) {
		w.palette = append(w.palette, fmt.Sprintf("%02x%02x%02x", r.uint8(), r.uint8(), r.uint8()))
	}
}

// applyPalette resolves the indexed colours of fonts and fills. It runs last, because the file's palette follows them.
func (w *oldWorkbook) applyPalette() {
	const first = 8
	apply := func(c *colour) {
		if i := c.Indexed - first; i >= 0 && i < len(w.palette) {
			c.RGB = w.palette[i]
		}
	}
	for i := range w.table.Fonts {
		apply(&w.table.Fonts[i].Colour)
	}
	for i := range w.table.Fills {
		apply(&w.table.Fills[i].Colour)
	}
}
