package auth

import (
	"crypto/ecdh"
	"testing"
)

func (d *desk) keysOf(officer, password string) (*Session, []*ecdh.PrivateKey) {
	d.t.Helper()
	s, _, err := d.SignInByPassword(d.t.Context(), "s", officer, password)
	d.must(err)
	return s, d.PersonalKeys(s)
}

func TestAPersonalKeyFollowsFromThePasswordTheOfficerAndTheMachine(t *testing.T) {
	d := newDesk(t)
	d.KeySalt = "this machine"
	d.withPassword("lan", "một mật khẩu")
	d.withPassword("hung", "một mật khẩu")
	_, first := d.keysOf("lan", "một mật khẩu")
	_, again := d.keysOf("lan", "mo\u0323\u0302t mật khẩu")
	_, colleague := d.keysOf("hung", "một mật khẩu")
	d.KeySalt = "another machine"
	_, elsewhere := d.keysOf("lan", "một mật khẩu")
	if !first[0].Equal(again[0]) {
		t.Error("the same password gave another key")
	}
	if first[0].Equal(colleague[0]) || first[0].Equal(elsewhere[0]) {
		t.Error("another officer or another machine has the same key")
	}
	if byCode, _ := d.signIn("lan"); len(d.PersonalKeys(byCode)) > 0 {
		t.Error("a sign-in code gave a key")
	}
}

func TestASessionHasBothKeysAfterAChangeOfPassword(t *testing.T) {
	d := newDesk(t)
	d.KeySalt = "this machine"
	d.withPassword("lan", "một mật khẩu")
	s, old := d.keysOf("lan", "một mật khẩu")
	if d.SetPassword(t.Context(), s, "mật khẩu khác", "sai sai sai") == nil || len(d.PersonalKeys(s)) != 1 {
		t.Fatal("a refused change gave a key")
	}
	d.must(d.SetPassword(t.Context(), s, "mật khẩu khác", "một mật khẩu"))
	_, next := d.keysOf("lan", "mật khẩu khác")
	if both := d.PersonalKeys(s); len(both) != 2 || !both[0].Equal(next[0]) || !both[1].Equal(old[0]) {
		t.Error("the session lacks the new key followed by the old one")
	}
}
