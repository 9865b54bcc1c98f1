package store

import (
	"strconv"

	"github.com/vungxa/vungxa/node"
)

// Machine returns an error in a 32-bit build. There Badger's allocator (ristretto's) hands out the same memory twice,
// which corrupts a store within megabytes.
func Machine() error {
	if strconv.IntSize >= 64 {
		return nil
	}
	return node.Errorf(node.Unavailable,
		"Đây là bản 32 bit của chương trình. Nó sẽ làm hỏng dữ liệu được lưu, nên không chạy. Hãy dùng bản 64 bit, trên máy và hệ điều hành 64 bit.",
		"this is a 32-bit build of the program, which would spoil what it stores, so it doesn't run; use the 64-bit build, on a 64-bit machine and system")
}

// check refuses a 32-bit build and uninitialized keys.
func (o Options) check() error {
	if err := Machine(); err != nil {
		return err
	}
	return o.Keys.Check()
}
