package store

import (
	"syscall"
	"testing"
)

func TestASignalDoesNotEndAnAllocation(t *testing.T) {
	answers := []error{syscall.EINTR, syscall.EINTR, syscall.ENOSPC}
	call := func() (err error) {
		err, answers = answers[0], answers[1:]
		return err
	}
	if err := uninterrupted(call); err != syscall.ENOSPC {
		t.Errorf("got %v; want the answer after the signals", err)
	}
}
