package auth

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

// Before something that can't be undone, the password is asked for again, and guessing it is as
// slow as at the door.
func TestThePasswordIsAskedForAgain(t *testing.T) {
	d := newDesk(t)
	s, _ := d.signIn("lan")
	d.wants(node.Invalid, d.Confirm(t.Context(), s, ""))
	d.must(d.SetPassword(t.Context(), s, "mật khẩu của Lan", ""))
	d.must(d.Confirm(t.Context(), s, "mật khẩu của Lan"))
	d.wants(node.Invalid, d.Confirm(t.Context(), s, "mật khẩu khác"))
	slowed := false
	for range 20 {
		slowed = slowed || node.CodeOf(d.Confirm(t.Context(), s, "mật khẩu khác")) == node.RateLimited
	}
	if !slowed {
		t.Error("20 guesses at once aren't slowed down")
	}
	d.clock = d.clock.Add(time.Hour)
	d.must(d.Confirm(t.Context(), s, "mật khẩu của Lan"))
}
