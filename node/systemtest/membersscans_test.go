//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/base/s3/s3test"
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

func isScan(key string) bool { return strings.Count(key, "/") == 2 }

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

// TestMembersScans has three members keep a scan in a bucket. The bucket loses it, a member is wiped, and the office
// has it erased.
func TestMembersScans(t *testing.T) {
	c := three(t)
	bucket, office := newWatchedBucket(c), c.offices[0].page
	serving := c.serving()
	other, third := c.but(serving)[0], c.but(serving)[1]
	c.scans(other, "", "status").says(t, 0, "uses no object store")
	c.scans(other, bucket.SecretKey+"\n", "use", "--endpoint", bucket.address, "--bucket", bucket.Name,
		"--access-key", bucket.AccessKey, "--secret-stdin").says(t, 0, "Files in the bucket")

	const content = "ảnh chụp tờ khai"
	dossier := c.offices[0].dossier(t, "Lò Văn Mẫu")
	files := "collections/dossiers/records/" + dossier.ID + "/files"
	var with struct{ Files []struct{ Hash string } }
	c.must(office.ask("POST", files+"?name=a.txt", content, &with))
	shown := func(at *place) {
		t.Helper()
		eventually(t, "the scan at "+at.name, func() error {
			var got string
			err := at.page.ask("GET", files+"/"+with.Files[0].Hash, nil, &got)
			if err == nil && got != content {
				err = fmt.Errorf("it holds %q", got)
			}
			return err
		})
	}
	bucket.await(c, "the upload", 1)
	shown(other)
	c.scans(other, "", "status").says(t, 0, bucket.address+": 1")

	c.wipe(third)
	c.back(third)
	shown(third)

	// No member keeps a copy, so the scan has to come from the office, which is connected to another member.
	for _, p := range c.members {
		c.dropLocalScans(p)
	}
	c.must(bucket.Delete(t.Context(), bucket.scans(c)[0]))
	c.scans(other, "", "check", "--read").says(t, 1, "files missing or damaged: 1")
	c.offices[0].kill() // A session never asks twice for the same file.
	c.must(c.offices[0].run())
	office = c.offices[0].officer()
	bucket.await(c, "the scan sent again", 1)
	shown(third)

	order := values{"records": []string{"dossiers/" + dossier.ID}}
	var plan struct{ Mark any }
	c.must(office.ask("POST", "erasures/plan", order, &plan))
	order["mark"], order["reason"], order["password"] = plan.Mark, "theo đơn đề nghị", "một mật khẩu"
	c.must(office.ask("POST", "erasures", order, nil))
	eventually(t, "every member's receipt", func() error {
		var overview struct{ Orders []struct{ Waiting []values } }
		if err := office.ask("GET", "erasures", nil, &overview); err != nil || len(overview.Orders) == 0 {
			return errors.Join(err, errors.New("no order is listed"))
		}
		if waiting := overview.Orders[0].Waiting; len(waiting) > 0 {
			return fmt.Errorf("waiting: %v", waiting)
		}
		return nil
	})
	if left := bucket.scans(c); len(left) > 0 {
		t.Errorf("the erasure is confirmed, and the bucket has %v", left)
	}
	for _, p := range c.members {
		status := c.scans(p, "", "status")
		status.says(t, 0, bucket.address+": 0")
		status.says(t, 0, "this machine's disk: 0")
	}
}

// dropLocalScans removes a member's copies of attachments, as the member itself does after some minutes.
func (c *cluster) dropLocalScans(p *place) {
	copies, err := filepath.Glob(filepath.Join(p.dir, home.DirAttachments, "??", "*"))
	c.must(err)
	for _, name := range copies {
		c.must(os.Remove(name))
	}
}
