package main

import (
	"os"
	"path/filepath"
	"strconv"
)

// These sizes are percentages.
const (
	zoomMin    = 50
	zoomNormal = 100
	zoomMax    = 300
	zoomStep   = 10
)

// zoom is the size of the window's pages, which a file remembers. Only the window's thread uses it.
type zoom struct {
	file    string
	percent int
}

// loadZoom returns the normal size if the file is missing or damaged.
func loadZoom(home string) *zoom {
	z := &zoom{file: filepath.Join(home, "zoom"), percent: zoomNormal}
	if text, err := os.ReadFile(z.file); err == nil {
		if percent, err := strconv.Atoi(string(text)); err == nil && percent >= zoomMin && percent <= zoomMax {
			z.percent = percent
		}
	}
	return z
}

func (z *zoom) factor() float64 { return float64(z.percent) / zoomNormal }

// step follows a message of inpage/zoom.js, and ignores any other. The size changes even if it can't be stored.
func (z *zoom) step(message string) error {
	switch message {
	case "zoom in":
		z.percent = min(z.percent+zoomStep, zoomMax)
	case "zoom out":
		z.percent = max(z.percent-zoomStep, zoomMin)
	case "zoom reset":
		z.percent = zoomNormal
	default:
		return nil
	}
	return os.WriteFile(z.file, []byte(strconv.Itoa(z.percent)), 0o600)
}
