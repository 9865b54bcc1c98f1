package home

import (
	"path/filepath"
	"strings"
)

// SameDisk says whether two paths have one drive letter.
func SameDisk(a, b string) bool {
	x, err := filepath.Abs(a)
	if err != nil {
		return false
	}
	y, err := filepath.Abs(b)
	return err == nil && strings.EqualFold(filepath.VolumeName(x), filepath.VolumeName(y))
}
