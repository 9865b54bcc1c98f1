package ocr

import (
	"bytes"
	"context"
	"errors"
	"image"
	"image/png"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
)

// Limits on tesseract's time, memory and output for one page.
const (
	maxTime   = 60 * time.Second
	maxMemory = 512 << 20
	maxOutput = 1 << 20
)

// ErrNoReader reports that tesseract or its Vietnamese language data isn't installed.
var ErrNoReader = node.Errorf(node.Conflict,
	"Máy này chưa cài tesseract tiếng Việt (gói tesseract-ocr và tesseract-ocr-vie) nên chỉ đọc được mã QR của thẻ căn cước và chữ dán vào.",
	"tesseract with Vietnamese (the packages tesseract-ocr and tesseract-ocr-vie) isn't installed, so this machine reads only an identity card's QR code and pasted text")

// program finds tesseract on the path, or where its installer for Windows puts it for all users or for one.
func program() (string, error) {
	path, err := exec.LookPath("tesseract")
	for _, place := range []struct{ variable, folder string }{{"ProgramFiles", ""}, {"LOCALAPPDATA", "Programs"}} {
		if root := os.Getenv(place.variable); err != nil && root != "" {
			path, err = exec.LookPath(filepath.Join(root, place.folder, "Tesseract-OCR", "tesseract"))
		}
	}
	if err != nil {
		return "", ErrNoReader
	}
	return path, nil
}

// recognize runs OCR on a picture, which it passes to tesseract through a pipe.
func recognize(ctx context.Context, g *image.Gray) (*Page, error) {
	path, err := program()
	if err != nil {
		return nil, err
	}
	// Tesseract decodes PNG in memory. On Windows it would write PGM to a temporary file, unencrypted.
	var picture bytes.Buffer
	if err := (&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&picture, g); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, maxTime)
	defer cancel()
	cmd := exec.CommandContext(ctx, path, "stdin", "stdout", "-l", "vie", "--psm", "6", "--dpi", "250", "-c", "tessedit_create_tsv=1", "-c", "tessedit_do_invert=0")
	cmd.Env = []string{"OMP_THREAD_LIMIT=1"} // the node's own environment may hold the store's key
	for _, name := range []string{"TESSDATA_PREFIX", "SystemRoot"} {
		if value, has := os.LookupEnv(name); has {
			cmd.Env = append(cmd.Env, name+"="+value)
		}
	}
	var table, complaints capped
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &table, &complaints, time.Second
	err = run(cmd, &picture)
	switch {
	case bytes.Contains(complaints, []byte("Failed loading language")):
		return nil, ErrNoReader
	case err != nil:
		return nil, node.Errorf(node.Invalid, "Không đọc được ảnh này (tesseract: %v). Hãy chụp lại gần và rõ hơn.", "this picture couldn't be read (tesseract: %v); take a closer, sharper one", err)
	}
	return parse(string(table), g), nil
}

// run starts a child process, applies its resource limits, and only then writes its input.
func run(cmd *exec.Cmd, input io.Reader) error {
	pipe, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	release, err := startLimited(cmd)
	if cmd.Process == nil {
		return err
	}
	if err == nil {
		defer release()
		_, _ = io.Copy(pipe, input) // a child that stops reading says why by its exit
	}
	_ = pipe.Close() // likewise
	return errors.Join(err, cmd.Wait())
}

// capped keeps what is written, up to maxOutput.
type capped []byte

func (c *capped) Write(p []byte) (int, error) {
	if len(*c)+len(p) > maxOutput {
		return 0, errors.New("too much text")
	}
	*c = append(*c, p...)
	return len(p), nil
}

// parse reads tesseract's table. Its columns are level, page, block, paragraph, line, word,
// left, top, width, height, confidence and text.
func parse(table string, g *image.Gray) *Page {
	p, text, length := &Page{picture: g}, []byte{}, 0
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "\t")
		if len(cells) != 12 || cells[0] != "5" || strings.TrimSpace(cells[11]) == "" {
			continue
		}
		number := func(i int) int { n, _ := strconv.ParseFloat(cells[i], 64); return int(n) } // 0 if it is none
		if length > 0 && number(5) == 1 {
			text, length = append(text, '\n'), length+1
		} else if length > 0 {
			text, length = append(text, ' '), length+1
		}
		said := norm.NFC.String(strings.ToValidUTF8(strings.TrimSpace(cells[11]), "?"))
		w := word{length, length + utf8.RuneCountInString(said), image.Rect(number(6), number(7), number(6)+number(8), number(7)+number(9)), float64(number(10)) / 100}
		p.words, text, length = append(p.words, w), append(text, said...), w.to
	}
	p.Text = string(text)
	return p
}
