package accents

import (
	"slices"
	"strings"
	"unicode"
)

// Names is what the model knows about people's names, all in lower case.
type Names struct {
	Family map[string]bool     // with and without accents
	Parts  map[string][]string // the spellings of a bare syllable in names, the most common first
	Public map[string]bool     // bare phrases that only look like a person's name: "ha noi"
}

var (
	// titles come before the name of a person or a hamlet. The model often misreads those of bareTitles.
	titles     = strings.Fields("ông bà anh chị em cháu cô chú bác cụ bé dì cậu thầy tên thôn bản xóm ấp buôn")
	bareTitles = strings.Fields("ong ba chi chau co chu bac ban")
	// onlyFamily are family names that mean nothing else, so they need no capital to be known.
	onlyFamily   = strings.Fields("nguyễn huỳnh bùi đặng trịnh")
	commonFamily = strings.Fields("nguyen tran le pham hoang phan vo ngo lo")
	// compounds have what looks like a middle name.
	compounds = []string{"tư vấn", "đô thị", "hoa văn", "văn bản", "văn phòng", "văn bằng", "văn hóa", "thị trường", "thị trấn", "thi công", "vận tải"}
)

const maxName = 5 // syllables

// Name is the tokens From..To-1 of a sentence.
type Name struct {
	From, To int
	Phrase   string // bare and with its title, as Public would list it
}

// In returns the personal names in a sentence. read holds the likeliest Key of each token.
func (n *Names) In(sentence []Token, read []string) (names []Name) {
	for i := 0; i < len(sentence); i++ {
		bare := Strip(read[i])
		if bare == "ong" || !n.Family[bare] && !sentence[i].Capital() {
			continue
		}
		first, end := i, min(i+maxName, len(sentence))
		if i > 0 && (slices.Contains(titles, read[i-1]) || sentence[i].Title() && n.Parts[bare] != nil && slices.Contains(bareTitles, Strip(read[i-1]))) {
			first--
		}
		length := n.length(sentence[i:end], read[i:end], first < i, i == 0 && len(sentence) < maxName)
		if length == 0 {
			continue
		}
		phrase := Strip(strings.Join(read[first:i+length], " "))
		if !n.Public[phrase] && (length == 1 || !n.Public[Strip(strings.Join(read[i:i+length], " "))]) {
			names = append(names, Name{i, i + length, phrase})
		}
		i += length - 1
	}
	return names
}

// length returns the number of syllables of the name that the tokens begin with, or 0. read has each token's likeliest
// Key. titled means that they follow a title, and alone that they stand alone, as in the cell of a table.
func (n *Names) length(tokens []Token, read []string, titled, alone bool) int {
	words := leading(len(tokens), func(i int) bool { return strings.ContainsFunc(read[i], unicode.IsLetter) })
	capitals := leading(words, func(i int) bool { return tokens[i].Capital() })
	middle := words >= 3 && slices.Contains([]string{"van", "thi"}, Strip(read[1]))
	family, common := n.Family[Strip(read[0])], slices.Contains(commonFamily, Strip(read[0]))
	if tokens[0].Title() && (titled || family && capitals >= 2 || middle && capitals >= 3) {
		return capitals
	}
	if !family || words < 2 {
		return 0
	}
	// Capitals don't help in a text that has none, or nothing else.
	middle = middle && (common && (alone || titled) || !slices.Contains(compounds, read[0]+" "+read[1]) && !slices.Contains(compounds, read[1]+" "+read[2]))
	parts := leading(min(words, 4), func(i int) bool { return i == 0 || i == 2 && middle || n.Parts[Strip(read[i])] != nil })
	switch {
	case middle && (titled || alone || n.Family[read[0]] && (read[1] == "văn" || read[1] == "thị")),
		slices.Contains(onlyFamily, read[0]),
		common && n.Family[read[0]] && parts >= 3 && (titled || alone && parts == words):
		if alone {
			return parts
		}
		return min(parts, 3)
	}
	return 0
}

// leading counts how many of the first n pass a test before one fails.
func leading(n int, passes func(i int) bool) (count int) {
	for count < n && passes(count) {
		count++
	}
	return count
}
