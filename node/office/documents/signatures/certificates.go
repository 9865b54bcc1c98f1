package signatures

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/pdfsig"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

const (
	keeper          = "signatures"
	maxCertificates = 50   // of an office, or of a province
	maxBytes        = 6000 // of one certificate, whose base64 fills a field
)

// records describes a collection of certificates.
type records struct {
	fields.Collection
	Fingerprint fields.Text `field:"Ma"`
	Title       fields.Text `field:"Ten"`
	Content     fields.Text `field:"ChungThu"` // DER, in base64
	Removed     fields.Flag `field:"DaXoa"`
}

var (
	ofOffice   = fields.Declare[records]("trusted_certificates", keeper)
	ofProvince = fields.Declare[records]("province_certificates", keeper)
)

// TrustedCertificate is the certificate of an authority that confirms signers.
type TrustedCertificate struct {
	Fingerprint string `json:"fingerprint" doc:"SHA-256, in hexadecimal capitals."`
	Name        string `json:"name"`
	Issuer      string `json:"issuer"`
	UntilMS     int64  `json:"until_ms"`
	Own         bool   `json:"own" doc:"It was added here, and can be removed here. Otherwise it is the province's."`
	Arrived     int    `json:"arrived" doc:"At a province: how many communes have it."`

	parsed *x509.Certificate
}

// TrustedCertificates is a list of certificates.
type TrustedCertificates struct {
	Items []TrustedCertificate `json:"items" nullable:"false"`
}

// CertificateUpload is a file with certificates.
type CertificateUpload struct {
	Content []byte `json:"content" doc:"One certificate in DER, or several in PEM."`
	Preview bool   `json:"preview,omitempty" doc:"Only describe them, so that their fingerprints can be compared."`
}

// parse describes a certificate, and refuses one that isn't an authority's.
func parse(der []byte) (TrustedCertificate, error) {
	c, err := pdfsig.ParseCertificate(der)
	switch {
	case err != nil || len(der) > maxBytes:
		return TrustedCertificate{}, node.Errorf(node.Invalid,
			"Không đọc được chứng thư số trong tệp này. Hãy chọn tệp .crt, .cer hoặc .pem của tổ chức chứng thực.",
			"this file has no readable certificate; choose the authority's .crt, .cer or .pem file")
	case !c.IsCA:
		return TrustedCertificate{}, node.Errorf(node.Invalid,
			"Đây là chứng thư số của một người ký. Hãy thêm chứng thư số của tổ chức chứng thực đã cấp nó.",
			"this is a signer's certificate; add that of the authority that issued it")
	}
	return TrustedCertificate{
		Fingerprint: fmt.Sprintf("%X", sha256.Sum256(der)), Name: pdfsig.NameOf(c.Subject),
		Issuer: pdfsig.NameOf(c.Issuer), UntilMS: c.NotAfter.UnixMilli(), parsed: c,
	}, nil
}

func parseFile(content []byte) (all []TrustedCertificate, err error) {
	for block, rest := pem.Decode(content); block != nil; block, rest = pem.Decode(rest) {
		c, err := parse(block.Bytes)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(all, c.same) {
			all = append(all, c)
		}
	}
	if all != nil {
		return all, nil
	}
	c, err := parse(content)
	return []TrustedCertificate{c}, err
}

func (c TrustedCertificate) same(other TrustedCertificate) bool {
	return c.Fingerprint == other.Fingerprint
}

// own returns the collection that this node writes.
func (s *Service) own() records {
	if s.SaveIn != nil {
		return ofProvince
	}
	return ofOffice
}

// trusted returns the certificates that count on this node. A province holds its offices' too, and ignores those.
func (s *Service) trusted() ([]TrustedCertificate, error) {
	all := []TrustedCertificate{}
	for _, stored := range []records{ofOffice, ofProvince} {
		standing, err := stored.Where(s.Unfiltered, func(r engine.Placed) bool {
			return r.Scope == s.Scope && !stored.Removed.Get(r.Values)
		})
		if err != nil {
			return nil, err
		}
		for _, record := range standing {
			der, _ := base64.StdEncoding.DecodeString(stored.Content.Get(record.Values)) // Parsing fails then.
			// A record under another key couldn't be removed by its fingerprint.
			if c, err := parse(der); err == nil && record.ID == stored.IDOf(s.Scope, c.Fingerprint) {
				c.Own = stored.Name() == s.own().Name()
				all = append(all, c)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b TrustedCertificate) int { return cmp.Compare(a.Name, b.Name) })
	return all, nil
}

// copies returns the communes' copies of one of this province's certificates.
func (s *Service) copies(fingerprint string) ([]engine.Placed, error) {
	return ofProvince.Where(s.Unfiltered, func(r engine.Placed) bool {
		return r.Scope != s.Scope && r.ID == ofProvince.IDOf(r.Scope, fingerprint)
	})
}

func (s *Service) list(context.Context, route.Caller, *struct{}) (TrustedCertificates, error) {
	all, err := s.trusted()
	for i := 0; i < len(all) && err == nil; i++ {
		var copies []engine.Placed
		copies, err = s.copies(all[i].Fingerprint)
		for _, record := range copies {
			if record.Arrived && !ofProvince.Removed.Get(record.Values) {
				all[i].Arrived++
			}
		}
	}
	return TrustedCertificates{all}, err
}

// add trusts the certificates in a file, and returns them. Repeating it finishes an interrupted attempt.
func (s *Service) add(ctx context.Context, caller route.Caller, in *uploadInput) (none TrustedCertificates, err error) {
	added, err := parseFile(in.Body.Content)
	if err != nil {
		return none, err
	}
	others, err := s.trusted()
	if err != nil {
		return none, err
	}
	others = slices.DeleteFunc(others, func(c TrustedCertificate) bool {
		return !c.Own || slices.ContainsFunc(added, c.same)
	})
	if len(others)+len(added) > maxCertificates {
		return none, node.Errorf(node.Invalid, "Chỉ giữ được %d chứng thư số. Hãy xóa bớt.",
			"at most %d certificates can be kept; remove some", maxCertificates)
	}
	for i := 0; i < len(added) && err == nil && !in.Body.Preview; i++ {
		err = s.trust(ctx, caller.Officer.Name, added[i])
	}
	return TrustedCertificates{added}, err
}

// trust writes a province's own record first, so that no commune trusts what the province doesn't list.
func (s *Service) trust(ctx context.Context, officer string, c TrustedCertificate) error {
	if err := s.Audit(ctx, audit.Act{Kind: audit.Trust, By: officer, About: c.Fingerprint}); err != nil {
		return err
	}
	own := s.own()
	change := own.Put(c.Fingerprint, own.Fingerprint.Set(c.Fingerprint), own.Title.Set(c.Name),
		own.Content.Set(base64.StdEncoding.EncodeToString(c.parsed.Raw)), own.Removed.Set(false))
	if err := s.saveHere(ctx, officer, change); err != nil || s.SaveIn == nil {
		return err
	}
	out := downlink.NewOutbox(own, officer)
	for _, commune := range s.Communes {
		out.Add(downlink.ScopeOf(commune.Code), change)
	}
	return out.Send(ctx, s.SaveIn)
}

func (s *Service) saveHere(ctx context.Context, officer string, change engine.Change) error {
	if s.SaveIn == nil {
		return ofOffice.Save(ctx, s.Unfiltered, officer, change)
	}
	out := downlink.NewOutbox(ofProvince, officer)
	out.Add(s.Scope, change)
	return out.Send(ctx, s.SaveIn)
}

// remove marks a province's own record last, so that an interrupted withdrawal stays on offer.
func (s *Service) remove(ctx context.Context, caller route.Caller, in *removeInput) (TrustedCertificates, error) {
	all, err := s.trusted()
	isIt := func(c TrustedCertificate) bool { return c.Own && c.Fingerprint == in.Fingerprint }
	if err == nil && !slices.ContainsFunc(all, isIt) {
		err = node.Errorf(node.NotFound, "Ở đây chưa thêm chứng thư số này. Chứng thư số của tỉnh chỉ tỉnh xóa được.",
			"this certificate wasn't added here; only the province can remove one of its own")
	}
	own, officer := s.own(), caller.Officer.Name
	if err == nil {
		err = s.Audit(ctx, audit.Act{Kind: audit.Distrust, By: officer, About: in.Fingerprint})
	}
	if err == nil && s.SaveIn != nil {
		err = s.withdraw(ctx, officer, in.Fingerprint)
	}
	if err == nil {
		err = s.saveHere(ctx, officer, own.Put(in.Fingerprint, own.Removed.Set(true)))
	}
	if err != nil {
		return TrustedCertificates{}, err
	}
	return s.list(ctx, caller, nil)
}

func (s *Service) withdraw(ctx context.Context, officer, fingerprint string) error {
	copies, err := s.copies(fingerprint)
	if err != nil {
		return err
	}
	return downlink.Withdraw(ctx, ofProvince, s.SaveIn, officer, copies, ofProvince.Removed.Set(true))
}
