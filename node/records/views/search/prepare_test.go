package search

import (
	"testing"
	"testing/synctest"

	"github.com/vungxa/vungxa/node/records/views"
)

func TestPrepareRaisesAPanicOnlyInItsCaller(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		withoutRecords := make([]views.Change, 100)
		write := new(Index).Prepare(withoutRecords)
		synctest.Wait() // A panic in the background would end the process here.
		defer func() {
			if recover() == nil {
				t.Error("the caller didn't get the panic")
			}
		}()
		_ = write(nil)
	})
}
