package api

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

// configFields were released or may have been. Don't add to them.
const configFields = `
	Hosts Proxy Scopes Cookies UI Engine Files Pack Auth Office Numbers Merges Tokens Node Lines Sticks Care
	BeforeBackup Joining Upwards Province Members Cutting Offices Communes Acts Releases Updating Asking Asked Rules
	Roadmap OnRoad Writers Attendance OlderMachines RolledBack FileLoss FileWaits UnsentFiles Watch Alarms Adapters
	Sender Inviting Firewall Revoked Arriving Control Setup Locked Now Clock Log Visit Access Kind Routes Findings
	Undecided SaveTimes EncryptedFiles Done KeepAlive`

func TestConfigGainsNoField(t *testing.T) {
	config, frozen := reflect.TypeFor[Config](), strings.Fields(configFields)
	for field := range config.Fields() {
		if !slices.Contains(frozen, field.Name) {
			t.Errorf("Config has the new field %s; declare a part instead, as docs/architecture.md shows", field.Name)
		}
	}
	for _, name := range frozen {
		if _, ok := config.FieldByName(name); !ok {
			t.Errorf("Config has lost the field %s, which other programs may set", name)
		}
	}
}
