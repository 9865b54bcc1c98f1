package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/signal"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/bench"
	"github.com/vungxa/vungxa/node/machine/maintenance"
)

type aiCmd struct {
	Procedure aiProcedure `cmd:"" help:"The procedures that a citizen's words ask for." vi:"Thủ tục theo lời người dân."`
	Accents   aiAccents   `cmd:"" help:"Accents for text that has none; names stay as they are." vi:"Thêm dấu cho chữ không dấu; tên riêng giữ nguyên."`
	Petition  aiPetition  `cmd:"" help:"A petition's topic, who handles it, and whether it is urgent." vi:"Lĩnh vực của phản ánh, nơi xử lý, có khẩn không."`
	Extract   aiExtract   `cmd:"" help:"Name, number, date of birth, address and procedure from a paper's text, in which \\n stands for a new line." vi:"Họ tên, số định danh, ngày sinh, địa chỉ và thủ tục từ chữ của giấy tờ; \\n là xuống dòng."`
}

// maxLine is the longest line that `vungxa ai` reads, in bytes.
const maxLine = 1 << 20

// answerLines writes one JSON object for each line of standard input, as soon as it is read.
func (c *console) answerLines(answer func(line string) (any, error)) error {
	signal.Reset() // there is nothing to clean up, and Ctrl-C must end a wait for input
	return answerEach(os.Stdin, c.out, answer)
}

// isUTF8 reports whether text is UTF-8. UTF-16 without a byte order mark may be valid as such, but has NUL bytes.
func isUTF8(text string) bool { return utf8.ValidString(text) && !strings.Contains(text, "\x00") }

func answerEach(in io.Reader, out io.Writer, answer func(line string) (any, error)) error {
	lines, objects := bufio.NewScanner(in), json.NewEncoder(out)
	lines.Buffer(nil, maxLine)
	objects.SetEscapeHTML(false)
	n := 1
	for ; lines.Scan(); n++ {
		if !isUTF8(lines.Text()) {
			return node.Errorf(node.Invalid, "Dòng %d không phải UTF-8; hãy lưu lại tệp bằng UTF-8.", "line %d is not UTF-8; save the file as UTF-8", n)
		}
		object, err := answer(strings.TrimPrefix(lines.Text(), "\ufeff"))
		if err != nil {
			return err
		}
		if err := objects.Encode(object); err != nil {
			return err
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return node.Errorf(node.TooLarge, "Dòng %d dài hơn 1 MiB; hãy chia nhỏ.", "line %d is longer than 1 MiB; split it", n)
	}
	return lines.Err()
}

type benchAI struct {
	benchOutput
	Text string `type:"existingfile" help:"Measure only accents, on this UTF-8 text, which has them." vi:"Chỉ đo việc thêm dấu, trên tệp văn bản UTF-8 có dấu này."`
}

// Run measures the suggestions.
func (b benchAI) Run(c *console) error {
	if b.Text == "" {
		maintenance.LimitMemory() // Memory is measured with the collector's pace in an office.
		return bench.AI(time.Now, b.report(c))
	}
	text, err := os.ReadFile(b.Text)
	if err != nil {
		return err
	}
	if !isUTF8(string(text)) {
		return node.Errorf(node.Invalid, "%s không phải UTF-8.", "%s is not UTF-8", b.Text)
	}
	return bench.Accents("accents_text", strings.Split(string(text), "\n"), nil, time.Now, b.report(c))
}
