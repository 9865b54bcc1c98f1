package schema

import (
	"strings"
	"time"
	"unicode"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// officialCode is a dossier's code in the national system: the agency, the day and a serial,
// as H15.50.05.13-261008-0975 or G09.20-20260609-0092637. Until 2026 the agency stood behind
// other numbers, as in 000.00.12.H18-250910-0001. An import may have set the name of the
// source before it.
var officialCode = lazyregexp.New(`(?:^|/)((?:[0-9]{3}\.[0-9]{2}\.[0-9]{2}\.)?[A-Z][0-9]{2}(?:\.[0-9]+)*-([0-9]{6}|[0-9]{8})-[0-9]{4,7})$`)

// OfficialCode extracts the national portal's dossier code from an imported number. It returns "" if there is none, as
// in an office's own number, which begins with letters only.
func OfficialCode(number string) string {
	if found := officialCode.FindStringSubmatch(number); found != nil {
		return found[1]
	}
	return ""
}

// TypedOfficialCode normalizes a national portal's dossier code that someone typed or pasted, ignoring spaces, line
// breaks, dash variants and case. It returns "" if the text isn't such a code or has an invalid date.
func TypedOfficialCode(typed string) string {
	text := strings.Map(func(r rune) rune {
		switch {
		case unicode.Is(unicode.Pd, r):
			return '-'
		case unicode.IsSpace(r), unicode.Is(unicode.Cf, r):
			return -1
		}
		return unicode.ToUpper(r)
	}, typed)
	found := officialCode.FindStringSubmatch(text)
	if found == nil || found[1] != text {
		return ""
	}
	day := found[2]
	if _, err := time.Parse("20060102", "20"[:8-len(day)]+day); err != nil {
		return ""
	}
	return text
}
