package pdfsig

import (
	"bytes"
	"cmp"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"
	"unicode"
)

// MaxCertificateBytes is several times the size of a real certificate.
const MaxCertificateBytes = 16 << 10

// Trust is how far a signer is confirmed to be who the certificate says.
type Trust string

// Only the first confirms a signer.
const (
	Confirmed   Trust = "confirmed"   // a trusted authority issued the certificate
	Unconfirmed Trust = "unconfirmed" // anybody could have made it
	OutOfTerm   Trust = "out_of_term" // a trusted authority issued it, but not for the time of the signature
)

// ParseCertificate parses a certificate in DER, and refuses one that would take too long to use.
func ParseCertificate(der []byte) (*x509.Certificate, error) {
	if len(der) > MaxCertificateBytes {
		return nil, errors.New("the certificate is too large")
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, err
	}
	if isHuge(certificate.PublicKey) {
		return nil, fmt.Errorf("the certificate's key has more than %d bits", maxKeyBits)
	}
	return certificate, nil
}

func isHuge(key any) bool {
	public, ok := key.(*rsa.PublicKey)
	return ok && public.N.BitLen() > maxKeyBits
}

// salvageCertificate returns the key and the names in a certificate that package x509 refuses, or nil. They suffice to
// tell whether the file has changed. The result has no Raw, so it never confirms a signer.
func salvageCertificate(encoded element) *x509.Certificate {
	const serial, issuer, validity, subject, keyInfo = 1, 3, 4, 5, 6
	fields := encoded.at(0)
	key, err := x509.ParsePKIXPublicKey(fields.at(keyInfo).raw)
	if err != nil || isHuge(key) || len(encoded.raw) > MaxCertificateBytes {
		return nil
	}
	c := &x509.Certificate{
		PublicKey: key, SerialNumber: new(big.Int).SetBytes(fields.at(serial).content),
		RawIssuer: fields.at(issuer).raw, Issuer: readName(fields.at(issuer)), Subject: readName(fields.at(subject)),
	}
	if _, err := asn1.Unmarshal(fields.at(validity, 1).raw, &c.NotAfter); err != nil {
		return nil
	}
	return c
}

// readName returns an empty name for one that can't be read.
func readName(encoded element) (name pkix.Name) {
	var parts pkix.RDNSequence
	if _, err := asn1.Unmarshal(encoded.raw, &parts); err == nil {
		name.FillFromRDNSequence(&parts)
	}
	return name
}

// trust reports whether the signer's certificate leads to a trusted one at the time of the signature.
func (s signedData) trust(trusted []*x509.Certificate, at time.Time) Trust {
	carried := issuedBy(trusted, s.certificates)
	roots, intermediates, first := poolOf(trusted), poolOf(carried), s.signer
	if isIssuedWithSHA1(s.signer) { // Package x509 refuses that step, so its chain begins with the issuer.
		first = issuerBySHA1(s.signer, slices.Concat(trusted, carried))
	}
	chainsAt := func(at time.Time) bool {
		if at.Before(s.signer.NotBefore) || at.After(s.signer.NotAfter) {
			return false
		}
		_, err := first.Verify(x509.VerifyOptions{
			Roots: roots, Intermediates: intermediates, CurrentTime: at,
			KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny},
		})
		return err == nil
	}
	switch {
	case first == nil, s.signer.Raw == nil, !maySign(s.signer):
		return Unconfirmed
	case chainsAt(at):
		return Confirmed
	case chainsAt(s.signer.NotBefore):
		return OutOfTerm
	}
	return Unconfirmed
}

func isIssuedWithSHA1(c *x509.Certificate) bool {
	return c.SignatureAlgorithm == x509.SHA1WithRSA || c.SignatureAlgorithm == x509.ECDSAWithSHA1
}

// issuerBySHA1 returns the authority that has signed a certificate with SHA-1, or nil.
func issuerBySHA1(c *x509.Certificate, authorities []*x509.Certificate) *x509.Certificate {
	for _, authority := range authorities {
		mayIssue := authority.IsCA && (authority.KeyUsage == 0 || authority.KeyUsage&x509.KeyUsageCertSign != 0)
		if mayIssue && bytes.Equal(c.RawIssuer, authority.RawSubject) && len(c.UnhandledCriticalExtensions) == 0 &&
			authority.CheckSignature(c.SignatureAlgorithm, c.RawTBSCertificate, c.Signature) == nil {
			return authority
		}
	}
	return nil
}

// maySign reports whether a certificate is meant for signing documents, unlike that of a web server. Authorities name
// that purpose in many ways, so any counts that package x509 doesn't know.
func maySign(c *x509.Certificate) bool {
	const signing = x509.KeyUsageDigitalSignature | x509.KeyUsageContentCommitment
	has := func(purpose x509.ExtKeyUsage) bool { return slices.Contains(c.ExtKeyUsage, purpose) }
	isPersonal := has(x509.ExtKeyUsageEmailProtection) ||
		has(x509.ExtKeyUsageClientAuth) && !has(x509.ExtKeyUsageServerAuth)
	isGeneral := len(c.ExtKeyUsage) == 0 || has(x509.ExtKeyUsageAny) || len(c.UnknownExtKeyUsage) > 0
	return (c.KeyUsage == 0 || c.KeyUsage&signing != 0) && (isPersonal || isGeneral)
}

// issuedBy returns those of some certificates that descend from the trusted ones. Package x509 searches from the other
// end, where a file's maker could have it try a hundred slow keys for each signature.
func issuedBy(trusted, carried []*x509.Certificate) []*x509.Certificate {
	found, rest := slices.Clone(trusted), slices.Clone(carried)
	for i := 0; i < len(found); i++ {
		rest = slices.DeleteFunc(rest, func(c *x509.Certificate) bool {
			isIssued := bytes.Equal(c.RawIssuer, found[i].RawSubject) && c.CheckSignatureFrom(found[i]) == nil
			if isIssued {
				found = append(found, c)
			}
			return isIssued
		})
	}
	return found[len(trusted):]
}

// poolOf never returns nil, which would stand for the operating system's certificates.
func poolOf(certificates []*x509.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, certificate := range certificates {
		pool.AddCert(certificate)
	}
	return pool
}

// NameOf returns the name of a certificate's holder or issuer.
func NameOf(name pkix.Name) string { return printable(cmp.Or(name.CommonName, bodyOf(name))) }

// bodyOf returns the organisation in a name, and its units.
func bodyOf(name pkix.Name) string {
	return printable(strings.Join(slices.Concat(name.Organization, name.OrganizationalUnit), ", "))
}

// printable shortens a text, and drops the invisible characters with which it could pass for another.
func printable(text string) string {
	visible := slices.DeleteFunc([]rune(text), func(r rune) bool { return !unicode.IsGraphic(r) })
	return string(visible[:min(len(visible), 300)])
}
