package engine

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file finds the drafts that are about a person whose data are erased. A draft is what an officer has typed, in a
// shape that only the page knows, so it is searched as text.

// minIdentifier is the length from which a number or an e-mail address is taken to mean one person.
const minIdentifier = 8

// draftMarks identifies the drafts about one person. Each mark is a list of texts, such as a name and a birth date; a
// draft matches if it contains all texts of any one mark, however they are spelled and spaced.
type draftMarks [][]string

func (marks draftMarks) match(draft string) bool {
	draft = strings.ReplaceAll(draft, `\n`, " ") // A line break in JSON would join the next word.
	lacks := func(text string) bool { return !names.Mentions(draft, text) }
	return slices.ContainsFunc(marks, func(mark []string) bool { return !slices.ContainsFunc(mark, lacks) })
}

// marksOfPerson returns the marks of the person whom a record is about: her identity number, her telephone, her e-mail
// address, and her name together with her birth or her address. Her name alone isn't enough, since others have it too.
func marksOfPerson(c *schema.Collection, values map[string]any) (marks draftMarks) {
	person := c.People()[0]
	text := func(field string) string {
		s, _ := values[field].(string)
		return s
	}
	for _, field := range []string{person.Number, person.Phone, person.Email} {
		id := names.Key(text(field))
		// "Không có" and "000000000000" stand for nobody.
		if len(id) >= minIdentifier && strings.ContainsAny(text(field), "123456789@") && strings.Trim(id, id[:1]) != "" {
			marks = append(marks, []string{id})
		}
	}
	details := []string{text(person.Address)}
	if born, err := time.Parse(time.DateOnly, text(person.Born)); err == nil {
		details = append(details, text(person.Born), born.Format("02/01/2006"), born.Format("2/1/2006"))
	}
	if born, ok := c.Field(person.Born); ok {
		if year, known := values[born.Year].(int64); known {
			details = append(details, strconv.FormatInt(year, 10))
		}
	}
	for _, detail := range details {
		marks = append(marks, []string{text(person.Name), detail}) // No draft has an empty text.
	}
	return marks
}
