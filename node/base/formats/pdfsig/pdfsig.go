// Package pdfsig checks the digital signatures of a PDF file, without a network.
//
// For each signature it reports who signed, whether the signed bytes are unchanged, and whether a trusted authority
// issued the signer's certificate. It doesn't check revocation or time stamps, so a signature's time is only what its
// signer claims. A signature covers the file as it was then. It is reported if the pages have changed since, but what a
// later signature's own appearance shows isn't judged.
//
// The package reads signatures itself, because github.com/smallstep/pkcs7 can't check those with RSA-PSS, which real
// documents have, and puts no bound on nesting. Certificates and all cryptography are the standard library's.
package pdfsig

import (
	"bytes"
	"cmp"
	"crypto/x509"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig/pdf"
)

// MaxBytes is the size of the largest file that is checked, since the check holds it in memory.
const MaxBytes = 32 << 20

// Reason says why a file wasn't read.
type Reason string

// The reasons.
const (
	Broken    Reason = "broken"
	Encrypted Reason = "encrypted"
	TooLarge  Reason = "too_large"
	Complex   Reason = "complex"
)

// State is the result of checking one signature.
type State string

// The states.
const (
	Valid       State = "valid"       // the signed bytes are unchanged
	Changed     State = "changed"     // they were changed after signing
	Damaged     State = "damaged"     // the signature can't be read, or doesn't fit its certificate
	Unsupported State = "unsupported" // it is of a kind that isn't checked here
)

// PDFCheck is the result of checking a file.
type PDFCheck struct {
	Unread     Reason         `json:"unread,omitempty" enum:"broken,encrypted,too_large,complex"`
	Signatures []PDFSignature `json:"signatures" nullable:"false" doc:"In the order in which they were made."`

	AddedBytes       int `json:"added_bytes" doc:"What follows the last valid signature, and is signed by nobody."`
	AddedAnnotations int `json:"added_annotations" doc:"The notes, stamps and form fields among that."`
	// AddedUnseen makes an addition a remark, and no reason to distrust the pages.
	AddedUnseen bool `json:"added_unseen,omitempty" doc:"It changes nothing that is shown, as with validation data."`
}

// PDFSignature is one signature of a file. Its names are the certificate's, and count only if Trust confirms them.
type PDFSignature struct {
	State  State  `json:"state" enum:"valid,changed,damaged,unsupported"`
	Trust  Trust  `json:"trust" enum:"confirmed,unconfirmed,out_of_term" doc:"Revocation isn't checked."`
	Signer string `json:"signer"`
	Body   string `json:"body" doc:"The signer's organisation and its units."`
	Issuer string `json:"issuer" doc:"Of the signer's certificate."`

	SignedMS    int64 `json:"signed_ms,omitempty" doc:"As the signer claims. Time stamps aren't checked."`
	SignedBytes int   `json:"signed_bytes" doc:"The length that the file had when it was signed; 0 if unknown."`
	Expired     bool  `json:"expired,omitempty" doc:"The certificate's term has ended by now."`
	Weak        bool  `json:"weak,omitempty" doc:"It or its certificate uses SHA-1, or an RSA key below 2048 bits."`

	PagesDiffer bool `json:"pages_differ,omitempty" doc:"Pages or notes have changed since, or can't be compared."`
}

// Valid counts the signatures whose signed bytes are unchanged, whoever made them.
func (c PDFCheck) Valid() (count int) {
	for _, signature := range c.Signatures {
		if signature.State == Valid {
			count++
		}
	}
	return count
}

// Unread returns the result for a file that wasn't read.
func Unread(reason Reason) PDFCheck { return PDFCheck{Unread: reason, Signatures: []PDFSignature{}} }

// Check checks a file's signatures. trusted are the certificates of the authorities that confirm a signer.
func Check(data []byte, trusted []*x509.Certificate, now time.Time) PDFCheck {
	if len(data) > MaxBytes {
		return Unread(TooLarge)
	}
	file, err := pdf.Open(data)
	switch {
	case errors.Is(err, pdf.ErrEncrypted):
		return Unread(Encrypted)
	case errors.Is(err, pdf.ErrComplex):
		return Unread(Complex)
	case err != nil:
		return Unread(Broken)
	}
	result, signed := PDFCheck{Signatures: []PDFSignature{}}, 0
	for _, field := range file.Signatures {
		signature := checkSignature(data, field, trusted, now)
		result.Signatures = append(result.Signatures, signature)
		if signature.State == Valid {
			signed = max(signed, signature.SignedBytes)
		}
	}
	slices.SortStableFunc(result.Signatures, func(a, b PDFSignature) int { return cmp.Compare(a.SignedBytes, b.SignedBytes) })
	if signed > 0 && signed < len(data) {
		result.AddedBytes, result.AddedAnnotations = len(data)-signed, file.AnnotationsFrom(signed)
	}
	for i, signature := range result.Signatures {
		result.Signatures[i].PagesDiffer = signature.State == Valid && !file.SamePagesAt(signature.SignedBytes)
	}
	result.AddedUnseen = result.AddedBytes > 0 && file.ShowsTheSameAt(signed)
	return result
}

func checkSignature(data []byte, field pdf.Signature, trusted []*x509.Certificate, now time.Time) PDFSignature {
	result := PDFSignature{State: Unsupported, Trust: Unconfirmed}
	if r := field.ByteRange; len(r) == 4 && r[2] >= 0 && r[3] >= 0 {
		result.SignedBytes = r[2] + r[3]
	}
	if field.Format != "adbe.pkcs7.detached" && field.Format != "ETSI.CAdES.detached" {
		return result
	}
	message, ok := parseSignedData(field.Contents)
	if !ok {
		result.State = Damaged
		return result
	}
	before, after, ok := signedParts(data, field)
	if result.State = Changed; ok {
		result.State = message.verify(before, after)
	}
	at, isDated := claimedTime(message, field, before, after)
	if isDated {
		result.SignedMS = at.UnixMilli()
	} else {
		at = now
	}
	if signer := message.signer; signer != nil {
		result.Signer, result.Body = NameOf(signer.Subject), bodyOf(signer.Subject)
		result.Issuer = NameOf(signer.Issuer)
		result.Expired, result.Weak = now.After(signer.NotAfter), message.weak()
	}
	if result.State == Valid {
		// An unknown time doesn't show that the signature was made outside the certificate's term.
		if result.Trust = message.trust(trusted, at); !isDated && result.Trust == OutOfTerm {
			result.Trust = Confirmed
		}
	}
	return result
}

// signedParts returns the bytes before and after a signature. They must begin with the file and leave out nothing but
// the signature, since anything else in the gap could change what a viewer shows.
func signedParts(data []byte, field pdf.Signature) (before, after []byte, ok bool) {
	r := field.ByteRange
	if len(r) != 4 || r[0] != 0 || r[1] < 0 || r[2] < r[1] || r[3] < 0 || r[3] > len(data)-r[2] {
		return nil, nil, false
	}
	digits := bytes.Trim(data[r[1]:r[2]], "<>")
	ok = len(digits) == 2*len(field.Contents) && r[2]-r[1] <= len(digits)+2 && !bytes.ContainsAny(digits, "<>")
	return data[:r[1]], data[r[2]:][:r[3]], ok
}

// claimedTime returns the time in the signature, or else the one beside it. A later revision can replace the latter, so
// it counts only if it stands among the signed bytes.
func claimedTime(message signedData, field pdf.Signature, before, after []byte) (time.Time, bool) {
	if at, ok := message.signingTime(); ok {
		return at, true
	}
	text := strings.ReplaceAll(strings.TrimPrefix(pdf.Unescape(field.Time), "D:"), "'", "")
	at, err := time.Parse("20060102150405Z0700", strings.Replace(text, "Z0000", "Z", 1))
	return at, err == nil && (bytes.Contains(before, []byte(field.Time)) || bytes.Contains(after, []byte(field.Time)))
}
