package ocr

import (
	"bytes"
	"errors"
	"image"
	"image/draw"
	"image/jpeg"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	qr "github.com/piglig/go-qr"

	"github.com/vungxa/vungxa/node"
)

// photo is a made-up form, grey and slanted, with a red seal over the name and the address.
func photo(t *testing.T) []byte {
	file, err := os.ReadFile("testdata/form.jpg")
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func TestASealedSlantedGreyPhotoIsRead(t *testing.T) {
	page, err := Read(t.Context(), photo(t))
	if errors.Is(err, ErrNoReader) {
		t.Skip("needs tesseract with Vietnamese: apt install tesseract-ocr tesseract-ocr-vie")
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"LÒ THỊ HƯỜNG\n", "14/02/1990", "tỉnh Điện Biên", "000190000001"} {
		if !strings.Contains(page.Text, want) {
			t.Errorf("%q isn't in\n%s", want, page.Text)
		}
	}
	cutout, err := page.Cutout(0, 2)
	if size, _ := png.DecodeConfig(bytes.NewReader(cutout)); err != nil || size.Height == 0 || size.Height > 100 {
		t.Errorf("the first word is %+v, %v", size, err)
	}
}

func TestACardIsReadWithoutTesseract(t *testing.T) {
	t.Setenv("PATH", "")
	const says = "000085000002|000000002|Giàng A Mẫu|03071985|Nam|Thôn Đông, Xã Mẫu, Tỉnh Điện Biên|01052021"
	code, err := qr.EncodeText(says, qr.Low)
	if err != nil {
		t.Fatal(err)
	}
	card, err := decode(photo(t))
	if err != nil {
		t.Fatal(err)
	}
	const module, margin = 4, 3
	for y := -margin; y < code.Size()+margin; y++ {
		for x := -margin; x < code.Size()+margin; x++ {
			shade := map[bool]*image.Uniform{true: image.Black, false: image.White}[code.Module(x, y)]
			draw.Draw(card, image.Rect(0, 0, module, module).Add(image.Pt(650+module*x, 30+module*y)), shade, image.Point{}, draw.Src)
		}
	}
	var file bytes.Buffer
	if err := jpeg.Encode(&file, turned(card, math.Pi/20, 1), nil); err != nil {
		t.Fatal(err)
	}
	if page, err := Read(t.Context(), file.Bytes()); err != nil || page.Text != says {
		t.Errorf("got %+v, %v", page, err)
	}
	if _, err := Read(t.Context(), photo(t)); !errors.Is(err, ErrNoReader) {
		t.Errorf("a form: got %v", err)
	}
}

func TestWhatIsNoPictureIsRefused(t *testing.T) {
	huge := []byte("\xff\xd8\xff\xe0\x00\x07JFIF\x00\xff\xc0\x00\x0b\x08\x75\x30\x75\x30\x01\x01\x11\x00")
	for file, want := range map[string]node.Code{"%PDF-1.7": node.Invalid, string(photo(t)[:2000]): node.Invalid, string(huge): node.TooLarge} {
		if _, err := Read(t.Context(), []byte(file)); node.CodeOf(err) != want {
			t.Errorf("%.8q: got %v", file, err)
		}
	}
}

func TestTesseractIsFoundWhereItIsInstalledForOneUser(t *testing.T) {
	home := t.TempDir()
	t.Setenv("PATH", "")
	t.Setenv("ProgramFiles", t.TempDir())
	t.Setenv("LOCALAPPDATA", home)
	want := filepath.Join(home, "Programs", "Tesseract-OCR", "tesseract")
	err := errors.Join(os.MkdirAll(filepath.Dir(want), 0o700),
		os.WriteFile(want, nil, 0o700), os.WriteFile(want+".exe", nil, 0o700))
	if err != nil {
		t.Fatal(err)
	}
	if got, err := program(); err != nil || strings.TrimSuffix(got, ".exe") != want {
		t.Errorf("got %q, %v", got, err)
	}
}
