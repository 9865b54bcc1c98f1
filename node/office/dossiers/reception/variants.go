package reception

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

// An official name says what is done, and may go on to say for whom or in which case. Variants are procedures of one
// sector that do the same under different legal conditions. A citizen's request rarely tells which of those she meets.
var (
	conditionStart = lazyregexp.New(` (\(|(đối với|cho đối tượng|(trong )?trường hợp|không|chưa|mà|do) )`)
	legalCondition = lazyregexp.New(` (trường hợp|đối tượng|không|chưa|do) `)
)

const (
	minActionWords = 4 // a shorter action, such as "khai thuế", is the heading of many unrelated procedures
	minSharedWords = 6 // of an action that another name lists among several
)

// splitName divides a procedure's name into its action and its condition, in lower case.
func splitName(name string) (action, condition string) {
	name = strings.TrimPrefix(strings.ToLower(name), "thủ tục ")
	if at := conditionStart.FindStringIndex(name); at != nil {
		return name[:at[0]], name[at[0]:]
	}
	return name, ""
}

func areVariants(a, b procedures.Found) bool {
	if a.Field != b.Field || a.Code == b.Code {
		return false
	}
	first, firstCondition := splitName(a.Name)
	second, secondCondition := splitName(b.Name)
	same := first == second && len(strings.Fields(first)) >= minActionWords
	return (same || listsAction(first, second) || listsAction(second, first)) &&
		legalCondition.MatchString(firstCondition+secondCondition)
}

// listsAction reports whether the last of several actions is what a single one ends with.
func listsAction(several, single string) bool {
	at := strings.LastIndex(several, ",")
	last := several[at+1:]
	return at >= 0 && !strings.Contains(single, ",") && len(strings.Fields(last)) >= minSharedWords &&
		strings.HasSuffix(single, last)
}

// withVariants puts the variants of the first procedure right after it, and then lets none of them be preselected.
func withVariants(text string, all []Asked, list *procedures.List, own []procedures.Own) []Asked {
	if len(all) == 0 || all[0].Replaces != "" || strings.Contains(text, all[0].Code) {
		return all
	}
	var variants []Asked
	for other := range list.Each {
		if !areVariants(all[0].Found, other) || statesCondition(text, all[0], other) {
			continue
		}
		if f, offered := findByCode(list, own, other.Code); offered {
			variants = append(variants, Asked{Found: f, Unsure: true})
		}
	}
	if len(variants) == 0 {
		return all
	}
	all[0].Unsure = true
	if guess := all[0].Guess; guess != nil {
		guess.Score = min(guess.Score, 0.5) // The model's confidence is in the action, and not in the condition.
	}
	rank := func(v Asked) int {
		if i := slices.IndexFunc(all, func(a Asked) bool { return a.Code == v.Code }); i >= 0 {
			return i
		}
		return len(all)
	}
	slices.SortStableFunc(variants, func(a, b Asked) int { return rank(a) - rank(b) })
	return slices.Insert(all, 1, variants...)
}

// statesCondition reports whether a search by name has words of a procedure's condition that its variant lacks. If the
// condition is negated, the search must be so too: "phải xin phép" is a part of "không phải xin phép".
func statesCondition(text string, a Asked, variant procedures.Found) bool {
	_, condition := splitName(a.Name)
	typed, own, others := fold.Words(text), fold.Words(condition), fold.Words(variant.Name)
	negated := func(words []string) bool { return slices.Contains(words, "khong") || slices.Contains(words, "chua") }
	if a.Guess != nil || negated(own) != negated(typed) {
		return false
	}
	pairs := func(words []string) (all [][2]string) {
		for i := 1; i < len(words); i++ {
			all = append(all, [2]string{words[i-1], words[i]})
		}
		return all
	}
	ownPairs, otherPairs := pairs(own), pairs(others)
	return slices.ContainsFunc(pairs(typed), func(pair [2]string) bool {
		return slices.Contains(ownPairs, pair) && !slices.Contains(otherPairs, pair)
	})
}

// findByCode returns a procedure as the office offers it, unless the office no longer receives it.
func findByCode(list *procedures.List, own []procedures.Own, code string) (_ procedures.Found, offered bool) {
	if found := list.Find(code, own, 1); len(found) > 0 && found[0].Code == code {
		return found[0], true
	}
	return procedures.Found{}, false
}
