//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	qr "github.com/piglig/go-qr"

	"github.com/vungxa/vungxa/node/testkit"
)

const photoCode = "000000000000||Lý Văn Thử|01011990|Nam|Xóm Thử, xã Thử, tỉnh Cao Bằng|01012024"

var photoLines = slices.Repeat([]string{
	"Ủy ban nhân dân xã xác nhận những nội dung dưới đây là đúng sự thật.",
	"Thửa đất số 148, tờ bản đồ số 27, diện tích 1.365 mét vuông, trồng lúa nước.",
	"Người đề nghị đã nộp đủ giấy tờ và được hẹn trả kết quả ngày 23/12/2026.",
	"Hộ gia đình thuộc diện cận nghèo, có bốn nhân khẩu, chưa được hỗ trợ nhà ở.",
}, 7)

// measurePhoto attaches a generated photo through the page, and reads the original and the stored copy.
//
// Public photos of papers, from the repositories mzucker/page_dewarp and andrewdcampbell/OpenCV-Document-Scanner,
// shrink to 17 to 23 % at 8 megapixels (five photos), and to 6 to 18 % at 16 (three). To try others, run
// `VUNGXA=bin/vungxa node desktop/frontend/e2e/shrink-photos.mjs FOLDER`.
func measurePhoto(t *testing.T) {
	dir, code := t.TempDir(), testkit.Must(qr.EncodeText(photoCode, qr.Medium))
	modules := make([][]bool, code.Size())
	for y := range modules {
		for x := range modules {
			modules[y] = append(modules[y], code.Module(x, y))
		}
	}
	paper := testkit.Must(json.Marshal(map[string]any{"lines": photoLines, "modules": modules}))
	testkit.Check(t, os.WriteFile(filepath.Join(dir, "paper.json"), paper, 0o600))
	browserScript(t, "", "shrink-photos.mjs", dir)

	original, small := filepath.Join(dir, "paper.jpg"), filepath.Join(dir, "paper.jpg.small")
	budget{"A generated photo of a paper, 12 megapixels, once it is attached", 20, "%"}.report(t,
		100*megabytes(small)/megabytes(original), readPhoto(t, small), "the original: "+readPhoto(t, original))
}

// readPhoto says what can be read in a photo.
func readPhoto(t *testing.T, path string) string {
	photo := upright(testkit.Must(jpeg.Decode(bytes.NewReader(testkit.Must(os.ReadFile(path))))))
	var lossless strings.Builder
	testkit.Check(t, png.Encode(&lossless, photo))
	read := strings.Fields(toolOutput(t, lossless.String(), "env", "OMP_THREAD_LIMIT=1",
		"tesseract", "stdin", "stdout", "-l", "vie"))
	words, right := strings.Fields(strings.Join(photoLines, " ")), 0
	for _, word := range words {
		if i := slices.Index(read, word); i >= 0 {
			read, right = slices.Delete(read, i, i+1), right+1
		}
	}
	size, code := photo.Bounds().Size(), "but not"
	corner := photo.SubImage(image.Rect(size.X/8, size.Y*3/4, size.X/3, size.Y*9/10))
	if text, err := qr.Decode(corner); err == nil && text == photoCode {
		code = "and"
	}
	return fmt.Sprintf("%.2f MB, %d of %d words read %s the QR code", megabytes(path), right, len(words), code)
}

// upright turns a photo clockwise if it lies on its side.
func upright(photo image.Image) *image.Gray {
	size := photo.Bounds().Size()
	out := image.NewGray(image.Rect(0, 0, min(size.X, size.Y), max(size.X, size.Y)))
	for y := range size.Y {
		for x := range size.X {
			if size.X > size.Y {
				out.Set(size.Y-1-y, x, photo.At(x, y))
			} else {
				out.Set(x, y, photo.At(x, y))
			}
		}
	}
	return out
}
