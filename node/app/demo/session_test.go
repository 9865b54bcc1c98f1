package demo

import (
	"errors"
	"testing"
)

func TestScriptTakesOverTheFailureOfASecondOne(t *testing.T) {
	own, other := errors.New("own"), errors.New("other")
	for _, c := range []struct{ first, second, want error }{
		{}, {own, nil, own}, {nil, other, other}, {own, other, own},
	} {
		s, proceed := &script{}, make(chan struct{})
		await := s.meanwhile(func(second *script) {
			<-proceed
			second.err = c.second
		})
		s.err = c.first
		close(proceed)
		if await(); !errors.Is(s.err, c.want) {
			t.Errorf("%v and %v give %v, want %v", c.first, c.second, s.err, c.want)
		}
	}
}
