// Package ocr turns a scan or photo into text. It reads the QR code of an identity card, and otherwise runs OCR with
// tesseract, if that is installed. Stamps, shadows and skew are removed first (clean.go).
//
// Neither the picture nor its text is written to disk.
package ocr

import (
	"bytes"
	"context"
	"image"
	_ "image/jpeg" // what scanners and telephones save
	"image/png"
	"math"
	"unicode/utf8"

	qr "github.com/piglig/go-qr"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

// Limits of a picture. The page sends a smaller one in any case.
const (
	MaxBytes  = 12 << 20
	maxPixels = 13_000_000
)

// Pictures are scaled to a longer side between these, at which tesseract reads best.
const minSide, maxSide = 1600, 2500

// goodEnough is the mean confidence of words from which a page is the right way up.
const goodEnough = 0.6

// Page is the text of a picture.
type Page struct {
	Text    string
	words   []word
	picture *image.Gray // as it was read
}

// word is the characters from..to-1 of the text.
type word struct {
	from, to   int
	box        image.Rectangle
	confidence float64
}

// ErrTooLarge refuses a picture beyond the limits.
var ErrTooLarge = node.Errorf(node.TooLarge, "Ảnh lớn quá 12 MB hoặc 13 triệu điểm ảnh; hãy thu nhỏ.", "the picture has more than 12 MB or 13 megapixels; make it smaller")

// turn lets one picture be read at a time, which bounds the memory.
var turn = make(chan struct{}, 1)

// Read returns the text of a JPEG or PNG picture, from an identity card's QR code or by OCR.
func Read(ctx context.Context, file []byte) (*Page, error) {
	select {
	case turn <- struct{}{}:
		defer func() { <-turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	grey, err := decode(file)
	if err != nil {
		return nil, err
	}
	whiten(grey)
	side := float64(max(grey.Rect.Dx(), grey.Rect.Dy()))
	angle, scale := slant(grey), min(max(side, minSide), maxSide, 3*side)/side
	level := turned(grey, angle, scale)
	if code := cardCode(level); code != "" {
		return &Page{Text: code}, nil
	}
	best, err := recognize(ctx, level)
	for _, more := range []float64{math.Pi, math.Pi / 2, -math.Pi / 2} {
		if err != nil || len(best.words) == 0 || best.Confidence(0, len(best.Text)) >= goodEnough {
			break
		}
		var other *Page
		if other, err = recognize(ctx, turned(grey, angle+more, scale)); err == nil && other.sureWords() > best.sureWords() {
			best = other
		}
	}
	return best, err
}

func decode(file []byte) (*image.Gray, error) {
	size, _, err := image.DecodeConfig(bytes.NewReader(file))
	if len(file) > MaxBytes || err == nil && size.Width*size.Height > maxPixels {
		return nil, ErrTooLarge
	}
	picture, _, err := image.Decode(bytes.NewReader(file))
	if err != nil || picture.Bounds().Empty() {
		return nil, node.Errorf(node.Invalid, "Tệp này không phải ảnh JPEG hay PNG, hoặc đã hỏng.", "this file is no JPEG or PNG picture, or it is damaged")
	}
	return ink(picture), nil
}

var ofCard = lazyregexp.New(`^\d{12}(\|[^|]*){5}`)

// cardCode returns what an identity card's QR code says. Text around a code confuses the
// decoder, so it also gets overlapping parts of the picture.
func cardCode(g *image.Gray) string {
	w, h := g.Rect.Dx(), g.Rect.Dy()
	for _, side := range []int{max(w, h), min(w, h) / 2, min(w, h) / 4} {
		for y := 0; side > 40 && y < max(h-side*2/3, 1); y += side / 3 {
			for x := 0; x < max(w-side*2/3, 1); x += side / 3 {
				if text, err := qr.Decode(g.SubImage(image.Rect(x, y, x+side, y+side))); err == nil && ofCard.MatchString(text) && utf8.ValidString(text) {
					return text
				}
			}
		}
	}
	return ""
}

func (p *Page) sureWords() (n int) {
	for _, w := range p.words {
		if w.confidence >= 0.8 {
			n++
		}
	}
	return n
}

// Confidence is how sure tesseract was of some characters, from 0 to 1. A QR code is certain.
func (p *Page) Confidence(from, to int) float64 {
	var sum, n float64
	for _, w := range p.words {
		if w.from < to && from < w.to {
			sum, n = sum+w.confidence, n+1
		}
	}
	if n == 0 {
		return 1
	}
	return sum / n
}

// PlacedWord is a word with its box, in fractions of the straightened picture's width and height.
type PlacedWord struct {
	Text   string  `json:"text"`
	Left   float64 `json:"left"`
	Right  float64 `json:"right"`
	Top    float64 `json:"top"`
	Bottom float64 `json:"bottom"`
}

// Words returns the words that OCR has found. A QR code has none.
func (p *Page) Words() []PlacedWord {
	text, words := []rune(p.Text), []PlacedWord{}
	for _, w := range p.words {
		width, height := float64(p.picture.Rect.Dx()), float64(p.picture.Rect.Dy())
		words = append(words, PlacedWord{
			Text: string(text[w.from:w.to]),
			Left: float64(w.box.Min.X) / width, Right: float64(w.box.Max.X) / width,
			Top: float64(w.box.Min.Y) / height, Bottom: float64(w.box.Max.Y) / height,
		})
	}
	return words
}

// Cutout returns the part of the picture with some characters as a PNG file; nil for a QR code.
func (p *Page) Cutout(from, to int) ([]byte, error) {
	var box image.Rectangle
	for _, w := range p.words {
		if w.from < to && from < w.to {
			box = box.Union(w.box)
		}
	}
	if box.Empty() {
		return nil, nil
	}
	var file bytes.Buffer
	err := png.Encode(&file, p.picture.SubImage(box.Inset(-6)))
	return file.Bytes(), err
}
