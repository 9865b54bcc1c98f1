//go:build !desktop

package main

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/desktop/window/internal/supervisor"
)

// canShow is false: this build has no window.
func canShow() bool { return false }

func inWindow(context.Context, *supervisor.Link, string) error {
	return errors.New("this program was built without its window: run it with --browser, or build it with `make desktop`")
}

// endWithDisplay does nothing: this build uses no display.
func endWithDisplay() {}

// speakVietnamese does nothing: the browser has a language.
func speakVietnamese() {}
