package frontend

import (
	"io/fs"
	"regexp"
	"testing"
	"testing/fstest"
)

func TestAProgramHasItsPageWithoutABuild(t *testing.T) {
	page := newest(fstest.MapFS{".gitkeep": {}}, folder(kept, "prebuilt"))
	index, err := fs.ReadFile(page, IndexFile)
	if err != nil {
		t.Fatal("prebuilt/ has no page; run `make page`:", err)
	}
	assets := regexp.MustCompile(`assets/[^"]+`).FindAllString(string(index), -1)
	if len(assets) < 2 {
		t.Errorf("the page names no script and style: %s", index)
	}
	for _, name := range assets {
		if b, err := fs.ReadFile(page, name); err != nil || len(b) == 0 {
			t.Errorf("%s: %d bytes, %v", name, len(b), err)
		}
	}
}

func TestABuildGoesBeforeTheCommittedCopy(t *testing.T) {
	page := newest(fstest.MapFS{IndexFile: {Data: []byte("today's")}}, folder(kept, "prebuilt"))
	if b, err := fs.ReadFile(page, IndexFile); err != nil || string(b) != "today's" {
		t.Errorf("%s, %v", b, err)
	}
}
