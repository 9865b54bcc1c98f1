package doctor

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestConnectionLogIsSilentDuringTheLastHeartbeat(t *testing.T) {
	var text bytes.Buffer
	peers := []PeerStatus{{Device: "d1", Kind: "province", State: Connected}}
	log := slog.New(slog.NewTextHandler(&text, nil))
	pass := ConnectionLog(func() []PeerStatus { return peers }, nil, testkit.Now, log).Run
	request, stop := context.WithCancel(t.Context())
	running := context.WithoutCancel(WithStopRequest(request))
	testkit.Check(t, pass(running))
	testkit.Equal(t, "it logs while the node runs", text.Len() > 0, true)

	text.Reset()
	stop()
	peers[0].State, peers[0].err = Down, io.EOF
	testkit.Check(t, pass(running))
	testkit.Equal(t, "the log after the request to stop", text.String(), "")
}
