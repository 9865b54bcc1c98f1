package keyring

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestASlipHasSeventeenTypableSymbols(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	for range 100 {
		code := strings.ReplaceAll(must(NewSlipCode(random)), "-", "")
		if len(code) != 17 || strings.Trim(code, "0123456789BCFGHJKMNPQRSTVXZ") != "" {
			t.Fatalf("the code is %s", code)
		}
	}
}
