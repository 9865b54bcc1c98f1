package pdfsig

import (
	"bytes"
	"cmp"
	"crypto"
	"crypto/ecdsa"
	"crypto/rsa"
	_ "crypto/sha1" // Some real signatures still use it. They are marked as weak.
	_ "crypto/sha256"
	_ "crypto/sha512"
	"crypto/x509"
	"encoding/asn1"
	"math/big"
	"slices"
	"time"
)

const (
	maxContents = 1 << 20 // of one signature, which may carry lists of revoked certificates
	maxKeyBits  = 8192    // A check with a larger key could take minutes.

	oidSignedData    = "1.2.840.113549.1.7.2"
	oidMessageDigest = "1.2.840.113549.1.9.4"
	oidSigningTime   = "1.2.840.113549.1.9.5"
	oidPSS           = "1.2.840.113549.1.1.10"
)

var hashes = map[string]crypto.Hash{
	"1.3.14.3.2.26":          crypto.SHA1,
	"2.16.840.1.101.3.4.2.1": crypto.SHA256,
	"2.16.840.1.101.3.4.2.2": crypto.SHA384,
	"2.16.840.1.101.3.4.2.3": crypto.SHA512,
}

// signedData is what is needed of a detached signature in the Cryptographic Message Syntax of RFC 5652.
type signedData struct {
	signer       *x509.Certificate // nil if the signature doesn't carry it
	certificates []*x509.Certificate
	hash         crypto.Hash // 0 if it is unknown
	attributes   element     // the signed ones; without them, the file's digest is signed directly
	algorithm    element
	signature    []byte
}

// parseSignedData reads a signature's first signer, since a PDF allows only one.
func parseSignedData(contents []byte) (s signedData, ok bool) {
	message := readElement(contents[:min(len(contents), maxContents)], 0)
	parts := message.at(1, 0).children()
	if message.oid() != oidSignedData || len(parts) < 4 {
		return s, false
	}
	info := parts[len(parts)-1].at(0).children()
	if len(info) > 3 && info[3].tag == tagFirst {
		s.attributes = info[3]
		info = slices.Delete(info, 3, 4)
	}
	if len(info) < 5 {
		return s, false
	}
	s.hash, s.algorithm, s.signature = hashes[info[2].oid()], info[3], info[4].content
	for _, encoded := range message.at(1, 0).tagged(tagFirst).children() {
		certificate, err := ParseCertificate(encoded.raw)
		if err == nil {
			s.certificates = append(s.certificates, certificate)
		} else {
			certificate = salvageCertificate(encoded)
		}
		if s.signer == nil && certificate != nil && identifies(info[1], certificate) {
			s.signer = certificate
		}
	}
	lacksValue := func(attribute element) bool { return attribute.at(1, 0).raw == nil }
	return s, len(info) == 5 || !slices.ContainsFunc(info[5].children(), lacksValue) // such as a broken time stamp
}

// identifies reports whether a signer's identifier names a certificate.
func identifies(id element, certificate *x509.Certificate) bool {
	if id.tag == tagKeyID {
		return bytes.Equal(id.content, certificate.SubjectKeyId)
	}
	return bytes.Equal(id.at(0).raw, certificate.RawIssuer) &&
		new(big.Int).SetBytes(id.at(1).content).Cmp(certificate.SerialNumber) == 0
}

func (s signedData) attribute(oid string) element {
	for _, attribute := range s.attributes.children() {
		if attribute.oid() == oid {
			return attribute.at(1, 0)
		}
	}
	return element{}
}

func (s signedData) signingTime() (at time.Time, ok bool) {
	_, err := asn1.Unmarshal(s.attribute(oidSigningTime).raw, &at)
	return at, err == nil
}

// verify checks the signature over some parts of a file.
func (s signedData) verify(parts ...[]byte) State {
	if s.signer == nil || s.hash == 0 {
		return Unsupported
	}
	digest := sum(s.hash, parts...)
	if s.attributes.raw == nil {
		return s.verifyDigest(digest, Changed)
	}
	if !bytes.Equal(digest, s.attribute(oidMessageDigest).content) {
		return Changed
	}
	return s.verifyDigest(sum(s.hash, []byte{tagSet}, s.attributes.raw[1:]), Damaged)
}

// verifyDigest returns [Valid] if the signer's key has signed a digest, and failure if it hasn't.
func (s signedData) verifyDigest(digest []byte, failure State) State {
	var valid bool
	switch key := s.signer.PublicKey.(type) {
	case *ecdsa.PublicKey:
		valid = ecdsa.VerifyASN1(key, digest, s.signature)
	case *rsa.PublicKey:
		if s.algorithm.oid() != oidPSS {
			valid = rsa.VerifyPKCS1v15(key, s.hash, digest, s.signature) == nil ||
				rsa.VerifyPKCS1v15(key, 0, digestInfoWithoutNull(s.hash, digest), s.signature) == nil
		} else if cmp.Or(hashes[s.algorithm.at(1).tagged(tagFirst).at(0).oid()], crypto.SHA1) == s.hash {
			valid = rsa.VerifyPSS(key, s.hash, digest, s.signature, nil) == nil
		} else {
			return Unsupported
		}
	default:
		return Unsupported
	}
	if !valid {
		return failure
	}
	return Valid
}

// digestInfoWithoutNull returns a digest as some signers' programs encode it: its algorithm lacks the NULL that stands
// for no parameters. Comparing with exactly these bytes leaves no room for a forgery, as lenient parsing would.
func digestInfoWithoutNull(hash crypto.Hash, digest []byte) []byte {
	const sequence, octets = 0x30, 0x04
	oid := encodedOIDs[hash]
	algorithm := append([]byte{sequence, byte(len(oid))}, oid...)
	content := slices.Concat(algorithm, []byte{octets, byte(len(digest))}, digest)
	return append([]byte{sequence, byte(len(content))}, content...)
}

var encodedOIDs = map[crypto.Hash]string{
	crypto.SHA1:   "\x06\x05\x2b\x0e\x03\x02\x1a",
	crypto.SHA256: "\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x01",
	crypto.SHA384: "\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x02",
	crypto.SHA512: "\x06\x09\x60\x86\x48\x01\x65\x03\x04\x02\x03",
}

// weak reports whether the signature or its certificate relies on SHA-1, or on a short key.
func (s signedData) weak() bool {
	key, isRSA := s.signer.PublicKey.(*rsa.PublicKey)
	return s.hash == crypto.SHA1 || isIssuedWithSHA1(s.signer) || isRSA && key.N.BitLen() < 2048
}

func sum(algorithm crypto.Hash, parts ...[]byte) []byte {
	hash := algorithm.New()
	for _, part := range parts {
		hash.Write(part)
	}
	return hash.Sum(nil)
}
