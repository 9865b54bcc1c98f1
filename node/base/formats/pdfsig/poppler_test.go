//go:build ondemand

package pdfsig

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
)

var (
	documents = flag.String("documents", "", "a folder of PDF files to compare with Poppler's pdfsig")
	changes   = flag.Int("changes", 4, "at how many evenly spread places of each file a byte is changed")
)

// TestAgreesWithPoppler compares the counts of valid signatures, on generated files unless it is given a folder.
func TestAgreesWithPoppler(t *testing.T) {
	if _, err := exec.LookPath("pdfsig"); err != nil {
		t.Fatal("pdfsig is missing; install poppler-utils")
	}
	files, compared, valid := filesToCompare(t), 0, 0
	scratch := filepath.Join(t.TempDir(), "variant.pdf")
	for name, file := range files {
		valid += check(file).Valid()
		eachVariant(file, func(variant string, data []byte) {
			compared++
			if ours, theirs := check(data), validForPoppler(t, scratch, data); ours.Valid() != theirs {
				t.Errorf("%s, %s: %d of %d are valid here, and %d for pdfsig",
					name, variant, ours.Valid(), len(ours.Signatures), theirs)
			}
		})
	}
	t.Logf("compared %d variants of %d files, which have %d valid signatures", compared, len(files), valid)
}

func filesToCompare(t *testing.T) map[string][]byte {
	if *documents == "" {
		s := authority.RSA(2048)
		// The changes fall into these long pages, one of which only the second signature covers.
		page := pdftest.Objects{4: pdftest.Stream("", strings.Repeat("q Q\n", 50_000))}
		once := s.Sign(pdftest.Append(pdftest.Unsigned(), page, ""))
		return map[string][]byte{"signed twice": s.Sign(pdftest.Append(once, page, ""))}
	}
	entries, err := os.ReadDir(*documents)
	files := map[string][]byte{}
	for _, entry := range entries {
		if err == nil && strings.EqualFold(filepath.Ext(entry.Name()), ".pdf") {
			files[entry.Name()], err = os.ReadFile(filepath.Join(*documents, entry.Name()))
		}
	}
	if err != nil || len(files) == 0 {
		t.Fatalf("no PDF files were read from %s: %v", *documents, err)
	}
	return files
}

func eachVariant(file []byte, compare func(variant string, data []byte)) {
	compare("as it is", file)
	compare("with one more byte", append(slices.Clone(file), 'x'))
	compare("with 4,000 more bytes", append(slices.Clone(file), bytes.Repeat([]byte("added\n\n\n"), 500)...))
	for i := 0; i < *changes && len(file) > 0; i++ {
		changed, at := slices.Clone(file), len(file)*(2*i+1)/(2**changes)
		changed[at] ^= 1
		compare(fmt.Sprint("with a change at ", at), changed)
	}
}

// validForPoppler passes -nocert, so that pdfsig asks no server about revocation.
func validForPoppler(t *testing.T, path string, data []byte) int {
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	out, err := exec.CommandContext(t.Context(), "pdfsig", "-nocert", path).Output()
	if exit := new(exec.ExitError); err != nil && !errors.As(err, &exit) { // It also fails if a file is unsigned.
		t.Fatal(err)
	}
	return bytes.Count(out, []byte("Signature is Valid."))
}
