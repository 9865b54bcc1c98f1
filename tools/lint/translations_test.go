package lint

import (
	"strings"
	"testing"
)

const (
	englishPage    = "# Backups\n\nKeep 30 of them.\n\n## Restore\n\n```console\n# vungxa restore    # as root\n```\n"
	vietnamesePage = "# Sao lưu\n\nGiữ 30 bản.\n\n## Khôi phục\n\n```console\n# vungxa restore    # quyền root\n```\n"
)

func marked(translation, original string) string {
	return string(MarkTranslated([]byte(translation), []byte(original)))
}

func TestTranslationsComparesAPageWithItsOriginal(t *testing.T) {
	current := marked(vietnamesePage, englishPage)
	changed := strings.Replace(englishPage, "30", "60", 1)
	for name, c := range map[string]struct {
		english, vietnamese string
		stale               bool
	}{
		"current":           {englishPage, current, false},
		"wrapped again":     {strings.Replace(englishPage, "30 ", "30\n", 1), current, false},
		"Windows line ends": {strings.ReplaceAll(englishPage, "\n", "\r\n"), current, false},
		"better wording":    {englishPage, strings.Replace(current, "Giữ", "Hãy giữ", 1), false},
		"marked again":      {changed, marked(current, changed), false},
		"changed":           {changed, current, true},
		"never marked":      {englishPage, vietnamesePage, true},
		"a heading missing": {englishPage, strings.Replace(current, "## ", "", 1), true},
		"another command":   {englishPage, strings.Replace(current, "restore", "repair", 1), true},
	} {
		t.Run(name, func(t *testing.T) {
			var want []string
			if c.stale {
				want = []string{"docs/office/a.vi.md"}
			}
			files := map[string]string{"docs/office/a.md": c.english, "docs/office/a.vi.md": c.vietnamese}
			planted(t, Translations, files, want...)
		})
	}
}

func TestTranslationsFindsPagesWithoutACounterpart(t *testing.T) {
	planted(t, Translations, map[string]string{
		"README.md":              englishPage,
		"docs/office/new.md":     englishPage,
		"docs/office/gone.vi.md": marked(vietnamesePage, englishPage),
		"docs/architecture.md":   englishPage,
		"deploy/README.md":       englishPage,
	}, "README.md", "docs/office/new.md", "docs/office/gone.vi.md")
}

func TestMarkTranslatedReplacesTheEarlierMark(t *testing.T) {
	got := marked(marked(vietnamesePage, "an earlier text"), englishPage)
	if got != marked(vietnamesePage, englishPage) || !strings.HasPrefix(got, vietnamesePage) {
		t.Errorf("the page has become:\n%s", got)
	}
}
