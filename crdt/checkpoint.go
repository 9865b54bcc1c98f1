package crdt

// Checkpoint holds what the hub has decided for a scope since the previous checkpoint. The hub's members sign it. The
// caller must verify the signatures before passing it to an Authority.
type Checkpoint struct {
	Scope     Scope
	At        Cite // hub epoch and raft index; both only grow
	Prev      Hash // hash of the previous checkpoint; zero for the first
	TimeMS    int64
	Heads     []Pin     // the hub's heads that have advanced; all of them in a new hub epoch
	Floor     []Pos     // what every counted device has acknowledged
	Witnesses []Witness // when the hub committed which entries
	Cuts      []Cut
	Verdicts  []Verdict
	Lapsed    []Device // devices that no longer hold the floor back
}

// Witness records when the hub committed a log's entries after the previous Witness and up to Seq. TimeMS is in Unix
// milliseconds, from a clock that never goes back.
type Witness struct {
	Log    LogID
	Seq    uint64
	TimeMS int64
}

// SubjectKind is the kind of thing that a revocation ([Cut]) applies to.
type SubjectKind uint8

// The things that can be revoked.
const (
	SubjectDevice SubjectKind = iota
	SubjectOfficer
	SubjectGrant
)

// Subject is what a [Cut] revokes: a device, an officer's key, or a grant. A grant is an officer's permission during
// the authority epochs [From, Until), where Until 0 means no end. Revoking a grant also hides later writes that claim
// an epoch before From.
type Subject struct {
	Kind    SubjectKind
	Device  Device
	Officer string
	From    uint64
	Until   uint64
}

// Cut is a revocation: the subject's writes after the positions in Logs are hidden. In a log that isn't listed, all of
// the subject's writes are hidden.
type Cut struct {
	Subject Subject
	Epoch   uint64 // the authority epoch that the revocation begins
	Logs    []Pin  // sorted by log
}

// Ruling is the hub's decision about one write.
type Ruling uint8

// The rulings. A later ruling on the same dot replaces an earlier one.
const (
	Confirmed Ruling = 1 + iota // the workflow step is accepted
	Rejected                    // the step is refused, along with the steps built on it
	Adopted                     // a supervisor has accepted a write that a revocation would hide
)

// Verdict is a ruling on one dot, made at a raft index. Reason is a code, for which a pack supplies the text.
type Verdict struct {
	Dot    Dot
	Ruling Ruling
	Index  uint64
	Reason string
}
