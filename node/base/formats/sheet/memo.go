package sheet

import "github.com/vungxa/vungxa/node/base/formats/oldfont"

// maxMemo is how many bytes a memo keeps. It covers all texts of a small file.
const maxMemo = 4 << 20

// memo keeps the first conversions from old fonts. They check each word's spelling, which is the slowest part of
// reading, and a sheet repeats its texts and is read several times.
type memo struct {
	texts map[conversion]string
	size  int
}

// conversion is a text with the font that its cell names, or else with that of its column.
type conversion struct {
	text  string
	font  oldfont.Font
	named bool
}

func (m *memo) convert(c conversion) string {
	const overhead = 64 // bytes that an entry takes beside its texts
	if c.named && c.font == oldfont.Unicode || !c.named && oldfont.IsUnicode(c.text) {
		return c.text
	}
	text, known := m.texts[c]
	if known {
		return text
	}
	if c.named {
		text = c.font.Decode(c.text)
	} else {
		text = convertUnnamed(c.text, c.font)
	}
	if m.size < maxMemo {
		if m.texts == nil {
			m.texts = map[conversion]string{}
		}
		m.texts[c], m.size = text, m.size+len(c.text)+len(text)+overhead
	}
	return text
}
