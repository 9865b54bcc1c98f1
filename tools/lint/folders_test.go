package lint

import "testing"

func TestAPageFolderNeedsAGoPackageOfItsGroupAndName(t *testing.T) {
	for goFile, want := range map[string][]string{
		"node/internal/office/senders/a.go":      nil,
		"node/internal/office/letters/a.go":      {"desktop/frontend/src/office/senders"},
		"node/internal/people/senders/a.go":      {"desktop/frontend/src/office/senders"},
		"node/internal/office/senders/a_test.go": {"desktop/frontend/src/office/senders"},
		"node/internal/office/doc.go":            {"desktop/frontend/src/office/senders"},
		"node/senders/a.go":                      {"desktop/frontend/src/office/senders"},
	} {
		t.Run(goFile, func(t *testing.T) {
			planted(t, featureFolders, map[string]string{
				goFile: "package a",

				"desktop/frontend/src/office/senders/Page.tsx":     "",
				"desktop/frontend/src/office/senders/list/Row.tsx": "",
			}, want...)
		})
	}
}

func TestAPageFolderOutsideTheGroupsNeedsAGoPackageToo(t *testing.T) {
	planted(t, featureFolders, map[string]string{
		"node/app/doctor/a.go":                      "package diagnostics",
		"desktop/frontend/src/diagnostics/Page.tsx": "",
		"desktop/frontend/src/senders/Page.tsx":     "",
	}, "desktop/frontend/src/senders")
}

func TestSharedPageFoldersNeedNoGoPackage(t *testing.T) {
	planted(t, featureFolders, map[string]string{
		"desktop/frontend/e2e/office/senders/a.ts":   "",
		"desktop/frontend/src/main.tsx":              "",
		"desktop/frontend/src/app/tour/Page.tsx":     "",
		"desktop/frontend/src/base/ui/Button.tsx":    "",
		"desktop/frontend/src/feature/list/List.tsx": "",
		"desktop/frontend/src/testkit/node.ts":       "",
	})
}
