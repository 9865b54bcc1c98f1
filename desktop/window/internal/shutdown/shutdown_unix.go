//go:build !windows

package shutdown

// Watch does nothing on this system.
func Watch(reason string, end func()) (announced func() bool, err error) {
	return func() bool { return false }, nil
}
