package redial

import (
	"context"
	"errors"
	"net"
	"syscall"

	"github.com/vungxa/vungxa/internal/osfile"
)

// handshakeBytes estimates an attempt that something other than the server has answered, such as a proxy with TLS.
const handshakeBytes = 6 << 10

// attempts is the error of a call that has tried one address after the other.
type attempts struct{ errs []error }

// JoinAttempts is like errors.Join, and lets a Pacer count each attempt.
func JoinAttempts(errs []error) error {
	if len(errs) == 0 {
		return nil
	}
	return &attempts{errs}
}

func (a *attempts) Error() string   { return errors.Join(a.errs...).Error() }
func (a *attempts) Unwrap() []error { return a.errs }

// costOf estimates the bytes of a call that has failed.
func costOf(err error) (bytes int) {
	call, isByTCP := errors.AsType[*attempts](err)
	if !isByTCP {
		call = &attempts{[]error{err}}
	}
	for _, err := range call.errs {
		op, isOp := errors.AsType[*net.OpError](err)
		unconnected := isOp && op.Op == "dial" || errors.Is(err, context.DeadlineExceeded)
		switch {
		case osfile.IsError(err, syscall.ENETUNREACH):
		case isByTCP && !unconnected:
			bytes += handshakeBytes
		default:
			bytes += callBytes
		}
	}
	return bytes
}
