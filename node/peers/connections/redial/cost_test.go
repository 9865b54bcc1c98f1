package redial

import (
	"context"
	"errors"
	"fmt"
	"net"
	"syscall"
	"testing"
)

func TestEachAttemptOfACallIsCounted(t *testing.T) {
	noRoute := &net.OpError{Op: "dial", Err: syscall.ENETUNREACH}
	closed := &net.OpError{Op: "dial", Err: syscall.ECONNREFUSED}
	for want, errs := range map[int][]error{
		0:    {noRoute, noRoute},
		512:  {noRoute, context.DeadlineExceeded},
		1024: {closed, context.DeadlineExceeded},
		6656: {closed, errors.New("502 Bad Gateway")},
	} {
		if got := costOf(fmt.Errorf("call: %w", JoinAttempts(errs))); got != want {
			t.Errorf("%v cost %d bytes, want %d", errs, got, want)
		}
	}
}
