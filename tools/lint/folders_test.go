package lint

import "testing"

func TestAPageFolderNeedsAGoPackageOfItsPath(t *testing.T) {
	const folder = "desktop/frontend/src/office/documents/senders"
	for goFile, isServed := range map[string]bool{
		"node/office/documents/senders/a.go":      true,
		"node/office/documents/sendersapi/a.go":   true,
		"node/office/documents/letters/a.go":      false,
		"node/office/people/senders/a.go":         false,
		"node/office/documents/senders/a_test.go": false,
		"node/senders/a.go":                       false,
	} {
		t.Run(goFile, func(t *testing.T) {
			var want []string
			if !isServed {
				want = []string{folder, folder + "/list"}
			}
			planted(t, featureFolders, map[string]string{
				goFile: "package a", folder + "/Page.tsx": "", folder + "/list/Row.tsx": "",
			}, want...)
		})
	}
}

func TestAPageFolderOutsideTheGroupsNeedsAGoPackageToo(t *testing.T) {
	planted(t, featureFolders, map[string]string{
		"node/privacy/a.go":                     "package privacy",
		"desktop/frontend/src/privacy/Page.tsx": "",
		"desktop/frontend/src/senders/Page.tsx": "",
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
