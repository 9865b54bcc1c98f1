package boxclock

import (
	"errors"
	"net"
	"strings"
	"testing"
	"time"
)

const socket = "clock" // A socket's path has to be short, so the tests change their directory.

var noon = time.Date(2027, 3, 1, 12, 0, 0, 5, time.UTC)

func serve(t *testing.T, set func(time.Time) error) {
	t.Chdir(t.TempDir())
	l, err := net.Listen("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error)
	go func() { ended <- Serve(l, set) }()
	t.Cleanup(func() {
		if err := errors.Join(l.Close(), <-ended); err != nil {
			t.Error(err)
		}
	})
}

func TestOnlyACompleteRequestSetsTheClock(t *testing.T) {
	times := make(chan time.Time, 2)
	serve(t, func(to time.Time) error { times <- to; return nil })
	conn, err := net.Dial("unix", socket)
	if err != nil {
		t.Fatal(err)
	}
	_, err = conn.Write([]byte{1, 2, 3})
	if err := errors.Join(err, conn.Close(), Set(socket, noon)); err != nil {
		t.Fatal(err)
	}
	if got := <-times; !got.Equal(noon) {
		t.Errorf("the clock was set to %v, want %v", got, noon)
	}
}

func TestSetReportsFailures(t *testing.T) {
	serve(t, func(time.Time) error { return errors.New("invalid argument") })
	if err := Set(socket, noon); err == nil || !strings.Contains(err.Error(), "invalid argument") {
		t.Errorf("got %v, want the system's reason", err)
	}
	if Set("missing", noon) == nil {
		t.Error("a request succeeded although nobody listens")
	}
}
