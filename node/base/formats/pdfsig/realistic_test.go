package pdfsig

import (
	"crypto/x509"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
)

func readTestFile(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

// Each of these made-up files has a trait that real signed documents have.
func TestTraitsOfRealSignatures(t *testing.T) {
	trusted, err := ParseCertificate(readTestFile(t, "authority.crt"))
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 12, 30, 0, 0, 0, 0, time.UTC)
	for name, want := range map[string]string{
		"sig-control.pdf":             "dated expired",
		"sig-digest-without-null.pdf": "dated",
		"sig-sha1-certificate.pdf":    "dated weak",
		"sig-time-escaped.pdf":        "dated expired",
		"sig-no-time.pdf":             "expired",
		"sig-ltv.pdf":                 "added dated unseen",
	} {
		file := readTestFile(t, name)
		result := Check(file, []*x509.Certificate{trusted}, now)
		got := only(t, result)
		var traits []string
		for trait, has := range map[string]bool{
			"dated": got.SignedMS != 0, "weak": got.Weak, "expired": got.Expired, "differ": got.PagesDiffer,
			"added": result.AddedBytes > 0, "unseen": result.AddedUnseen,
		} {
			if has {
				traits = append(traits, trait)
			}
		}
		if slices.Sort(traits); got.State != Valid || got.Trust != Confirmed || strings.Join(traits, " ") != want {
			t.Errorf("%s: got %s, %s and %v; want %q", name, got.State, got.Trust, traits, want)
		}
		if stranger := only(t, check(file)); stranger.Trust != Unconfirmed {
			t.Errorf("%s is %s without its authority", name, stranger.Trust)
		}
		if changed := only(t, check(replace(file, "thu nghiem", "thu nghien"))); changed.State != Changed {
			t.Errorf("%s is %s after a change", name, changed.State)
		}
	}
}

func TestACertificateWithSHA1NeedsItsOwnIssuerAndItsTerm(t *testing.T) {
	template := x509.Certificate{SignatureAlgorithm: x509.ECDSAWithSHA1}
	old, namesake := authority.Issue(nil, template), pdftest.Root("Gốc thử").Authority("Chứng thực thử")
	for name, c := range map[string]struct {
		signer signer
		want   Trust
	}{
		"by the authority":  {old, Confirmed},
		"after its term":    {with(old, func(s *signer) { s.At = s.At.AddDate(2, 0, 0) }), OutOfTerm},
		"by its namesake":   {namesake.Issue(nil, template), Unconfirmed},
		"by a mere officer": {with(officer.Issue(nil, template), carrying(officer)), Unconfirmed},
	} {
		if got := only(t, check(c.signer.Sign(pdftest.Unsigned()))); got.Trust != c.want || !got.Weak {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

// A string may hold any bytes, and so also those that a list's digest is made of.
func TestAStringDoesNotPassForThePagesContent(t *testing.T) {
	const page = "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents %s/Annots[10 0 R]>>"
	signed := officer.Sign(pdftest.Append(pdftest.Unsigned(), pdftest.Objects{3: fmt.Sprintf(page, "[]")}, ""))
	got := check(pdftest.Append(signed, pdftest.Objects{3: fmt.Sprintf(page, "()")}, ""))
	if got.AddedUnseen || !only(t, got).PagesDiffer {
		t.Errorf("got %+v", got)
	}
}

// Programs that only touch a file's properties also write its first page again, with their own number of digits.
func TestAPageThatIsWrittenAgainWithTheSameNumbersShowsNothingNew(t *testing.T) {
	const page = "<</Type/Page/Parent 2 0 R/MediaBox[0 0 %s 842]/Contents 4 0 R/Annots[10 0 R]>>"
	withWidth := func(file []byte, width string) []byte {
		return pdftest.Append(file, pdftest.Objects{3: fmt.Sprintf(page, width)}, "")
	}
	signed := officer.Sign(withWidth(pdftest.Unsigned(), "595.34997559"))
	for width, want := range map[string]bool{"595.35": true, "595.351": false, "-595.35": false, "5.9535e2": false} {
		if got := check(withWidth(signed, width)).AddedUnseen; got != want {
			t.Errorf("with a width of %s, unseen is %v", width, got)
		}
	}
}

func carrying(other signer) func(*signer) {
	return func(s *signer) { s.Carries = certificatesOf(other) }
}

func TestAnAdditionIsARemarkOnlyIfItShowsNothing(t *testing.T) {
	const (
		page    = "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/Annots[10 0 R %s]>>"
		catalog = "<</Type/Catalog/Pages 2 0 R/AcroForm<</SigFlags 3/Fields[10 0 R]%s>>%s>>"
		cover   = "<</FT/Sig/Subtype/Widget/Rect[0 0 595 842]/AP<</N 21 0 R>>%s>>"
	)
	type objects = pdftest.Objects
	signed := officer.Sign(pdftest.Append(pdftest.Unsigned(), objects{3: fmt.Sprintf(page, "")}, ""))
	adding := func(revision objects) []byte { return pdftest.Append(signed, revision, "") }
	otherText := pdftest.Stream("", "BT (Pay 900) Tj ET")
	unlisted := append(slices.Clone(signed), "4 0 obj\n"+otherText+"\nendobj\n"...)
	for name, c := range map[string]struct {
		file   []byte
		unseen bool
	}{
		"a line end":          {append(slices.Clone(signed), "\r\n"...), true},
		"the file's date":     {pdftest.Append(signed, objects{20: "<</ModDate(D:2026)>>"}, "/Info 20 0 R"), true},
		"the same page again": {adding(objects{3: fmt.Sprintf(page, " ")}), true},
		"validation data": {
			adding(objects{1: fmt.Sprintf(catalog, "", "/DSS<</Certs[20 0 R]>>"), 20: pdftest.Stream("", "x")}), true},

		"other text": {adding(objects{4: otherText}), false},
		"a stamp":    {pdftest.Stamp(signed), false},
		"an empty signature field over the page": {
			adding(objects{3: fmt.Sprintf(page, "20 0 R"), 20: fmt.Sprintf(cover, ""), 21: otherText}), false},
		"a signature's picture": {adding(objects{10: fmt.Sprintf(cover, "/V 11 0 R"), 21: otherText}), false},
		"a layer switched off":  {adding(objects{1: fmt.Sprintf(catalog, "", "/OCProperties<</D<<>>>>")}), false},
		"a script":              {adding(objects{1: fmt.Sprintf(catalog, "", "/OpenAction<</JS(x)>>")}), false},
		"a form of XML":         {adding(objects{1: fmt.Sprintf(catalog, "/XFA 21 0 R", ""), 21: otherText}), false},

		"another parent, whose crop the page inherits": {adding(objects{
			3:  strings.Replace(fmt.Sprintf(page, ""), "2 0 R", "20 0 R", 1),
			20: "<</Type/Pages/Kids[3 0 R]/Count 1/CropBox[0 0 595 100]>>",
		}), false},
		"a number behind many zeros": {
			adding(objects{3: strings.Replace(fmt.Sprintf(page, ""), "[0 0 ", "[0 0000000000700.0 ", 1)}), false},
		"a reference to another generation": {
			adding(objects{3: strings.Replace(fmt.Sprintf(page, ""), "4 0 R", "4 1 R", 1)}), false},
		"a string in place of a name": {
			adding(objects{3: strings.Replace(fmt.Sprintf(page, ""), "/Type/Page", "/Type(Page)", 1)}), false},

		"text without a cross-reference":           {unlisted, false},
		"text that the cross-references leave out": {pdftest.Append(unlisted, nil, ""), false},
	} {
		if got := check(c.file); got.Valid() != 1 || got.AddedBytes == 0 || got.AddedUnseen != c.unseen {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
