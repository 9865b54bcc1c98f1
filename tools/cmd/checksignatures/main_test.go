package main

import (
	"errors"
	"io/fs"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
)

func TestEachFileGetsALineAndAMissingOneAnError(t *testing.T) {
	t.Chdir(t.TempDir())
	signed := pdftest.Root("Thử").Sign(pdftest.Unsigned())
	if err := errors.Join(os.WriteFile("a.pdf", signed, 0o600), os.WriteFile("b.pdf", nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	err := run([]string{"a.pdf", "missing.pdf", "b.pdf"}, &out)
	want := `{"file":"a.pdf","signatures":1,"valid_signatures":1}
{"file":"b.pdf","signatures":0,"valid_signatures":0,"unread":"broken"}
`
	if out.String() != want || !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %s and %v", out.String(), err)
	}
}
