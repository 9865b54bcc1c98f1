package lists

import (
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The topics of a [ListWord].
const (
	topicHamlet = "hamlet"
	topicClass  = "class"
	topicKind   = "kind"
)

// The answers that are no code.
const (
	answerAdd  = "+"                 // the word is a new hamlet
	answerNone = households.NoHamlet // its rows are left out, or have no hamlet where they need none
)

// maxWords bounds the questions about one list. A column with more distinct values has the wrong role.
const maxWords = 200

// vocabulary gives a list's words their meanings, and collects them for the officer to check.
type vocabulary struct {
	pack    *schema.Pack
	answers map[string]map[string]string // the officer's, by topic and word
	hamlets map[string]string            // codes by spelling; "" where a spelling fits several
	words   []*ListWord
	seen    map[[2]string]*ListWord
}

func newVocabulary(pack *schema.Pack, answers map[string]map[string]string) *vocabulary {
	v := &vocabulary{pack: pack, answers: answers, hamlets: map[string]string{}, seen: map[[2]string]*ListWord{}}
	for _, item := range pack.CodeLists[schema.HamletList].Items {
		for _, name := range []string{item.Code, item.Label.VI, item.Listed} {
			for _, spelling := range spellings(name) {
				if other, taken := v.hamlets[spelling]; !taken {
					v.hamlets[spelling] = item.Code
				} else if v.successor(other) != v.successor(item.Code) {
					v.hamlets[spelling] = ""
				}
			}
		}
	}
	return v
}

// successor returns the hamlet that a code belongs to after all mergers.
func (v *vocabulary) successor(code string) string { return v.pack.Successors.Hamlets.Successor(code) }

const hamletWords = `thôn|bản|xóm|ấp|buôn|tổ dân phố`

var (
	// hamletPrefix keeps its accents, because Bàn and Tô are family names.
	hamletPrefix  = lazyregexp.New(`(?i)^(?:` + hamletWords + `|làng|tdp|tổ|khu phố|tiểu khu|khu|phum|sóc)[\s:.]+`)
	foldedPrefix  = lazyregexp.New(`^(?:thon|ban|xom|ap|buon|to dan pho|lang|tdp|to|khu pho|tieu khu|khu) `)
	hamletInTitle = lazyregexp.New(`(?i)(?:^|\s)((?:` + hamletWords + `)[\s:]+.+?)(?:\s(?:xã|năm|tháng)\s|[,(]|$)`)
	addressParts  = lazyregexp.New(`(?i)[,;(]| [-–] |\s(?:xã|phường)\s|:\s*\d+ hộ`)
)

// spellings returns the forms by which a hamlet's name is compared, the most exact first.
func spellings(name string) (forms []string) {
	words := names.Folded(name)
	if words == "" {
		return nil
	}
	exact := strings.ToLower(tidy(name))
	bare := foldedPrefix.ReplaceAllString(words, "")
	forms = []string{"=" + exact, "=" + hamletPrefix.ReplaceAllString(exact, ""), words, bare}
	if strings.ContainsAny(bare, "0123456789") { // Hamlet 1-2 isn't hamlet 12.
		return forms
	}
	return append(forms, "~"+names.Key(bare))
}

// knownHamlet returns the code of the hamlet with a name, or "".
func (v *vocabulary) knownHamlet(name string) string {
	for _, spelling := range spellings(name) {
		if code := v.hamlets[spelling]; code != "" {
			return code
		}
	}
	return ""
}

// hamletIn returns the part of an address or a heading that names the hamlet.
func (v *vocabulary) hamletIn(text string) string {
	parts, prefixed := addressParts.Split(text, -1), ""
	for i, part := range parts {
		parts[i] = short(names.Capitalised(tidy(strings.ReplaceAll(part, ":", " "))))
		if v.knownHamlet(parts[i]) != "" && (prefixed == "" || hamletPrefix.MatchString(parts[i])) {
			return parts[i]
		}
		if hamletPrefix.MatchString(parts[i]) {
			prefixed = parts[i]
		}
	}
	if prefixed != "" {
		return prefixed
	}
	return parts[0]
}

// groupRules match folded text, and give poverty classes and kinds of payment. The first that matches counts.
var groupRules = []struct {
	topic string
	words *lazyregexp.Regexp
	code  string
}{
	{topicClass, lazyregexp.New(`\b(thoat|khong)( can)? ngheo\b|^kn$`), string(households.NotPoor)},
	{topicClass, lazyregexp.New(`\bngheo\b.*\bcan ngheo\b|\bcan ngheo\b.*\bngheo\b`), ""}, // It names both.
	{topicClass, lazyregexp.New(`\bcan ngheo\b|^h?cn$`), string(households.NearPoor)},
	{topicClass, lazyregexp.New(`\bho ngheo\b|^ngheo$|^h?n$`), string(households.Poor)},
	{topicKind, lazyregexp.New(`\b(luong huu|xa hoi) (va )?tro cap\b|\bkhong co\b`), ""}, // It names several.
	{topicKind, lazyregexp.New(`\b(huu tri xa hoi|htxh)\b`), string(households.SocialPension)},
	{topicKind, lazyregexp.New(`\bluong huu\b|^huu tri$`), string(households.Pension)},
	{topicKind, lazyregexp.New(`\b(co cong|thuong binh|benh binh|liet s[iy]|chat doc)\b`),
		string(households.Merit)},
	{topicKind, lazyregexp.New(`\b(mat suc|tuat|bao hiem xa hoi|bhxh)\b`), string(households.Insurance)},
	{topicKind, lazyregexp.New(`\b(khuyet tat|mo coi|don than|bao tro|btxh|tro cap xa hoi)\b`),
		string(households.SocialAllowance)},
}

// guess returns the code that a word suggests, or "".
func (v *vocabulary) guess(topic, word string) string {
	if topic == topicHamlet {
		return v.knownHamlet(word)
	}
	for _, rule := range groupRules {
		if rule.topic == topic && rule.words.MatchString(names.Folded(word)) {
			return rule.code
		}
	}
	return ""
}

var codeListOf = map[string]string{topicHamlet: schema.HamletList, topicClass: "PhanLoaiHo", topicKind: "LoaiChiTra"}

// meaning counts a row for a word, and returns the word's code, answerNone, or "" while nobody knows. The empty word
// stands for the rows that don't say.
func (v *vocabulary) meaning(topic, word string) string {
	w := v.seen[[2]string{topic, word}]
	if w == nil {
		w = &ListWord{Topic: topic, Word: word, Answer: v.answers[topic][word]}
		adds := w.Answer == answerAdd && topic == topicHamlet && word != ""
		if !adds && w.Answer != answerNone && !v.pack.CodeLists[codeListOf[topic]].Has(w.Answer) {
			w.Answer = v.guess(topic, word)
		}
		v.seen[[2]string{topic, word}], v.words = w, append(v.words, w)
	}
	if w.Rows++; w.Answer == answerAdd {
		return v.firstSpelling(word)
	}
	return w.Answer
}

// firstSpelling returns the name under which a new hamlet is added. "Nà Ca" and "Thôn Nà Ca" are one hamlet.
func (v *vocabulary) firstSpelling(word string) string {
	bare := func(name string) string { return hamletPrefix.ReplaceAllString(name, "") }
	for _, w := range v.words {
		onePrefix := !hamletPrefix.MatchString(w.Word) || !hamletPrefix.MatchString(word)
		same := names.SameWithAccents(w.Word, word) || onePrefix && names.SameWithAccents(bare(w.Word), bare(word))
		if w.Answer == answerAdd && same {
			return w.Word
		}
	}
	return word
}
