package bench

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/office/law/ranking"
	"github.com/vungxa/vungxa/node/office/law/statute"
)

// lawArticle is a line of the articles' file. Its ID is NUMBER#ARTICLE.
type lawArticle struct{ ID, Head, Text string }

// lawQuestion is a line of the questions' file, with the ids of the articles that answer it.
type lawQuestion struct {
	Q        string
	Articles []string
}

// Law measures the search of the law library on two files of JSON lines, which may be compressed with gzip.
//
// A question is found if any of its articles is, and is missed if the library has none of them. Each is also asked
// without its accents. Its time includes quoting ten articles. The memory is all that building and the costliest
// question allocate, garbage included, so their peak can't be higher. Reading the files isn't counted.
func Law(articlesFile, questionsFile string, now func() time.Time, report Report) error {
	articles, err := readJSONLines(articlesFile, `{"id": "NUMBER#ARTICLE", "head": "...", "text": "..."}`,
		func(a lawArticle) bool { return strings.Index(a.ID, "#") > 0 && a.Head+a.Text != "" })
	if err != nil {
		return err
	}
	questions, err := readJSONLines(questionsFile, `{"q": "...", "articles": ["NUMBER#ARTICLE"]}`,
		func(q lawQuestion) bool { return strings.TrimSpace(q.Q) != "" && len(q.Articles) > 0 })
	if err != nil {
		return err
	}
	var texts [][]statute.Article
	places, hits := map[string]int{}, map[string][]ranking.Hit{}
	for _, a := range articles {
		number, article, _ := strings.Cut(a.ID, "#")
		if _, known := places[number]; !known {
			places[number], texts = len(texts), append(texts, nil)
		}
		t := places[number]
		hits[a.ID] = append(hits[a.ID], ranking.Hit{Text: t, Article: len(texts[t])})
		texts[t] = append(texts[t], statute.Article{Number: article, Heading: a.Head, Text: a.Text})
	}

	var index ranking.Index
	buildTime, buildMiB := costOf(now, func() {
		for _, t := range texts {
			index.Add("", t) // the files have no titles
		}
	})
	var times []time.Duration
	var questionMiB float64
	answers := func(q lawQuestion) (all []ranking.Hit) {
		for _, id := range q.Articles {
			all = append(all, hits[id]...)
		}
		return all
	}
	for _, suffix := range []string{"", "_without_accents"} {
		var ranks []int
		for _, q := range questions {
			if suffix != "" {
				q.Q = fold.Text(q.Q)
			}
			var found []ranking.Hit
			took, mib := costOf(now, func() {
				found = index.Find(q.Q, nil, 10)
				for _, h := range found {
					index.Quote(q.Q, texts[h.Text][h.Article])
				}
			})
			times, questionMiB = append(times, took), max(questionMiB, mib)
			right := func(h ranking.Hit) bool { return slices.Contains(answers(q), h) }
			ranks = append(ranks, slices.IndexFunc(found, right))
		}
		for _, among := range []int{1, 3, 10} {
			found := slices.DeleteFunc(slices.Clone(ranks), func(rank int) bool { return rank < 0 || rank >= among })
			percent := 100 * float64(len(found)) / float64(len(ranks))
			report(Figure{Name: fmt.Sprint("at", among, suffix), Value: percent, Unit: "%"})
		}
	}
	report(Figure{Name: "articles", Value: float64(len(articles))})
	report(Figure{Name: "questions", Value: float64(len(questions))})
	absent := slices.DeleteFunc(questions, func(q lawQuestion) bool { return answers(q) != nil })
	report(Figure{Name: "questions_whose_articles_are_absent", Value: float64(len(absent))})
	report(Figure{Name: "build_ms", Value: float64(buildTime) / float64(time.Millisecond), Unit: "ms"})
	spread(report, "question_ms", times, time.Millisecond, "ms", budget(50))
	report(Figure{Name: "memory_mib", Value: buildMiB + questionMiB, Unit: "MiB", Budget: budget(16)})
	return nil
}

// costOf returns the time that work takes, and the MiB that it allocates.
func costOf(now func() time.Time, work func()) (time.Duration, float64) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	began := now()
	work()
	took := now().Sub(began)
	runtime.ReadMemStats(&after)
	return took, float64(after.TotalAlloc-before.TotalAlloc) / (1 << 20)
}

// readJSONLines returns the values of a file's lines. It fails if there are none, or one hasn't the given form.
func readJSONLines[T any](name, form string, valid func(T) bool) (all []T, err error) {
	unreadable := func(err error) error {
		return node.Errorf(node.Invalid, "Không đọc được %s: %w", "%s can't be read: %w", name, err)
	}
	data, err := os.ReadFile(name)
	if err != nil {
		return nil, unreadable(err)
	}
	var r io.Reader = bytes.NewReader(data)
	if bytes.HasPrefix(data, []byte("\x1f\x8b")) {
		if r, err = gzip.NewReader(r); err != nil {
			return nil, unreadable(err)
		}
	}
	lines := bufio.NewScanner(r)
	lines.Buffer(nil, 64<<20)
	for n := 1; lines.Scan() && lines.Err() == nil; n++ {
		line := bytes.TrimSpace(bytes.TrimPrefix(lines.Bytes(), []byte("\ufeff")))
		if len(line) == 0 {
			continue
		}
		var v T
		if !utf8.Valid(line) || json.Unmarshal(line, &v) != nil || !valid(v) {
			return nil, node.Errorf(node.Invalid, "%s, dòng %d: cần JSON bằng UTF-8 có dạng %s",
				"%s, line %d: expected JSON in UTF-8 of the form %s", name, n, form)
		}
		all = append(all, v)
	}
	if err := lines.Err(); err != nil {
		return nil, unreadable(err)
	}
	if len(all) == 0 {
		return nil, node.Errorf(node.Invalid, "%s là tệp rỗng.", "%s is empty", name)
	}
	return all, nil
}
