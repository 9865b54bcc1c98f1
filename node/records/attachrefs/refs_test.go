package attachrefs_test

import (
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

var scopes = []crdt.Scope{"c/00001"}

type office struct {
	*testkit.Node
	t     *testing.T
	index *attachrefs.Index
}

func newOffice(t *testing.T) office {
	t.Parallel()
	box := testkit.NewWorld(t).Box("00001")
	return office{box, t, &attachrefs.Index{Store: box.Store, Write: &sync.Mutex{}, Tell: func() {}}}
}

// attach saves a petition with one attachment.
func (o office) attach(hash attach.Hash) crdt.RecordID {
	file := schema.File{Hash: hash, Size: 1, Type: "text/plain", Name: "a.txt"}
	return o.Create("petitions", map[string]any{"NoiDung": "Rác", "TepDinhKem": []string{file.Item()}})
}

// lacked returns for each attachment that is lacked whether it is damaged.
func (o office) lacked() (damaged []bool) {
	testkit.Check(o.t, o.index.Lacked(scopes, func(_ attach.Hash, is bool) (bool, error) {
		damaged = append(damaged, is)
		return true, nil
	}))
	return damaged
}

func TestAnAttachmentIsLackedUntilItArrivesAndAgainOnceItIsLost(t *testing.T) {
	o, hash := newOffice(t), attach.Hash{1}
	o.attach(hash)
	testkit.Equal(t, "at first", o.lacked(), "[false]")
	testkit.Check(t, o.index.Arrived(hash))
	o.attach(hash)
	testkit.Equal(t, "once it is here, also for a second record", o.lacked(), "[]")
	testkit.Check(t, o.index.Lost(hash))
	testkit.Check(t, o.index.Lost(attach.Hash{2})) // Nothing refers to this one.
	testkit.Equal(t, "once lost", o.lacked(), "[true]")
}

func TestAReferenceCountsOnlyInItsOwnScope(t *testing.T) {
	o, hash := newOffice(t), attach.Hash{1}
	o.attach(hash)
	testkit.Equal(t, "in its scope", testkit.Must(o.index.PointsTo(scopes, hash)), true)
	testkit.Equal(t, "in another", testkit.Must(o.index.PointsTo([]crdt.Scope{"c/00002"}, hash)), false)
}

func TestTheProvinceHasAnAttachmentOnlyOnceItHasSaidSo(t *testing.T) {
	o, hash := newOffice(t), attach.Hash{1}
	testkit.Equal(t, "an unknown one", testkit.Must(o.index.AtProvince(scopes, hash)), false)
	o.attach(hash)
	testkit.Equal(t, "a new one", testkit.Must(o.index.AtProvince(scopes, hash)), false)
	testkit.Equal(t, "still to ask about", len(testkit.Must(o.index.Unsure(scopes, 10))), 1)
	testkit.Check(t, o.index.ArrivedAtProvince([]attach.Hash{hash}))
	testkit.Equal(t, "afterwards", testkit.Must(o.index.AtProvince(scopes, hash)), true)
}

func TestFileFromTheProvinceCountsAsThereOnceItHasCome(t *testing.T) {
	world, sent, own := testkit.NewWorld(t), attach.Hash{1}, attach.Hash{2}
	server, box := office{Node: world.Province("00001")}, office{Node: world.Box("00001")}
	box.attach(own)
	// The office has referred to its own file first, so the province's reference to that proves nothing.
	items := []string{
		schema.File{Hash: sent, Size: 1, Type: "text/plain", Name: "a.txt"}.Item(),
		schema.File{Hash: own, Size: 1, Type: "text/plain", Name: "b.txt"}.Item(),
	}
	values := map[string]any{"TrichYeu": "Rác", "TepDinhKem": items}
	change := engine.Change{Collection: "documents", Key: "1", Values: values}
	testkit.Must(server.SaveIn(t.Context(), []engine.Save{
		{Scope: scopes[0], Keeper: engine.KeeperDelivery, Class: crdt.ClassRecords, Changes: []engine.Change{change}},
	}))
	world.Push(server.Node, box.Node)
	testkit.Equal(t, "while it is awaited", testkit.Must(box.AtProvince(scopes, sent)), false)
	testkit.Check(t, box.Arrived(sent, own))
	testkit.Equal(t, "once it has come", testkit.Must(box.AtProvince(scopes, sent)), true)
	testkit.Equal(t, "the office's own", testkit.Must(box.AtProvince(scopes, own)), false)
	testkit.Check(t, server.Arrived(sent))
	testkit.Equal(t, "a member's second copy", testkit.Must(server.AtProvince(scopes, sent)), false)
}

func TestCollectRemovesUnusedFilesButKeepsThoseOfDeletedRecords(t *testing.T) {
	o, dir := newOffice(t), t.TempDir()
	files := func() *attach.Store { // A store spares what it has been given since it was opened.
		return testkit.Must(attach.OpenStore(dir, attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	}
	put := func(content string) attach.Hash {
		hash, _, err := files().Put(t.Context(), strings.NewReader(content))
		testkit.Check(t, err)
		return hash
	}
	used, unused := put("used"), put("unused")
	o.Write(engine.Change{Collection: "petitions", Record: new(o.attach(used)), Delete: true})
	testkit.Must(o.index.Collect(t.Context(), files()))
	testkit.Equal(t, "kept", []bool{testkit.Must(files().Has(used)), testkit.Must(files().Has(unused))},
		"[true false]")
}

func TestAnArrivalWakesOnlyTheScopesThatLackedIt(t *testing.T) {
	o, hash := newOffice(t), attach.Hash{1}
	o.attach(hash)
	var woken []crdt.Scope
	o.index.Tell = func() { t.Error("all scopes are woken") }
	o.index.TellIn = func(in ...crdt.Scope) { woken = in }
	testkit.Check(t, o.index.Arrived(hash))
	testkit.Equal(t, "woken", woken, scopes)
}
