package auth

import (
	"encoding/base32"
	"errors"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
)

const goodPassword = "mùa lúa chín vàng"

// protectedDesk asks a second factor of Lan, who is the only officer with a role.
func protectedDesk(t *testing.T) *desk {
	d := newDesk(t)
	d.Enforce(Policy{Idle: 15 * time.Minute, SecondFactorRoles: []string{"mot-cua"}})
	return d
}

func (d *desk) wantStep(s *Session, want Step) {
	d.t.Helper()
	if got := d.NextStep(s); got != want {
		d.t.Fatalf("the next step is %q; want %q", got, want)
	}
}

func (d *desk) signInWith(officer, password string) (*Session, Proof) {
	d.t.Helper()
	s, p, err := d.SignInByPassword(d.t.Context(), "here", officer, password)
	d.must(err)
	return s, p
}

// enrolLan gives Lan a password and a second factor.
func (d *desk) enrolLan() (key []byte, printed []string) {
	d.t.Helper()
	s, _ := d.signIn("lan")
	d.wantStep(s, StepPassword)
	d.must(d.SetPassword(d.t.Context(), s, goodPassword, ""))
	d.wantStep(s, StepEnrol)
	text, err := d.BeginEnrolment(d.t.Context(), s, "")
	d.must(err)
	key, err = base32.StdEncoding.DecodeString(text)
	d.must(err)
	_, err = d.FinishEnrolment(s, codeAt(key, d.clock.Add(time.Hour)))
	d.wants(node.Invalid, err)
	printed, err = d.FinishEnrolment(s, codeAt(key, d.clock))
	d.must(err)
	d.wantStep(s, "")
	return key, printed
}

func (d *desk) restart() {
	d.t.Helper()
	policy, _ := d.Policy()
	a, err := New(d.disk, d.now, d.rand)
	d.must(err)
	a.gate, d.Auth = d.gate, a
	d.Enforce(policy)
	d.must(d.Follow(with("pao", "Vàng A Páo")))
}

// The vectors are those for SHA-1 in RFC 6238, appendix B, cut to six digits.
func TestTOTPMatchesTheRFC(t *testing.T) {
	for seconds, want := range map[int64]string{
		59: "287082", 1111111109: "081804", 1111111111: "050471", 1234567890: "005924", 2000000000: "279037",
		20000000000: "353130",
	} {
		if got := codeAt([]byte("12345678901234567890"), time.Unix(seconds, 0)); got != want {
			t.Errorf("at %d the code is %s; want %s", seconds, got, want)
		}
	}
}

func TestNoSecondFactorWorksTwice(t *testing.T) {
	d := protectedDesk(t)
	key, printed := d.enrolLan()
	d.clock = d.clock.Add(time.Hour)
	for _, code := range []string{codeAt(key, d.clock), printed[3]} {
		s, _ := d.signInWith("lan", goodPassword)
		d.wantStep(s, StepSecondFactor)
		d.must(d.VerifySecondFactor(s, code))
		d.wantStep(s, "")
		d.restart() // without Close, as after a power cut
		s, _ = d.signInWith("lan", goodPassword)
		d.wants(node.Invalid, d.VerifySecondFactor(s, code))
		d.wants(node.Invalid, d.VerifySecondFactor(s, codeAt(key, d.clock.Add(-30*time.Second))))
		d.wantStep(s, StepSecondFactor)
		if code == printed[3] && d.Officer(s).PrintedCodes != printedCodes-1 {
			t.Errorf("%d printed codes are left", d.Officer(s).PrintedCodes)
		}
	}
}

func TestSigningInAgainDoesNotBuyMoreGuessesAtTheSecondFactor(t *testing.T) {
	d := protectedDesk(t)
	_, printed := d.enrolLan()
	for range 3 {
		s, _ := d.signInWith("lan", goodPassword)
		d.wants(node.Invalid, d.VerifySecondFactor(s, "000000"))
	}
	s, _ := d.signInWith("lan", goodPassword)
	d.wants(node.RateLimited, d.VerifySecondFactor(s, printed[0]))
}

func TestAFullDiskAcceptsTheAppsCodeOnce(t *testing.T) {
	d := protectedDesk(t)
	key, _ := d.enrolLan()
	d.clock, d.disk.err = d.clock.Add(time.Minute), node.Errorf(node.ReadOnly, "đầy", "full")
	s, _ := d.signInWith("lan", goodPassword)
	d.must(d.VerifySecondFactor(s, codeAt(key, d.clock)))
	d.wants(node.Invalid, d.VerifySecondFactor(s, codeAt(key, d.clock)))
}

func TestANewPhoneNeedsThePasswordAndVoidsTheOldCodes(t *testing.T) {
	d := protectedDesk(t)
	_, printed := d.enrolLan()
	s, _ := d.signInWith("lan", goodPassword)
	d.must(d.VerifySecondFactor(s, printed[0]))
	_, err := d.BeginEnrolment(t.Context(), s, "wrong")
	d.wants(node.Invalid, err)
	text, err := d.BeginEnrolment(t.Context(), s, goodPassword)
	d.must(err)
	key, _ := base32.StdEncoding.DecodeString(text)
	_, err = d.FinishEnrolment(s, codeAt(key, d.clock))
	d.must(err)
	d.wants(node.Invalid, d.VerifySecondFactor(s, printed[1]))
}

func TestACodeReplacesThePasswordAndEndsTheSessions(t *testing.T) {
	d := protectedDesk(t)
	d.enrolLan()
	hers, _ := d.signInWith("lan", goodPassword)

	d.BeforeReset = func(Officer, string, Issuer) error { return node.Errorf(node.ReadOnly, "đầy", "full") }
	code, err := d.NewCode("lan")
	d.must(err)
	_, _, err = d.SignInByCode("here", code)
	d.wants(node.ReadOnly, err)
	if !d.Live(hers) || !d.Officer(hers).PasswordSet {
		t.Fatal("a reset of which nobody could be told has taken effect")
	}

	var told Officer
	d.BeforeReset = func(o Officer, _ string, _ Issuer) error { told = o; return nil }
	s, _ := d.signIn("lan")
	d.wantStep(s, StepPassword)
	if !told.PasswordSet || d.Live(hers) || d.Officer(s).SecondFactorSet {
		t.Errorf("told of %+v; her session lives: %t; now %+v", told, d.Live(hers), d.Officer(s))
	}
	_, _, err = d.SignInByPassword(t.Context(), "here", "lan", goodPassword)
	d.wants(node.Unauthenticated, err)
}

func TestOnlyAPersonsActionKeepsASessionAlive(t *testing.T) {
	d := protectedDesk(t)
	s, proof := d.signIn("hung")
	d.clock = d.clock.Add(10 * time.Minute)
	d.Touch(s)
	for range 15 {
		d.clock = d.clock.Add(time.Minute)
		_, err := d.Check(proof)
		d.must(err)
	}
	d.clock = d.clock.Add(time.Second)
	d.Touch(s) // too late
	_, err := d.Check(proof)
	d.wants(node.Unauthenticated, err)
}

func TestCommonPasswordsAreRefused(t *testing.T) {
	for _, password := range []string{
		"12345678", "password", "P@ssw0rd123!", "Matkhau@2026", "mật khẩu 123", "qwertyuiop", "anhyeuem1", "aaaaaaaa",
		"0912345678", "15/08/1985", "nguyenthilan1990", "Lan@123456", "abcd1234", "1qaz2wsx", "abababab", "Admin@123",
		"87654321", "ubndxa2026", "iloveyou", "Aa@123456", "1234567890", "0912.345.678", "+84 912-345-678", "1985-08-15",
		"ngày 15 tháng 8", "nguyen-thi-lan", "Nguyen.Thi.Lan.85", "xã Bảo Lâm", "UBND xã Bảo Lâm, Cao Bằng",
		"baolam@2026", "lanlanlanlan", "asdfghjkl;", "sinh nhật 15/8", "matkhau123456", "khongbiet",
	} {
		if RefuseCommon(password, append(PlaceNames("01290"), "Nguyễn Thị Lan", "nguyen-thi-lan")...) == nil {
			t.Errorf("%q is accepted", password)
		}
	}
	for _, password := range []string{goodPassword, "một câu dễ nhớ 2026", "k7x2-Rq9v", "con trâu đi trước"} {
		if err := RefuseCommon(password, "Nguyễn Thị Lan", "nguyen-thi-lan"); err != nil {
			t.Errorf("%q is refused", password)
		}
	}
}

func TestACommonPasswordFromBeforeThePolicyMustBeReplaced(t *testing.T) {
	d := newDesk(t)
	s, _ := d.signIn("hung")
	d.must(d.SetPassword(t.Context(), s, "12345678", ""))
	d.Enforce(Policy{Idle: time.Minute})
	s, _ = d.signInWith("Tran Van HÙNG", "12345678")
	d.wantStep(s, StepPassword)
	d.wants(node.Invalid, d.SetPassword(t.Context(), s, "hung12345", ""))
	d.must(d.SetPassword(t.Context(), s, goodPassword, ""))
	d.wantStep(s, "")
	d.wants(node.Invalid, d.SetPassword(t.Context(), s, "con trâu đi trước", ""))
}

func TestARealNodeWithoutAPolicyRefusesACommonPasswordButKeepsAStoredOne(t *testing.T) {
	d := newDesk(t)
	s, _ := d.signIn("hung")
	d.must(d.SetPassword(t.Context(), s, "1234567890", ""))
	d.RealData, d.Place = true, "01290"
	s, _ = d.signInWith("hung", "1234567890")
	d.wantStep(s, "")
	for _, password := range []string{"0987654321", "Trần Văn Hùng", "baolamcaobang"} {
		d.wants(node.Invalid, d.SetPassword(t.Context(), s, password, "1234567890"))
	}
	d.must(d.SetPassword(t.Context(), s, goodPassword, "1234567890"))
}

func TestIdentifyNeedsTheSecondFactorAndSlowsGuessing(t *testing.T) {
	d := protectedDesk(t)
	_, printed := d.enrolLan()
	if _, err := d.Identify(t.Context(), []string{"lan"}, goodPassword, ""); !errors.Is(err, ErrSecondFactorNeeded) {
		t.Fatalf("a password alone: %v", err)
	}
	o, err := d.Identify(t.Context(), []string{"hung", "lan"}, goodPassword, printed[0])
	if err != nil || o.ID != "lan" {
		t.Fatalf("identified %q, %v", o.ID, err)
	}
	for _, want := range []node.Code{node.Forbidden, node.Forbidden, node.Forbidden, node.RateLimited} {
		_, err := d.Identify(t.Context(), []string{"hung"}, goodPassword, "")
		d.wants(want, err)
	}
}
