// Package train trains the model of package petition. Only `make models` links it.
//
// It learns from the corpus's petitions.jsonl, and from lexicon.txt and examples.txt in this folder. All three are
// model-written. One in seven of the corpus's petitions is held out for `vungxa bench ai`.
package train

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/petition"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

var (
	//go:embed lexicon.txt
	lexiconFile string // groups of synonyms
	//go:embed examples.txt
	examplesFile string // petitions with their topics, and urgent calls for help
)

// sample is a text and its answers. Those that are empty teach nothing.
type sample struct {
	text    string
	answers [len(petition.Classes)]string
	weight  float64
}

// Train returns the sections of the model.
func Train(corpus fs.FS) (models.Sections, error) {
	all, err := readPetitions(corpus)
	if err != nil {
		return nil, err
	}
	refineTopics(all)
	var heldOut strings.Builder
	all = slices.DeleteFunc(all, func(s sample) bool {
		if crc32.ChecksumIEEE([]byte(s.text))%7 != 0 {
			return false
		}
		fmt.Fprintf(&heldOut, "written\t%s\t%s\n", strings.Join(s.answers[:], "\t"), s.text)
		return true
	})
	corrections, err := readCorrections(corpus)
	if err != nil {
		return nil, err
	}
	sections, err := fit(all, corrections)
	sections[petition.HeldOutSection] = heldOut.String()
	return sections, err
}

// formerTopics lists where the corpus, which has only the first twelve topics, puts the petitions of each later one.
var formerTopics = map[string][]string{
	"irrigation": {"water", "other"}, "land": {"building", "other"}, "benefits": {"health_education", "other"},
	"farming": {"other"},
}

// refineTopics moves a petition to a later topic if it has more of that topic's phrases than of its own.
func refineTopics(all []sample) {
	lexicon, _ := readLexicon(all)
	for i, s := range all {
		counts := map[string]float64{}
		for _, f := range lexicon.Features(s.text) {
			if family, found := strings.CutPrefix(f.Key, petition.KindFamily); found {
				counts[family] = f.Count
			}
		}
		for _, topic := range petition.Topics {
			if slices.Contains(formerTopics[topic], s.answers[0]) && counts[topic] > counts[all[i].answers[0]] {
				all[i].answers[0] = topic
			}
		}
	}
}

func fit(all []sample, corrections map[string]float64) (models.Sections, error) {
	all = slices.Concat(all, readExamples())
	lexicon, phrases := readLexicon(all)
	all = append(all, phrases...)
	for i := range all {
		all[i].weight *= 1 + corrections[all[i].answers[0]]
	}
	l := newLearner(all, lexicon)
	l.learn()
	features := l.encode()
	head, err := json.Marshal(l.head)
	return models.Sections{petition.HeadSection: string(head), petition.FeaturesSection: string(features)}, err
}

// placeholder stands in the corpus for a name or a number.
var placeholder = lazyregexp.New(`<[^>]*>`)

func readPetitions(corpus fs.FS) (all []sample, err error) {
	file, err := fs.ReadFile(corpus, "petitions.jsonl")
	for line := range bytes.Lines(file) {
		var p struct {
			Text, Topic, Unit string
			Urgent            bool
		}
		if err := json.Unmarshal(line, &p); err != nil {
			return nil, fmt.Errorf("read petitions.jsonl: %w", err)
		}
		text := strings.Join(strings.Fields(placeholder.ReplaceAllString(p.Text, "")), " ")
		all = append(all, sample{text, [...]string{p.Topic, p.Unit, strconv.FormatBool(p.Urgent)}, 1})
	}
	return all, err
}

// readCorrections returns the share of each topic in what offices have corrected, from lines
// like "water 12". The model has missed those topics, so their petitions weigh more.
func readCorrections(corpus fs.FS) (map[string]float64, error) {
	file, err := fs.ReadFile(corpus, "corrections.txt")
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	counts, total := map[string]float64{}, 0.0
	for line := range strings.Lines(string(file)) {
		var code string
		var n uint
		if _, err := fmt.Sscan(line, &code, &n); err != nil {
			return nil, fmt.Errorf("read corrections.txt, whose lines are a topic and a count: %w", err)
		}
		for _, topic := range petition.Topics {
			if petition.Code(topic) == code {
				counts[topic] += float64(n)
				total += float64(n)
			}
		}
	}
	for topic := range counts {
		counts[topic] /= max(total, 1)
	}
	return counts, err
}

// readExamples reads lines like "topic: text", and "urgent: one|two".
func readExamples() (all []sample) {
	for line := range strings.Lines(examplesFile) {
		switch answer, text, _ := strings.Cut(strings.TrimSpace(line), ": "); {
		case slices.Contains(petition.Topics, answer):
			all = append(all, sample{text, [len(petition.Classes)]string{answer}, 1})
		case answer == "urgent":
			for text := range strings.SplitSeq(text, "|") {
				all = append(all, sample{text, [...]string{"", "", "true"}, 1})
			}
		}
	}
	return all
}

// readLexicon reads lines like "topic/notion: one|two". It also lists a phrase without its
// accents; a single word only if that is what the bare letters mostly mean in the texts. Each phrase of a topic
// is a small sample too.
func readLexicon(texts []sample) (lexicon petition.Lexicon, phrases []sample) {
	typed, plain := map[string]int{}, map[string]int{}
	for _, s := range texts {
		for _, w := range tokenize.Split(s.text, len(s.text)) {
			typed[w.Typed]++
			plain[w.Plain]++
		}
	}
	lexicon = petition.Lexicon{}
	for line := range strings.Lines(lexiconFile) {
		notion, listed, _ := strings.Cut(strings.TrimSpace(line), ": ")
		if strings.HasPrefix(notion, "#") {
			continue
		}
		for phrase := range strings.SplitSeq(listed, "|") {
			all := tokenize.Split(phrase, len(phrase))
			spelled, bare := petition.Spelling(all), tokenize.Plain(all)
			lexicon[spelled] = append(lexicon[spelled], notion)
			if bare != spelled && (len(all) > 1 || 3*typed[phrase] >= 2*(plain[bare]-typed[bare])) {
				lexicon[bare] = append(lexicon[bare], notion)
			}
			if topic, _, _ := strings.Cut(notion, "/"); slices.Contains(petition.Topics, topic) {
				phrases = append(phrases, sample{phrase, [len(petition.Classes)]string{topic}, phraseWeight})
			}
		}
	}
	return lexicon, phrases
}
