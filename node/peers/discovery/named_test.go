package discovery

import (
	"testing"

	"github.com/vungxa/vungxa/sync/identity"
)

func TestAMachineIsNamedWithOrWithoutItsCommunesKind(t *testing.T) {
	machine := identity.Claims{Name: "Máy chính", Issuer: "Xã Mèo Vạc"}
	for text, want := range map[string]bool{
		"Máy chính":             true,
		"Xã Mèo Vạc":            true,
		"Máy chính, Xã Mèo Vạc": true,
		"may chinh, meo vac":    true,
		"Máy chính, Mèo":        false,
		"Máy chính, Đồng Văn":   false,
		"Máy chính,":            false,
		"Máy mới, Mèo Vạc":      false,
	} {
		if got := IsNamed(text, machine); got != want {
			t.Errorf("IsNamed(%q) = %v, want %v", text, got, want)
		}
	}
}
