package datadir

import (
	"sync/atomic"

	"github.com/vungxa/vungxa/node"
)

// unpatched is a fact about the whole process. Package main sets it, so tests may write whichever way they were built.
var unpatched atomic.Bool

// SetPatched says whether this program has the patches that keep saves safe. Without them it writes only practice nodes
// and the demo.
func SetPatched(patched bool) { unpatched.Store(!patched) }

// CheckProgram returns an error if this program may not create or change a node with real data, unless practice is set.
// Opening a node and writing its node.json both ask it. Whatever else does so only refuses sooner.
func CheckProgram(practice bool) error {
	if practice || !unpatched.Load() {
		return nil
	}
	return ErrUnpatched
}

// ErrUnpatched is the refusal of [CheckProgram].
var ErrUnpatched = node.Errorf(node.Forbidden,
	"Bản chương trình này thiếu các bản vá giữ cho hồ sơ không bị mất, nên chỉ ghi được máy tập huấn (--practice) "+
		"và bản dùng thử. Với dữ liệu thật, hãy cài gói chính thức, hoặc chạy `make install` trong mã nguồn.",
	"this program lacks the patches that keep records from getting lost, so it writes only practice nodes "+
		"(--practice) and the demo; for real data, install a package, or run `make install` in the source code")
