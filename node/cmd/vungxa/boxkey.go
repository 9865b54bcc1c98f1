package main

import (
	"context"
	"crypto/rand"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// boxKey are the flags that say where a box keeps the key with which it starts unattended.
type boxKey struct {
	TPM      bool   `name:"tpm" xor:"box" help:"Seal a key to this machine's TPM, so that a box starts without a person. Linux only." vi:"Niêm một khóa vào TPM của máy này, để hộp tự khởi động không cần người. Chỉ trên Linux."`
	KeyDrive string `xor:"box" type:"path" placeholder:"DRIVE" help:"Write a key to this USB drive, which a box then needs at each start." vi:"Ghi một khóa vào USB này; hộp sẽ cần nó mỗi lần khởi động."`
}

// store puts a key where the flags say. It returns nil if they name no place.
func (b boxKey) store(dir string) (*boxkey.Key, error) {
	var key boxkey.Key
	var err error
	switch {
	case b.TPM:
		key, err = boxkey.At(dir).SealToTPM()
	case b.KeyDrive != "":
		key, err = boxkey.At(dir).WriteToDrive(b.KeyDrive)
	default:
		return nil, nil
	}
	return &key, err
}

// addBoxKey gives a stored key its slot on a machine that has just been protected. It does nothing for a nil key.
func addBoxKey(dir string, key *boxkey.Key, secrets ...keyring.Secret) error {
	if key == nil {
		return nil
	}
	ring, err := keyring.Open(dir, rand.Reader, secrets...)
	if err != nil {
		return err
	}
	return key.AddTo(ring)
}

func (c *console) explainBoxKey(key *boxkey.Key) {
	if key != nil {
		c.say("Hộp đã có khóa để tự khởi động. Lưu ý: %s.", "The box has a key to start with. Note: %s.",
			c.text(key.Limit()))
	}
}

type keysBox struct {
	changing
	boxKey
}

// Run gives a protected box a key, in place of the one that it had.
func (k keysBox) Run(ctx context.Context, c *console) error {
	if !k.TPM && k.KeyDrive == "" {
		return node.Errorf(node.Invalid, "Hãy chọn nơi giữ khóa: --tpm hoặc --key-drive USB.",
			"say where the key is kept: --tpm or --key-drive DRIVE")
	}
	ring, _, err := k.open(ctx, c)
	if err != nil {
		return err
	}
	if ring.Protection().Has(keyring.Beside) {
		return node.Errorf(node.Conflict, "Khóa còn nằm cạnh dữ liệu. Hãy chạy vungxa protect với cùng cờ này.",
			"the key still lies beside the data; run vungxa protect with the same flag")
	}
	key, err := k.store(k.Dir)
	if err == nil {
		err = key.AddTo(ring)
	}
	if err != nil {
		return err
	}
	if k.JSON {
		return k.show(c, ring.Protection(), nil)
	}
	c.explainBoxKey(key)
	return nil
}

// boxMenuCmd is how the menu of the box's image checks who is at its keyboard.
type boxMenuCmd struct {
	Dir string `required:"" type:"path" help:"The node's directory." vi:"Thư mục của nút."`
}

// Run succeeds if standard input has an administrator's password or the recovery code. The audit log records the try.
func (b boxMenuCmd) Run(ctx context.Context, c *console) error {
	running, err := daemon.Running(b.Dir)
	if err == nil && running == nil {
		err = node.Errorf(node.Unavailable, "Văn phòng chưa chạy. Hãy chờ rồi thử lại.",
			"the office isn't running yet; wait, and try again")
	}
	if err != nil {
		return err
	}
	door, err := c.door(ctx, running, "box-menu")
	if err == nil && door.Grant == "" { // A node that is locked has no guard to ask.
		err = node.Errorf(node.Unavailable, "Hộp chưa kiểm tra được mật khẩu. Hãy mở khóa trước.",
			"the box can't check a password now; unlock it first")
	}
	return err
}
