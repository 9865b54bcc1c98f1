package link

import (
	"crypto/ed25519"
	"sync/atomic"
	"testing"
)

func TestBothEndsCountTheTrafficWithItsOverhead(t *testing.T) {
	counted := map[string]*atomic.Int64{string(public("a")): {}, string(public("b")): {}}
	sender, receiver := pair(t, func(c *Config) {
		c.Count = func(peer ed25519.PublicKey, bytes int) { counted[string(peer)].Add(int64(bytes)) }
	})
	const frames = 200
	for range frames {
		if err := sender.WriteFrames([][]byte{make([]byte, MaxFrame)}); err != nil {
			t.Fatal(err)
		}
		if _, err := receiver.ReadFrame(); err != nil {
			t.Fatal(err)
		}
	}
	for _, count := range counted {
		if ratio := float64(count.Load()) / (frames * MaxFrame); ratio < 1.1 || ratio > 1.3 {
			t.Errorf("%.2f times the frames' bytes were counted", ratio)
		}
	}
}
