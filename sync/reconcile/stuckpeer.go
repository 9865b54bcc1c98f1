package reconcile

import (
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
)

// Releases up to 1.3.0 end a session when they meet a long segment, before they read anything. So they can't fetch the
// update that would send it. Their next sessions get past that point if this side does three things (Config.Stuck):
//
//   - It is silent until the peer has spoken. After a session in which it heard nothing, the peer waits for an answer
//     to its first message before it sends entries.
//   - It answers with a hello, after which the peer waits for the heads.
//   - Before the heads, it refuses those logs. The peer then syncs everything else.

// StuckAt returns the position after which a peer can't encode a log, if that is why the peer ended the session.
func (r *Refusal) StuckAt() (at crdt.Pos, stuck bool) {
	var name string
	var first uint64
	_, err := fmt.Sscanf(r.Where, "log %s seq %d: it can't be encoded", &name, &first)
	if err != nil || first == 0 || !r.Remote || r.Code != Unavailable {
		return at, false
	}
	at.Seq = first - 1
	at.Log, stuck = parseLog(strings.TrimSuffix(name, ","))
	return at, stuck
}

// parseLog reads what crdt.LogID.String returns.
func parseLog(name string) (log crdt.LogID, ok bool) {
	writer, rest, _ := strings.Cut(name, "/")
	id, err := hex.DecodeString(strings.Replace(writer, ".", "", 1))
	if err != nil || len(id) != len(log.Device)+len(log.Incarnation) || len(rest) < 3 {
		return log, false
	}
	log = crdt.LogID{
		Device: crdt.Device(id), Incarnation: crdt.Incarnation(id[len(log.Device):]),
		Scope: crdt.Scope(rest[:len(rest)-2]), Class: crdt.Class(rest[len(rest)-1] - '0'),
	}
	return log, log.String() == name
}

// refuseStuck tells the peer not to send the logs at which it is stuck. A peer that has been updated ignores that.
func (s *Session) refuseStuck() {
	for _, log := range slices.SortedFunc(maps.Keys(s.config.Stuck), crdt.LogID.Compare) {
		if s.lanes[log.Scope] != nil {
			s.decline(Refuse(Outdated, "log %s", log), s.fullName(log), s.config.Stuck[log])
		}
	}
}
