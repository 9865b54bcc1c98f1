package store

// Rules is a set of the store's integrity checks. All are on, except when a test disables one to show that it is
// needed.
type Rules uint16

// The integrity checks. DESIGN.md explains what each detects.
const (
	RuleSync       Rules = 1 << iota // a commit is on the disk before Update returns
	RuleEncryption                   // Badger encrypts what it writes
	RuleMAC                          // every value ends in a keyed MAC, checked at each read
	RuleHeads                        // Badger's commit number and log heads are compared with the heads file
	RuleWAL                          // write-ahead logs are verified against their digests
	RuleManifest                     // the MANIFEST is verified against its digest
	RuleTables                       // tables and the key registry are verified against their digests
	RuleValueLog                     // nothing is in the value log, and what lies there is thrown away
	RuleProbe                        // a suspect store is opened in a child process first
)

// keeps reports whether a check is enabled.
func (o Options) keeps(r Rules) bool { return o.Without&r == 0 }
