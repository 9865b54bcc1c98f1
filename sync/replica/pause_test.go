package replica_test

import (
	"crypto/sha256"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestAFileStopsMidwayAndResumesWhileRecordsGoOn(t *testing.T) {
	const pieces = 20
	content := string(make([]byte, pieces*reconcile.MaxChunk))
	hash := sha256.Sum256([]byte(content))
	for _, download := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			net, laptop, box, hub := office(t)
			from, to, given := box, hub, 0
			if download {
				from, to = hub, box
			}
			from.files, to.files = newShelf(content), newShelf()
			to.files.wanted = [][32]byte{hash}
			from.files.gives = func() {
				if given++; given == 5 {
					box.filesWait.Store(true)
				}
			}
			start(laptop, box, hub)
			time.Sleep(time.Minute)
			net.cutAll()
			box.save(1)
			time.Sleep(5 * time.Minute)
			synctest.Wait()
			if given < 5 || given > 6 || !box.received(hub, box.node.Log(scope, crdt.ClassRecords), 1) {
				t.Errorf("download %v: %d pieces went, or the save has no receipt", download, given)
			}
			box.filesWait.Store(false)
			box.r.Speak()
			time.Sleep(time.Minute)
			halt(laptop, box, hub)
			if string(to.files.held[hash]) != content || given != pieces {
				t.Errorf("download %v: %d bytes came in %d pieces", download, len(to.files.held[hash]), given)
			}
		})
	}
}
