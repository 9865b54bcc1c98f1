package invitations

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	_ "embed" // the page for the safe
	"html/template"
	"math/big"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
)

// paperPage is the HTML template of the printed page with a province's key.
//
//go:embed paper.html
var paperPage string

var paperForm = template.Must(template.New("paper").Parse(paperPage))

// PaperPage returns an HTML page with a province's key, to be printed and kept in the safe.
func PaperPage(name string, key ed25519.PrivateKey) ([]byte, error) {
	lines := Paper(key)
	qr, err := slips.Picture(strings.Join(lines, "-"))
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = paperForm.Execute(&out, map[string]any{"Province": name, "Lines": lines, "QR": qr})
	return out.Bytes(), err
}

// A key on paper has four lines of sixteen letters. Each holds 8 bytes of the key and a check byte, so that a typing
// mistake can be traced to its line.
const (
	letters     = "23456789ABCDEFGHJKMNPQRSTUVWXYZ" // none that looks like another
	paperLines  = 4
	lineBytes   = ed25519.SeedSize / paperLines
	lineLetters = 16
	group       = 4
)

// Paper encodes a province's private key as lines that a person can type. They are not encrypted.
func Paper(key ed25519.PrivateKey) (lines []string) {
	seed := key.Seed()
	for n := range paperLines {
		part := seed[n*lineBytes : (n+1)*lineBytes]
		lines = append(lines, grouped(encode(append([]byte{lineCheck(n, part)}, part...), lineLetters)))
	}
	return lines
}

// ReadPaper reads what Paper wrote. Letter case, dashes and white space don't count.
func ReadPaper(text string) (ed25519.PrivateKey, error) {
	plain := Plain(text)
	if hasAccents(plain) {
		return nil, errAccents
	}
	if len(plain) != paperLines*lineLetters {
		return nil, node.Errorf(node.Invalid, "Khóa trên giấy có %d chữ; bạn đã gõ %d.", "the key on paper has %d letters; you have typed %d", paperLines*lineLetters, len(plain))
	}
	var seed []byte
	for n := range paperLines {
		part, err := readLine(n, plain[n*lineLetters:(n+1)*lineLetters])
		if err != nil {
			return nil, err
		}
		seed = append(seed, part...)
	}
	return ed25519.NewKeyFromSeed(seed), nil
}

// CheckPaperLine returns the typing mistake in one line of a key on paper, or nil. The first line has the number 0.
func CheckPaperLine(n int, text string) error {
	plain := Plain(text)
	if hasAccents(plain) {
		return errAccents
	}
	if typed := len(plain); typed != lineLetters {
		return node.Errorf(node.Invalid, "Dòng %d có %d chữ; bạn đã gõ %d.",
			"line %d has %d letters; you have typed %d", n+1, lineLetters, typed)
	}
	_, err := readLine(n, plain)
	return err
}

// errAccents names the cause, because a key is typed unseen, and has letters that an input method changes.
var errAccents = node.Errorf(node.Invalid, "Bộ gõ tiếng Việt đang bật nên chữ bị thêm dấu. Hãy tắt bộ gõ rồi gõ lại.",
	"a Vietnamese input method has added accents; switch it off, and type again")

func hasAccents(text string) bool { return utf8.RuneCountInString(text) != len(text) }

func readLine(n int, plain string) ([]byte, error) {
	b, ok := decode(plain, 1+lineBytes)
	if !ok || b[0] != lineCheck(n, b[1:]) {
		return nil, node.Errorf(node.Invalid, "Dòng %d gõ sai một chữ. Hãy so lại với tờ giấy.",
			"line %d has a wrong letter; compare it with the paper", n+1)
	}
	return b[1:], nil
}

func lineCheck(n int, part []byte) byte {
	sum := sha256.Sum256(append([]byte{byte(n)}, part...))
	return sum[0]
}

// Plain normalizes a typed key, removing dashes and white space.
func Plain(text string) string {
	return strings.Map(func(r rune) rune {
		if r == '-' || r == ' ' || r == '\n' || r == '\r' || r == '\t' {
			return -1
		}
		return r
	}, strings.ToUpper(text))
}

func encode(b []byte, n int) string {
	out, left, digit := make([]byte, n), new(big.Int).SetBytes(b), new(big.Int)
	for i := n - 1; i >= 0; i-- {
		left.DivMod(left, big.NewInt(int64(len(letters))), digit)
		out[i] = letters[digit.Int64()]
	}
	return string(out)
}

func decode(text string, n int) ([]byte, bool) {
	all := new(big.Int)
	for _, r := range text {
		at := strings.IndexRune(letters, r)
		if at < 0 {
			return nil, false
		}
		all.Add(all.Mul(all, big.NewInt(int64(len(letters)))), big.NewInt(int64(at)))
	}
	if all.BitLen() > 8*n {
		return nil, false
	}
	return all.FillBytes(make([]byte, n)), true
}

// grouped inserts a dash after every four letters.
func grouped(text string) string {
	var parts []string
	for len(text) > group {
		parts, text = append(parts, text[:group]), text[group:]
	}
	return strings.Join(append(parts, text), "-")
}
