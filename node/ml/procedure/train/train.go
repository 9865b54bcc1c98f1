// Package train trains the model of package procedure. Only `make models` links it.
//
// Its texts are in three splits. All but the procedures' names are model-written and model-labelled.
//
//   - Training: the names of the procedures that ship and what people call them, the corpus's questions.jsonl, and
//     phrases.txt, social.txt, events.txt, lacking.txt and notions.txt here.
//   - Calibration: calibration.txt, and two of the corpus's questions for each procedure. A first model is trained
//     without them, and its answers to them calibrate the scores. The shipped model then learns from those two
//     questions as well. Use this split to tune.
//   - Test: one more of the corpus's questions for each procedure, and the files *-heldout.txt. They are only stored
//     in the model, for `vungxa bench ai`.
package train

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io/fs"
	"iter"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/procedure"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

var (
	//go:embed notions.txt
	notionsFile string // groups of synonyms
	//go:embed phrases.txt
	phrasesFile string // what citizens say to ask for each procedure
	//go:embed social.txt
	socialFile string // the same for social.json and more.jsonl
	//go:embed events.txt
	eventsFile string // life events that ask for the plain procedure, not a benefit
	//go:embed lacking.txt
	lackingFile string // requests that no procedure serves
	//go:embed calibration.txt
	calibrationFile string // questions for calibrating the scores
	//go:embed *-heldout.txt
	heldOutFiles embed.FS // test questions
)

// heldOutSets name the files SET-heldout.txt.
var heldOutSets = []string{"everyday", "social", "named", "lacking"}

// question is a text and the code of the procedure that it asks for, or procedure.None.
type question struct{ code, text string }

// Train returns the sections of the model.
func Train(corpus fs.FS) (models.Sections, error) {
	byCode, err := readQuestions(corpus)
	if err != nil {
		return nil, err
	}
	list, err := procedures.All()
	if err != nil {
		return nil, err
	}
	heldOut, err := holdOut(byCode, list)
	if err != nil {
		return nil, err
	}
	var training, withheld []question
	for p := range list.Each {
		for i, text := range byCode[p.Code] {
			if i%4 == int(crc32.ChecksumIEEE([]byte(p.Name))%4) {
				withheld = append(withheld, question{p.Code, text})
			} else {
				training = append(training, question{p.Code, text})
			}
		}
	}
	training = slices.Concat(training, questionsIn(phrasesFile+socialFile+eventsFile+lackingFile))
	first, err := fit(list, training, nil)
	if err != nil {
		return nil, err
	}
	calibration, err := calibrate(first, slices.Concat(withheld, questionsIn(calibrationFile)))
	if err != nil {
		return nil, err
	}
	final, err := fit(list, slices.Concat(training, withheld), calibration)
	if err != nil {
		return nil, err
	}
	final[procedure.HeldOutSection] = heldOut
	return final, nil
}

// fit trains a classifier on the questions and on the list's own words.
func fit(list *procedures.List, questions []question, calibration *procedure.Calibration) (models.Sections, error) {
	texts := map[string][]string{}
	for _, q := range questions {
		texts[q.code] = append(texts[q.code], q.text)
	}
	var all []class
	for p := range list.Each {
		all = append(all, newClass(p, slices.Concat(texts[p.Code], list.Said(p.Code), []string{p.Name})))
	}
	all = append(all, newClass(procedures.Found{Code: procedure.None, Field: procedure.None}, texts[procedure.None]))
	l := newLearner(all, readNotions(all))
	l.learn()
	for i, c := range all {
		if list.Said(c.Code) != nil {
			l.head.Bias[i]++ // people ask for these far more often than the texts do
		}
	}
	features := l.encode()
	l.head.Calibration = calibration
	head, err := json.Marshal(l.head)
	return models.Sections{procedure.HeadSection: string(head), procedure.FeaturesSection: string(features)}, err
}

func questionsIn(file string) (all []question) {
	for code, text := range entries(file) {
		all = append(all, question{code, text})
	}
	return all
}

// Phrases yields the texts of phrases.txt, each with the code of its procedure or procedure.None.
func Phrases() iter.Seq2[string, string] { return entries(phrasesFile) }

// class is a procedure and the texts that mean it.
type class struct {
	procedures.Found
	texts [][]procedure.Word
}

func newClass(p procedures.Found, texts []string) class {
	c := class{Found: p}
	for _, text := range texts {
		c.texts = append(c.texts, procedure.Words(text))
	}
	return c
}

func readQuestions(corpus fs.FS) (map[string][]string, error) {
	file, err := fs.ReadFile(corpus, "questions.jsonl")
	byCode := map[string][]string{}
	for line := range bytes.Lines(file) {
		var q struct{ Code, Question string }
		if err := json.Unmarshal(line, &q); err != nil {
			return nil, fmt.Errorf("read questions.jsonl: %w", err)
		}
		byCode[q.Code] = append(byCode[q.Code], q.Question)
	}
	return byCode, err
}

// holdOut removes one question of each procedure from questions, and returns the model's section of test questions.
func holdOut(questions map[string][]string, list *procedures.List) (string, error) {
	var out strings.Builder
	for p := range list.Each {
		asked := questions[p.Code]
		if len(asked) == 0 {
			continue
		}
		i := int(crc32.ChecksumIEEE([]byte(p.Code)) % uint32(len(asked)))
		fmt.Fprintf(&out, "all\t%s\t%s\n", p.Code, asked[i])
		if len(list.Said(p.Code)) > 0 {
			fmt.Fprintf(&out, "common\t%s\t%s\n", p.Code, asked[i])
		}
		questions[p.Code] = slices.Delete(asked, i, i+1)
	}
	for _, set := range heldOutSets {
		file, err := heldOutFiles.ReadFile(set + "-heldout.txt")
		if err != nil {
			return "", err
		}
		for code, text := range entries(string(file)) {
			fmt.Fprintf(&out, "%s\t%s\t%s\n", set, code, text)
		}
	}
	return out.String(), nil
}

// entries reads lines like "name: one|two".
func entries(file string) iter.Seq2[string, string] {
	return func(yield func(name, text string) bool) {
		for line := range strings.Lines(file) {
			name, texts, _ := strings.Cut(strings.TrimSpace(line), ": ")
			for text := range strings.SplitSeq(texts, "|") {
				if !strings.HasPrefix(name, "#") && !yield(name, text) {
					return
				}
			}
		}
	}
}

// readNotions parses the table of phrases and the notions that they stand for. It also lists a single word without its
// accents, if that is what the bare letters mostly mean in the texts.
func readNotions(all []class) procedure.Notions {
	typed, plain := map[string]int{}, map[string]int{}
	for _, c := range all {
		for _, w := range slices.Concat(c.texts...) {
			typed[w.Typed]++
			plain[w.Plain]++
		}
	}
	notions := procedure.Notions{}
	for notion, phrase := range entries(notionsFile) {
		words := procedure.Words(phrase)
		bare := procedure.Plain(words)
		if len(words) == 1 {
			notions[phrase] = append(notions[phrase], notion)
		}
		if len(words) > 1 || bare != phrase && 2*typed[phrase] >= plain[bare] {
			notions[bare] = append(notions[bare], notion)
		}
	}
	return notions
}
