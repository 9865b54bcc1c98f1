package bench

import (
	"bytes"
	"compress/gzip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

const (
	madeUpArticles = `{"id": "1/2026#1", "head": "Mượn loa", "text": "Thôn được mượn loa của xã."}
{"id": "2/2026#1", "head": "Giữ xe", "text": "Xe đạp để ở sân sau."}

{"id": "1/2026#2", "head": "Bảo quản", "text": "Loa cất trong kho."}
`
	madeUpQuestions = `{"q": "Ai được mượn loa?", "articles": ["9/2026#9", "1/2026#1"]}
{"q": "Xe đạp để ở đâu?", "articles": ["2/2026#1"]}
{"q": "Mượn loa thế nào?", "articles": ["1/2026#2"]}
{"q": "Mượn loa mất phí không?", "articles": ["9/2026#9"]}`
)

func lawFigures(articlesFile, questionsFile string) (map[string]float64, error) {
	figures := map[string]float64{}
	return figures, Law(articlesFile, questionsFile, time.Now, func(f Figure) { figures[f.Name] = f.Value })
}

func fileWith(t *testing.T, name, content string) string {
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func gzipped(t *testing.T, content string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	if _, err := w.Write([]byte(content)); err != nil || w.Close() != nil {
		t.Fatal("can't compress", err)
	}
	return b.String()
}

func TestLawCountsQuestionsByTheirBestArticle(t *testing.T) {
	got, err := lawFigures(fileWith(t, "a.gz", gzipped(t, madeUpArticles)), fileWith(t, "q", "\ufeff"+madeUpQuestions))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]float64{"at1": 50, "at3": 75, "at10": 75, "at3_without_accents": 75,
		"articles": 3, "questions": 4, "questions_whose_articles_are_absent": 1} {
		if got[name] != want {
			t.Errorf("%s is %v, want %v", name, got[name], want)
		}
	}
}

func TestLawNamesTheFileAndLineThatItRefuses(t *testing.T) {
	for name, c := range map[string]struct{ articles, questions, want string }{
		"swapped files":     {madeUpQuestions, madeUpArticles, "articles.jsonl, line 1"},
		"an id without #":   {madeUpArticles + `{"id": "3", "text": "Loa"}`, madeUpQuestions, "articles.jsonl, line 5"},
		"another encoding":  {"{\"id\": \"1#1\", \"text\": \"x\xe3\"}", madeUpQuestions, "articles.jsonl, line 1"},
		"a cut archive":     {gzipped(t, madeUpArticles)[:90], madeUpQuestions, "articles.jsonl can't be read"},
		"no JSON":           {madeUpArticles, "q,articles", "questions.jsonl, line 1"},
		"no labels":         {madeUpArticles, `{"q": "Loa?"}`, "questions.jsonl, line 1"},
		"an empty question": {madeUpArticles, `{"q": " ", "articles": ["1#1"]}`, "questions.jsonl, line 1"},
		"an empty file":     {madeUpArticles, "\n", "questions.jsonl is empty"},
	} {
		_, err := lawFigures(fileWith(t, "articles.jsonl", c.articles), fileWith(t, "questions.jsonl", c.questions))
		if node.CodeOf(err) != node.Invalid || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}
