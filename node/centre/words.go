package centre

import (
	"errors"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
)

// above maps the terms for an office and its province to those for a province and the centre.
var above = map[string]string{
	"tỉnh": "trung ương", "Tỉnh": "Trung ương", "xã": "tỉnh", "Xã": "Tỉnh", "văn phòng": "tỉnh", "Văn phòng": "Tỉnh",
	"a province": "the centre", "A province": "The centre", "another province": "another centre", "province": "centre",
	"an office": "a province", "office": "province", "offices": "provinces", "Offices": "Provinces",
	"commune": "province", "communes": "provinces", "Communes": "Provinces",
}

// parties matches the words that Raise looks up. Names (Tỉnh Cao Bằng) and paths match whole, and so stay unchanged.
var parties = lazyregexp.New(
	`(?:Tỉnh|Xã) \p{Lu}|\S*[/\\]\S*|(?:[Aa]|another) province\b|an office\b|[Vv]ăn phòng|[\pL\pN_-]+`)

// Raise rewords a sentence about an office and its province for a province and the centre.
//
// Deprecated: It can't tell the program's words from a user's, so it may change a name such as "Tỉnh ủy". The
// centre's commands and the uplink word their sentences for the right level themselves.
func Raise(sentence string) string {
	return parties.ReplaceAllStringFunc(sentence, func(word string) string {
		if raised, ok := above[word]; ok {
			return raised
		}
		return word
	})
}

// Raised rewords an error about an office and its province for a province and the centre.
//
// Deprecated: See [Raise].
func Raised(err error) error {
	var e *node.Error
	if !errors.As(err, &e) {
		return err
	}
	return &node.Error{Code: e.Code, Message: node.Text{VI: Raise(e.Message.VI), EN: Raise(e.Message.EN)}, Fields: e.Fields, Err: e.Err}
}
