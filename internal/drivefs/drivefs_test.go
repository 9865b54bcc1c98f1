package drivefs

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"
)

func want(t *testing.T, what string, got, wanted error) {
	t.Helper()
	if !errors.Is(got, wanted) {
		t.Errorf("%s: %v; want %v", what, got, wanted)
	}
}

// slowFile takes some time for each sync, and counts what happens to it.
type slowFile struct {
	delay           time.Duration
	written, closed atomic.Int64
}

func (f *slowFile) Write(b []byte) (int, error) { f.written.Add(int64(len(b))); return len(b), nil }
func (f *slowFile) Sync() error                 { <-time.After(f.delay); return nil }
func (f *slowFile) Close() error                { f.closed.Add(1); return nil }

func (f *slowFile) writeTenSteps(step Step) error { return step.Write(f, make([]byte, 10*stepBytes)) }

func TestASlowDriveIsNotCutOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := &slowFile{delay: Deadline - tick}
		want(t, "a write that takes minutes", Place(t.TempDir()).Do(f.writeTenSteps), nil)
		if f.written.Load() != 10*stepBytes {
			t.Errorf("%d bytes were written", f.written.Load())
		}
	})
}

func TestAStalledPlaceIsLeftAloneUntilItAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		parent, f := t.TempDir(), &slowFile{delay: time.Hour}
		drive := Place(filepath.Join(parent, "usb"))
		want(t, "a write that hangs", drive.Do(f.writeTenSteps), ErrStalled)
		for _, p := range []Place{drive, drive + "/below"} {
			want(t, string(p), p.Do(func(Step) error { return nil }), ErrStalled)
		}
		want(t, "another drive", (drive + "2").MakeDir(string(drive+"2")), nil)
		if !Place(parent).Stalled() || (drive + "2").Stalled() {
			t.Error("the wrong places count as stalled")
		}
		time.Sleep(time.Hour)
		want(t, "when it has answered", drive.MakeDir(string(drive)), nil)
		if f.written.Load() != stepBytes {
			t.Errorf("the abandoned write went on, to %d bytes", f.written.Load())
		}
	})
}

func TestALockIsHeldUntilTheLastLateWriteHasEnded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		drive, lock := Place(t.TempDir()), &slowFile{}
		var writers sync.WaitGroup
		for _, f := range []*slowFile{{delay: time.Hour}, {delay: 2 * time.Hour}} {
			writers.Go(func() { want(t, "a write", drive.Do(f.writeTenSteps), ErrStalled) })
		}
		writers.Wait()
		want(t, "closing", drive.Close(lock), ErrStalled)
		for hour, closed := range []int64{0, 0, 1} {
			if lock.closed.Load() != closed {
				t.Errorf("after %d hours it was closed %d times", hour, lock.closed.Load())
			}
			time.Sleep(time.Hour)
		}
	})
}

func TestWhatOpensTooLateIsClosed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := &slowFile{delay: time.Hour}
		_, err := Get(Place(t.TempDir()), func(Step) (*slowFile, error) { return f, f.Sync() })
		want(t, "opening", err, ErrStalled)
		if time.Sleep(time.Hour); f.closed.Load() != 1 {
			t.Error("it stays open")
		}
	})
}

func TestFilesOfAnyNumberOfStepsAreReadBack(t *testing.T) {
	dir := t.TempDir()
	drive, name := Place(dir), filepath.Join(dir, "a", "b", "file")
	for _, size := range []int{0, 1, stepBytes, 2*stepBytes + 1} {
		content := bytes.Repeat([]byte("abc"), size)[:size]
		want(t, "writing", drive.WriteFile(name, content), nil)
		if got, err := drive.ReadFile(name); err != nil || !bytes.Equal(got, content) {
			t.Errorf("%d bytes came back as %d: %v", size, len(got), err)
		}
	}
	_, err := Step(func() error { return nil }).ReadAll(iotest.ErrReader(syscall.EIO), 0)
	want(t, "a bad sector", err, syscall.EIO)
}

func TestALargeDirectoryIsListedAndRemoved(t *testing.T) {
	dir := t.TempDir()
	for i := range stepEntries + 1 {
		want(t, "writing", os.WriteFile(filepath.Join(dir, fmt.Sprintf("%03d", i)), nil, 0o600), nil)
	}
	if all, err := Place(dir).ReadDir(dir); err != nil || len(all) != stepEntries+1 || all[7].Name() != "007" {
		t.Errorf("%d entries: %v", len(all), err)
	}
	want(t, "removing twice", errors.Join(Place(dir).RemoveAll(dir), Place(dir).RemoveAll(dir)), nil)
	_, err := Place(dir).ReadDir(dir)
	want(t, "afterwards", err, fs.ErrNotExist)
}
