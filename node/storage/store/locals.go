package store

import "strings"

// LocalKind says what backup, repair and erasure do with the local items of one kind.
type LocalKind struct {
	Backup  bool // backups carry them
	Repair  OnRepair
	Erasure OnErasure
}

// OnRepair is what a repair of a damaged store does with the local items of a kind.
type OnRepair int

// What the repair of a damaged store can do with the local items of a kind.
const (
	Dropped OnRepair = iota // the logs or the peers give them again
	Kept                    // nothing else has them
	Newest                  // kept, with a warning where an older version may have come back
)

// OnErasure is how an erasure order affects record values that are held in the local items of a kind.
type OnErasure int

// The effects of an erasure order. The package that owns a kind implements them.
const (
	NoValues OnErasure = iota // the items hold no value of a record, or only its number
	Obeys                     // the order erases them
	Expires                   // not erased, but they expire
	Stays                     // not erased
)

// localKinds says, for each kind of local item, what backup, repair and erasure do with it. A kind that ends in a slash
// stands for all that begin with it.
var localKinds = map[string]LocalKind{
	// Whom the node trusts, and what they have signed.
	"certificate":      {true, Kept, NoValues},
	"group":            {true, Kept, NoValues},
	"receipt":          {true, Kept, NoValues},
	"checkpoint":       {true, Kept, NoValues},
	"checkpointsigned": {true, Kept, NoValues},
	"checkpointother":  {true, Kept, NoValues},
	"erasure":          {true, Kept, NoValues},
	"erasure-rule":     {true, Kept, NoValues},
	"floor":            {true, Kept, NoValues},

	// What a start needs of the checkpoints. Without it, the node reads them all once.
	"checkpoint-summary": {false, Dropped, NoValues},

	// What the logs need beside their entries.
	"salt":    {true, Kept, Obeys},
	"late":    {true, Kept, NoValues},
	"givenup": {true, Kept, Obeys},
	"aside":   {true, Kept, NoValues},
	"fork":    {true, Dropped, Stays},

	// Unfinished work. A repair applies what is staged whole, and needs none of the rest. Peers send pieces again.
	"staged":       {true, Dropped, Obeys},
	"staged-piece": {true, Dropped, Obeys},
	"flip":         {true, Dropped, NoValues},
	"parting":      {true, Dropped, NoValues},
	"anew":         {true, Dropped, NoValues},
	"joined":       {true, Dropped, NoValues},
	"erasedfile":   {true, Dropped, NoValues},
	"fileindexed":  {true, Dropped, NoValues},

	// Which spans' salts stay on this machine.
	"salt-redrawn": {true, Kept, NoValues},

	// How far the last purge went. Without it, the node purges again.
	"erasure-purged": {false, Dropped, NoValues},

	// How far a province has relayed documents. Without it, the relay looks at all of them again.
	"dispatch": {false, Dropped, NoValues},

	// What follows from the entries.
	"pin":          {true, Dropped, NoValues},
	"ambiguous-id": {true, Dropped, NoValues},
	"ahead":        {true, Dropped, NoValues},
	"cited":        {true, Dropped, NoValues},
	"equal-number": {true, Dropped, NoValues},
	"number":       {true, Dropped, NoValues},
	"overfull":     {true, Dropped, NoValues},
	"file":         {true, Dropped, NoValues},
	"filelacked":   {true, Dropped, NoValues},
	"fileunsure":   {true, Dropped, NoValues},
	"changed":      {false, Dropped, NoValues},
	"view":         {false, Dropped, Expires},
	"view-log":     {false, Dropped, Expires},

	// The whole texts of documents' files. Without them, the files are read again.
	"text":       {false, Dropped, Obeys},
	"text-words": {false, Dropped, Obeys},

	// The attachments that have vanished from this machine, and whether an administrator has accepted that.
	"filelost": {true, Kept, NoValues},

	// The province's registers that the node opens with. Its records give them again.
	"registers": {true, Kept, NoValues},

	// What is known of other machines.
	"heard":   {true, Kept, NoValues},
	"peer":    {false, Dropped, Expires},
	"carried": {true, Dropped, NoValues},
	"machine": {true, Dropped, NoValues},
	"beat":    {true, Dropped, NoValues},
	"beats/":  {true, Dropped, NoValues},
	"runs":    {false, Dropped, NoValues},

	// A province's object store: its settings and key, what it holds, and what is still to be deleted there.
	"scanstore":     {true, Newest, NoValues},
	"scan":          {true, Kept, NoValues},
	"scan-erasure":  {true, Kept, NoValues},
	"scan-deleting": {true, Kept, NoValues},

	// What a server's members share and a backup leaves out: the admission key, and the officers' ways to sign in.
	"admission": {false, Dropped, NoValues}, // a restored server has forgotten which letters were used
	"account":   {false, Dropped, NoValues}, // each member has taken them into its own list

	// That the machine has gone back in time. A restore from a backup that has it may still lack what it lacked.
	"rollback": {true, Kept, NoValues},
	// Which records and offices have been handed back to such a server, and what an administrator has said of them.
	"handed-back":      {true, Kept, NoValues},
	"forgotten-office": {true, Kept, NoValues},

	// The journal of decisions in a server's backups. Without its marks, a repaired server reads all of it again.
	"journal-key":        {true, Kept, NoValues},
	"journal-version":    {true, Kept, NoValues},
	"journal-mark/":      {true, Dropped, NoValues},
	"journal-revocation": {true, Kept, NoValues},

	// The access log.
	"access":      {true, Kept, NoValues},
	"access-ends": {true, Kept, NoValues},

	// What people have entered on this machine.
	"officers":    {true, Newest, NoValues},
	"cut":         {true, Newest, NoValues},
	"blocked":     {true, Kept, NoValues},
	"restricted":  {true, Kept, NoValues},
	"revoked":     {true, Kept, NoValues},
	"watch":       {true, Newest, NoValues},
	"expected":    {true, Newest, NoValues},
	"invitation":  {true, Newest, NoValues},
	"province":    {true, Newest, NoValues},
	"submit":      {true, Newest, NoValues},
	"joining":     {true, Kept, NoValues},
	"envoy":       {true, Kept, NoValues},
	"uplink":      {true, Kept, NoValues},
	"refused":     {true, Kept, NoValues},
	"draft":       {true, Kept, Obeys},
	"draft-at":    {true, Kept, NoValues},
	"act":         {true, Kept, NoValues},
	"notice":      {true, Kept, NoValues},
	"notice-read": {true, Dropped, NoValues}, // without the marks, the notices are only shown again
	"noted":       {true, Kept, NoValues},
	"backup":      {true, Kept, NoValues},
	"mirror":      {true, Kept, NoValues},
	"token":       {false, Dropped, NoValues}, // an older copy might be from before it was revoked
	"release":     {false, Kept, NoValues},    // backups have none of its files
	"journal":     {true, Dropped, NoValues},
	"request":     {true, Dropped, NoValues}, // a repair may lose the record that the key created
}

// LocalKindOf returns what backup, repair and erasure do with a kind of local item, and whether localKinds lists it.
// Items of an unlisted kind are backed up and kept, since nobody knows whether they could be made again.
func LocalKindOf(kind string) (k LocalKind, listed bool) {
	if slash := strings.IndexByte(kind, '/'); slash >= 0 {
		kind = kind[:slash+1]
	}
	if k, listed = localKinds[kind]; !listed {
		k = LocalKind{true, Kept, Stays}
	}
	return k, listed
}

// localsNotBackedUp are the key prefixes of the kinds that backups leave out.
func localsNotBackedUp() (prefixes [][]byte) {
	for kind, k := range localKinds {
		if !k.Backup {
			prefixes = append(prefixes, localKey(kind, ""))
		}
	}
	return prefixes
}
