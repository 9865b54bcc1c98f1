package lint

import "testing"

func TestGlobsFindsPathsInPatterns(t *testing.T) {
	planted(t, Globs, map[string]string{
		"node/a.go": `package node
import fp "path/filepath"
var _, _ = fp.Glob("/Volumes/*")
var _, _ = fp.Glob(fp.Join(dir, "*.cose"))
var _, _ = fp.Glob(dir + "*")
var find = fp.Glob`,
		"node/a_test.go": "package node\nimport \"path/filepath\"\nvar _, _ = filepath.Glob(dir)",
	}, "node/a.go:4", "node/a.go:5", "node/a.go:6")
}
