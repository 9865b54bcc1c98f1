package upload

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// pngClaiming returns a PNG whose header states a size.
func pngClaiming(t *testing.T, width, height uint32) []byte {
	var b bytes.Buffer
	if err := png.Encode(&b, image.NewGray(image.Rect(0, 0, 1, 1))); err != nil {
		t.Fatal(err)
	}
	file := b.Bytes()
	binary.BigEndian.PutUint32(file[16:], width)
	binary.BigEndian.PutUint32(file[20:], height)
	binary.BigEndian.PutUint32(file[29:], crc32.ChecksumIEEE(file[12:29]))
	return file
}

// jpegAfterMetadata returns a small JPEG that begins with comments of 64 KiB each.
func jpegAfterMetadata(t *testing.T, comments int) []byte {
	var b bytes.Buffer
	if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, 8, 8)), nil); err != nil {
		t.Fatal(err)
	}
	comment := append([]byte{0xff, 0xfe, 0xff, 0xff}, make([]byte, 0xffff-2)...)
	return slices.Concat(b.Bytes()[:2], bytes.Repeat(comment, comments), b.Bytes()[2:])
}

func webp(form, chunk string) []byte {
	return []byte("RIFF\x00\x00\x00\x00WEBP" + form + "\x0a\x00\x00\x00" + chunk + strings.Repeat("\x00", 10))
}

func TestOnlyPicturesOfAKnownAndBearableSizeAreShown(t *testing.T) {
	const lossy, extended = "\x00\x00\x00\x9d\x01\x2a", "\x00\x00\x00\x00"
	for name, c := range map[string]struct {
		file      []byte
		mediaType string
		tooLarge  bool
	}{
		"a telephone's photo":        {pngClaiming(t, 8160, 6144), "image/png", false},
		"900 megapixels":             {pngClaiming(t, 30_000, 30_000), Binary, true},
		"a PNG that is cut off":      {pngClaiming(t, 10, 10)[:20], Binary, false},
		"a JPEG with metadata":       {jpegAfterMetadata(t, 3), "image/jpeg", false},
		"a JPEG that hides its size": {jpegAfterMetadata(t, 20), Binary, false},
		"a huge GIF":                 {[]byte("GIF89a\xff\xff\xff\xff\x00\x00\x00"), Binary, true},
		"a lossy WebP":               {webp("VP8 ", lossy+"\x00\x10\x00\x10"), "image/webp", false},
		"a huge lossy WebP":          {webp("VP8 ", lossy+"\x00\x20\x00\x20"), Binary, true},
		"a lossless WebP":            {webp("VP8L", "\x2f\xff\xcf\xff\x03"), "image/webp", false},
		"a huge lossless WebP":       {webp("VP8L", "\x2f\xff\xff\xff\x0f"), Binary, true},
		"an extended WebP":           {webp("VP8X", extended+"\xff\x0f\x00\xff\x0f\x00"), "image/webp", false},
		"a huge extended WebP":       {webp("VP8X", extended+"\xff\x00\x00\x00\x00\x10"), Binary, true},
		"a PDF":                      {[]byte("%PDF-1.7"), "application/pdf", false},
		"nothing":                    {[]byte{}, "text/plain", false},
	} {
		content, err := Inspect(bytes.NewReader(c.file))
		if err != nil || content.Type != c.mediaType || content.TooManyPixels != c.tooLarge {
			t.Errorf("%s: type %q, too large %t, error %v", name, content.Type, content.TooManyPixels, err)
			continue
		}
		if whole, err := io.ReadAll(content); err != nil || !bytes.Equal(whole, c.file) {
			t.Errorf("%s: the content changed (%v)", name, err)
		}
	}
}

func TestANameShowsItsTrueEnding(t *testing.T) {
	for given, want := range map[string]string{
		"giấy chứng sinh.pdf": "giấy chứng sinh.pdf",
		"don\u202efdp.png":    "donfdp.png",
		`..\..\bản đồ.dwg`:    "..-..-bản đồ.dwg",
		"\u200b. ":            "tệp",
	} {
		if got, err := CheckName(given); got != want || err != nil || SafeName(given) != want {
			t.Errorf("%q is kept as %q (%v); want %q", given, got, err, want)
		}
	}
}

func TestAProgramIsRefusedAndOneStoredEarlierCannotBeRun(t *testing.T) {
	for given, want := range map[string]string{
		"don.pdf.exe":           "don.pdf.exe.blocked",
		"don.pdf          .EXE": "don.pdf .EXE.blocked",
		"don\u202efdp.scr":      "donfdp.scr.blocked",
		"don.e\u200bxe . .":     "don.exe.blocked",
	} {
		if _, err := CheckName(given); !errors.Is(err, ErrProgram) {
			t.Errorf("%q is accepted (%v)", given, err)
		}
		if got := SafeName(given); got != want {
			t.Errorf("%q is saved as %q; want %q", given, got, want)
		}
	}
}

func TestALongNameLosesItsMiddle(t *testing.T) {
	subject := strings.Repeat("Về việc khơi thông mương nội đồng ", 5)
	want := strings.Repeat("Về việc khơi thông mương nội đồng ", 2) +
		"Về việc khơi thông mương… nội đồng - phụ lục 2.pdf"
	for _, form := range []norm.Form{norm.NFC, norm.NFD} {
		if got, err := CheckName(form.String(subject + "- phụ lục 2.pdf")); got != want || err != nil {
			t.Errorf("it is kept as %q (%v); want %q", got, err, want)
		}
	}
	if _, err := CheckName(subject + ".exe"); !errors.Is(err, ErrProgram) {
		t.Errorf("a program with a long name is accepted (%v)", err)
	}
}

func TestANameOfAnyLengthFitsIntoARecord(t *testing.T) {
	field := schema.Field{Type: schema.Files}
	for _, part := range []string{"a", "đ", "ệ", "😀", "ệ a"} {
		for n := range 256 {
			given := "x" + strings.Repeat(part, n) + ".docx"
			name, err := CheckName(given)
			if err != nil || !utf8.ValidString(name) || !strings.HasSuffix(name, ".docx") ||
				len(given) <= maxNameBytes && name != given {
				t.Fatalf("%q is kept as %q (%v)", given, name, err)
			}
			// No type that Inspect finds is longer.
			file := schema.File{Size: 50 << 20, Type: "application/vnd.ms-fontobject", Name: name}
			if element, err := field.EncodeElem(file.Item()); err != nil || len(element) > crdt.MaxElem {
				t.Fatalf("%q takes %d bytes (%v)", name, len(element), err)
			}
		}
	}
}
