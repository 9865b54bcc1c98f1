package lint

import (
	"slices"
	"strings"
	"testing"
)

func TestGroupsImportOnlyLowerGroups(t *testing.T) {
	uses := func(p string) string { return "package a\nimport _ \"" + Module + "/node" + p + "\"" }
	planted(t, Groups, map[string]string{
		"node/office/a/down.go":     uses("/base/text/names"),
		"node/office/a/beside.go":   uses("/office/people/households"),
		"node/office/a/root.go":     uses(""),
		"node/office/a/up.go":       uses("/server/members"),
		"node/office/a/http.go":     uses("/app/api"),
		"node/office/a/up_test.go":  uses("/testkit"),
		"node/senders/ungrouped.go": "package senders",
		"node/root.go":              uses("/base/clock"),
		"node/app/daemon/a.go":      uses("/server/members"),
		"desktop/window/a.go":       uses("/app/api"),
	}, "node/office/a/up.go:2", "node/office/a/http.go:2", "node/senders/ungrouped.go", "node/root.go:2")
}

func TestTheTableOfGroupsListsThemInOrder(t *testing.T) {
	table := func(groups []string) map[string]string {
		return map[string]string{groupsPage: "| `" + strings.Join(groups, "` | Does its work. |\n| `") + "` | Too. |\n"}
	}
	reversed := slices.Clone(groups)
	slices.Reverse(reversed)
	planted(t, groupTable, table(groups))
	planted(t, groupTable, table(groups[1:]), groupsPage)
	planted(t, groupTable, table(reversed), groupsPage)
}
