package upload

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"math"
	"strings"
	"testing"
)

var smallZip = ZipLimits{
	MaxUnpacked: 10, TooLarge: errors.New("too large"), MaxParts: 3, TooManyParts: errors.New("too many parts"),
}

// zipped returns a file whose parts hold "abc", whatever size they state.
func zipped(t *testing.T, parts ...zip.FileHeader) []byte {
	t.Helper()
	var file bytes.Buffer
	archive := zip.NewWriter(&file)
	for _, header := range parts {
		content := []byte("abc")
		if strings.HasSuffix(header.Name, "/") {
			content = nil
		}
		header.CRC32, header.CompressedSize64 = crc32.ChecksumIEEE(content), uint64(len(content))
		w, err := archive.CreateRaw(&header)
		if err == nil {
			_, err = w.Write(content)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func part(name string, size uint64) zip.FileHeader {
	return zip.FileHeader{Name: name, UncompressedSize64: size}
}

func openZip(file []byte, limits ZipLimits) (*Zip, error) {
	return OpenZip(bytes.NewReader(file), int64(len(file)), limits)
}

func TestOpenZipRefusesAFileByItsCause(t *testing.T) {
	whole := zipped(t, part("a", 3))
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"at the limits":       {zipped(t, part("a", 3), part("b", 3), part("c", 4)), nil},
		"empty":               {nil, ErrDamaged},
		"cut off":             {whole[:len(whole)-1], ErrDamaged},
		"large together":      {zipped(t, part("a", 5), part("b", 6)), smallZip.TooLarge},
		"sizes that overflow": {zipped(t, part("a", 3), part("b", math.MaxUint64)), smallZip.TooLarge},
		"many parts":          {zipped(t, part("a", 0), part("b", 0), part("c", 0), part("d", 0)), smallZip.TooManyParts},
		"a password":          {zipped(t, zip.FileHeader{Name: "a", Flags: 1}), ErrPassword},
		"one name twice":      {zipped(t, part("xl/a", 3), part(`XL\a`, 3)), ErrDamaged},
	} {
		if _, err := openZip(c.file, smallZip); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestOpenZipLimitsTheDirectory(t *testing.T) {
	var parts []zip.FileHeader
	for i := range 100 {
		parts = append(parts, part(fmt.Sprint(i, strings.Repeat("a", 50_000)), 0))
	}
	if _, err := openZip(zipped(t, parts...), ZipLimits{}); !strings.Contains(fmt.Sprint(err), "longer than 4096 KB") {
		t.Errorf("got %v, want a refusal that names the limit", err)
	}
}

func TestAStoredZipMayHaveOneNameTwice(t *testing.T) {
	z, err := openZip(zipped(t, part("a", 3), part("a", 3)), ZipLimits{MaxUnpacked: 6, Stored: true})
	if err != nil || z.Part("a") != z.Parts[1] {
		t.Errorf("got %v, %v; want the last part", z, err)
	}
}

func TestAPartIsFoundByAnySpellingAndHeldToItsSize(t *testing.T) {
	z, err := openZip(zipped(t, part("xl/", 0), part(`XL\Trang 1.xml`, 3), part("longer", 2)), smallZip)
	if err != nil || len(z.Parts) != 2 {
		t.Fatalf("got %v, %v; want two parts", z, err)
	}
	if content, err := ReadPart(z.Part("/xl/sheets/../trang%201.xml")); string(content) != "abc" || err != nil {
		t.Errorf("got %q, %v; want abc", content, err)
	}
	if content, err := ReadPart(z.Part("longer")); !errors.Is(err, ErrDamaged) {
		t.Errorf("a part that is longer than it states: got %q, %v", content, err)
	}
}
