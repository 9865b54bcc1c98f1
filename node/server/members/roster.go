package members

import (
	"bytes"
	"crypto/ed25519"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file describes the membership of a province's cluster: which servers belong to the hub's group ([Roster]),
// and the steps that change one group into the next. Raft itself is in package hub.

// Max is how many members a province may have: three, and one that replaces another.
const Max = 4

// Roster is the intended membership of a province's cluster. All members hold the same one, and the leader moves Raft's
// group towards it step by step, so that a change resumes after any crash.
type Roster struct {
	Serial  uint64   `json:"serial"` // grows with each change
	Members []Member `json:"members"`
	Group   []byte   `json:"group"` // the group certificate that applies once the change is complete
}

// Member is one server of a province's cluster.
type Member struct {
	Device      string `json:"device"`
	Name        string `json:"name"`
	Raft        string `json:"raft"`    // its name in raft
	Address     string `json:"address"` // host:port, TCP and UDP
	Certificate []byte `json:"certificate"`
	Change      Change `json:"change,omitempty"`
}

// Change shows whether a member is joining or leaving. It is empty otherwise.
type Change string

// The changes.
const (
	Joins  Change = "joins"
	Leaves Change = "leaves"
)

// Read decodes a roster. Empty input gives an empty roster.
func Read(b []byte) (r Roster, err error) {
	if len(b) == 0 {
		return r, nil
	}
	if err := json.Unmarshal(b, &r); err != nil {
		return r, fmt.Errorf("read the list of members: %w", err)
	}
	return r, nil
}

// Find returns the member with a device ID.
func (r Roster) Find(device string) (Member, bool) {
	return r.first(func(m Member) bool { return m.Device == device })
}

// Changing returns the member that is joining or leaving.
func (r Roster) Changing() (Member, bool) {
	return r.first(func(m Member) bool { return m.Change != "" })
}

func (r Roster) first(is func(Member) bool) (Member, bool) {
	if i := slices.IndexFunc(r.Members, is); i >= 0 {
		return r.Members[i], true
	}
	return Member{}, false
}

// MayAdd returns an error if no member can be added now.
func (r Roster) MayAdd() error {
	if len(r.Members) >= Max {
		return level.Errorf(node.Conflict, "{Tỉnh} đã có %d máy chủ. Hãy bỏ bớt một máy trước.", "the {province} has %d members already; remove one first", len(r.Members))
	}
	return r.mayChange("")
}

func (r Roster) mayChange(but string) error {
	if m, changing := r.Changing(); changing && m.Device != but {
		return level.Errorf(node.Conflict, "%q đang được thêm vào hoặc bỏ ra. Hãy chờ xong, hoặc bỏ máy đó: vungxa {province} member remove.",
			"%q is still being added or removed; wait for that, or remove it: vungxa {province} member remove", m.Name)
	}
	return nil
}

// With returns the roster in which m is joining.
func (r Roster) With(m Member) (Roster, error) {
	if err := r.MayAdd(); err != nil {
		return r, err
	}
	if other, taken := r.first(func(o Member) bool { return o.Name == m.Name || o.Address == m.Address || o.Device == m.Device }); taken {
		return r, node.Errorf(node.Conflict, "Đã có máy chủ %q ở %s. Hãy chọn tên và địa chỉ khác; nếu máy này thay máy đó, hãy bỏ máy đó trước.",
			"there is a member %q at %s; choose another name and address, or, if this machine replaces it, remove that one first", other.Name, other.Address)
	}
	m.Change = Joins
	return Roster{Serial: r.Serial + 1, Members: append(slices.Clone(r.Members), m)}, nil
}

// Without returns the roster in which a member is leaving. It fails unless a majority of the remaining members is
// reachable, which there reports for each.
func (r Roster) Without(device string, there func(Member) bool) (Roster, error) {
	if err := r.mayChange(device); err != nil {
		return r, err
	}
	next := Roster{Serial: r.Serial + 1, Members: slices.Clone(r.Members)}
	stay, here := 0, 0
	for i, m := range r.Members {
		if m.Device == device {
			next.Members[i].Change = Leaves
		} else if stay++; there(m) {
			here++
		}
	}
	switch {
	case stay == 0:
		return r, level.Errorf(node.Conflict, "Đó là máy chủ duy nhất của {tỉnh}.", "that is the {province}'s only member")
	case here <= stay/2:
		return r, level.Errorf(node.Conflict, "Trong %[2]d máy còn lại chỉ có %[1]d máy đang làm việc, nên {tỉnh} sẽ ngừng nhận. Hãy bật máy đang vắng lên, hoặc bỏ máy đó trước.",
			"only %d of the %d members that would stay are at work, so the {province} would stop; start the one that is away, or remove that one first", here, stay)
	}
	return next, nil
}

// Settled returns the roster as it will be when the change is complete.
func (r Roster) Settled() Roster {
	next := Roster{Serial: r.Serial + 1, Group: r.Group}
	for _, m := range r.Members {
		if m.Change != Leaves {
			m.Change = ""
			next.Members = append(next.Members, m)
		}
	}
	return next
}

// Certify signs, with the province's key, the certificate of the group that succeeds g, and stores it in r.Group. known
// verifies the members. Its epoch is at least the time in seconds, so that it exceeds any epoch that a machine restored
// from an old backup has missed.
func (r *Roster) Certify(key ed25519.PrivateKey, known *identity.Directory, g identity.Group, now time.Time, rand io.Reader) (err error) {
	g.Epoch, g.Members = max(g.Epoch+1, uint64(max(0, now.Unix()))), nil
	for _, m := range r.Settled().Members {
		claims, err := known.Verify(m.Certificate)
		if err != nil {
			return err
		}
		g.Members = append(g.Members, claims.SealKey)
	}
	slices.SortFunc(g.Members, func(a, b ed25519.PublicKey) int { return bytes.Compare(a, b) })
	if _, err := io.ReadFull(rand, g.ID[:]); err != nil {
		return fmt.Errorf("name a certificate: %w", err)
	}
	r.Group, err = identity.IssueGroup(key, g)
	return err
}

// Step is the leader's next action for a member that is joining or leaving.
type Step int

// The steps.
const (
	Wait    Step = iota
	Admit        // Raft starts replicating to it
	Promote      // it becomes a voter
	Dismiss      // Raft removes it
	Settle       // the new certificate takes effect
)

// Next returns the next step for a member that is joining or leaving. votes has Raft's members by name, true for
// voters, and filled says whether m has caught up.
func (m Member) Next(votes map[string]bool, filled bool) Step {
	voter, known := votes[m.Raft]
	switch {
	case m.Change == Leaves && known:
		return Dismiss
	case m.Change == Leaves, m.Change == Joins && voter:
		return Settle
	case m.Change == Joins && !known:
		return Admit
	case m.Change == Joins && filled:
		return Promote
	}
	return Wait
}

// Report is the status that a member sends to another member on request.
type Report struct {
	Program string        `json:"program"`          // its version
	Index   uint64        `json:"index"`            // its position in Raft's log
	Leads   bool          `json:"leads"`            // it is the leader
	Filling bool          `json:"filling"`          // it is new or was wiped, and hasn't caught up
	Stuck   bool          `json:"stuck"`            // its disk can't be written
	Serves  bool          `json:"serves"`           // it accepts offices
	Lines   []crdt.Device `json:"lines"`            // offices' machines that it has a session with
	Roster  *Roster       `json:"roster,omitempty"` // set if the requester's is older
	Envoy   bool          `json:"envoy"`            // it has an uplink to the centre
	Kinds   []string      `json:"kinds,omitempty"`  // of the shared items that it knows; older programs don't say

	// ReadsLong is set if it can read long segments, which releases up to 1.3.0 can't.
	ReadsLong bool `json:"reads_long,omitempty"`

	// UplinkReady is set while its uplink is connected and has caught up with the centre, so that it could send.
	UplinkReady bool `json:"uplink_ready,omitempty"`

	// Its last dealing with the authority that takes submissions.
	AuthorityMS      int64     `json:"authority_ms"`
	AuthorityTrouble node.Text `json:"authority_trouble"`
}

// Able reports whether the member counts towards a majority.
func (r *Report) Able() bool { return r != nil && !r.Filling && !r.Stuck }
