package recovery_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRepairRefusesABackupThatThisDeviceDidNotSign(t *testing.T) {
	o := newOffice(t)
	own := o.Self.Keys.Seal
	o.Self.Keys.Seal = testkit.Key("another device")
	o.backUp(0)
	o.Self.Keys.Seal = own
	_, err := o.repair(t.Context(), recovery.RepairOrder{From: o.set, Who: o.restoreOrder(0).Who})
	if err == nil || !strings.Contains(err.Error(), "belongs to another device") {
		t.Errorf("got the error %v", err)
	}
}
