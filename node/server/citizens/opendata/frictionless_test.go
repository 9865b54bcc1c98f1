//go:build ondemand

package opendata

import (
	"strings"
	"testing"

	. "github.com/vungxa/vungxa/node/testkit"
)

func TestFrictionlessAcceptsThePackage(t *testing.T) {
	if *frictionless == "" {
		t.Fatal("it needs the program frictionless: run make open-data")
	}
	files := filesIn(Must(mixedEdition(t).zip()))
	Check(t, validate(t, files))
	files[figuresFile] = strings.Replace(files[figuresFile], ",140,", ",abc,", 1)
	if validate(t, files) == nil {
		t.Error("frictionless accepts a damaged package too")
	}
}
