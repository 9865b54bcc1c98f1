package sheet

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/oldfont"
)

// Western is the encoding that lacks most Vietnamese letters: saving in it has lost them.
const Western = "Windows-1252"

type charset struct {
	name     string
	encoding encoding.Encoding
	font     oldfont.Font
}

// plainUTF8 is the charset that passes bytes through unchanged, so that an invalid byte is found and not replaced.
var plainUTF8 = charset{name: "UTF-8", encoding: encoding.Nop}

// singleByte lists the 8-bit encodings in the order in which they are tried. The old fonts pose as Western letters.
var singleByte = []charset{
	{"Windows-1258", charmap.Windows1258, oldfont.Unicode}, {Western, charmap.Windows1252, oldfont.Unicode},
	{"TCVN3", charmap.Windows1252, oldfont.TCVN3}, {"VNI", charmap.Windows1252, oldfont.VNI},
}

// decode returns a reader that converts r to UTF-8: by its byte order mark, which it drops, or else from this charset.
func (c charset) decode(r io.Reader) io.Reader {
	return transform.NewReader(r, unicode.BOMOverride(c.encoding.NewDecoder()))
}

// charsetOf detects a text's encoding from its first part that isn't plain ASCII.
func charsetOf(r io.Reader) (charset, error) {
	buffer := make([]byte, sampleBytes)
	for first := true; ; first = false {
		n, err := io.ReadFull(r, buffer[:sampleBytes/2])
		if first {
			if c, ok := marked(buffer[:n]); ok {
				return c, nil
			}
		}
		if !isASCII(string(buffer[:n])) {
			more, _ := io.ReadFull(r, buffer[n:]) // reading the rows reports the same error
			return unmarked(buffer[:n+more])
		}
		if err != nil {
			return plainUTF8, unlessEnd(err)
		}
	}
}

// marked names the encoding of a text that begins with a byte order mark. Decoding follows the mark by itself.
func marked(start []byte) (charset, bool) {
	if bytes.HasPrefix(start, []byte("\xff\xfe")) || bytes.HasPrefix(start, []byte("\xfe\xff")) {
		return charset{name: "UTF-16", encoding: encoding.Nop}, true
	}
	return plainUTF8, bytes.HasPrefix(start, []byte("\ufeff"))
}

// hasNUL refuses a text for a byte that no list has, except in UTF-16. The place is a row, or the whole file.
func hasNUL(place node.Text) error {
	return refuse("%s có byte 0: tệp là UTF-16 thiếu dấu thứ tự byte (BOM), bị hỏng hoặc không phải danh sách; "+
		"hãy xuất lại ra .xlsx hoặc “CSV UTF-8”",
		"%s has a NUL byte: the file is UTF-16 without a byte order mark, is damaged or isn't a list; "+
			"export it again as .xlsx or “CSV UTF-8”", place)
}

// unmarked returns the encoding of a text without a byte order mark, from a sample that isn't plain ASCII.
func unmarked(sample []byte) (charset, error) {
	switch {
	case mostlyUTF8(sample):
		return plainUTF8, nil
	case bytes.Contains(sample, []byte{0}):
		return charset{}, hasNUL(node.Text{VI: "văn bản trong tệp", EN: "the text"})
	}
	return bySpelling(sample)
}

// bySpelling chooses the 8-bit encoding in which the most words are Vietnamese. It refuses a tie between different
// readings: "Hoà sô" is well spelled, but is "Hồ sơ" in VNI.
func bySpelling(sample []byte) (charset, error) {
	var best charset
	var names, readings []string // of the encodings with the best score, once for each reading
	most := 0
	for _, c := range singleByte {
		reading, score, err := c.read(sample)
		if err != nil {
			return charset{}, err
		}
		if score > most {
			names, readings, most = nil, nil, score
		}
		if score == most && !slices.Contains(readings, reading) {
			best, names, readings = c, append(names, c.name), append(readings, reading)
		}
	}
	switch len(names) {
	case 0:
		return charset{}, refuse("không nhận ra bảng mã của tệp (không phải Unicode, Windows-1258, TCVN3 hay VNI), "+
			"hoặc tệp không phải danh sách; hãy lưu thành .xlsx hoặc “CSV UTF-8”",
			"the file's encoding is none of Unicode, Windows-1258, TCVN3 and VNI, or it isn't a list; "+
				"save it as .xlsx or “CSV UTF-8”")
	case 1:
		return best, nil
	}
	return charset{}, refuse("không biết tệp dùng bảng mã nào (%s), vì đọc theo cách nào cũng đúng chính tả như nhau; "+
		"hãy mở bằng Excel, chọn phông để chữ hiện đúng rồi lưu thành .xlsx",
		"the file's encoding is unclear (%s), because each reading is equally well spelled; "+
			"open it in Excel, choose the font that shows its letters correctly, and save it as .xlsx",
		strings.Join(names, ", "))
}

// read returns a sample as this charset's font shows it, and by how many its Vietnamese words outnumber the misspelt.
func (c charset) read(sample []byte) (reading string, score int, err error) {
	text, err := c.encoding.NewDecoder().Bytes(sample)
	cells := strings.FieldsFunc(string(text), func(r rune) bool { return strings.ContainsRune(delimiters+"\r\n", r) })
	for i, cell := range cells {
		cells[i] = c.font.Decode(cell)
		good, bad := oldfont.Spelling(cells[i])
		score += good - bad
	}
	return strings.Join(cells, "\n"), score, err
}

// mostlyUTF8 tells UTF-8 from the 8-bit encodings. Reading the rows refuses a few invalid bytes, and names their row.
func mostlyUTF8(sample []byte) bool {
	balance := 0
	for utf8.FullRune(sample) {
		r, size := utf8.DecodeRune(sample)
		if size > 1 {
			balance++
		} else if r == utf8.RuneError {
			balance--
		}
		sample = sample[size:]
	}
	return balance >= 0
}
