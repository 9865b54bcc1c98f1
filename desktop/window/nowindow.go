//go:build !desktop

package main

import (
	"errors"

	"github.com/vungxa/vungxa/desktop/window/child"
	"github.com/vungxa/vungxa/desktop/window/internal/mainmachine"
)

// canShow is false: this build has no window.
func canShow() bool { return false }

func inWindow(child.Node, *mainmachine.Duties, bool) error {
	return errors.New("this program was built without its window: run it with --browser, or build it with `make desktop`")
}

// speakVietnamese does nothing: the browser has a language.
func speakVietnamese() {}
