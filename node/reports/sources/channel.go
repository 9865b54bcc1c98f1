package sources

import "slices"

// A dossier without a channel is neither online nor in person, so a cell that selects by channel leaves it out. Where
// a condition has the empty code beside others, that stands for the books' entries, which are made at the counter and
// have no such field. Release 1.0.0 needs it in a tie to count them.
const channelField = "KenhThucHien"

// asksForNoChannel reports whether a condition is about just the dossiers without a channel.
func asksForNoChannel(c condition) bool {
	return c.field == channelField && slices.Equal(c.codes, []string{""})
}

func needsChannel(c condition) bool { return c.field == channelField && !asksForNoChannel(c) }

// lacksChannel reports whether a source leaves a record out for lack of a channel. It notes those that it might
// otherwise have counted.
func (c *counter) lacksChannel(s *Source, x *record) bool {
	if x.sector != "" || !slices.ContainsFunc(s.where, needsChannel) || x.values[channelField] != nil {
		return false
	}
	anyChannel := *s
	anyChannel.where = slices.DeleteFunc(slices.Clone(s.where), needsChannel)
	if c.times(&anyChannel, x) > 0 {
		c.noChannel[x.id] = true
	}
	return true
}

// NoChannel returns how many dossiers the last count left out of a cell, because their channel isn't known.
func (p *Plan) NoChannel() int64 { return int64(len(p.noChannel)) }
