// Package officejoin adds a machine to an existing office. It has both sides: the [Inviter] runs on the machine that
// holds the office's key, and the [Newcomer] on the new machine, which has no node yet.
//
// Usually the newcomer shows a code of 20 letters, and an administrator types it on the inviter. That code is too long
// to be guessed, so it authenticates both machines.
//
// Instead, the inviter can show a short code that is valid for ten minutes, which a person types on the
// newcomer. Both machines then show four words that are derived from the encrypted channel. If the people at both
// machines say that the words match, nobody is in between, and the inviter certifies the newcomer's keys.
//
// Without a network, the newcomer writes its request to a USB drive and shows a longer code. That code authenticates
// the request and the answer, and is never on the drive. The inviter writes the office's records beside its answer.
//
// Once the new node runs, [FirstSync] reports how much of the office's records it has received.
//
// Package sync/join has the channel and the messages.
package officejoin
