package pdfsig

import (
	"bytes"
	"crypto"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"fmt"
	"math/big"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdftest"
)

type signer = pdftest.Signer

var (
	root      = pdftest.Root("Gốc thử")
	authority = root.Authority("Chứng thực thử")
	officer   = authority.Person("Lý Văn Thử")
	today     = pdftest.Day.AddDate(0, 0, 1)
)

func certificatesOf(signers ...signer) (all []*x509.Certificate) {
	for _, s := range signers {
		all = append(all, s.Certificate)
	}
	return all
}

func check(file []byte) PDFCheck { return Check(file, certificatesOf(root, authority), today) }

func with(s signer, change func(*signer)) signer {
	change(&s)
	return s
}

func replace(file []byte, old, new string) []byte {
	return bytes.Replace(file, []byte(old), []byte(new), 1)
}

func only(t *testing.T, result PDFCheck) PDFSignature {
	t.Helper()
	if len(result.Signatures) != 1 {
		t.Fatalf("want one signature, got %+v", result)
	}
	return result.Signatures[0]
}

func TestSignatureNamesItsSignerAndBody(t *testing.T) {
	file := officer.Sign(pdftest.Unsigned())
	want := PDFCheck{Signatures: []PDFSignature{{
		State: Valid, Trust: Confirmed, Signer: "Lý Văn Thử", Body: "Tỉnh Thử, Sở Tài chính",
		Issuer: "Chứng thực thử", SignedMS: pdftest.Day.UnixMilli(), SignedBytes: len(file),
	}}}
	if got := check(file); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestEveryKindOfSignatureIsValidUntilTheFileChanges(t *testing.T) {
	withRSA := authority.RSA(2048)
	for name, s := range map[string]signer{
		"ECDSA":         officer,
		"RSA":           withRSA,
		"PSS":           with(withRSA, func(s *signer) { s.PSS = true }),
		"SHA-512":       with(withRSA, func(s *signer) { s.Hash = crypto.SHA512 }),
		"CAdES":         with(officer, func(s *signer) { s.Format = "ETSI.CAdES.detached" }),
		"open lengths":  with(officer, func(s *signer) { s.OpenLengths = true }),
		"no attributes": with(withRSA, func(s *signer) { s.NoAttributes = true }),
		"key ID":        with(officer, func(s *signer) { s.ByKeyID, s.Carries = true, certificatesOf(root) }),
		"weak hash":     with(withRSA, func(s *signer) { s.Hash = crypto.SHA1 }),
		"weak key":      authority.RSA(1024),
	} {
		file := s.Sign(pdftest.Unsigned())
		got := only(t, check(file))
		if got.State != Valid || got.Trust != Confirmed || got.Weak != strings.HasPrefix(name, "weak") ||
			got.SignedMS != pdftest.Day.UnixMilli() {
			t.Errorf("%s: %+v", name, got)
		}
		if got = only(t, check(replace(file, "Pay 100", "Pay 900"))); got.State != Changed || got.Trust != Unconfirmed {
			t.Errorf("%s, changed: %+v", name, got)
		}
	}
}

func TestNoSignedByteChangesUnnoticed(t *testing.T) {
	file := officer.Sign(pdftest.Unsigned())
	start := bytes.Index(file, []byte("/Contents<")) + len("/Contents<")
	end := start + bytes.IndexByte(file[start:], '>')
	for i := range file {
		changed := slices.Clone(file)
		changed[i] ^= 1
		if (i < start || i >= end) && check(changed).Valid() != 0 {
			t.Errorf("byte %d changed, and the signature is still valid", i)
		}
	}
}

func TestOnlyATrustedAuthorityConfirmsASigner(t *testing.T) {
	impostor := pdftest.Root("Chứng thực thử")
	carrying := func(s signer, chain ...signer) signer {
		return with(s, func(s *signer) { s.Carries = certificatesOf(chain...) })
	}
	meantFor := func(purposes ...x509.ExtKeyUsage) signer {
		return authority.Issue(nil, x509.Certificate{ExtKeyUsage: purposes})
	}
	const server, client = x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth
	branch := authority.Authority("Chi nhánh")
	for name, c := range map[string]struct {
		signer  signer
		trusted []signer
		want    Trust
	}{
		"nothing is trusted":    {carrying(officer, authority, root), nil, Unconfirmed},
		"the issuer is trusted": {officer, []signer{authority}, Confirmed},
		"the issuer is missing": {officer, []signer{root}, Unconfirmed},
		"the issuer is carried": {carrying(officer, authority), []signer{root}, Confirmed},
		"a namesake":            {carrying(impostor.Person("A"), impostor), []signer{authority}, Unconfirmed},
		"issued by a person":    {carrying(officer.Person("A"), officer), []signer{authority}, Unconfirmed},
		"two issuers carried":   {carrying(branch.Person("A"), authority, branch), []signer{root}, Confirmed},
		"a web server's key":    {meantFor(server, client), []signer{authority}, Unconfirmed},
		"a key for time stamps": {meantFor(x509.ExtKeyUsageTimeStamping), []signer{authority}, Unconfirmed},
		"a key for signing in":  {meantFor(client), []signer{authority}, Confirmed},
		"a key for mail too":    {meantFor(server, x509.ExtKeyUsageEmailProtection), []signer{authority}, Confirmed},
		"a key for encryption": {
			authority.Issue(nil, x509.Certificate{KeyUsage: x509.KeyUsageKeyAgreement}),
			[]signer{authority}, Unconfirmed,
		},
		"signed after its term": {
			with(officer, func(s *signer) { s.At = s.At.AddDate(2, 0, 0) }), []signer{authority}, OutOfTerm,
		},
	} {
		got := only(t, Check(c.signer.Sign(pdftest.Unsigned()), certificatesOf(c.trusted...), today))
		if got.State != Valid || got.Trust != c.want {
			t.Errorf("%s: got %s and %s, want %s", name, got.State, got.Trust, c.want)
		}
	}
}

func TestCarriedCertificatesOfStrangersAreNotTried(t *testing.T) {
	impostor := pdftest.Root("Gốc thử")
	carried := certificatesOf(officer, impostor, impostor.Authority("Chứng thực thử"), authority)
	if got := issuedBy(certificatesOf(root), carried); !slices.Equal(got, certificatesOf(authority, officer)) {
		t.Errorf("%d certificates are tried", len(got))
	}
}

func TestCertificateThatHasExpiredSinceIsMarked(t *testing.T) {
	got := only(t, Check(officer.Sign(pdftest.Unsigned()), certificatesOf(authority), today.AddDate(5, 0, 0)))
	if got.Trust != Confirmed || !got.Expired {
		t.Errorf("%+v", got)
	}
}

func TestMalformedCertificateShowsChangesButConfirmsNobody(t *testing.T) {
	policies := pkix.Extension{Id: []int{2, 5, 29, 32}, Value: []byte{0x30, 0}}
	s := authority.Issue(nil, x509.Certificate{
		Subject: officer.Certificate.Subject, ExtraExtensions: []pkix.Extension{policies},
	})
	file := replace(s.Sign(pdftest.Unsigned()), "551d2004023000", "551d2004023100")
	got := only(t, check(file))
	if got.State != Valid || got.Trust != Unconfirmed || got.Signer != "Lý Văn Thử" || got.Expired {
		t.Errorf("%+v", got)
	}
	if got = only(t, check(replace(file, "Pay 100", "Pay 900"))); got.State != Changed {
		t.Errorf("changed: %+v", got)
	}
}

func TestSomebodyElsesCertificateDoesNotFitASignature(t *testing.T) {
	thief := with(pdftest.Root("Kẻ khác"), func(s *signer) { s.Certificate = officer.Certificate })
	if got := only(t, check(thief.Sign(pdftest.Unsigned()))); got.State != Damaged || got.Trust != Unconfirmed {
		t.Errorf("%+v", got)
	}
}

func TestAdditionsAfterTheLastValidSignatureAreReported(t *testing.T) {
	once := officer.Sign(pdftest.Unsigned())
	twice := authority.Person("Văn thư").Sign(once)
	unsupported := with(officer, func(s *signer) { s.Format = "ETSI.RFC3161" })
	for name, c := range map[string]struct {
		file        []byte
		annotations int
	}{
		"nothing":              {twice, 0},
		"one byte":             {append(slices.Clone(twice), '\n'), 0},
		"much that isn't PDF":  {append(slices.Clone(twice), bytes.Repeat([]byte("x"), 5000)...), 0},
		"a stamp":              {pdftest.Stamp(twice), 1},
		"other text":           {pdftest.Append(twice, pdftest.Objects{4: pdftest.Stream("", "(Pay 900) Tj")}, ""), 0},
		"an unknown signature": {unsupported.Sign(twice), 1},
	} {
		got := check(c.file)
		if got.Valid() != 2 || got.AddedBytes != len(c.file)-len(twice) || got.AddedAnnotations != c.annotations ||
			got.Signatures[0].SignedBytes != len(once) || got.Signatures[1].Signer != "Văn thư" {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestChangeThatALaterSignatureCoversIsReported(t *testing.T) {
	page := func(more string) string {
		return "<</Type/Page/Parent 2 0 R/MediaBox[0 0 595.0 842]/Contents 4 0 R/Resources<</Font<</A 6 0 R>>>>" + more + ">>"
	}
	once := officer.Sign(pdftest.Append(pdftest.Unsigned(), pdftest.Objects{
		3: page("/Annots[7 0 R]"), 6: "<</BaseFont/Times/Self 6 0 R>>", 7: "<</Rect[0 0 9 9]/P 3 0 R/Dest[3 0 R]>>",
	}, ""))
	for name, c := range map[string]struct {
		revision pdftest.Objects
		differ   bool
	}{
		"nothing":            {nil, false},
		"a signature's box":  {pdftest.Objects{3: page("/Tabs/S/Annots[7 0 R 12 0 R]")}, false},
		"a number rewritten": {pdftest.Objects{3: strings.Replace(page("/Annots[7 0 R]"), "595.0", "595", 1)}, false},
		"other text":         {pdftest.Objects{4: pdftest.Stream("", "BT (Pay 900) Tj ET")}, true},
		"another font":       {pdftest.Objects{6: "<</BaseFont/Symbol/Self 6 0 R>>"}, true},
		"another page":       {pdftest.Objects{2: "<</Type/Pages/Kids[3 0 R 8 0 R]/Count 2>>", 8: page("")}, true},
		"a cropped page":     {pdftest.Objects{3: page("/Annots[7 0 R]/CropBox[0 0 9 9]")}, true},
		"a note":             {pdftest.Objects{3: page("/Annots[7 0 R<</Subtype/FreeText/Rect[0 0 9 9]>>]")}, true},
	} {
		got := check(authority.Person("Văn thư").Sign(pdftest.Append(once, c.revision, "")))
		if got.Valid() != 2 || got.Signatures[0].PagesDiffer != c.differ || got.Signatures[1].PagesDiffer {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestPagesThatAreTooComplexToCompareCountAsDifferent(t *testing.T) {
	objects := pdftest.Objects{3: "<</Type/Page/Resources 100 0 R>>"}
	for id := 100; id < 200; id++ {
		objects[id] = fmt.Sprintf("[%d 0 R]", id+1)
	}
	got := check(officer.Sign(officer.Sign(pdftest.Append(pdftest.Unsigned(), objects, ""))))
	if got.Valid() != 2 || !got.Signatures[0].PagesDiffer {
		t.Errorf("%+v", got)
	}
}

func TestGapMayHoldNothingButTheSignature(t *testing.T) {
	file := with(officer, func(s *signer) { s.Unsigned = "/Reason(anything)" }).Sign(pdftest.Unsigned())
	if got := only(t, check(file)); got.State != Changed {
		t.Errorf("%+v", got)
	}
}

func TestByteRangesOutsideTheFileCountAsAChange(t *testing.T) {
	file := officer.Sign(pdftest.Unsigned())
	_, value, _ := strings.Cut(string(file), "/Contents<")
	contents, _, _ := strings.Cut(value, ">")
	ranges := []string{"", "0 9", "0 -1 5 5", "0 9 5 5", "0 1 2 2147483647", "0 1 99999999999 1", "1 2 3 4"}
	for _, byteRange := range ranges {
		value := "<</SubFilter/adbe.pkcs7.detached/ByteRange[" + byteRange + "]/Contents<" + contents + ">>>"
		if got := only(t, check(pdftest.Append(file, pdftest.Objects{11: value}, ""))); got.State != Changed {
			t.Errorf("[%s]: %+v", byteRange, got)
		}
	}
}

func TestTimeThatWasReplacedLaterIsNotShown(t *testing.T) {
	file := with(officer, func(s *signer) { s.NoAttributes = true }).Sign(pdftest.Unsigned())
	_, value, _ := strings.Cut(string(file), "11 0 obj")
	value, _, _ = strings.Cut(strings.Replace(value, "D:2026", "D:2025", 1), "endobj")
	got := only(t, check(pdftest.Append(file, pdftest.Objects{11: value}, "")))
	if got.State != Valid || got.SignedMS != 0 {
		t.Errorf("%+v", got)
	}
}

func TestUnknownAndUnreadableSignaturesAreNotCalledChanged(t *testing.T) {
	file := officer.Sign(pdftest.Unsigned())
	signed := func(change func(*signer)) []byte { return with(officer, change).Sign(pdftest.Unsigned()) }
	key := hex.EncodeToString(officer.Certificate.RawSubjectPublicKeyInfo)
	for name, c := range map[string]struct {
		file []byte
		want State
	}{
		"an old format": {signed(func(s *signer) { s.Format = "adbe.x509.rsa_sha1" }), Unsupported},
		"a rare hash":   {signed(func(s *signer) { s.Hash = crypto.SHA224 }), Unsupported},
		"a time stamp":  {signed(func(s *signer) { s.Attribute = []byte{0x30, 0} }), Valid},
		"half of one":   {signed(func(s *signer) { s.Attribute = []byte{0x30, 9} }), Damaged},
		"no key":        {replace(file, key, "31"+key[2:]), Unsupported},
		"no message":    {replace(file, "/Contents<3082", "/Contents<0000"), Damaged},
	} {
		if got := only(t, check(c.file)); got.State != c.want {
			t.Errorf("%s: got %s, want %s", name, got.State, c.want)
		}
	}
}

func TestUnreadFilesHaveAReason(t *testing.T) {
	signed := officer.Sign(pdftest.Unsigned())
	for want, file := range map[Reason][]byte{
		"":        pdftest.Unsigned(),
		Broken:    signed[:30],
		Encrypted: pdftest.Append(signed, nil, "/Encrypt 9 0 R"),
		TooLarge:  append(slices.Clone(signed), make([]byte, MaxBytes)...),
		Complex:   pdftest.Append(signed, pdftest.Objects{2: strings.Repeat("[", 100)}, ""),
	} {
		if got := check(file); !reflect.DeepEqual(got, Unread(want)) {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}

func TestNamesAreShortAndHaveNoInvisibleCharacters(t *testing.T) {
	got := NameOf(pkix.Name{CommonName: "Sở\u202e\n\x00 " + strings.Repeat("ạ", 999)})
	if want := "Sở " + strings.Repeat("ạ", 297); got != want {
		t.Errorf("got %q", got)
	}
}

type publicOnly struct {
	crypto.Signer
	key *rsa.PublicKey
}

func (p publicOnly) Public() crypto.PublicKey { return p.key }

func TestCertificateWithAHugeKeyIsRefused(t *testing.T) {
	key := publicOnly{key: &rsa.PublicKey{N: new(big.Int).SetBit(big.NewInt(1), maxKeyBits, 1), E: 65537}}
	der := authority.Issue(key, x509.Certificate{}).Certificate.Raw
	if _, err := ParseCertificate(der); err == nil || salvageCertificate(readElement(der, 0)) != nil {
		t.Error("it was accepted")
	}
}

func FuzzCheck(f *testing.F) {
	f.Add(pdftest.Stamp(officer.Sign(pdftest.Unsigned())))
	f.Fuzz(func(t *testing.T, file []byte) {
		got := check(file)
		for _, s := range got.Signatures {
			valid := s.State == Valid
			if valid && s.SignedBytes+got.AddedBytes > len(file) || !valid && s.Trust != Unconfirmed {
				t.Errorf("%+v", got)
			}
		}
	})
}

func FuzzSignedData(f *testing.F) {
	f.Add(with(authority.RSA(1024), func(s *signer) { s.PSS = true }).Message([]byte("signed")))
	f.Add(with(officer, func(s *signer) { s.OpenLengths, s.ByKeyID = true, true }).Message([]byte("signed")))
	f.Add(bytes.Repeat([]byte{0x30, 0x80}, 1000))
	f.Fuzz(func(t *testing.T, contents []byte) {
		message, ok := parseSignedData(contents)
		message.signingTime()
		if ok && message.verify([]byte("signed")) == Valid {
			message.trust(certificatesOf(authority), today)
			if message.verify([]byte("other")) == Valid {
				t.Error("one signature fits two texts")
			}
		}
	})
}
