package objectstore

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/url"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/s3"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// Status says where a server's attachments are.
type Status struct {
	Endpoint string `json:"endpoint"` // empty while the directory is used
	Bucket   string `json:"bucket"`
	// Stored is how many attachments this server knows to be in the bucket.
	Stored int `json:"stored"`
	// Local and LocalBytes measure the directory: files that haven't moved yet, and copies of recent ones.
	Local      int   `json:"local"`
	LocalBytes int64 `json:"local_bytes"`
	// Problem says why the bucket can't be used just now.
	Problem *node.Text `json:"problem,omitempty"`
}

// Status counts the attachments, and tries the bucket.
func (s *Service) Status(ctx context.Context, _ struct{}) (status Status, err error) {
	if status.Local, status.LocalBytes, err = s.cfg.Attachments.Usage(ctx); err != nil {
		return status, err
	}
	b, err := s.bucket()
	if errors.Is(err, errNoBucket) {
		return status, nil
	} else if err != nil {
		return status, err
	}
	status.Endpoint, status.Bucket = b.client.Endpoint, b.client.Name
	problem := b.checkMarker(ctx)
	if problem == nil {
		s.mu.Lock()
		problem = s.failure // A full bucket can be read, but not written.
		s.mu.Unlock()
	}
	if problem == nil && s.versioned.Load() {
		problem = errVersioned
	} else if problem == nil {
		problem = b.checkUnversioned(ctx)
	}
	if failure, ok := errors.AsType[*node.Error](problem); ok {
		status.Problem = &failure.Message
	}
	err = s.eachStored(ctx, func(attach.Hash) error {
		status.Stored++
		return nil
	})
	return status, err
}

// Use makes the province keep its attachments in a bucket, after trying it. The first call creates the file key. Later
// calls change the credentials or the address, and need a bucket that has the province's objects.
func (s *Service) Use(ctx context.Context, target s3.Bucket) (Status, error) {
	if err := validate(target); err != nil {
		return Status{}, err
	}
	if err := s.change(ctx, target); err != nil {
		return Status{}, err
	}
	s.wake.Notify()
	return s.Status(ctx, struct{}{})
}

func (s *Service) change(ctx context.Context, target s3.Bucket) error {
	s.working.Lock()
	defer s.working.Unlock()
	if err := s.cfg.UpToDate(ctx); err != nil {
		return err
	}
	current, err := s.bucket()
	settings := Settings{Bucket: target, KeyID: current.keys.StoreID[:], Key: current.keys.Data[:]}
	if errors.Is(err, errNoBucket) {
		settings, err = s.begin(ctx, target)
	}
	if err != nil {
		return err
	}
	b := s.bucketOf(settings)
	if err := b.checkMarker(ctx); err != nil {
		return err
	}
	if err := b.put(ctx, b.key("trial"), []byte(markerText)); err != nil {
		return err
	}
	if err = b.delete(ctx, b.key("trial")); err == nil {
		err = b.checkUnversioned(ctx)
	}
	// The credentials of the bucket in use can be changed even if it has got versioning. Status reports that.
	inUse := current.client.Endpoint == target.Endpoint && current.client.Name == target.Name
	if err != nil && !(inUse && errors.Is(err, errVersioned)) {
		return err
	}
	s.versioned.Store(err != nil)
	value, err := json.Marshal(settings)
	if err != nil {
		return err
	}
	return s.noteOutcome(s.cfg.Share(ctx, kindSettings, nameSettings, value))
}

// begin creates the file key, and marks the bucket as the one that holds its objects.
func (s *Service) begin(ctx context.Context, target s3.Bucket) (Settings, error) {
	if err := s.cfg.SameProgram(ctx); err != nil {
		return Settings{}, err
	}
	var keys keyring.Keys
	settings := Settings{Bucket: target, KeyID: keys.StoreID[:], Key: keys.Data[:]}
	for _, random := range [][]byte{settings.KeyID, settings.Key} {
		if _, err := io.ReadFull(s.cfg.Rand, random); err != nil {
			return Settings{}, err
		}
	}
	b := s.bucketOf(settings)
	return settings, b.put(ctx, b.key(markerName), []byte(markerText))
}

var (
	bucketName = lazyregexp.New(`^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$`)
	credential = lazyregexp.New(`^[!-~]{1,256}$`)
)

func validate(b s3.Bucket) error {
	address, err := url.Parse(b.Endpoint)
	switch {
	case err != nil || address.Host == "" || address.Scheme != "http" && address.Scheme != "https" ||
		strings.TrimSuffix(b.Endpoint, "/") != address.Scheme+"://"+address.Host:
		return node.Errorf(node.Invalid,
			"Địa chỉ kho đối tượng chỉ gồm http:// hoặc https://, tên máy và cổng, ví dụ https://s3.example.gov.vn.",
			"the endpoint has only http:// or https://, a host and a port, such as https://s3.example.gov.vn")
	case !bucketName.MatchString(b.Name):
		return node.Errorf(node.Invalid, "Tên bucket gồm 3 đến 63 chữ thường, chữ số, dấu chấm hoặc gạch ngang.",
			"a bucket's name has 3 to 63 lower-case letters, digits, dots or hyphens")
	case !credential.MatchString(b.Region) || !credential.MatchString(b.AccessKey) ||
		!credential.MatchString(b.SecretKey):
		return node.Errorf(node.Invalid, "Vùng, khóa truy cập và khóa bí mật không được trống hay có dấu cách.",
			"the region, the access key and the secret key can't be empty or have spaces")
	}
	return nil
}

// CheckRequest says how thorough a check is.
type CheckRequest struct {
	Read bool `json:"read"` // download and verify each object, instead of only asking whether it exists
}

// CheckResult is what a check has found.
type CheckResult struct {
	Checked int `json:"checked"`
	Lost    int `json:"lost"` // missing or damaged, and requested again
}

// Check compares the index with the bucket. What the bucket has lost is uploaded again if the directory still has it,
// and is otherwise requested from the offices.
func (s *Service) Check(ctx context.Context, request CheckRequest) (result CheckResult, err error) {
	b, err := s.bucket()
	if err != nil {
		return result, err
	}
	err = s.eachStored(ctx, func(h attach.Hash) error {
		stored, err := s.lookUp(ctx, b, h, request.Read)
		if err != nil {
			return err
		}
		if result.Checked++; stored {
			return nil
		}
		result.Lost++
		return s.requestAgain(ctx, h)
	})
	return result, err
}

// eachStored goes through the index in pieces, so that no transaction stays open while f works.
func (s *Service) eachStored(ctx context.Context, f func(attach.Hash) error) error {
	for after := ""; ctx.Err() == nil; {
		names, err := s.cfg.Store.LocalNames(kindStored, after, 1024)
		if err != nil || len(names) == 0 {
			return err
		}
		for _, after = range names {
			h, _ := attach.ParseHash(after)
			if err := f(h); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}
