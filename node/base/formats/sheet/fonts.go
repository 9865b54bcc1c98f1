package sheet

import "github.com/vungxa/vungxa/node/base/formats/oldfont"

// convertFont converts a cell's text from a legacy Vietnamese font to Unicode, where the file doesn't name the font.
func (m *memo) convertFont(c *Cell, column oldfont.Font) {
	if c.Was != "" {
		return
	}
	if text := m.convert(conversion{text: c.Text, font: column}); text != c.Text {
		c.Text, c.Was = text, c.Text
	}
}

// convertUnnamed converts a text to Unicode from the legacy font that its spelling shows, or else from its column's.
func convertUnnamed(stored string, column oldfont.Font) string {
	text := column.Decode(stored)
	if own := oldfont.Guess(stored); own != oldfont.Unicode && own != column {
		_, asColumn := oldfont.Spelling(text)
		if _, alone := oldfont.Spelling(own.Decode(stored)); alone < asColumn {
			return own.Decode(stored)
		}
	}
	return text
}

// votes counts, for each font, the cells whose text is valid only in that font.
type votes [oldfont.VNI + 1]int

// winner is the old font that nearly all cells have, or else Unicode.
func (v votes) winner() oldfont.Font {
	all := v[oldfont.Unicode] + v[oldfont.TCVN3] + v[oldfont.VNI]
	for _, f := range []oldfont.Font{oldfont.TCVN3, oldfont.VNI} {
		if v[f] > 4*(all-v[f]) {
			return f
		}
	}
	return oldfont.Unicode
}

// columnFonts decides the cells that read well either way ("Hoà" is "Hồ" in VNI) by the first
// rows of their column, or of the sheet where the column doesn't tell.
func columnFonts(scan scanner) []oldfont.Font {
	var whole votes
	columns := make([]votes, MaxColumns)
	_ = scan(func(row Row) error { // reading the rows reports the same error
		for i, c := range row.Cells {
			if c.Was != "" {
				continue
			}
			if f := oldfont.Guess(c.Text); f != oldfont.Unicode || oldfont.IsUnicode(c.Text) {
				columns[i][f]++
				whole[f]++
			}
		}
		if row.Number >= headRows {
			return errEnough
		}
		return nil
	})
	fonts := make([]oldfont.Font, MaxColumns)
	for i, v := range columns {
		if v == (votes{}) {
			v = whole
		}
		fonts[i] = v.winner()
	}
	return fonts
}
