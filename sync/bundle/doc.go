// Package bundle syncs through files on a USB drive, for places without a connection. The people who carry the drive
// can't read the files.
//
// A bundle is a file with the messages that a sync session would send to a peer that never answers
// (reconcile.NewWriting). It is signed by the device that wrote it, and encrypted to its recipients. Nothing on the
// outside identifies anyone: a device tries its key to find out whether a bundle is meant for it. A long bundle is
// written in parts. Each part is usable without the later ones, and may be imported any number of times.
//
//	export   what the recipients lack -> parts -> temporary names -> fsync -> rename
//	import   fixed names, regular files -> decrypt -> verify -> a sync session's checks -> store
//	answer   the receipt and what the sender lacks, on the same drive
//
// Data on a drive counts as in transit rather than delivered, so it is exported again until the recipient confirms it.
// A part that depends on an earlier one is kept until that one arrives.
//
// [Seal] creates one file, and [Sealed.Open] decrypts and verifies it. A [Stick] is a directory of bundles, usually the
// root of a USB drive, and [Bundles] runs a node's exports and imports. FORMAT.md specifies the format, and DESIGN.md
// gives the reasons.
package bundle
