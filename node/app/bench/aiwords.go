package bench

import (
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/procedure"
)

// heldOutSet returns the lines of a held-out section that belong to a set, without its name.
func heldOutSet(section, set string) (lines []string) {
	all, _ := models.Section(section) // the task's model has opened, so the file is sound
	for line := range strings.Lines(all) {
		if rest, has := strings.CutPrefix(line, set+"\t"); has {
			lines = append(lines, strings.TrimSpace(rest))
		}
	}
	return lines
}

func percentOf(name string, part, whole int, aim *float64) Figure {
	return Figure{Name: name, Value: 100 * float64(part) / float64(max(whole, 1)), Unit: "%", Budget: aim, AtLeast: true}
}

// suggestionCount counts questions by where the right procedure came, and the suggestions that were sure.
type suggestionCount struct{ questions, first, amongThree, sure, sureRight int }

// countSuggestions asks the model about lines of a code, a tab and a question.
func countSuggestions(m *procedure.Model, lines []string) suggestionCount {
	n := suggestionCount{questions: len(lines)}
	for _, line := range lines {
		code, question, _ := strings.Cut(line, "\t")
		for rank, s := range m.Suggest(question, 3) {
			right, sure := s.Value == code, s.Score >= procedure.Sure
			if right {
				n.amongThree++
			}
			if right && rank == 0 {
				n.first++
			}
			if sure {
				n.sure++
			}
			if sure && right {
				n.sureRight++
			}
		}
	}
	return n
}

func aiProcedure(now func() time.Time, report Report) error {
	m, err := procedure.Shipped()
	if err != nil {
		return err
	}
	aims := map[string]*float64{"everyday": budget(85), "all": budget(50), "social": budget(85)}
	var sure, sureRight int
	for _, set := range []string{"everyday", "common", "all", "social", "named", "lacking"} {
		name, n := "procedure_"+set, countSuggestions(m, heldOutSet(procedure.HeldOutSection, set))
		report(Figure{Name: name, Value: float64(n.questions), Unit: "model-written questions"})
		if set != "lacking" { // these have no right answer
			report(percentOf(name+"_first", n.first, n.questions, aims[set]))
			report(percentOf(name+"_among_three", n.amongThree, n.questions, nil))
		}
		report(percentOf(name+"_preselected", n.sure, n.questions, nil))
		if set != "common" { // it is a part of "all"
			sure, sureRight = sure+n.sure, sureRight+n.sureRight
		}
	}
	report(Figure{Name: "procedure_sure", Value: float64(sure), Unit: "suggestions scored 0.8 or more"})
	report(percentOf("procedure_sure_right", sureRight, sure, budget(95)))
	var times []time.Duration
	for _, line := range heldOutSet(procedure.HeldOutSection, "common")[:10] {
		_, question, _ := strings.Cut(line, "\t")
		for typed := range question {
			began := now()
			m.Suggest(question[:typed], 3)
			times = append(times, now().Sub(began))
		}
	}
	spread(report, "procedure_key_press", times, time.Millisecond, "ms", budget(30))
	return nil
}

func aiAccents(now func() time.Time, report Report) error {
	aims := map[string]*float64{"decrees": budget(99.1), "procedures": budget(99.4)}
	for _, set := range []string{"decrees", "procedures", "written_petitions"} {
		if err := Accents("accents_"+set, heldOutSet(accents.HeldOutSection, set), aims[set], now, report); err != nil {
			return err
		}
	}
	return nil
}

// Accents strips lines of their accents and reports how many syllables come back right, with aim as the budget. A name
// that is left for a person to spell counts as wrong; hoà and hòa count as the same.
func Accents(name string, lines []string, aim *float64, now func() time.Time, report Report) error {
	m, err := accents.Shipped()
	if err != nil {
		return err
	}
	var count syllableCount
	var took time.Duration
	for _, line := range lines {
		line = norm.NFC.String(line)
		bare, began := accents.Strip(line), now()
		restored := m.Restore(bare).Value
		took += now().Sub(began)
		count.add(line, restored)
	}
	report(Figure{Name: name, Value: float64(count.all), Unit: "syllables"})
	report(percentOf(name+"_right", count.all-count.wrong, count.all, aim))
	report(percentOf(name+"_errors_marked", count.marked, count.wrong, nil))
	report(Figure{Name: name + "_time", Value: float64(took.Microseconds()) / float64(max(count.all, 1)), Unit: "µs a syllable"})
	return nil
}

type syllableCount struct{ all, wrong, marked int }

func (c *syllableCount) add(line string, restored accents.Restored) {
	got, marked := []rune(restored.Text), map[int]bool{}
	for _, d := range restored.Doubts {
		marked[d.At] = true
	}
	onlyLetters := strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return r
		}
		return ' '
	}, line)
	at := 0
	for want := range strings.SplitSeq(onlyLetters, " ") {
		n := utf8.RuneCountInString(want)
		c.all += min(n, 1)
		if accents.Key(string(got[at:at+n])) != accents.Key(want) {
			c.wrong++
			if marked[at] {
				c.marked++
			}
		}
		at += n + 1
	}
}
