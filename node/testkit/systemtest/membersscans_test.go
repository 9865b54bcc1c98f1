//go:build linux && integration && ondemand

package systemtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/storage/datadir"
)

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
	copies, err := filepath.Glob(filepath.Join(p.dir, datadir.DirAttachments, "??", "*"))
	c.must(err)
	for _, name := range copies {
		c.must(os.Remove(name))
	}
}
