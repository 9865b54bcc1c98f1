package replica

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/sync/reconcile"
)

const enclosedText = "abcdef"

// oneFile stores the attachment that wanting lacks. Storing a piece waits until open is closed.
type oneFile struct {
	wanting
	stored []byte
	open   chan struct{}
}

func (f *oneFile) Have([32]byte) (uint64, bool, error) {
	return uint64(len(f.stored)), len(f.stored) == len(enclosedText), nil
}

func (f *oneFile) Append(_ [32]byte, offset, _ uint64, b []byte) error {
	<-f.open
	if offset != uint64(len(f.stored)) {
		return fmt.Errorf("a piece at %d, after %d bytes", offset, len(f.stored))
	}
	f.stored = append(f.stored, b...)
	return nil
}

func enclosedPiece(from, to uint64) reconcile.Append {
	return reconcile.Append{
		Hash: [32]byte{1}, Offset: from, Total: uint64(len(enclosedText)), Bytes: []byte(enclosedText[from:to]),
	}
}

// claimedFile returns a missing attachment, a session that has asked its peer for it, and the import of a bundle.
func claimedFile(t *testing.T) (file *oneFile, session, usb *drive) {
	file = &oneFile{open: make(chan struct{})}
	r := &Replica{cfg: Config{Files: file, Now: func() time.Time { return time.Unix(0, 0) }}, fetching: newFetching()}
	session = &drive{r: r, p: &peer{}}
	if c, err := r.fetching.claim(session, file, reconcile.Seek{Except: map[[32]byte]bool{}}); c == nil || err != nil {
		t.Fatal(c, err)
	}
	return file, session, &drive{r: r, p: &peer{}, alone: true}
}

// A bundle's entries make every session ask for their files, although its peer may lack them.
func TestAFileOnADriveIsKeptWhileASessionAsksForIt(t *testing.T) {
	file, _, usb := claimedFile(t)
	close(file.open)
	if err := usb.keepEnclosed(enclosedPiece(0, 6)); err != nil || string(file.stored) != enclosedText {
		t.Errorf("%q is stored, with the error %v; want the whole file", file.stored, err)
	}
}

func TestADriveGoesOnAfterThePieceThatASessionIsStoring(t *testing.T) {
	for _, end := range []uint64{2, 6} {
		synctest.Test(t, func(t *testing.T) {
			file, session, usb := claimedFile(t)
			done := make(chan error)
			go func() { done <- session.r.fetching.append(session, file, enclosedPiece(0, end)) }()
			synctest.Wait()
			go func() { done <- usb.keepEnclosed(enclosedPiece(0, 6)) }()
			synctest.Wait()
			close(file.open)
			if err := errors.Join(<-done, <-done); err != nil || string(file.stored) != enclosedText {
				t.Errorf("%q is stored, with the error %v; want the whole file", file.stored, err)
			}
		})
	}
}

func TestAFileIsLeftToTheDriveThatIsBeingRead(t *testing.T) {
	file, session, usb := claimedFile(t)
	close(file.open)
	if err := usb.keepEnclosed(enclosedPiece(0, 2)); err != nil {
		t.Fatal(err)
	}
	other := &drive{r: usb.r, p: &peer{}, alone: true}
	if other.keepEnclosed(enclosedPiece(0, 6)) == nil || usb.r.fetching.append(session, file, enclosedPiece(2, 4)) == nil {
		t.Error("two write to it at once")
	}
	if err := usb.keepEnclosed(enclosedPiece(2, 6)); err != nil || string(file.stored) != enclosedText {
		t.Errorf("%q is stored, with the error %v; want the whole file", file.stored, err)
	}
}
