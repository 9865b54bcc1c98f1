// Package reconcile implements the sync protocol between two certified devices, as a state machine that consumes and
// produces frames. It uses no I/O, goroutines or randomness, and is told the time, so a run can be replayed exactly.
//
// # The protocol
//
// Both sides send at once. A side that remembers the peer resumes: it sends a digest of all the shared data that it
// holds, followed by what the peer lacked at the end of their last session. If the digests are equal, they are in sync.
// A side that doesn't remember the peer says hello, and both send their log heads.
//
// Data is sent as items: log segments, receipts and certificates. Each item goes on a lane according to its priority,
// and is split into frames of at most 1,200 bytes. Items are acknowledged by count, and one that is unfinished when the
// connection ends is continued in the next session. A side with nothing left to send says so in a level message. If the
// digests still differ then, one side's memory was wrong, and they exchange heads to correct it. The session stays
// open, and new data on either side is sent immediately.
//
// An unacceptable item is refused on its own, with a code, a reason and a position. A protocol violation refuses the
// whole session, and the caller must close the connection.
//
// # Driving a session
//
// Tell a [Session] about each event (Receive, Written, Changed), and then call Next until it returns nothing. Carry out
// each [Action] and report its result (Segment, Hashes, Based, Stored, ...) before passing in anything else. After
// Stored, reread what the node holds and pass it to Changed before blocking, but not while frames are waiting.
//
// The session is level-triggered rather than edge-triggered: it always sends what this side holds, minus what the peer
// is known to hold or was already sent. Changes are therefore batched naturally on a slow connection, and nothing needs
// to be queued while it is busy.
//
// What a session remembers ([Memory], [Staged]) is plain data, which the driver stores and passes to the next session.
// It saves bandwidth, and is never trusted.
//
// ../PROTOCOL.md specifies the messages, and ../DESIGN.md gives the reasons.
package reconcile
