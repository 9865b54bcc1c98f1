package disk

import (
	"debug/pe"
	"errors"
	"fmt"
	"strings"
)

// ErrNoSystem means that a file isn't a complete system image that a box's firmware would boot.
var ErrNoSystem = errors.New("not a whole system for an x86-64 box")

// VersionOf returns the version of a system image, after checking that it is complete.
func VersionOf(file string) (string, error) {
	f, err := pe.Open(file)
	if err != nil {
		return "", fmt.Errorf("%w: %w", ErrNoSystem, err)
	}
	defer f.Close()
	header, ok := f.OptionalHeader.(*pe.OptionalHeader64)
	if !ok || f.Machine != pe.IMAGE_FILE_MACHINE_AMD64 || header.Subsystem != pe.IMAGE_SUBSYSTEM_EFI_APPLICATION {
		return "", ErrNoSystem
	}
	for _, name := range []string{".osrel", ".cmdline", ".linux", ".initrd"} {
		s := f.Section(name)
		if s == nil {
			return "", fmt.Errorf("%w: it has no %s", ErrNoSystem, name)
		}
		if _, err := s.ReadAt(make([]byte, 1), int64(s.Size)-1); err != nil {
			return "", fmt.Errorf("%w: it ends within %s", ErrNoSystem, name)
		}
	}
	release, err := f.Section(".osrel").Data()
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(string(release)) {
		if version, ok := strings.CutPrefix(line, "VUNGXA_VERSION="); ok {
			return strings.TrimSpace(version), nil
		}
	}
	return "", fmt.Errorf("%w: it names no version", ErrNoSystem)
}
