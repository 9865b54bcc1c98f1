package bundle

import (
	"errors"
	"testing"
	"testing/synctest"

	"github.com/vungxa/vungxa/internal/drivefs"
)

func TestADriveThatHasStalledMustBeOpenedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, answer := t.TempDir(), make(chan error)
		s, err := OpenStick(dir)
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		hung := drivefs.Place(dir).Do(func(drivefs.Step) error { return <-answer })
		_, opened := OpenStick(dir)
		_, listed := s.List()
		_, read := s.Read("A")
		close(answer)
		synctest.Wait()
		for i, err := range []error{hung, opened, listed, read, s.Write("A", nil), s.Remove("A")} {
			if !errors.Is(err, drivefs.ErrStalled) {
				t.Errorf("operation %d: %v", i, err)
			}
		}
		again, err := OpenStick(dir)
		if err == nil {
			err = errors.Join(again.Write("A", nil), again.Close())
		}
		if err != nil {
			t.Error(err)
		}
	})
}
