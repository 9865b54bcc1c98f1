package mainmachine

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/vungxa/vungxa/desktop/window/child"
)

func TestDutiesFollowTheNodeAndThePlug(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var starts, awake, battery, refuses atomic.Bool
		d := New("", "")
		d.onBattery = battery.Load
		d.stayAwake = func(on bool) error { awake.Store(on); return nil }
		d.startAtSignIn = func(on bool) error {
			if refuses.Load() {
				return errors.New("denied")
			}
			starts.Store(on)
			return nil
		}
		var reported atomic.Value
		reported.Store("")
		go d.Run(t.Context(), func(trouble string) { reported.Store(trouble) })
		want := func(when string, wantStarts, wantAwake bool) {
			t.Helper()
			<-time.After(time.Minute)
			synctest.Wait()
			told := strings.Contains(reported.Load().(string), "denied")
			if starts.Load() != wantStarts || awake.Load() != wantAwake || told != refuses.Load() {
				t.Errorf("%s: starts %v, awake %v, trouble %q", when, starts.Load(), awake.Load(), reported.Load())
			}
		}
		day := &child.Office{Main: true, OfficeHours: true}
		starts.Store(true)
		d.Follow(child.State{Locked: true})
		want("locked after sign-in", true, false)
		d.Follow(child.State{Office: day})
		want("office hours", true, true)
		battery.Store(true)
		want("on battery", true, false)
		battery.Store(false)
		want("plugged in again", true, true)
		d.Follow(child.State{Office: day, Said: "the disk is full"})
		want("the node has stopped", true, false)
		d.Follow(child.State{Office: &child.Office{Main: true}})
		want("night", true, false)
		d.Follow(child.State{Office: &child.Office{}})
		want("no longer main", false, false)
		refuses.Store(true)
		d.Follow(child.State{Office: day})
		want("refused", false, true)
		refuses.Store(false)
		want("retried", true, true)
	})
}
