package auth

import (
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"encoding/hex"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/typable"
	"github.com/vungxa/vungxa/node"
)

// A code for another machine of the office needs no connection, because both machines compute it. Its first two
// symbols are random, so that an officer can get several codes on one day. The others take five bits from each of the
// first ten bytes of
//
//	HMAC-SHA256(shared, "vungxa sign-in code 1" 00 from to day(8, big endian) drawn(2 symbols) officer)
//
// with the X25519 agreement of the two machines' Noise keys, their device names, and the
// day since 1970 (UTC) on which it was made. The target machine accepts it once, on that day or the next.
//
// About 130 of a day's 1,024 codes are typable, and only those are issued. A guess is no likelier to be right for that.

// Pair is two machines of an office and the secret that only they can compute. From issues one-time codes that To
// accepts.
type Pair struct {
	From, To crdt.Device
	Shared   []byte
}

const (
	pairSymbols  = 12
	drawnSymbols = 2
	oneDay       = 24 * time.Hour
	// keepUsed is how many used codes are remembered even after their days, since the date may be set back.
	keepUsed = 64
)

// usedCode is a code that was redeemed.
type usedCode struct {
	Digest string `json:"digest"` // the code's SHA-256, in hexadecimal
	Day    int64  `json:"day"`    // when it was issued, in days since 1970
}

// NewCodeElsewhere creates a one-time code with which an officer signs in at the machine pair.To, and returns it with
// its expiry.
func (a *Auth) NewCodeElsewhere(pair Pair, officer string) (code string, until time.Time, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if _, ok := a.find(officer); !ok {
		return "", until, node.Errorf(node.NotFound, "Văn phòng không có cán bộ đó.", "the office has no such officer")
	}
	if a.pairPrefix == 0 {
		b, err := a.draw(2)
		if err != nil {
			return "", until, err
		}
		a.pairPrefix = binary.BigEndian.Uint16(b)
	}
	day := dayOf(a.now())
	for code == "" || !typable.Is(code) { // Counting on keeps a second code from repeating the first.
		a.pairPrefix++
		code = pair.code(officer, day, spell([]byte{byte(a.pairPrefix >> 5), byte(a.pairPrefix)}))
	}
	return grouped(code), time.Unix(0, 0).Add(time.Duration(day+2) * oneDay), nil
}

func dayOf(t time.Time) int64 { return t.Unix() / int64(oneDay/time.Second) }

func (p Pair) code(officer string, day int64, drawn string) string {
	h := hmac.New(sha256.New, p.Shared)
	h.Write([]byte("vungxa sign-in code 1\x00"))
	h.Write(p.From[:])
	h.Write(p.To[:])
	h.Write(binary.BigEndian.AppendUint64(nil, uint64(day)))
	h.Write([]byte(drawn + officer))
	return drawn + spell(h.Sum(nil)[:pairSymbols-drawnSymbols])
}

// fromElsewhere redeems a code that another machine of the office has issued, and returns its officer and that machine.
// fresh is false if the code is wrong or already used. a.mu is held.
func (a *Auth) fromElsewhere(symbols string) (owner account, from crdt.Device, fresh bool, err error) {
	if a.Neighbours == nil || len(symbols) != pairSymbols {
		return owner, from, false, nil
	}
	days := a.validDays()
	for _, pair := range a.Neighbours() {
		for _, c := range a.accounts {
			for _, day := range days {
				if subtle.ConstantTimeCompare([]byte(pair.code(c.ID, day, symbols[:drawnSymbols])), []byte(symbols)) == 1 {
					fresh, err := a.useUp(symbols, day)
					return c, pair.From, fresh, err
				}
			}
		}
	}
	return owner, from, false, nil
}

// validDays returns the days whose codes are accepted now.
func (a *Auth) validDays() []int64 {
	c := a.Clock.Or(a.now)
	status := c.Status()
	days := []int64{dayOf(status.Now) - 1, dayOf(status.Now)}
	if status.Held() { // The machine may only have been off for long, and somebody has to sign in to say so.
		days = append(days, dayOf(status.Claimed)-1, dayOf(status.Claimed))
		if peer := status.Peer; peer != nil { // After a dead battery, neither of its own times is today.
			days = append(days, dayOf(peer.Time)-1, dayOf(peer.Time))
		}
	}
	return slices.DeleteFunc(days, func(day int64) bool {
		made := time.Unix(0, 0).Add(time.Duration(day) * oneDay)
		return c.HasExpired(made, made.Add(2*oneDay))
	})
}

// useUp durably marks a code issued on day as used, and forgets the oldest. It returns false if it was used before.
func (a *Auth) useUp(symbols string, day int64) (bool, error) {
	sum := sha256.Sum256([]byte(symbols))
	used := usedCode{hex.EncodeToString(sum[:]), day}
	if slices.Contains(a.used, used) {
		return false, nil
	}
	before := a.used
	a.used = append(slices.Clone(before), used)
	for len(a.used) > keepUsed && !slices.Contains(a.validDays(), a.used[0].Day) {
		a.used = a.used[1:]
	}
	if err := a.store(a.accounts); err != nil {
		a.used = before
		return false, err
	}
	return true, nil
}
