package objectstore

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// withErasedScan returns a province whose bucket still has the object of an erased scan.
func withErasedScan(t *testing.T) (*province, *member) {
	p := newProvince(t, 1)
	h := p.attach("a scan")[0]
	m := p.moveAll()
	check(t, m.node.Store.Update(func(tx *store.Tx) error { // as its purge does
		return tx.DeleteLocal(attachrefs.KindFile, "c/01290/"+h.String())
	}))
	check(t, m.Erase(h))
	return p, m
}

func (m *member) refusesToConfirm(t *testing.T) {
	t.Helper()
	equal(t, "the erasure is held up by versioning", errors.Is(m.DeleteErased(t.Context()), errVersioned), true)
	problem := testkit.Must(m.Status(t.Context(), struct{}{})).Problem
	equal(t, "the status says what to do", problem != nil && strings.Contains(problem.EN, "scans use"), true)
}

func TestABucketWithVersioningHoldsUpAnErasureAndNoUpload(t *testing.T) {
	p, m := withErasedScan(t)
	for _, status := range []string{"Enabled", "Suspended"} {
		p.server.SetVersioning(t, status)
		m.refusesToConfirm(t)
		h := p.attach("a scan while it is " + status)[0]
		p.moveAll() // It names the same bucket again, as for new credentials.
		equal(t, "the new scan is stored", testkit.Must(m.Holds(h)), true)
	}

	// The administrator does as she is told.
	old, fresh := testkit.Must(m.bucket()), p.server.Client
	fresh.Name = "fresh"
	check(t, fresh.Put(t.Context(), "", nil))
	check(t, fresh.Put(t.Context(), old.key(markerName), []byte(markerText)))
	equal(t, "the problem afterwards", testkit.Must(m.Use(t.Context(), fresh.Bucket)).Problem == nil, true)
	check(t, m.DeleteErased(t.Context()))
}

func TestANewBucketWithVersioningIsRefused(t *testing.T) {
	p := newProvince(t, 1)
	p.server.SetVersioning(t, "Enabled")
	_, err := p.members[0].Use(t.Context(), p.server.Bucket)
	equal(t, "it is refused for its versioning", errors.Is(err, errVersioned), true)
	equal(t, "it is in use", testkit.Must(p.members[0].InUse()), false)
}

// mayNotAsk answers like a store whose key lacks the right to read the bucket's versioning.
type mayNotAsk struct{ http.RoundTripper }

func (m mayNotAsk) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Query().Has("versioning") {
		return &http.Response{StatusCode: http.StatusForbidden, Body: http.NoBody}, nil
	}
	return m.RoundTripper.RoundTrip(r)
}

func TestAKeyThatMayNotAskTheBucketLearnsOfVersioningFromTheDeletion(t *testing.T) {
	for _, versioned := range []bool{false, true} {
		p, m := withErasedScan(t)
		m.client.HTTP = &http.Client{Transport: mayNotAsk{p.server.HTTP.Transport}}
		if versioned {
			p.server.SetVersioning(t, "Enabled")
			m.refusesToConfirm(t)
		} else {
			check(t, m.DeleteErased(t.Context()))
		}
	}
}
