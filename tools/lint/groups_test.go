package lint

import (
	"strings"
	"testing"
)

func TestGroupsImportOnlyLowerGroups(t *testing.T) {
	uses := func(p string) string { return "package a\nimport _ \"" + Module + "/node/" + p + "\"" }
	planted(t, Groups, map[string]string{
		"node/internal/people/a/down.go":     uses("internal/base/names"),
		"node/internal/people/a/beside.go":   uses("internal/people/households"),
		"node/internal/people/a/public.go":   uses("engine"),
		"node/internal/people/a/up.go":       uses("internal/server/members"),
		"node/internal/people/a/up_test.go":  uses("internal/testkit"),
		"node/internal/senders/ungrouped.go": "package senders",
		"node/app/daemon/a.go":               uses("internal/server/members"),
	}, "node/internal/people/a/up.go:2", "node/internal/senders/ungrouped.go")
}

func TestFeaturesDoNotDependOnTheHTTPLayer(t *testing.T) {
	uses := func(p string) string { return "package a\nimport _ \"" + Module + "/node/" + p + "\"" }
	planted(t, httpLayer, map[string]string{
		"node/app/api/a.go":                  uses("engine"),
		"node/app/api/client/a.go":           uses("api"),
		"node/app/daemon/a.go":               uses("api"),
		"node/internal/people/a/engine.go":   uses("engine"),
		"node/internal/people/a/direct.go":   uses("api"),
		"node/internal/people/a/indirect.go": uses("api/client"),
		"node/internal/people/a/a_test.go":   uses("api"),
		"node/internal/server/b/b.go":        uses("internal/people/a"),
		"node/testkit/a/a.go":                uses("api"),
	}, "node/internal/people/a/direct.go:2", "node/internal/people/a/indirect.go:2", "node/internal/server/b/b.go:2")
}

func TestPackageTableAssignsEachPublicPackageOnce(t *testing.T) {
	table := func(core string, groups []string) map[string]string {
		page := "| the core | Stores. | " + core + " |\n"
		for _, group := range groups {
			page += "| `" + group + "` | Does its work. | |\n"
		}
		return map[string]string{
			groupsPage: page, "node/storage/keyring/a.go": "package keyring", "node/records/engine/a.go": "package engine",
		}
	}
	planted(t, PackageTable, table("`store`, `engine`", groups))
	planted(t, PackageTable, table("`store`, `engine`", groups[1:]), groupsPage)
	for _, core := range []string{"`store`", "`store`, `engine`, `gone`", strings.Repeat("`store`, ", 2) + "`engine`"} {
		planted(t, PackageTable, table(core, groups), groupsPage)
	}
}
