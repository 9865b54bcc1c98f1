//go:build linux && integration

package systemtest

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/s3/s3test"
)

// watchedBucket is an object store behind a proxy that notes the keys of the objects which are put.
type watchedBucket struct {
	*s3test.Server
	address string
	keys    sync.Map
}

func newWatchedBucket(c *cluster) *watchedBucket {
	b := &watchedBucket{Server: s3test.New(c.T, time.Now)}
	target, err := url.Parse(b.Endpoint)
	c.must(err)
	forward := httputil.NewSingleHostReverseProxy(target)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if key := strings.TrimPrefix(r.URL.Path, "/"+b.Name+"/"); r.Method == http.MethodPut && isScan(key) {
			b.keys.Store(key, true)
		}
		forward.ServeHTTP(w, r)
	}))
	c.Cleanup(proxy.Close)
	b.address = proxy.URL
	return b
}

// scans returns the keys of the attachments that the bucket has now.
func (b *watchedBucket) scans(c *cluster) (keys []string) {
	for key := range b.keys.Range {
		if b.Head(c.Context(), key.(string)) == nil {
			keys = append(keys, key.(string))
		}
	}
	return keys
}

func (b *watchedBucket) await(c *cluster, what string, want int) {
	c.Helper()
	eventually(c.T, what, func() error {
		if got := len(b.scans(c)); got != want {
			return fmt.Errorf("the bucket has %d scans", got)
		}
		return nil
	})
}

func (c *cluster) scans(at *place, input string, args ...string) *process {
	c.Helper()
	return given(c.T, input, append([]string{"province", "scans"}, append(args, "--dir", at.dir)...)...)
}

func isScan(key string) bool { return strings.Count(key, "/") == 2 }
