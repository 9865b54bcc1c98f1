package level

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
)

func TestFillChangesOnlyPlaceholders(t *testing.T) {
	const template = "{Tỉnh} mời {xã} ở Tỉnh Cao Bằng; {an office} joins {a province}: vungxa province member {id}"
	for l, want := range map[Level]string{
		Province: "Tỉnh mời xã ở Tỉnh Cao Bằng; an office joins a province: vungxa province member {id}",
		Centre:   "Trung ương mời tỉnh ở Tỉnh Cao Bằng; a province joins the centre: vungxa province member {id}",
	} {
		if got := l.Fill(template); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestArgumentsAreNeverReworded(t *testing.T) {
	const typed, vi, en = "Tỉnh ủy, văn phòng {xã}, the office", "{Tỉnh} không có %q.", "the {province} has no %q"
	want := node.Text{VI: `Trung ương không có "` + typed + `".`, EN: `the centre has no "` + typed + `"`}
	if got := Centre.Textf(vi, en, typed); got != want {
		t.Errorf("the text is %q", got)
	}
	if got := node.Reason(Centre.Select(Errorf(node.NotFound, vi, en, typed))); got != want {
		t.Errorf("the error is %q", got)
	}
}

func TestSelectKeepsTheCodeAndTheCauses(t *testing.T) {
	original := Errorf(node.Damaged, "Khóa {tỉnh}: %w", "the {province}'s key: %w", fs.ErrPermission)
	if got := node.Reason(Province.Select(original)).VI; got != "Khóa tỉnh: không có quyền" {
		t.Errorf("a province says %q", got)
	}
	err := Centre.Select(Centre.Select(errors.Join(original, nil))) // A job and its command both select.
	if got := node.Reason(err).VI; got != "Khóa trung ương: không có quyền" {
		t.Errorf("the centre says %q", got)
	}
	if node.CodeOf(err) != node.Damaged || !errors.Is(err, original) || !errors.Is(err, fs.ErrPermission) {
		t.Errorf("%v has lost its code or a cause", err)
	}
	for _, other := range []error{nil, fs.ErrClosed, node.Errorf(node.Conflict, "Tỉnh: %w", "province: %w", original)} {
		if got := Centre.Select(other); got != other {
			t.Errorf("%v became %v", other, got)
		}
	}
}

func TestUnwrappingGivesTheCauseAndNeverTheOtherWording(t *testing.T) {
	err := Errorf(node.Unavailable, "{Tỉnh} không trả lời.", "the {province} doesn't answer")
	if got := errors.Unwrap(err).Error(); got != "the province doesn't answer" {
		t.Errorf("without a cause: %q", got)
	}
	if got := errors.Unwrap(WithCause(err, fs.ErrClosed)).Error(); got != fs.ErrClosed.Error() {
		t.Errorf("with a cause: %q", got)
	}
}

func TestEveryPlaceholderInTheSourceIsInTheVocabulary(t *testing.T) {
	placeholder := regexp.MustCompile(
		`(?i)[ "]\{(?:an? |the |another )?(?:tỉnh|xã|văn phòng|province|office|commune)s?\}`)
	found := 0
	err := filepath.WalkDir("../../..", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") {
			return err
		}
		source, err := os.ReadFile(path)
		for _, word := range placeholder.FindAllString(string(source), -1) {
			if found++; Centre.Fill(word) == word {
				t.Errorf("%s has the unknown placeholder %s", path, word)
			}
		}
		return err
	})
	if err != nil || found < 100 {
		t.Errorf("found %d placeholders, %v", found, err)
	}
}
