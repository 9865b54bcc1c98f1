// Package province is what only a province may do: admit offices, sign checkpoints, revoke machines, and write
// records in its communes' scopes. The centre does the same for provinces, except for the writing.
//
//   - A [Desk] invites offices, and certifies them with the province's key. Package node/peers/joining/invitations has
//     its rules. With an admission key, a commune's first office doesn't wait for that, except after a rollback.
//   - A [Signer] makes checkpoints, which say how far the province holds each log and which devices it has revoked. In
//     a cluster, a majority of the members signs each one. Package checkpointsync obeys them, on every node.
//   - A [Revoker] has the Signer revoke a lost machine, and tracks which other machines have heard of it. It
//     also revokes the machines that an office had blocked before it joined, and repeats the revocations that a
//     restored province has forgotten.
//   - A [Writer] commits the province's saves for its communes, such as questions and rules.
//
// The province's key is sealed by a passphrase, and is unsealed only when an administrator types that. Checkpoints
// don't need it: servers sign them with their own keys, which a group certificate from the province's key lists.
// sync/hub/DESIGN.md explains the invariants.
package province
