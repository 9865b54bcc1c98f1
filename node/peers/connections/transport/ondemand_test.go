package transport

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io"
	"net"
	"testing"

	"github.com/vungxa/vungxa/sync/replica"
)

type unanswered struct{ replica.Carrier }

func (unanswered) Dial(context.Context, string, ed25519.PublicKey) (replica.Conn, error) {
	return nil, io.EOF
}

func TestOnDemandOpensOnceAndTriesAgainAfterAnError(t *testing.T) {
	opens, closes, errNoSocket := 0, 0, errors.New("no socket")
	o := &OnDemand{Open: func() (replica.Carrier, func() error, error) {
		if opens++; opens == 1 {
			return nil, nil, errNoSocket
		}
		return unanswered{}, func() error { closes++; return nil }, nil
	}}
	for _, want := range []error{errNoSocket, io.EOF, io.EOF} {
		if _, err := o.Dial(t.Context(), "server:1", nil); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
	if err := o.Close(); err != nil || opens != 2 || closes != 1 {
		t.Errorf("%d opens, %d closes, %v", opens, closes, err)
	}
	if _, err := o.Dial(t.Context(), "server:1", nil); !errors.Is(err, net.ErrClosed) {
		t.Errorf("a call after Close gives %v", err)
	}
}
