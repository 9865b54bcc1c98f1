package main

import (
	"strings"
	"testing"
)

func TestAProgramNamesWhoseWorkItCarries(t *testing.T) {
	var out strings.Builder
	if err := printAll(&out, "github.com/vungxa/vungxa/tools/cmd/testsum"); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(out.String(), "\n==== Go\n\nCopyright ") {
		t.Errorf("Go's own licence is missing: %.200s", out.String())
	}
}

func TestAModuleWithoutALicenceIsAnError(t *testing.T) {
	all, err := byText(map[string][]string{"b v1": {"MIT"}, "a v1": {"MIT"}, "c v2": nil})
	if err == nil || !strings.Contains(err.Error(), "c v2") {
		t.Errorf("no error names c: %v", err)
	}
	if len(all) != 1 || strings.Join(all[0].modules, " ") != "a v1 b v1" {
		t.Errorf("one text stands once, with all its modules: %v", all)
	}
}
