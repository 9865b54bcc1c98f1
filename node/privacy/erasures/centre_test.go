package erasures_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAWithdrawnCopyIsErasedFromTheCentresHistory(t *testing.T) {
	o := newOffice(t)
	commune := o.Box("00002")
	uplink, hub := o.laptop, o.province // They share a scope, as an uplink and the centre do.
	post := &centre.Post{
		Pack: func() *schema.Pack { return testkit.Pack(t) }, From: commune.Engine, Envoy: uplink.Engine, Now: o.Now,
		Erase: o.service(uplink).EraseCopies,
	}
	post.Province.Name = "Tỉnh Cao Bằng"
	id := commune.Create("petitions", map[string]any{"MaPhanAnh": "Okapi", "NoiDung": "Rác", "TrangThai": "published"})
	testkit.Must(post.Send(t.Context(), []string{testkit.Must(post.List()).Waiting[0].Mark}))
	o.Sync(uplink, hub)
	equal(t, "the centre has the copy", o.holds(hub, "Okapi"), true)

	commune.Edit("petitions", id, map[string]any{"HaiLong": "good"})
	testkit.Must(post.Send(t.Context(), []string{testkit.Must(post.List()).Waiting[0].Mark}))
	o.Sync(uplink, hub)
	equal(t, "the copies after a second approval", len(hub.All(centre.Records)), 1)
	equal(t, "the records that still wait", len(testkit.Must(post.List()).Waiting), 0)

	commune.Edit("petitions", id, map[string]any{"HanChe": true})
	check(t, post.Withdraw(t.Context()))
	o.Sync(uplink, hub)
	o.obey(hub)
	equal(t, "the text is in a log", o.holds(uplink, "Okapi") || o.holds(hub, "Okapi"), false)
}
