// Package protection makes a machine fit for real people's data, by keeping the key to its store away from its disk.
//
// A protected machine has datadir.Config.Protected set, and its key file (package keyring) has only slots that need a
// secret:
//
//   - one for the password of each of up to [MaxOfficers] officers, which a [Keeper] keeps in step with package auth;
//   - one for the machine's printed recovery sheet, for its office's (package recoverysheet), or one for each;
//   - one for the province's key, once the office has joined a province;
//   - on a server, one for the key that systemd hands over.
//
// A machine is founded that way, or [Convert] turns an existing one into it, with a new data key. One from an earlier
// release must first meet its [ProtectionConditions]. When a protected machine starts without a secret, a [Gate] serves
// a page that takes one. The [Service] is the running node's part. It serves the checklist of what is still open, to
// which other features add their own items as a [Check].
package protection
