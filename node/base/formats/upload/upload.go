// Package upload decides how a file that someone attaches may be named and shown, and opens zip files within limits.
//
// A file's content and name both come from outside, and may be made to deceive. So the type is taken from the content,
// a picture is shown only if a browser can afford to decode it, and a name can neither hide its ending nor make a
// program of the file. Files that were stored earlier, or by an older program, are held to the same rules when they are
// read.
package upload

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	_ "image/gif" // for image.DecodeConfig
	_ "image/jpeg"
	_ "image/png"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// MaxPixels is the size of the largest picture. A telephone's "50 megapixels" are just below it.
const MaxPixels = 50 << 20

// maxHeader is how far into a picture its size is looked for. A JPEG may begin with much metadata.
const maxHeader = 1 << 20

// Binary is the media type of content that is only offered for saving.
const Binary = "application/octet-stream"

// ErrTooManyPixels refuses a picture above MaxPixels.
var ErrTooManyPixels = node.Errorf(node.TooLarge,
	"Ảnh quá lớn (tối đa %d triệu điểm ảnh). Hãy chụp hoặc quét lại ở độ phân giải thấp hơn.",
	"the picture is too large (at most %d megapixels); take or scan it again at a lower resolution", MaxPixels>>20)

// IsPicture reports whether every browser shows a media type, and whether it can hold no script.
func IsPicture(mediaType string) bool {
	return slices.Contains([]string{"image/jpeg", "image/png", "image/webp", "image/gif"}, mediaType)
}

// Content is a file whose beginning has been inspected. Reading it gives the whole file.
type Content struct {
	io.Reader
	// Type is the media type. It is Binary for a picture whose size is unknown or above MaxPixels.
	Type          string
	TooManyPixels bool
}

// Inspect reads the beginning of a file to find out what it is.
func Inspect(r io.Reader) (Content, error) {
	header, err := io.ReadAll(io.LimitReader(r, maxHeader))
	if err != nil {
		return Content{}, err
	}
	content := Content{Reader: io.MultiReader(bytes.NewReader(header), r)}
	content.Type, _, _ = strings.Cut(http.DetectContentType(header), ";")
	if IsPicture(content.Type) {
		pixels, err := pixelsOf(content.Type, header)
		content.TooManyPixels = pixels > MaxPixels
		if err != nil || content.TooManyPixels {
			content.Type = Binary
		}
	}
	return content, nil
}

func pixelsOf(mediaType string, header []byte) (int64, error) {
	if mediaType == "image/webp" {
		return webpPixels(header)
	}
	size, _, err := image.DecodeConfig(bytes.NewReader(header))
	return int64(size.Width) * int64(size.Height), err
}

// webpPixels reads the size from a WebP file's first chunk, which has one of three forms (RFC 9649).
func webpPixels(header []byte) (int64, error) {
	if len(header) < 30 {
		return 0, io.ErrUnexpectedEOF
	}
	at := func(offset int) int64 { return int64(binary.LittleEndian.Uint32(header[offset:])) }
	const bits14, bits24 = 1<<14 - 1, 1<<24 - 1
	switch string(header[12:16]) {
	case "VP8 ":
		return (at(26) & bits14) * (at(26) >> 16 & bits14), nil
	case "VP8L":
		return (at(21)&bits14 + 1) * (at(21)>>14&bits14 + 1), nil
	case "VP8X":
		return (at(24)&bits24 + 1) * (at(26)>>8 + 1), nil
	}
	return 0, errors.New("unknown form of WebP")
}
