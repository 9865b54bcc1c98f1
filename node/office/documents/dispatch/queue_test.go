package dispatch

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// restart starts the province's relay again, and returns how many dispatches it is going to read.
func (n *network) restart() int {
	n.server = n.serveProvince(n.server.node)
	testkit.Check(n.t, n.server.findChanged(n.t.Context()))
	return len(n.server.relay.open)
}

// bookmark has the relay run once its bookmark is due.
func (n *network) bookmark() {
	n.server.Now = func() time.Time { return n.Now().Add(bookmarkEvery) }
	n.relay()
}

func TestStartReadsOnlyTheDispatchesThatWaitOrHaveChanged(t *testing.T) {
	n := newNetwork(t)
	for range 10 {
		n.a.sent(nil, second)
	}
	withdrawn, waiting := n.a.sent(nil, second), n.a.sent(nil, third, latecomer)
	n.call(n.a, n.b, n.a)
	n.bookmark()
	n.a.node.Edit("outgoing", withdrawn, values{"TrangThai": "withdrawn"})
	n.Sync(n.a.node, n.server.node) // The server stops before the relay has seen this.

	testkit.Equal(t, "the dispatches to read", n.restart(), 3)
	n.joined = append(n.joined, latecomer)
	n.call(n.b, n.c, n.a)
	testkit.Equal(t, "the notices", len(n.b.notices()), 1)
	testkit.Equal(t, "those that waited", n.a.states(waiting), "01279 arrived; 01294 queued")

	testkit.Check(t, n.server.Unfiltered.StoreLocal(bookmarkKind, bookmarkName, []byte{}))
	testkit.Equal(t, "the dispatches to read without a bookmark", n.restart(), 13)
}

func TestErasureOfARestrictedDocumentIsToldAfterARestart(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	n.call(n.a, n.b)
	n.a.node.Edit("outgoing", id, values{"HanChe": true})
	n.call(n.a)
	n.bookmark()
	n.restart()
	n.a.erase("outgoing", id)
	n.call(n.a, n.b)
	testkit.Equal(t, "what the addressee knows", n.b.origin().Recalls, []string{recallErased, recallRestricted})
	testkit.Equal(t, "the open dispatches", len(n.server.relay.open), 0)
}

func TestErasureOfADeletedDocumentIsTold(t *testing.T) {
	n := newNetwork(t)
	id := n.a.sent(nil, second)
	n.call(n.a, n.b)
	n.a.node.Write(engine.Change{Collection: "outgoing", Record: &id, Delete: true})
	n.call(n.a)
	n.a.erase("outgoing", id)
	n.call(n.a, n.b)
	testkit.Equal(t, "what the addressee knows", n.b.origin().Recalls, []string{recallErased})
	testkit.Equal(t, "the open dispatches", len(n.server.relay.open), 0)
}
