package join

import (
	"crypto/hkdf"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/vungxa/vungxa/internal/typable"
)

// The lengths of invitation codes, in letters.
const (
	Short = 8  // 37 bits, typed by hand; people compare the words
	Long  = 20 // 92 bits, printed; enough by itself
)

// letters is the alphabet of codes, which has no look-alike characters. New codes use the 25 that are typable.
const letters = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"

// group is how many letters of an invitation code are written between dashes. The first group is the code's ID.
const group = 4

// ErrMistyped means that a text isn't a well-formed code.
var ErrMistyped = errors.New("not a code")

// Code is a parsed invitation code.
type Code struct {
	ID     [4]byte // finds the invitation, and is no secret: the first four letters
	Secret []byte  // proves that the whole code is known
}

// NewCode generates a code of length letters, written in groups of four. taken reports whether an ID is in use.
func NewCode(rand io.Reader, length int, taken func(id [4]byte) bool) (string, error) {
	for {
		drawn, err := typable.Draw(rand, letters, length)
		if err != nil {
			return "", err
		}
		if !taken([4]byte([]byte(drawn))) {
			return spaced(drawn), nil
		}
	}
}

func spaced(code string) string {
	var groups []string
	for ; len(code) > group; code = code[group:] {
		groups = append(groups, code[:group])
	}
	return strings.Join(append(groups, code), "-")
}

// ParseCode reads a code; dashes, spaces and the case of letters don't matter.
func ParseCode(text string) (c Code, err error) {
	letters, err := plain(text, Short, Long)
	if err != nil {
		return c, err
	}
	c.ID = [4]byte([]byte(letters))
	c.Secret, err = hkdf.Key(sha256.New, []byte(letters), nil, "vungxa join code 1", sha256.Size)
	return c, err
}

// plain returns a code's letters in capitals without separators, and checks that it has one of the lengths.
func plain(text string, lengths ...int) (string, error) {
	typed := strings.Map(func(r rune) rune {
		if r == '-' || unicode.IsSpace(r) || unicode.Is(unicode.Pd, r) {
			return -1
		}
		return unicode.ToUpper(r)
	}, text)
	if !slices.Contains(lengths, len(typed)) {
		return "", fmt.Errorf("%w: it has %d letters; want %v", ErrMistyped, len(typed), lengths)
	}
	if strings.Trim(typed, letters) != "" {
		return "", fmt.Errorf("%w: codes have no 0, 1, I, L or O, and no signs", ErrMistyped)
	}
	return typed, nil
}
