package fleet

import (
	"cmp"
	"time"
)

// TroubleCopied means that two machines run with one machine's keys. Neither can tell, so their peer notes it.
const TroubleCopied Trouble = "copied"

// aloneAfter is how long after the last sign of a copy a contact shows that the machine is alone again.
const aloneAfter = time.Hour

// NoteCopy records that the contact which Touch has just recorded showed a second machine with the same keys.
func (m *Machine) NoteCopy() {
	if !m.isCopied() {
		m.CopiedSinceMS = m.TouchMS
	}
	m.CopiedMS = m.TouchMS
}

// isCopied counts to the last contact, so that the trouble stays while both machines are switched off.
func (m Machine) isCopied() bool {
	return m.CopiedMS != 0 && time.UnixMilli(m.TouchMS).Sub(time.UnixMilli(m.CopiedMS)).Abs() < aloneAfter
}

// mergeCopy takes another member's sign of a copy, if that is the later one.
func (m *Machine) mergeCopy(other Machine) {
	if cmp.Or(cmp.Compare(other.CopiedMS, m.CopiedMS), cmp.Compare(m.CopiedSinceMS, other.CopiedSinceMS)) > 0 {
		m.CopiedSinceMS, m.CopiedMS = other.CopiedSinceMS, other.CopiedMS
	}
}
