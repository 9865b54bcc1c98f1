// Package signatures checks the signatures of a record's PDF files, and keeps the certificates that confirm signers.
//
// A result isn't stored. It is worked out whenever an officer who may open the file asks for it, so it follows the
// file's access rules and its erasure, and changes when a certificate is added or removed.
//
// The program ships no certificate. An office's are records that all its machines get. A province writes each of its
// own for every commune, like a rule, and an office trusts both kinds.
package signatures

import (
	"bytes"
	"context"
	"crypto/x509"
	"io"

	"golang.org/x/sync/semaphore"

	"github.com/vungxa/vungxa/node/base/formats/pdfsig"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Config is what the feature needs of its node.
type Config struct {
	part.Env

	// Only a province has these.
	Communes []places.Commune // whether or not they have joined
	SaveIn   downlink.SaveIn
}

// Service checks files, and keeps certificates.
type Service struct {
	Config
	checking *semaphore.Weighted // A check holds its file in memory, so only one runs at a time.
}

// New returns the feature's service.
func New(config Config) *Service { return &Service{config, semaphore.NewWeighted(1)} }

type (
	fileInput struct {
		C    string `path:"c" maxLength:"48"`
		ID   string `path:"id" maxLength:"64"`
		Hash string `path:"hash" maxLength:"64"`
	}
	uploadInput struct{ Body CertificateUpload }
	removeInput struct {
		Fingerprint string `path:"fingerprint" maxLength:"64"`
	}
)

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	check := route.Get("/collections/{c}/records/{id}/files/{hash}/signatures", schema.Read, "file-signatures",
		"Check the digital signatures of a record's PDF file. Revocation and time stamps aren't checked.")
	check.Slow = true
	return route.Group(route.TagDocuments, route.Office|route.Province,
		route.New(check, s.check),
		route.New(route.Get("/certificates", schema.Manage, "certificates",
			"The certificates that confirm the signers of PDF files."), s.list),
		route.New(route.Post("/certificates", schema.Manage, "add-certificates",
			"Trust the certificates in a file. A province's go to all its communes.").WithFile(512<<10), s.add),
		route.New(route.Delete("/certificates/{fingerprint}", schema.Manage, "remove-certificate",
			"Stop trusting a certificate. A province's is withdrawn from all its communes."), s.remove),
	)
}

func (s *Service) check(ctx context.Context, caller route.Caller, in *fileInput) (none pdfsig.PDFCheck, err error) {
	file, content, err := caller.OpenFile(ctx, in.C, in.ID, in.Hash)
	if err != nil {
		return none, err
	}
	defer func() { _ = content.Close() }() // It is only read.
	if file.Size < 0 || file.Size > pdfsig.MaxBytes {
		return pdfsig.Unread(pdfsig.TooLarge), nil
	}
	if err := s.checking.Acquire(ctx, 1); err != nil {
		return none, err
	}
	defer s.checking.Release(1)
	data, err := readAll(content, file.Size)
	if err != nil {
		return none, err
	}
	trusted, err := s.trusted()
	certificates := make([]*x509.Certificate, len(trusted))
	for i, c := range trusted {
		certificates[i] = c.parsed
	}
	return pdfsig.Check(data, certificates, s.Now()), err
}

// readAll reads a file to its end, or until it is too large to check. The size only saves allocations: that of an
// encrypted file is what another machine claims, and an understated one must not hide what follows a signature.
func readAll(content io.Reader, size int64) ([]byte, error) {
	buffer := bytes.NewBuffer(make([]byte, 0, size+bytes.MinRead))
	_, err := buffer.ReadFrom(io.LimitReader(content, pdfsig.MaxBytes+1))
	return buffer.Bytes(), err
}
