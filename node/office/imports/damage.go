package imports

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/schema"
)

// These match values that were damaged before the import, mostly by Excel.
var (
	errorValue    = lazyregexp.New(`^#(?:N/A|(?:REF|VALUE|DIV/0|NUM|NULL|SPILL)!|NAME\?|##+)$`)
	withExponent  = lazyregexp.New(`^\d(?:[.,]\d+[eE][+-]?|[eE]\+)\d{1,3}$`)
	garbled       = lazyregexp.New(`\x{FFFD}|á[º»][^ .,]|Æ[°¡]|Ä[‘ƒ]|Ã[¡-º]`) // or UTF-8 that was read as Western
	lostInWord    = lazyregexp.New(`\?+\p{Ll}|(?:\p{Lu}|^|\s)\?+\p{Lu}|(?:^|\s)(?i:[bcdđghklmnpqrstvx]{1,3})\?(?:\s|$)`)
	webAddress    = lazyregexp.New(`\S*(?:://|www\.|\?\w+=)\S*`)
	shortIdentity = lazyregexp.New(`^[12468][0-3]\d{8}$`) // of the provinces 001 to 008; or a tax number
	shortPhone    = lazyregexp.New(`^(?:[35789]\d{8}|2\d{9})$`)
	procedureCode = lazyregexp.New(`^\d\.\d{6}$`)
	numberLike    = lazyregexp.New(`^\d(?:[.,]\d+|[.,]?\d{3}[.,]?\d{3})$`)
)

// damage returns a finding for a value that its field would accept but that looks corrupted, such as garbled letters.
func (v *converter) damage(f *schema.Field, from sheet.Cell) *RowError {
	text, clock := from.Text, v.Collection.Clock
	switch {
	case strings.ContainsFunc(text, isOftenGarbled) && garbled.MatchString(text):
		return lostLetters.found()
	case strings.Contains(text, "?"):
		return questionMarks(f, text)
	case withExponent.MatchString(text):
		return exponent.found()
	case from.Kind == sheet.Date:
		return becameDate.found()
	case f.Name == v.person.Number:
		return identityDamage(text)
	case f.Name == v.person.Phone && shortPhone.MatchString(text):
		return maybeLostZero.found()
	case clock != nil && f.Name == clock.Procedure && numberLike.MatchString(text) && !procedureCode.MatchString(text):
		return oddProcedure.found()
	}
	return nil
}

// questionMarks reports question marks that stand for lost letters. In a person's name, they all do.
func questionMarks(f *schema.Field, text string) *RowError {
	switch n := len(lostInWord.FindAllString(webAddress.ReplaceAllString(text, ""), 2)); {
	case f.Person, n > 1, n == 1 && f.Type != schema.Multiline:
		return lostLetters.found()
	case n == 1:
		return maybeLostLetter.found()
	}
	return nil
}

// identityDamage reports an identity number that has lost digits. Current numbers have 12, and old ones 9.
func identityDamage(text string) *RowError {
	digits := ungrouped.Replace(strings.TrimSuffix(text, ".0"))
	switch {
	case !isDigits(digits):
	case len(digits) == 11, len(digits) == 8:
		return lostZero.found(len(digits))
	case shortIdentity.MatchString(digits):
		return maybeLostZero.found()
	}
	return nil
}

func isOftenGarbled(r rune) bool {
	return r == '\ufffd' || r == 'º' || r == '»' || r == 'Æ' || r == 'Ä' || r == 'Ã'
}
