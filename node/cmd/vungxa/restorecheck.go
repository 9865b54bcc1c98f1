package main

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"golang.org/x/term"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

var errRestoredRevoked = node.Errorf(node.Forbidden,
	"Không khôi phục: tỉnh đã cắt máy trong bản sao lưu này, nên không nơi nào nhận dữ liệu của nó nữa. "+
		"Hãy lập văn phòng trên máy mới và gõ mã trong thư mời mới của tỉnh (máy phụ thì thêm như một máy mới): "+
		"hồ sơ tự về. Muốn lấy những việc chưa gửi trong bản sao lưu, hãy chạy lại lệnh này với --for-rescue.",
	"nothing was restored: the province has revoked the machine in this backup, so nobody would take its saves. "+
		"Found the office on the new machine and type the code of a new letter from the province (or add a PC as a "+
		"new machine), and the records come back. To get the unsent work out of the backup, repeat this command "+
		"with --for-rescue")

// checkIdentity keeps a revoked machine from coming back as one that takes work. It removes such a machine again.
func (r restoreCmd) checkIdentity(ctx context.Context, c *console, secret keyring.Secret) error {
	opts := options(c, nil)
	opts.Secrets = []keyring.Secret{secret}
	if r.ForRescue {
		return daemon.KeepForRescue(r.Dir, opts)
	}
	unconfirmed, err := daemon.CheckRestored(ctx, r.Dir, opts)
	if err != nil && !errors.Is(err, checkpointsync.ErrRevoked) {
		c.warn("Chưa kiểm tra được máy này có bị tỉnh cắt không: %s",
			"Whether the province has revoked this machine couldn't be checked: %s", c.text(node.Reason(err)))
		return nil // The restored data are whole, and the running node asks again.
	}
	if err == nil && (unconfirmed == "" || r.confirmedByPerson(c, unconfirmed)) {
		return nil
	}
	if err := os.Remove(filepath.Join(r.Dir, datadir.FileConfig)); err != nil { // From here on it isn't a node.
		return err
	}
	return errors.Join(errRestoredRevoked, datadir.ClearAway(r.Dir, ""))
}

// confirmedByPerson stands in for a province that can't be reached. Without a terminal it only warns.
func (r restoreCmd) confirmedByPerson(c *console, province string) bool {
	c.warn("Không hỏi được %s xem máy này đã bị cắt chưa. Hãy gọi điện hỏi trước khi cán bộ làm việc trên máy này.",
		"%s couldn't be asked whether it has revoked this machine. Call and ask before officers work on it.", province)
	if r.JSON || r.PasswordStdin || !term.IsTerminal(int(os.Stdin.Fd())) {
		return true
	}
	c.warn("Tỉnh đã cắt máy này chưa?", "Has the province revoked this machine?")
	revoked, err := c.yes(c.input())
	return err != nil || !revoked
}
