package keyring

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
)

// Recovery codes have only digits, because Vietnamese input methods turn letters into other letters, and because
// digits can be read out over the telephone. A group of six digits is 13 times two bytes, plus the group's number
// modulo 13. One wrong digit, two swapped neighbours and a misplaced group are therefore always noticed.
const (
	groupDigits = 6
	groupFactor = 13
)

func formatDigits(b []byte) string {
	var groups []string
	for pair := range slices.Chunk(b, 2) {
		n := int(binary.BigEndian.Uint16(pair))*groupFactor + (len(groups)+1)%groupFactor
		groups = append(groups, fmt.Sprintf("%0*d", groupDigits, n))
	}
	return strings.Join(groups, "-")
}

// parseDigits reads size bytes. It ignores separators, and takes the letters O, I and l for the digits that they
// resemble.
func parseDigits(typed string, size int) ([]byte, error) {
	var digits []int
	lookalikes := strings.NewReplacer("O", "0", "I", "1", "L", "1")
	for _, r := range lookalikes.Replace(strings.ToUpper(norm.NFKC.String(typed))) {
		switch {
		case r >= '0' && r <= '9':
			digits = append(digits, int(r-'0'))
		case unicode.IsLetter(r):
			return nil, node.Errorf(node.Invalid, "Mã này chỉ gồm chữ số.", "this code has only digits")
		}
	}
	if want := size / 2 * groupDigits; len(digits) != want {
		return nil, node.Errorf(node.Invalid, "Mã có %d chữ số; bạn đã gõ %d.",
			"the code has %d digits; you have typed %d", want, len(digits))
	}
	var b []byte
	for group := range slices.Chunk(digits, groupDigits) {
		n, number := 0, len(b)/2+1
		for _, digit := range group {
			n = 10*n + digit
		}
		if n%groupFactor != number%groupFactor || n/groupFactor > 0xffff {
			return nil, node.Errorf(node.Invalid, "Nhóm số thứ %d gõ sai. Hãy so lại từng chữ số.",
				"group %d is mistyped; compare it digit by digit", number)
		}
		b = binary.BigEndian.AppendUint16(b, uint16(n/groupFactor))
	}
	return b, nil
}
