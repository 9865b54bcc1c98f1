//go:build !windows

package firewall

import "errors"

// host has no Windows Firewall.
type host struct{}

func (host) rules() ([]rule, bool)           { return nil, false }
func (host) netsh([]string) error            { return errors.ErrUnsupported }
func (host) elevate(string, ...string) error { return errors.ErrUnsupported }
