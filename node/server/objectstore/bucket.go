package objectstore

import (
	"bytes"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/s3"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/sealed"
	"github.com/vungxa/vungxa/node/storage/store"
)

const (
	nameSettings  = "settings"
	nameLost      = "lost"     // a notice between members, with the hash of an attachment whose object is lost
	nameDeleting  = "deleting" // a notice with the hash of an attachment whose object is about to be deleted
	purposeNames  = "scan names 1"
	purposeObject = "scan 1"
	markerName    = "marker"
	markerText    = "Vùng Xa scans, format 1\n"

	requestTimeout  = 30 * time.Second
	transferTimeout = 5 * time.Minute // enough for the largest attachment at 2 Mbit/s
)

// Settings name the bucket, and hold the provincial file key.
type Settings struct {
	Bucket s3.Bucket `json:"bucket"`
	KeyID  []byte    `json:"key_id"`
	Key    []byte    `json:"key"`
}

// bucket stores attachments as encrypted objects.
type bucket struct {
	client s3.Client
	keys   keyring.Keys
}

var (
	errAbsent   = errors.New("the bucket doesn't have this attachment")
	errNoBucket = node.Errorf(node.Invalid,
		"Tỉnh chưa dùng kho đối tượng. Hãy thiết lập bằng `vungxa province scans use`.",
		"the province uses no object store; set one up with `vungxa province scans use`")
	errVersioned = node.Errorf(node.Conflict,
		"Bucket này đang hoặc đã từng bật lưu phiên bản (versioning), nên vẫn giữ tệp đã xóa và không xác nhận được "+
			"lệnh xóa tệp. Hãy tạo bucket không lưu phiên bản, chép các tệp hiện có sang, xóa bucket này cùng mọi "+
			"phiên bản, rồi chạy `vungxa province scans use` với bucket mới.",
		"this bucket has versioning, enabled or suspended, so it keeps erased files and no erasure of a file can be "+
			"confirmed; create a bucket without versioning, copy the current objects there, delete this bucket with "+
			"all its versions, and run `vungxa province scans use` with the new one")
	errNoMarker = node.Errorf(node.Unavailable,
		"Bucket này không chứa các tệp của tỉnh. Hãy kiểm tra địa chỉ, hoặc chép toàn bộ bucket cũ sang trước.",
		"this bucket doesn't have the province's files; check its address, or copy the whole old bucket there first")
)

// bucket returns the bucket that the settings name, or errNoBucket.
func (s *Service) bucket() (bucket, error) {
	var settings Settings
	err := s.cfg.Store.View(func(tx *store.Tx) error {
		value, err := tx.Local(kindSettings, nameSettings)
		if err != nil {
			return err
		} else if value == nil {
			return errNoBucket
		}
		return json.Unmarshal(value, &settings)
	})
	return s.bucketOf(settings), err
}

func (s *Service) bucketOf(settings Settings) bucket {
	b := bucket{client: s.client}
	b.client.Bucket = settings.Bucket
	copy(b.keys.StoreID[:], settings.KeyID)
	copy(b.keys.Data[:], settings.Key)
	return b
}

// key returns the key of an object. Each file key has a folder of its own, so provinces may share a bucket.
func (b bucket) key(name string) string { return fmt.Sprintf("vungxa-%x/%s", b.keys.StoreID, name) }

// keyOf returns the key of an attachment's object, which reveals nothing of its content.
func (b bucket) keyOf(h attach.Hash) string {
	nameKey := b.keys.Derive(purposeNames)
	mac := hmac.New(sha256.New, nameKey[:])
	mac.Write(h[:])
	name := mac.Sum(nil)[:16]
	return b.key(fmt.Sprintf("%x/%x", name[:1], name))
}

func (b bucket) write(ctx context.Context, h attach.Hash, content io.Reader) error {
	var object bytes.Buffer
	w, err := sealed.NewWriter(&object, b.keys, purposeObject)
	if err != nil {
		return err
	}
	if _, err := io.Copy(w, content); err != nil {
		return err
	}
	if err := w.Close(); err != nil {
		return err
	}
	return b.put(ctx, b.keyOf(h), object.Bytes())
}

func (b bucket) put(ctx context.Context, key string, object []byte) error {
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	return explain(b.client.Put(ctx, key, object))
}

// read calls use with an attachment's content. The object is downloaded whole first, so that a broken connection isn't
// taken for damage.
func (b bucket) read(ctx context.Context, h attach.Hash, use func(io.Reader) error) error {
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	if err := b.find(ctx, h); err != nil { // This gives up sooner on a server that doesn't answer.
		return err
	}
	body, err := b.client.Get(ctx, b.keyOf(h))
	if err != nil {
		return explain(err)
	}
	defer body.Close()
	object, err := io.ReadAll(io.LimitReader(body, 2*attach.MaxBytes))
	if err != nil {
		return explain(err)
	}
	content, err := sealed.NewReader(bytes.NewReader(object), b.keys, purposeObject)
	if err != nil {
		return err
	}
	return use(content)
}

// find returns nil if the bucket has an attachment, and errAbsent if it certainly doesn't.
func (b bucket) find(ctx context.Context, h attach.Hash) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	err := b.client.Head(ctx, b.keyOf(h))
	if !errors.Is(err, s3.ErrNotFound) {
		return explain(err)
	}
	if err := b.checkMarker(ctx); err != nil { // A wrong address answers 404 too.
		return err
	}
	return errAbsent
}

func (b bucket) delete(ctx context.Context, key string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	err := b.client.Delete(ctx, key)
	if errors.Is(err, s3.ErrNotFound) {
		return b.checkMarker(ctx)
	}
	return explain(err)
}

// checkUnversioned returns errVersioned if the bucket keeps deleted objects. A key may lack the right to ask, and a store
// may not know the question. Then only the answer to a deletion tells.
func (b bucket) checkUnversioned(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	err := b.client.CheckUnversioned(ctx)
	unanswered := []int{
		http.StatusBadRequest, http.StatusForbidden, http.StatusMethodNotAllowed, http.StatusNotImplemented,
	}
	if refusal, refused := errors.AsType[*s3.Error](err); refused && slices.Contains(unanswered, refusal.Status) {
		return nil
	}
	return explain(err)
}

// checkMarker returns nil if this is the bucket in which the province keeps its files.
func (b bucket) checkMarker(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	body, err := b.client.Get(ctx, b.key(markerName))
	if errors.Is(err, s3.ErrNotFound) {
		return errNoMarker
	} else if err != nil {
		return explain(err)
	}
	defer body.Close()
	text, err := io.ReadAll(io.LimitReader(body, 256))
	if err == nil && string(text) != markerText {
		return errNoMarker
	}
	return explain(err)
}

// requestError marks the failure of a request to the object store.
type requestError struct{ error }

func (e requestError) Unwrap() error { return e.error }

// explain turns a failed request into an error that says what to check.
func explain(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, s3.ErrVersioned):
		return errVersioned
	}
	return requestError{withAdvice(err)}
}

func withAdvice(err error) error {
	refusal, refused := errors.AsType[*s3.Error](err)
	switch {
	case refused && strings.Contains(refusal.Code, "Time"):
		return node.Errorf(node.Unavailable, "Đồng hồ của máy này lệch với kho đối tượng (%w). Hãy chỉnh lại giờ.",
			"this machine's clock differs from the object store's (%w); set the time", err)
	case refused && refusal.Status == http.StatusForbidden:
		return node.Errorf(node.Unavailable,
			"Kho đối tượng từ chối (%w). Hãy kiểm tra khóa truy cập, khóa bí mật, vùng và quyền trên bucket.",
			"access was denied (%w); check the access key, the secret key, the region and the rights to the bucket",
			err)
	case refused && refusal.Status == http.StatusNotFound:
		return node.Errorf(node.Unavailable, "Không có bucket này (%w). Hãy tạo bucket, hoặc kiểm tra địa chỉ.",
			"there is no such bucket (%w); create it, or check the address", err)
	}
	return node.Errorf(node.Unavailable, "Lúc này không dùng được kho đối tượng của tỉnh: %w",
		"the province's object store can't be used just now: %w", err)
}
