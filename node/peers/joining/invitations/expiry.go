package invitations

import "time"

// hasExpired reports whether an invitation's days are over, or were before the time was set back.
func (d *Desk) hasExpired(i *Invitation) bool {
	return i.Expired || d.Clock.Or(d.Now).HasExpired(time.UnixMilli(i.MadeMS), time.UnixMilli(i.UntilMS))
}

// isMisdated reports whether an invitation was made while the server's date was ahead.
func (d *Desk) isMisdated(i *Invitation) bool {
	return d.Clock != nil && !d.Clock.Doubted() && d.Now().Add(clockSlack).Before(time.UnixMilli(i.MadeMS))
}

// MarkExpired stores which unused invitations have expired, so that no change of the date revives them.
func (d *Desk) MarkExpired() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	all, err := d.invitations()
	for _, i := range all {
		if err == nil && i.Used == nil && !i.Cancelled && !i.Expired && d.hasExpired(i) {
			i.Expired = true
			err = d.put(i)
		}
	}
	return err
}
