// Package typable draws codes that a Vietnamese input method leaves as they are typed.
//
// Telex and VNI change only vowels and D, and Telex turns a lone W into a vowel. The other keys, such as S for an acute
// accent, stay themselves unless one of those comes before. So a code without them is safe in any order and case.
package typable

import (
	"fmt"
	"io"
	"strings"
)

const changed = "ADEIOUWY"

// Is reports whether a code in upper case can be typed with Telex or VNI switched on.
func Is(code string) bool { return !strings.ContainsAny(code, changed) }

// Draw returns a random code of n symbols. It takes them evenly from the typable symbols of an ASCII alphabet, so
// whatever reads that alphabet reads the code.
func Draw(rand io.Reader, alphabet string, n int) (string, error) {
	symbols := strings.Map(func(r rune) rune {
		if !Is(string(r)) {
			return -1
		}
		return r
	}, alphabet)
	unbiased := 256 / len(symbols) * len(symbols)
	code, b := make([]byte, 0, n), make([]byte, 1)
	for len(code) < n {
		if _, err := io.ReadFull(rand, b); err != nil {
			return "", fmt.Errorf("draw a code: %w", err)
		}
		if int(b[0]) < unbiased {
			code = append(code, symbols[int(b[0])%len(symbols)])
		}
	}
	return string(code), nil
}
