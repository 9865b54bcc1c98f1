package main

import (
	"encoding/json"
	"os"
	"testing"
)

func TestBenchLawPrintsOneObjectWithItsRates(t *testing.T) {
	t.Chdir(t.TempDir())
	for name, line := range map[string]string{
		"a.jsonl": `{"id": "1/2026#1", "head": "Mượn loa", "text": "Thôn được mượn loa."}`,
		"q.jsonl": `{"q": "Ai được mượn loa?", "articles": ["1/2026#1"]}`,
	} {
		if err := os.WriteFile(name, []byte(line), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var got map[string]float64
	output := outputOf(t, "bench law --articles a.jsonl --questions q.jsonl --json")
	if err := json.Unmarshal([]byte(output), &got); err != nil || got["at1"]+got["at3"]+got["at10"] != 300 {
		t.Errorf("got %s, and the error %v", output, err)
	}
}
