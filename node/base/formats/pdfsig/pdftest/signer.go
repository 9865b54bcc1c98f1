package pdftest

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"slices"
	"time"
)

// Day is when signatures are made. Certificates last from a year before it to a year after it.
var Day = time.Date(2026, 3, 5, 2, 30, 0, 0, time.UTC)

// Signer is a key with its certificate, and the way in which it signs.
type Signer struct {
	Key         crypto.Signer
	Certificate *x509.Certificate

	Format       string
	Hash         crypto.Hash
	At           time.Time
	Carries      []*x509.Certificate // beside its own
	PSS          bool
	OpenLengths  bool   // the outer elements have no lengths
	NoAttributes bool   // the digest is signed directly
	ByKeyID      bool   // the certificate is named by its key, and not by its number
	Attribute    []byte // the value of an unsigned attribute, such as a time stamp
	Unsigned     string // what stands after the signature, within the gap of its byte range
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Root returns an authority that has certified itself.
func Root(name string) Signer { return Signer{}.Authority(name) }

// Authority returns a subordinate authority.
func (s Signer) Authority(name string) Signer {
	subject := pkix.Name{CommonName: name}
	return s.Issue(nil, x509.Certificate{Subject: subject, IsCA: true, KeyUsage: x509.KeyUsageCertSign})
}

// Person returns an officer of the finance department of an invented province.
func (s Signer) Person(name string) Signer {
	subject := pkix.Name{
		CommonName: name, Organization: []string{"Tỉnh Thử"}, OrganizationalUnit: []string{"Sở Tài chính"},
	}
	return s.Issue(nil, x509.Certificate{Subject: subject, KeyUsage: x509.KeyUsageDigitalSignature})
}

// RSA returns a person with an RSA key.
func (s Signer) RSA(bits int) Signer {
	return s.Issue(must(rsa.GenerateKey(rand.Reader, bits)), x509.Certificate{Subject: pkix.Name{CommonName: "RSA"}})
}

// Issue certifies a key, or a new one if it is nil.
func (s Signer) Issue(key crypto.Signer, template x509.Certificate) Signer {
	if key == nil {
		key = must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	}
	template.NotBefore, template.NotAfter = Day.AddDate(-1, 0, 0), Day.AddDate(1, 0, 0)
	template.BasicConstraintsValid, template.SubjectKeyId = true, []byte(rand.Text())
	if s.Key == nil {
		s.Key, s.Certificate = key, &template
	}
	der := must(x509.CreateCertificate(rand.Reader, &template, s.Certificate, key.Public(), s.Key))
	return Signer{
		Key: key, Certificate: must(x509.ParseCertificate(der)),
		Format: "adbe.pkcs7.detached", Hash: crypto.SHA256, At: Day,
	}
}

// PEM returns the certificate as a text file.
func (s Signer) PEM() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate.Raw})
}

var hashIDs = map[crypto.Hash][]int{
	crypto.SHA1:   {1, 3, 14, 3, 2, 26},
	crypto.SHA224: {2, 16, 840, 1, 101, 3, 4, 2, 4},
	crypto.SHA256: {2, 16, 840, 1, 101, 3, 4, 2, 1},
	crypto.SHA512: {2, 16, 840, 1, 101, 3, 4, 2, 3},
}

const sequence, set, first, octets = 0x30, 0x31, 0xa0, 0x04

func encode(tag byte, parts ...[]byte) []byte {
	encoded := must(asn1.Marshal(slices.Concat(parts...)))
	encoded[0] = tag
	return encoded
}

func oid(id ...int) []byte { return must(asn1.Marshal(asn1.ObjectIdentifier(id))) }

func pkcs(part, n int) []byte { return oid(1, 2, 840, 113549, 1, part, n) }

func (s Signer) digest(content []byte) []byte {
	hash := s.Hash.New()
	hash.Write(content)
	return hash.Sum(nil)
}

// Message returns a detached signature of some content.
func (s Signer) Message(content []byte) []byte {
	outer, certificates := encode, slices.Clone(s.Certificate.Raw)
	if s.OpenLengths {
		outer = func(tag byte, parts ...[]byte) []byte {
			return slices.Concat([]byte{tag, 0x80}, slices.Concat(parts...), []byte{0, 0})
		}
	}
	for _, carried := range s.Carries {
		certificates = slices.Concat(carried.Raw, certificates)
	}
	hash := encode(sequence, oid(hashIDs[s.Hash]...))
	return outer(sequence, pkcs(7, 2), outer(first, outer(sequence, must(asn1.Marshal(1)), encode(set, hash),
		outer(sequence, pkcs(7, 1)), outer(first, certificates), encode(set, s.signerInfo(hash, content)))))
}

func (s Signer) signerInfo(hash, content []byte) []byte {
	id := encode(sequence, s.Certificate.RawIssuer, must(asn1.Marshal(s.Certificate.SerialNumber)))
	if s.ByKeyID {
		id = encode(0x80, s.Certificate.SubjectKeyId)
	}
	var attributes []byte
	if !s.NoAttributes {
		list := slices.Concat(
			encode(sequence, pkcs(9, 3), encode(set, pkcs(7, 1))),
			encode(sequence, pkcs(9, 5), encode(set, must(asn1.Marshal(s.At)))),
			encode(sequence, pkcs(9, 4), encode(set, encode(octets, s.digest(content)))))
		attributes, content = encode(first, list), encode(set, list)
	}
	algorithm, options := encode(sequence, oid(1, 2, 840, 10045, 4, 3, 2)), crypto.SignerOpts(s.Hash)
	if s.PSS {
		algorithm = encode(sequence, pkcs(1, 10), encode(sequence, encode(first, hash)))
		options = &rsa.PSSOptions{Hash: s.Hash}
	} else if s.Certificate.PublicKeyAlgorithm == x509.RSA {
		algorithm = encode(sequence, pkcs(1, 1))
	}
	signature := must(s.Key.Sign(rand.Reader, s.digest(content), options))
	info := slices.Concat(must(asn1.Marshal(1)), id, hash, attributes, algorithm, encode(octets, signature))
	if s.Attribute != nil {
		info = append(info, encode(first+1, encode(sequence, pkcs(9, 6), encode(set, s.Attribute)))...)
	}
	return encode(sequence, info)
}
