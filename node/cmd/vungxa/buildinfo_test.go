package main

import (
	"bytes"
	"debug/buildinfo"
	"os"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestBuildInfoIsWhatTheStandardLibraryReads(t *testing.T) {
	program := testkit.Must(os.ReadFile(testkit.Must(os.Executable())))
	want := testkit.Must(buildinfo.Read(bytes.NewReader(program)))
	got, found := buildInfoOf(program)
	if !found {
		t.Fatal("this test's program has no build information")
	}
	got.GoVersion = want.GoVersion // It is stored apart, and isn't needed.
	testkit.Equal(t, "build information", got.String(), want.String())
}

func TestOtherFilesHaveNoBuildInfo(t *testing.T) {
	// As constants, these inputs would stand in this test's program, where the test above would find them.
	start := strings.Clone(buildInfoStart)
	for name, content := range map[string]string{
		"an empty file":           "",
		"a script":                "#!/bin/sh\npath\tx\n",
		"only the marks":          start + buildInfoEnd,
		"a program that is cut":   start + "path\tx\n",
		"a line that is not read": start + "path\tx\ndep\n" + "mod\tx\n" + buildInfoEnd,
	} {
		if info, found := buildInfoOf([]byte(content)); found {
			t.Errorf("%s: %v", name, info)
		}
	}
}
