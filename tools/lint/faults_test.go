package lint

import "testing"

func TestStaleFaultsFindsFaultsThatNoLongerApply(t *testing.T) {
	const sound = "no check\nsync/a.go\nvar once\nvar _\n"
	for name, fault := range map[string]string{
		"changed text":   "a fault\nsync/a.go\nvar gone\nvar _\n",
		"ambiguous text": "a fault\nsync/a.go\ntrue\nfalse\n",
		"moved file":     "a fault\nsync/b.go\nvar once\nvar _\n",
		"missing line":   "a fault\nsync/a.go\nvar once\n",
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"sync/a.go": "package sync\nvar once, twice = true, true", FaultList: sound}
			planted(t, staleFaults, files)
			files[FaultList] += "\n" + fault
			planted(t, staleFaults, files, FaultList)
		})
	}
}
