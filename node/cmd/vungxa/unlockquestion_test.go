package main

import (
	"crypto/rand"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestUnlockQuestionWarnsOffTheOfficesSheetOnlyOnAPCThatTakesIt(t *testing.T) {
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	dir := t.TempDir()
	ring := testkit.Must(keyring.Create(dir, sheet, "", rand.Reader))
	warns := func() bool {
		_, en := unlockQuestion(dir, ring.Protection())
		return strings.Contains(en, "never the office's sheet")
	}
	testkit.Equal(t, "with its own sheet only", warns(), false)
	testkit.Must(ring.Add(testkit.Must(keyring.OfficeKeyOf(sheet)).For(keyring.Subject{1}), ""))
	testkit.Equal(t, "with both sheets", warns(), true)
	testkit.Check(t, ring.SetOfficeSheet(sheet, ""))
	testkit.Equal(t, "on the main machine", warns(), false)
}

func TestAPCOffersTheMainMachinesCodeOnlyWhereItAdmits(t *testing.T) {
	for job, want := range map[string]bool{"rescue": true, "signin": false} {
		vi, en := administratorQuestion(job, true)
		testkit.Equal(t, job, strings.Contains(vi, "sheet code") && strings.Contains(en, "sheet code"), want)
	}
}
