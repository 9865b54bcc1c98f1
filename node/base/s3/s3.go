// Package s3 is a small client for S3-compatible object stores. It puts, gets, checks and deletes whole objects, with
// path-style addresses and AWS Signature Version 4.
//
// A library would add megabytes to the program for these few requests. Every office would carry them, although only a
// province's server uses the package.
package s3

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// Bucket says where a bucket is, and how to sign requests to it.
type Bucket struct {
	Endpoint  string `json:"endpoint"` // such as https://s3.example.gov.vn
	Name      string `json:"name"`
	Region    string `json:"region"`
	AccessKey string `json:"access_key"`
	SecretKey string `json:"secret_key"`
}

// Client sends requests to one bucket. Object keys may have only letters, digits, hyphens and slashes.
type Client struct {
	Bucket
	HTTP *http.Client
	Now  func() time.Time
}

// ErrNotFound means that the object doesn't exist, or that the bucket doesn't.
var ErrNotFound = errors.New("the object store has no such object")

// ErrVersioned means that the bucket keeps the earlier versions of an object when that is deleted.
var ErrVersioned = errors.New("the bucket has versioning")

// Error is a refusal by the object store.
type Error struct {
	Status int
	Code   string    // such as SignatureDoesNotMatch; empty if the answer names none
	at     time.Time // by the store's clock; zero if it didn't say
}

func (e *Error) Error() string {
	return strings.TrimSpace(fmt.Sprintf("the object store answered %d %s", e.Status, e.Code))
}

// Is makes an answer of 404 match [ErrNotFound].
func (e *Error) Is(target error) bool {
	return target == ErrNotFound && e.Status == http.StatusNotFound
}

// NewHTTPClient returns an HTTP client that follows no redirect, and soon gives up on a server that doesn't answer.
func NewHTTPClient() *http.Client {
	return &http.Client{
		Transport: &http.Transport{
			Proxy: http.ProxyFromEnvironment, IdleConnTimeout: 30 * time.Second, DisableCompression: true,
			TLSHandshakeTimeout: 10 * time.Second, ResponseHeaderTimeout: 20 * time.Second,
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// Put stores an object. The signature covers the content, so the store can refuse one that was damaged on the way.
func (c Client) Put(ctx context.Context, key string, content []byte) error {
	return discard(c.send(ctx, http.MethodPut, "/"+key, content))
}

// Get returns an object's content, which the caller closes.
func (c Client) Get(ctx context.Context, key string) (io.ReadCloser, error) {
	response, err := c.send(ctx, http.MethodGet, "/"+key, nil)
	if err != nil {
		return nil, err
	}
	return response.Body, nil
}

// Head returns nil if an object exists.
func (c Client) Head(ctx context.Context, key string) error {
	return discard(c.send(ctx, http.MethodHead, "/"+key, nil))
}

// Delete removes an object. It returns [ErrVersioned] if the store says that it has only hidden it.
func (c Client) Delete(ctx context.Context, key string) error {
	response, err := c.send(ctx, http.MethodDelete, "/"+key, nil)
	if err = discard(response, err); err == nil && response.Header.Get("X-Amz-Delete-Marker") == "true" {
		return ErrVersioned
	}
	return err
}

// CheckUnversioned returns [ErrVersioned] if the bucket's versioning is enabled or suspended. A suspended bucket still
// keeps the versions that it has.
func (c Client) CheckUnversioned(ctx context.Context) error {
	response, err := c.send(ctx, http.MethodGet, "?versioning", nil)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var versioning struct{ Status string }
	if err := xml.NewDecoder(io.LimitReader(response.Body, 4<<10)).Decode(&versioning); err != nil && err != io.EOF {
		return fmt.Errorf("read the bucket's versioning: %w", err)
	}
	if versioning.Status == "Enabled" || versioning.Status == "Suspended" {
		return ErrVersioned
	}
	return nil
}

func discard(response *http.Response, err error) error {
	if err != nil {
		return err
	}
	return response.Body.Close()
}

// send sends a request for what follows the bucket's name in the address: an object's path, or a query. If a store
// with another time refuses it, it is signed once more with that time, so that scans don't depend on this machine's.
func (c Client) send(ctx context.Context, method, resource string, content []byte) (*http.Response, error) {
	response, err := c.sendOnce(ctx, method, resource, content)
	refusal, ok := errors.AsType[*Error](err)
	if !ok || refusal.Status != http.StatusForbidden || refusal.at.IsZero() || refusal.at.Sub(c.Now()).Abs() < maxSkew {
		return response, err
	}
	c.Now = func() time.Time { return refusal.at }
	return c.sendOnce(ctx, method, resource, content)
}

// maxSkew is the difference between two clocks from which it may be the reason for a refusal.
const maxSkew = 5 * time.Minute

func (c Client) sendOnce(ctx context.Context, method, resource string, content []byte) (*http.Response, error) {
	address := strings.TrimSuffix(c.Endpoint, "/") + "/" + c.Name + resource
	request, err := http.NewRequestWithContext(ctx, method, address, bytes.NewReader(content))
	if err != nil {
		return nil, err
	}
	c.sign(request, content)
	response, err := c.HTTP.Do(request)
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return nil, failed.Err // Without the object's address, repeated failures read alike, and are logged once.
	} else if err != nil {
		return nil, err
	}
	if response.StatusCode/100 == 2 {
		return response, nil
	}
	defer response.Body.Close()
	var refusal struct{ Code string }
	_ = xml.NewDecoder(io.LimitReader(response.Body, 4<<10)).Decode(&refusal) // The status alone will do.
	at, _ := http.ParseTime(response.Header.Get("Date"))
	return nil, &Error{Status: response.StatusCode, Code: refusal.Code, at: at}
}

// sign adds the headers of Signature Version 4 to a request.
func (c Client) sign(request *http.Request, content []byte) {
	stamp := c.Now().UTC().Format("20060102T150405Z")
	contentHash := hexHash(content)
	request.Header.Set("X-Amz-Content-Sha256", contentHash)
	request.Header.Set("X-Amz-Date", stamp)

	headers := map[string]string{"host": request.URL.Host}
	for name := range request.Header {
		headers[strings.ToLower(name)] = request.Header.Get(name)
	}
	names := slices.Sorted(maps.Keys(headers))
	canonical := []string{request.Method, request.URL.EscapedPath(), request.URL.Query().Encode()}
	for _, name := range names {
		canonical = append(canonical, name+":"+headers[name])
	}
	signedHeaders := strings.Join(names, ";")
	canonical = append(canonical, "", signedHeaders, contentHash)

	scope := []string{stamp[:8], c.Region, "s3", "aws4_request"}
	key := []byte("AWS4" + c.SecretKey)
	for _, part := range scope {
		key = mac(key, part)
	}
	toSign := []string{
		"AWS4-HMAC-SHA256", stamp, strings.Join(scope, "/"), hexHash([]byte(strings.Join(canonical, "\n"))),
	}
	request.Header.Set("Authorization", fmt.Sprintf("AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%x",
		c.AccessKey, strings.Join(scope, "/"), signedHeaders, mac(key, strings.Join(toSign, "\n"))))
}

func hexHash(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

func mac(key []byte, message string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(message))
	return h.Sum(nil)
}
