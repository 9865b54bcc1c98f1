package transport

import "time"

const (
	// A call on the thin link is answered after one round trip, and connecting by TCP takes four or more. A call that
	// takes longer than this has met a long round trip or a lost packet.
	slowThinCall = 400 * time.Millisecond
	slowFastCall = 1200 * time.Millisecond

	suspected = 1 // of Memory.Poor: the thin link goes first, and the connection then moves to TCP
	proved    = 4 // of Memory.Poor

	doubted = 1  // of Memory.SkipThin: TCP goes first, and the thin link is then tried beside it
	dropped = 16 // of Memory.SkipThin
)

// Memory is the judgement of the link to one peer, which outlasts a restart. It counts calls and holds no time, so a
// wrong clock can neither prolong it nor end it.
//
// A call that spans the end of an outage looks slow, or silent, on any link. So a call proves something bad only if the
// link is known to have been up when it began.
type Memory struct {
	// Poor is above zero while the link counts as slow or lossy. Each quick call on the thin link lowers it.
	Poor int `json:"poor,omitempty"`
	// SkipThin is above zero while the network seems to drop UDP. Each connection by TCP lowers it.
	SkipThin int `json:"skip_thin,omitempty"`
	// Stalled is set if the thin link's latest stall came while TCP worked.
	Stalled bool `json:"stalled,omitempty"`
}

// ThinFirst reports whether a call goes over the thin link first.
func (m Memory) ThinFirst() bool { return m.Poor > 0 && m.SkipThin <= 0 }

func (m *Memory) fastConnected(took time.Duration, wasUp bool) {
	switch {
	case took < slowFastCall:
		m.Poor = 0
	case wasUp:
		m.Poor = proved
	default:
		m.Poor = max(m.Poor, suspected)
	}
	if m.SkipThin > doubted {
		m.SkipThin--
	}
}

func (m *Memory) thinAnswered(took time.Duration) {
	if m.SkipThin = 0; took < slowThinCall {
		m.Poor = max(m.Poor-1, 0)
	} else {
		m.Poor = proved
	}
}

// thinStalled notes a stall of the thin link, and whether TCP has connected right after it. Once, that may be the end
// of an outage. Twice in a row, it is a path that lets calls through and drops large or further datagrams.
func (m *Memory) thinStalled(fastWorks bool) {
	if m.Stalled && fastWorks {
		m.SkipThin = dropped
	}
	m.Stalled = fastWorks
}
