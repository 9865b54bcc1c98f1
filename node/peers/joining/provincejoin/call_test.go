package provincejoin

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/sync/join"
)

const someCode = "/2345-6789-ABCD-EFGH-JKMN"

func TestLetterLeadsToEveryAddressThatItMayMean(t *testing.T) {
	for address, want := range map[string]string{
		"tinh.example":              "[tinh.example:8741 https://tinh.example]",
		"http://tinh.example":       "[tinh.example:8741 https://tinh.example]",
		" HTTPS://tinh.example":     "[https://tinh.example tinh.example:8741]",
		"https://tinh.example:8443": "[https://tinh.example:8443 tinh.example:8443]",
		"tinh.example:9001":         "[tinh.example:9001]",
		"https://[2001:db8::1]":     "[https://[2001:db8::1] [2001:db8::1]:8741]",
	} {
		if got := fmt.Sprint(addressesOn(address + someCode)); got != want {
			t.Errorf("%q: got %s, want %s", address, got, want)
		}
	}
}

func TestNextAddressIsTriedUntilAProvinceAnswers(t *testing.T) {
	for _, c := range []struct {
		results []error // of the addresses in turn; no further one may be tried
		want    error
	}{
		{[]error{nil}, nil},
		{[]error{join.ErrWrong}, join.ErrWrong},
		{[]error{join.ErrUnreachable, nil}, nil},
		{[]error{join.ErrNotJoined, nil}, nil},
		{[]error{join.ErrUnreachable, join.ErrNotJoined}, join.ErrUnreachable},
	} {
		calls := 0
		_, _, err := tryAddresses(t.Context(), "tinh.example"+someCode, nil,
			func(context.Context, string, join.Code, []byte) ([]byte, error) {
				calls++
				return nil, c.results[calls-1]
			})
		if !errors.Is(err, c.want) || errors.Is(err, join.ErrNotJoined) || calls != len(c.results) {
			t.Errorf("%v: got %v after %d calls", c.results, err, calls)
		}
	}
}
