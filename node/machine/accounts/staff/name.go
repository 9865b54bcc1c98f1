package staff

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/names"
)

var (
	nameNote = lazyregexp.New(`\([^()]*\)|\[[^\[\]]*\]`)
	// plainTitle matches the titles that can't be the beginning of a name. Old fonts write Đ as Ð.
	plainTitle = lazyregexp.New(
		`(?i)^(?:[đð][/.]c[.: ]*|(?:[đð]c|[đð]ồng chí|ông ?/ ?bà)[.: ]+|(?:ông|bà) ?[.:] ?)`)

	// genderNames stand right after a family name.
	genderNames = []string{"văn", "thị"}
	// familyNames are common as family names, and rare as middle names.
	familyNames = strings.Fields("nguyễn trần lê phạm huỳnh phan võ đặng bùi đỗ hồ ngô lý đinh trương trịnh đoàn " +
		"nông lò lù lường triệu bế ma vàng giàng sùng thào")
)

// tidyName returns the name in a cell without a title, and apart from it the cell's notes in brackets.
func tidyName(cell string) (name, notes string) {
	name = strings.Join(strings.Fields(nameNote.ReplaceAllString(cell, " ")), " ")
	words := strings.Fields(plainTitle.ReplaceAllString(name, ""))
	if beginsWithTitle(words) {
		words = words[1:]
	}
	return names.Capitalised(strings.Join(words, " ")), strings.Join(nameNote.FindAllString(cell, -1), " ")
}

// beginsWithTitle reports whether a name begins with Ông or Bà as a title. Ông is a family name too, and Bà may be the
// family name Bá mistyped, so in doubt the word stays.
func beginsWithTitle(words []string) bool {
	if len(words) < 3 {
		return false
	}
	first, second, third := strings.ToLower(words[0]), strings.ToLower(words[1]), strings.ToLower(words[2])
	switch {
	case first != "ông" && first != "bà":
		return false
	case len(words) > 3 && slices.Contains(familyNames, second),
		len(words) > 3 && slices.Contains(genderNames, third) && second != "thị":
		return true
	}
	return first == "bà" && !slices.Contains(genderNames, second)
}
