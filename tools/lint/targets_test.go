package lint

import "testing"

func TestTestsThatNoTargetRunsAreFound(t *testing.T) {
	const onDemand = "//go:build linux && ondemand\n\npackage a\n"
	planted(t, testsWithoutTarget, map[string]string{
		"tools/make/a.mk": "a:\n\tgo test -tags ondemand \\\n -run '^TestOne$$/$(ONLY)' ./node/a\n" +
			"\tgo test -run TestWithoutItsTag ./node/a\n",
		"node/a/a_test.go": onDemand + `func TestOne() {}
func TestOneMore() {}
func TestWithoutItsTag() {}
func TestMain() {}`,
		"node/a/plain_test.go": "//go:build integration\n\npackage a\nfunc TestInATier() {}",
		"node/a/b/b_test.go":   onDemand + "func TestOne() {}",

		"deploy/whole.sh":      "go test -tags ondemand ./node/whole\n",
		"node/whole/a_test.go": onDemand + "func TestAny() {}",

		"deploy/wine.sh": "GOOS=windows go test -c ./node/c\nname=TestKept\nwine c.exe -test.run $name\n",

		"node/c/c_windows_test.go": "package c\nfunc TestKept() {}\nfunc TestForgotten() {}",
	}, "node/a/a_test.go:5", "node/a/a_test.go:6", "node/a/b/b_test.go:4", "node/c/c_windows_test.go:3")
}
