// Package train builds the model of package accents by counting n-grams. Only `make models` links it.
//
// It reads the corpus's texts, model-written questions and petitions, and lists of names, as well as speech.txt in this
// folder, which is also model-written. Some of the decrees, procedures and petitions are held out for
// `vungxa bench ai`.
package train

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"unicode"

	"github.com/klauspost/compress/zstd"

	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/ml/models"
	"github.com/vungxa/vungxa/node/ml/procedure/train"
)

// speechFile holds model-written sentences of everyday speech to train on.
//
//go:embed speech.txt
var speechFile string

// files are the texts of the corpus. Lines are held out in runs, since neighbours are alike.
var files = []struct {
	path   string
	source int
	set    string // under which held-out lines are measured
	every  int    // one run of so many is held out
}{
	{"text/laws.txt.zst", accents.Laws, "", 0},
	{"text/codified.txt.zst", accents.Laws, "", 0},
	{"text/decrees.txt.zst", accents.Desk, "decrees", 20},
	{"text/procedures.txt.zst", accents.Desk, "procedures", 60},
	{"text/wiki.txt.zst", accents.Wiki, "", 0},
	{"questions.jsonl", accents.Speech, "", 0},
	{"petitions.jsonl", accents.Speech, "written_petitions", 10},
}

const run = 30 // lines

// minGain is what an n-gram must add to the likelihood of its source to be kept, in nats.
// It sets the size of the model.
var minGain = [len(accents.Sources)]float64{accents.Laws: 7, accents.Desk: 2, accents.Wiki: 3.5, accents.Speech: 0}

// Train returns the sections of the model.
func Train(corpus fs.FS) (models.Sections, error) {
	names, err := readNames(corpus)
	if err != nil {
		return nil, err
	}
	c := newCounter(names)
	var heldOut strings.Builder
	for _, f := range files {
		lines, err := readLines(corpus, f.path)
		if err != nil {
			return nil, fmt.Errorf("read %s: %w", f.path, err)
		}
		for i, line := range lines {
			if f.every > 0 && i/run%f.every == f.every/2 {
				fmt.Fprintf(&heldOut, "%s\t%s\n", f.set, line)
			} else {
				c.add(f.source, line)
			}
		}
	}
	c.add(accents.Speech, speechFile)
	for _, phrase := range train.Phrases() {
		c.add(accents.Speech, phrase)
	}
	head := c.finish()
	encoded, err := json.Marshal(head)
	all := models.Sections{accents.HeadSection: string(encoded), accents.HeldOutSection: heldOut.String()}
	for i, source := range accents.Sources {
		for name, content := range trigrams(c.texts[i], len(head.Words), minGain[i]) {
			all["accents/"+source+"/"+name] = content
		}
	}
	return all, err
}

func readLines(corpus fs.FS, path string) ([]string, error) {
	file, err := corpus.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if strings.HasSuffix(path, ".jsonl") {
		return readWritten(json.NewDecoder(file))
	}
	unpacked, err := zstd.NewReader(file)
	if err != nil {
		return nil, err
	}
	defer unpacked.Close()
	text, err := io.ReadAll(unpacked)
	return strings.Split(strings.TrimSpace(string(text)), "\n"), err
}

// readWritten returns the questions or petitions that were written with accents.
func readWritten(file *json.Decoder) (lines []string, err error) {
	for file.More() {
		var row struct{ Question, Text string }
		if err := file.Decode(&row); err != nil {
			return nil, err
		}
		words, accented := strings.Fields(row.Question+row.Text), 0
		for _, word := range words {
			if accents.Strip(word) != word {
				accented++
			}
		}
		if 2*accented > len(words) {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return lines, nil
}

// highlandFamilies are family names that the corpus's list, taken in a city, has too few of. Model-written.
const highlandFamilies = "lò lường quàng tòng cầm cà lù lèo vàng giàng sùng thào mùa vừ hờ hạng lầu cứ nông ma vi lô lục bế sầm triệu bàn tẩn chảo phàn thạch danh ksor siu rơ"

// readNames reads the lists of names, each of which has the most common first.
func readNames(corpus fs.FS) (accents.Names, error) {
	names := accents.Names{Family: map[string]bool{}, Parts: map[string][]string{}, Public: map[string]bool{}}
	seen := map[string]bool{}
	add := func(name string, family bool) {
		bare := accents.Strip(name)
		if family {
			names.Family[name], names.Family[bare] = true, true
		}
		if !seen[name] && isASCII(bare) {
			seen[name], names.Parts[bare] = true, append(names.Parts[bare], name)
		}
	}
	for _, list := range []string{"family", "middle", "given"} {
		file, err := fs.ReadFile(corpus, "names/"+list+".tsv")
		if err != nil {
			return names, err
		}
		_, rows, _ := strings.Cut(string(file), "\n")
		for row := range strings.Lines(rows) {
			name, _, _ := strings.Cut(row, "\t")
			add(accents.Key(name), list == "family")
		}
	}
	for name := range strings.FieldsSeq(highlandFamilies) {
		add(name, true)
	}
	return names, nil
}

func isASCII(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return r > unicode.MaxASCII })
}
