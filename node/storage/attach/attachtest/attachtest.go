// Package attachtest lets a test refer to an attachment in a raw entry, without a pack that has a field for files.
// The value is the one that node/storage/attach/FORMAT.md specifies.
package attachtest

import "github.com/vungxa/vungxa/node/storage/attach"

// Reference returns the CBOR value by which a field refers to an attachment.
func Reference(h attach.Hash) []byte { return append([]byte("\x58\x24vxa1"), h[:]...) }
