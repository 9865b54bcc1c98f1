package main

import (
	"crypto/rand"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRestoreKeepsAPasswordThatWasGivenBesideTheDrive(t *testing.T) {
	drive := testkit.Must(keyring.KeySecret(keyring.KeyFile, testkit.Must(keyring.NewKeyText(rand.Reader))))
	password := keyring.TypedPassword("ngô vàng trên nương đá")
	ring := testkit.Must(keyring.Create(t.TempDir(), drive, "USB", rand.Reader))
	testkit.Must(ring.Add(password, "officer 1"))
	var order recovery.RestoreOrder
	more := testkit.Must(carrySlots(ring, []keyring.Secret{drive, password}, &order))
	if order.Label != "USB" || len(more) != 1 || more[0].label != "officer 1" {
		t.Errorf("the first slot is %q, and there are %d more", order.Label, len(more))
	}
}
