package objectstore

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/s3/s3test"
	"github.com/vungxa/vungxa/node/storage/attach"
)

// The answer to HEAD has no body that could name the reason for a refusal.
func TestABucketIsReachedWithAWrongClockAndOnlyAWrongKeyIsBlamed(t *testing.T) {
	server := s3test.New(t, time.Now)
	for _, skew := range []time.Duration{-400 * 24 * time.Hour, 7 * time.Hour} {
		b := bucket{client: server.Client}
		b.keys.StoreID[0], b.keys.Data[0] = 1, 1
		b.client.Now = func() time.Time { return time.Now().Add(skew) }
		check(t, b.put(t.Context(), b.keyOf(attach.Hash{}), []byte("a scan")))
		check(t, b.find(t.Context(), attach.Hash{}))
		b.client.AccessKey = "mistyped"
		if err := b.find(t.Context(), attach.Hash{}); err == nil || !strings.Contains(err.Error(), "access key") {
			t.Errorf("with a wrong key: %v", err)
		}
	}
}
