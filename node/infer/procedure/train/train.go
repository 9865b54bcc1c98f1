// Package train trains the model of package procedure. Only `make models` links it.
//
// It learns from the names of the built-in procedures, the corpus's questions.jsonl, and phrases.txt and notions.txt in
// this folder. All but the names are model-written. One question for each procedure is held out for `vungxa bench ai`,
// as is everyday-heldout.txt.
package train

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io/fs"
	"iter"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/infer/models"
	"github.com/vungxa/vungxa/node/infer/procedure"
	"github.com/vungxa/vungxa/node/procedures"
)

var (
	//go:embed notions.txt
	notionsFile string
	//go:embed phrases.txt
	phrasesFile string
	//go:embed everyday-heldout.txt
	everydayFile string
)

// Train returns the sections of the model.
func Train(corpus fs.FS) (models.Sections, error) {
	questions, err := readQuestions(corpus)
	if err != nil {
		return nil, err
	}
	list, err := procedures.All()
	if err != nil {
		return nil, err
	}
	heldOut := holdOut(questions, list)
	for code, phrase := range Phrases() {
		questions[code] = append(questions[code], phrase)
	}
	var all []class
	for p := range list.Each {
		c := class{Found: p}
		for _, text := range slices.Concat(questions[p.Code], list.Said(p.Code), []string{p.Name}) {
			c.texts = append(c.texts, procedure.Words(text))
		}
		all = append(all, c)
	}
	none := class{Found: procedures.Found{Code: procedure.None, Field: procedure.None}}
	for _, text := range questions[procedure.None] {
		none.texts = append(none.texts, procedure.Words(text))
	}
	all = append(all, none)
	l := newLearner(all, readNotions(all))
	l.learn()
	for i, c := range all {
		if list.Said(c.Code) != nil {
			l.head.Bias[i]++ // people ask for these far more often than the texts do
		}
	}
	features := l.encode()
	head, err := json.Marshal(l.head)
	return models.Sections{procedure.HeadSection: string(head), procedure.FeaturesSection: string(features), procedure.HeldOutSection: heldOut}, err
}

// Phrases yields the model-written phrases, each with the code of its procedure or procedure.None.
func Phrases() iter.Seq2[string, string] { return entries(phrasesFile) }

// class is a procedure and the texts that mean it.
type class struct {
	procedures.Found
	texts [][]procedure.Word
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

// holdOut removes one question of each procedure, and returns the held-out section.
func holdOut(questions map[string][]string, list *procedures.List) string {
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
	for code, question := range entries(everydayFile) {
		fmt.Fprintf(&out, "everyday\t%s\t%s\n", code, question)
	}
	return out.String()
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

// readNotions also lists a single word without its accents, if that is what the bare letters
// mostly mean in the texts.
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
