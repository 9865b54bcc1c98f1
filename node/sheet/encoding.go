package sheet

import (
	"bytes"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/vungxa/vungxa/node/infer/accents"
	"github.com/vungxa/vungxa/node/sheet/oldfont"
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

// decode returns a reader that converts r from this charset to UTF-8, and drops a byte order mark.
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
			return bySpelling(buffer[:n+more])
		}
		if err != nil {
			return plainUTF8, unlessEnd(err)
		}
	}
}

// marked recognises Unicode by its byte order mark, and UTF-16 also by its zeros.
func marked(start []byte) (charset, bool) {
	var zeros [2]int
	for i, b := range start {
		if b == 0 {
			zeros[i%2]++
		}
	}
	wide := func(at int) bool { return zeros[at] > max(len(start)/4, 4*zeros[1-at], 1) }
	switch {
	case bytes.HasPrefix(start, []byte("\xff\xfe")), wide(1):
		return charset{name: "UTF-16", encoding: unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)}, true
	case bytes.HasPrefix(start, []byte("\xfe\xff")), wide(0):
		return charset{name: "UTF-16", encoding: unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)}, true
	}
	return plainUTF8, bytes.HasPrefix(start, []byte("\ufeff"))
}

// bySpelling chooses the encoding in which the most words are Vietnamese. The model of
// accents decides between equals: "Hoà sô" is well spelled, but is "Hồ sơ" in VNI.
func bySpelling(sample []byte) (charset, error) {
	if mostlyUTF8(sample) {
		return plainUTF8, nil
	}
	const maxCells = 200 // that the model reads
	var best []charset
	var readings []string
	most := 0
	for _, c := range singleByte {
		text, err := c.encoding.NewDecoder().Bytes(sample)
		score, cells, reading := 0, 0, ""
		for cell := range strings.FieldsFuncSeq(string(text), func(r rune) bool { return strings.ContainsRune(delimiters+"\r\n", r) }) {
			cell = c.font.Decode(cell)
			good, bad := oldfont.Spelling(cell)
			score += good - bad
			if !isASCII(cell) && cells < maxCells {
				reading, cells = reading+cell+"\n", cells+1
			}
		}
		if err == nil && score > most {
			best, readings, most = nil, nil, score
		}
		if err == nil && score == most {
			best, readings = append(best, c), append(readings, reading)
		}
	}
	if best == nil {
		return charset{}, refuse("không nhận ra bảng mã của tệp (không phải Unicode, Windows-1258, TCVN3 hay VNI), hoặc tệp không phải danh sách; hãy lưu thành .xlsx hoặc “CSV UTF-8”",
			"the file's encoding is none of Unicode, Windows-1258, TCVN3 and VNI, or it isn't a list; save it as .xlsx or “CSV UTF-8”")
	}
	model, err := accents.Shipped()
	if err != nil {
		return charset{}, err
	}
	return best[model.Likeliest(readings...)], nil
}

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
