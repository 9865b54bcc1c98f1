package schema

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/text/dates"
	"github.com/vungxa/vungxa/node/base/text/fold"
)

// This file translates between answers and the lines "question: answer", which are all that older programs know.

// later ("leave for later") is the text that stands in a line of answers for a required answer not yet given.
const later = "để sau"

// IsNone reports whether an answer says that there is no such thing, or that nobody knows it. That is an answer too.
func IsNone(answer string) bool {
	return slices.Contains([]string{"khong", "khongco", "chuaco", "khongro", "khongbiet", "none"}, squeeze(answer))
}

func squeeze(s string) string { return strings.Join(fold.Words(s), "") }

func (c *Collection) linesOf(values map[string]any) []string {
	lines, _ := values[c.Answers.Lines].([]string)
	return lines
}

// labelled returns the questions of a record's procedure, and then all other answers under their fields' labels.
func (c *Collection) labelled(values map[string]any) []Question {
	all := slices.Clone(c.Questions(values))
	taken := map[string]bool{}
	for _, q := range all {
		taken[q.Field], taken[c.yearOf(q.Field)] = true, true
	}
	for _, f := range c.Fields {
		if f.Answer && !taken[f.Name] {
			all = append(all, Question{Field: f.Name, Label: f.Label.VI})
			taken[f.Year] = true
		}
	}
	return all
}

// answerLine is a parsed "question: answer" line, the form in which older programs store a citizen's answers.
type answerLine struct {
	question string // the field of the question that it answers; empty if it names none
	field    string // the same, or the year beside it
	value    any    // nil if the answer is open or can't be read
}

func (c *Collection) readLine(questions []Question, line string) answerLine {
	for _, q := range questions {
		for _, label := range [...]string{q.Label, q.Formerly} {
			text, ok := strings.CutPrefix(line, label)
			if text, colon := strings.CutPrefix(text, ": "); ok && colon && label != "" {
				field, value := c.byName[q.Field].readAnswer(text)
				return answerLine{q.Field, field, value}
			}
		}
	}
	return answerLine{}
}

// IsOpenLine reports whether a line of answers only says that its question will be answered later.
func IsOpenLine(line string) bool { return strings.HasSuffix(line, ": "+later) }

// readAnswer reads an answer as an officer typed it. It returns the field that takes it, and nil if none does.
func (f *Field) readAnswer(text string) (field string, value any) {
	switch {
	case text == later:
	case f.Type == Date:
		if t, ok := dates.Read(text); ok && t.Equal(t.Truncate(24*time.Hour)) { // A date field would lose the hour.
			value = t.Format(time.DateOnly)
		} else if t, err := time.Parse("02012006", text); err == nil { // The page's date box takes bare digits.
			value = t.Format(time.DateOnly)
		}
		if year, err := strconv.ParseInt(text, 10, 64); err == nil && len(text) == 4 && f.Year != "" {
			return f.Year, year
		}
	case f.Type == Integer:
		if n, err := strconv.ParseInt(text, 10, 64); err == nil {
			value = n
		}
	case f.Type == Code:
		name := squeeze(text)
		for _, item := range f.codes.Items {
			if name == squeeze(item.Label.VI) || name == squeeze(item.Label.EN) {
				value = item.Code
			}
		}
	default:
		value = text
	}
	value, _ = f.Parse(value) // what the field would refuse stays a line
	return f.Name, value
}

// ReadLines returns the answers that can be read from some lines of a record, by field.
func (c *Collection) ReadLines(values map[string]any, lines []string) map[string]any {
	answers, questions := map[string]any{}, c.labelled(values)
	for _, line := range lines {
		if read := c.readLine(questions, line); read.value != nil && answers[read.field] == nil {
			answers[read.field] = read.value
		}
	}
	return answers
}

// unreadLines returns the "question: answer" lines that name no known question or whose answer can't be parsed,
// except those that say "answer later". The record's values determine its questions.
func (c *Collection) unreadLines(values map[string]any, lines []string) []string {
	questions := c.labelled(values)
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool {
		return IsOpenLine(line) || c.readLine(questions, line).value != nil
	})
}

// WriteLines returns the lines for a record's answers. Of the old lines it keeps those that still hold, in their own
// spelling, and those that can't be read, unless their question has been answered since.
func (c *Collection) WriteLines(values map[string]any, old []string) []string {
	questions := c.labelled(values)
	read := map[string]answerLine{}
	for _, line := range old {
		read[line] = c.readLine(questions, line)
	}
	var lines []string
	keep := func(holds func(line string, read answerLine) bool) (found bool) {
		for _, line := range old {
			if holds(line, read[line]) && !slices.Contains(lines, line) {
				lines, found = append(lines, line), true
			}
		}
		return found
	}
	// Answers that the procedure doesn't ask for get a new line only while the list has room.
	asked := len(c.Questions(values))
	room := MaxItems - asked - len(old)
	for i, q := range questions {
		text := c.answerText(q.Field, values)
		kept := keep(func(line string, r answerLine) bool {
			if r.value == nil {
				return r.question == q.Field && text == "" && !IsOpenLine(line)
			}
			return r.question == q.Field && r.value == values[r.field]
		})
		switch {
		case kept:
		case text != "" && i < asked:
			lines = append(lines, q.Label+": "+text)
		case text != "" && room > 0:
			lines, room = append(lines, q.Label+": "+text), room-1
		case q.Required:
			lines = append(lines, q.Label+": "+later)
		}
	}
	keep(func(_ string, r answerLine) bool { return r.question == "" })
	if sameLines(lines, old) {
		return old
	}
	return lines
}

// sameLines reports whether two lists have the same lines, in any order.
func sameLines(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

func withoutOpen(lines []string) []string { return slices.DeleteFunc(slices.Clone(lines), IsOpenLine) }

// answerText returns an answer as people write it, or "".
func (c *Collection) answerText(field string, values map[string]any) string {
	f := c.byName[field]
	switch v := values[field].(type) {
	case int64:
		return strconv.FormatInt(v, 10)
	case string:
		if t, ok := day(v); ok && f.Type == Date {
			return t.Format("02/01/2006")
		}
		if f.codes != nil {
			if item, ok := f.codes.Item(v); ok {
				return item.Label.VI
			}
		}
		return v
	}
	if f.Year != "" {
		return c.answerText(f.Year, values)
	}
	return ""
}
