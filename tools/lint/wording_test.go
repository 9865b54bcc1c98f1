package lint

import (
	"strings"
	"testing"
)

func TestPackageWordingLimitsLinesTo120Characters(t *testing.T) {
	line := func(width int) string { return "// " + strings.Repeat("ữ", width-3) + "\n" }
	planted(t, PackageWording, map[string]string{
		"node/fits/a.go":       line(120) + "package fits",
		"node/long/a.go":       line(120) + line(121) + "package long",
		"node/block/a.go":      "/*\nPackage block\n" + strings.Repeat("a", 121) + "\n*/\npackage block",
		"node/tests/a_test.go": line(121) + "package tests",
		"node/other/a.go":      "package other\n" + line(121) + "func f() {}",
	}, "node/long/a.go:2", "node/block/a.go:3", "node/tests/a_test.go:1")
}

func TestPackageWordingFindsUnusualWords(t *testing.T) {
	planted(t, PackageWording, map[string]string{
		"node/a/a.go": `// Package a starts the envoy.
// Deeds are kept.
// The index is built anew, and
// the workshop's tests see it.
package a`,
	}, "node/a/a.go:1", "node/a/a.go:2", "node/a/a.go:3", "node/a/a.go:4")
}

func TestPackageWordingAllowsNamesInTheCode(t *testing.T) {
	planted(t, PackageWording, map[string]string{
		"node/a/a.go": "// Package a is indeed the uplink (`envoy` in identifiers). See [Envoy], Post.Envoy, envoy.go,\n" +
			"// tools/scripts, workshop/ and workshop_test.\n" +
			"package a\n\n" +
			"// f starts the envoy anew.\n" +
			"func f() {}",
	})
}
