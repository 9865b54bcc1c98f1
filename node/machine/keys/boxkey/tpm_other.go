//go:build !linux

package boxkey

import "errors"

var errNotLinux = errors.New("only the program for Linux uses a TPM")

func seal(string, []byte) ([]byte, error)   { return nil, errNotLinux }
func unseal(string, []byte) ([]byte, error) { return nil, errNotLinux }
