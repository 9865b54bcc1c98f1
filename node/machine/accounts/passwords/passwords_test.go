package passwords

import (
	"crypto/rand"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestSlipLeadsToOnePasswordForAllOrdinaryPCs(t *testing.T) {
	_, main, a, b := newOffice(t)
	code := main.slipFor(lan)
	main.want(lan, code, signsIn)
	a.want(lan, code, nothing)
	meet(main, a, b)
	a.want(lan, strings.ToLower(code), both)

	session := testkit.Must(a.signIn(local, lan, code))
	equal(t, "the step after a slip", a.accounts.NextStep(session), auth.StepPassword)
	refused(t, "the code as a password", a.accounts.SetPassword(t.Context(), session, code, ""), node.Invalid)
	refused(t, "confirming with a slip", a.accounts.Confirm(t.Context(), session, code), node.Invalid)
	check(t, a.accounts.SetPassword(t.Context(), session, first, ""))
	equal(t, "the step afterwards", a.accounts.NextStep(session), auth.Step(""))
	check(t, a.accounts.Confirm(t.Context(), session, first))
	equal(t, "behind before a sync", len(a.stateFor(lan).Behind), 2)

	meet(main, a, b)
	b.want(lan, first, both)
	b.want(lan, code, nothing)
	main.want(lan, first, signsIn)
	equal(t, "behind after it", len(a.stateFor(lan).Behind), 0)
	equal(t, "passwords of a machine alone", len(a.accounts.PasswordStamps()), 0)
}

func TestChangeNeedsTheOldPasswordAndEndsOtherSessions(t *testing.T) {
	_, main, a, b := newOffice(t)
	main.change(lan, main.slipFor(lan), first)
	meet(main, a, b)
	here, there := testkit.Must(a.signIn(local, lan, first)), testkit.Must(b.signIn(local, lan, first))
	refused(t, "a wrong password", a.accounts.SetPassword(t.Context(), here, second, third), node.Invalid)
	check(t, a.accounts.SetPassword(t.Context(), here, second, first))
	meet(main, a)
	equal(t, "behind", a.stateFor(lan).Behind, []string{"PC b"})
	meet(a, b)
	equal(t, "the sessions that live", []bool{a.accounts.Live(here), b.accounts.Live(there)}, []bool{true, false})
	b.want(lan, first, nothing)
}

func TestPasswordsChangedApartBothWorkEverywhere(t *testing.T) {
	_, main, a, b := newOffice(t)
	main.change(lan, main.slipFor(lan), first)
	meet(main, a, b)
	a.change(lan, first, second)
	b.change(lan, first, third)
	meet(a, b)
	a.want(lan, third, both)
	b.want(lan, second, both)
	equal(t, "her passwords", a.stateFor(lan).Passwords, 2)
}

func TestSlipThatReplacesAPasswordIsAnnouncedToHerAndTheLeaders(t *testing.T) {
	_, main, _, _ := newOffice(t)
	told := func(o auth.Officer) string { return fmt.Sprint(testkit.Must(main.cfg.Notices.Unread(o.ID))) }
	main.change(lan, main.slipFor(lan), first)
	equal(t, "the leader hears of a first slip", strings.Contains(told(thang), lan.Name), false)
	code := main.slipFor(lan)
	main.want(lan, first, signsIn)
	main.change(lan, code, second)
	main.want(lan, first, nothing)
	for _, o := range []auth.Officer{lan, thang} {
		if text := told(o); !strings.Contains(text, "replaced the shared password") || !strings.Contains(text, hoa.Name) {
			t.Errorf("%s is told %s", o.ID, text)
		}
	}
}

func TestSlipsLapseAndPasswordsDoNot(t *testing.T) {
	for name, lapse := range map[string]func(*office, *machine){
		"after 30 days":        func(o *office, _ *machine) { o.now = o.now.Add(slipLifetime + time.Hour) },
		"when its issuer left": func(o *office, _ *machine) { o.disable(hoa) },
		"when its machine is lost": func(o *office, main *machine) {
			o.lost[main.cfg.Self.Claims.Device], o.now = true, o.now.Add(time.Hour)
		},
	} {
		t.Run(name, func(t *testing.T) {
			o, main, a, b := newOffice(t)
			main.change(lan, main.slipFor(lan), first)
			code := main.slipFor(thang)
			meet(main, a)
			lapse(o, main)
			meet(a, b)
			a.want(thang, code, nothing)
			b.want(lan, first, both)
		})
	}
}

func TestExpiredSlipStaysExpiredWhenTheTimeIsSetBack(t *testing.T) {
	o, main, a, _ := newOffice(t)
	code, made := main.slipFor(thang), o.now
	meet(main, a)
	o.now = made.Add(slipLifetime + time.Hour)
	meet(main, a)
	o.now = made.Add(time.Hour)
	a.start(a.cfg)
	meet(main, a)
	a.want(thang, code, nothing)

	code = main.slipFor(thang)
	meet(main, a)
	a.want(thang, code, both)
}

func TestOnlyAMainMachineThatSharesMakesSlips(t *testing.T) {
	_, main, a, _ := newOffice(t)
	for what, s := range map[string]*Service{"a PC": a.Service, "a server": nil} {
		_, err := s.NewSlips(t.Context(), hoa, []string{lan.ID})
		refused(t, what, err, node.Conflict)
	}
	_, err := main.NewSlips(t.Context(), hoa, []string{lan.ID, "nobody"})
	refused(t, "an unknown officer", err, node.NotFound)
	equal(t, "slips after a refusal", len(main.stateFor(hoa).WithSlip), 0)

	_, forged, err := a.newSlip(hoa, thang) // as a changed program would
	check(t, err)
	check(t, a.save(t.Context(), "x", forged))
	meet(main, a)
	equal(t, "slips after a forgery", len(main.stateFor(hoa).WithSlip), 0)

	main.cfg.Shares = func() bool { return false }
	main.start(main.cfg)
	_, err = main.NewSlips(t.Context(), hoa, []string{lan.ID})
	refused(t, "before the office shares", err, node.Conflict)
}

func TestSlipsOfAnUnprotectedMainMachineWorkOnceItIsProtected(t *testing.T) {
	_, main, _, _ := newOffice(t)
	main.cfg.Shares, main.protected, main.accounts.Shared = func() bool { return false }, false, nil
	main.cfg.Self.Config.Practice = true
	_, err := main.NewSlips(t.Context(), hoa, []string{lan.ID})
	refused(t, "a practice node", err, node.Conflict)

	main.cfg.Self.Config.Practice = false
	code := main.slipFor(lan)
	if _, has := main.SlipOnceProtected(lan); !has {
		t.Error("her slip doesn't count")
	}
	if _, has := main.SlipOnceProtected(thang); has {
		t.Error("her slip counts for a colleague")
	}
	main.start(main.cfg)
	if _, _, err := main.accounts.SignInByPassword(t.Context(), local, lan.ID, code); err != nil {
		t.Errorf("signing in with the slip: %v", err)
	}
}

func TestASlipCountsOnlyWhereItLetsAnOfficerWork(t *testing.T) {
	o, main, a, b := newOffice(t)
	want := func(what string, m *machine, officer auth.Officer, want bool) {
		t.Helper()
		if works, _ := m.SlipOnceProtected(officer); works != want {
			t.Errorf("%s: a slip works: %t, want %t", what, works, want)
		}
	}
	want("a clerk at the main machine", main, lan, true)
	want("an administrator at the main machine", main, hoa, false)
	want("an administrator at a PC", a, hoa, true)
	o.marked[main.cfg.Self.Claims.Device] = true
	want("a clerk at a marked machine with PCs", main, lan, true)
	want("an administrator at a marked main machine", main, hoa, false)
	o.lost[a.cfg.Self.Claims.Device], o.lost[b.cfg.Self.Claims.Device] = true, true
	want("a clerk at the only machine, which is marked", main, lan, false)
	clear(o.marked)
	want("a clerk at the only machine, which a slip can't unlock", main, lan, false)
}

func TestAdministratorGetsASlipForANewPCOnlyIfSheHasNoWayIn(t *testing.T) {
	_, main, _, _ := newOffice(t)
	equal(t, "the first time", testkit.Must(main.SlipIfNeeded(t.Context(), hoa)).Officer, hoa.ID)
	equal(t, "none the second time", testkit.Must(main.SlipIfNeeded(t.Context(), hoa)) == nil, true)
}

func TestDisabledOfficerIsRemovedEverywhereUntilSheIsBack(t *testing.T) {
	o, main, a, _ := newOffice(t)
	main.change(lan, main.slipFor(lan), first)
	meet(main, a)
	o.disable(lan)
	meet(main, a)
	a.want(lan, first, nothing)
	o.officers = append(o.officers, lan)
	meet(main, a)
	a.want(lan, first, both)
}

func TestMarkedMachineTakesNoSharedPassword(t *testing.T) {
	o, main, a, _ := newOffice(t)
	main.change(lan, main.slipFor(lan), first)
	code := main.slipFor(thang)
	meet(main, a)
	session := testkit.Must(a.signIn(local, lan, first))
	o.marked[a.cfg.Self.Claims.Device] = true
	equal(t, "her session lives", a.accounts.Live(session), false)
	a.runLoops()
	a.want(lan, first, nothing)
	a.want(thang, code, nothing)
	if _, err := a.signIn(local, lan, first); !strings.Contains(err.Error(), "This machine is marked") {
		t.Errorf("she is told %v", err)
	}
	refused(t, "the shared one as her own", a.setOwn(lan, first), node.Invalid)
	check(t, a.setOwn(lan, second))
}

func TestSharedPasswordNeverGivesAnAdministratorsRightsOnTheMainMachine(t *testing.T) {
	o, main, a, _ := newOffice(t)
	code := main.slipFor(hoa)
	main.want(hoa, code, nothing)
	meet(main, a)
	a.change(hoa, code, first)
	session := main.change(lan, main.slipFor(lan), second)
	meet(main, a)
	main.want(hoa, first, nothing)

	o.officers[1].Roles = hoa.Roles // Any PC can write that record.
	main.runLoops()
	equal(t, "the session's roles", main.accounts.Officer(session).Roles, lan.Roles)
	equal(t, "it lives", main.accounts.Live(session), false)
	main.want(lan, second, nothing)
	_, err := main.accounts.Identify(t.Context(), []string{lan.ID}, second, "")
	refused(t, "a command", err, node.Forbidden)
	equal(t, "passwords of the main machine", len(main.accounts.PasswordStamps()), 0)
}

func TestReusedPasswordOfTheMainMachineIsReplacedThereAndNowhereElse(t *testing.T) {
	_, main, a, _ := newOffice(t)
	check(t, main.setOwn(hoa, first))
	code := main.slipFor(hoa)
	meet(main, a)
	a.change(hoa, code, first)
	a.change(hoa, first, second)
	meet(main, a)

	_, err := main.signIn(a.cfg.Self.Claims.Device.String(), hoa, first)
	refused(t, "from a PC's page", err, node.Forbidden)
	main.accounts.BeforeReused = func(auth.Officer) error { return node.Errorf(node.Conflict, "đầy", "full") }
	_, err = main.signIn("::/64", hoa, first)
	refused(t, "when nobody can be told", err, node.Conflict)
	var told []string
	main.accounts.BeforeReused = func(o auth.Officer) error {
		told = append(told, o.ID)
		return nil
	}
	session := testkit.Must(main.signIn("::/64", hoa, first))
	equal(t, "whose sign-in is reported", told, []string{hoa.ID})
	equal(t, "she has to replace it", main.accounts.IsReused(session), true)
	equal(t, "the next step", main.accounts.NextStep(session), auth.StepPassword)
	for _, shared := range []string{first, second} {
		refused(t, shared, main.accounts.SetPassword(t.Context(), session, shared, ""), node.Invalid)
	}
	check(t, main.accounts.SetPassword(t.Context(), session, third, ""))
	equal(t, "the step afterwards", main.accounts.NextStep(session), auth.Step(""))
}

func TestOwnPasswordOfAPCWorksUntilTheSharedOneIsUsedThereOrChanged(t *testing.T) {
	_, main, a, b := newOffice(t)
	check(t, a.setOwn(lan, third))
	check(t, b.setOwn(lan, third))
	main.change(lan, main.slipFor(lan), first)
	meet(main, a, b)
	a.want(lan, third, signsIn) // These machines have no Keeper, which would give it a slot.
	equal(t, "machines that are behind", len(main.stateFor(lan).Behind), 2)

	a.want(lan, first, both)
	meet(main, a, b)
	a.want(lan, third, nothing)
	equal(t, "behind", main.stateFor(lan).Behind, []string{"PC b"})

	b.onTrial = true
	a.change(lan, first, second)
	meet(main, a, b)
	b.want(lan, third, signsIn) // The new one doesn't unlock it yet.
	b.onTrial = false
	b.start(b.cfg)
	b.runLoops()
	b.want(lan, third, nothing)
}

func TestAlteredRecordsTakeNothingBackAndTheMainMachineWritesThemAgain(t *testing.T) {
	_, main, a, b := newOffice(t)
	main.change(lan, main.slipFor(lan), first)
	main.change(lan, first, second)
	meet(main, a)
	save := engine.Save{Officer: "x", Class: crdt.ClassRecords, Keeper: keeper}
	check(t, a.engine.EachPlaced(collection, func(record engine.Placed) error {
		values := map[string]any{fieldCredential: "not a credential"}
		save.Changes = append(save.Changes, engine.Change{Collection: collection, Record: &record.ID, Values: values})
		return nil
	}))
	testkit.Must(a.engine.Save(t.Context(), save))
	a.start(a.cfg)
	meet(a, b)
	a.want(lan, second, both)
	b.want(lan, second, nothing)
	meet(main, a, b)
	b.want(lan, second, both)
	b.want(lan, first, nothing)
}

func TestNewPCUnlocksBeforeAndDuringItsFirstSync(t *testing.T) {
	o, main, a, b := newOffice(t)
	code := main.slipFor(thang)
	main.push(b)
	main.change(lan, main.slipFor(lan), first)
	handed := testkit.Must(main.Handover())
	if Install(b.ring, a.cfg.Self.Claims, testkit.Must(a.Handover())) == nil ||
		Install(b.ring, o.add("other", identity.RoleBox).cfg.Self.Claims, handed) == nil {
		t.Error("a PC takes passwords that the main machine hasn't signed")
	}
	check(t, Install(b.ring, main.cfg.Self.Claims, handed))
	b.runLoops()
	b.want(thang, code, both)
	b.want(lan, first, unlocks)

	o.disable(thang)
	meet(main, b)
	b.want(thang, code, nothing)
	b.want(lan, first, both)
}

func TestCommandsAtRestTakeASharedPasswordOnlyOnAnOrdinaryPC(t *testing.T) {
	_, main, a, _ := newOffice(t)
	code := main.slipFor(hoa)
	meet(main, a)
	identify := func(m *machine, password string) error {
		accounts := testkit.Must(auth.New(m, time.Now, rand.Reader))
		check(t, AtRest(accounts, m.engine.Store))
		_, err := accounts.Identify(t.Context(), []string{hoa.ID}, password, "")
		return err
	}
	refused(t, "a slip", identify(a, code), node.Forbidden)
	a.change(hoa, code, first)
	meet(main, a)
	check(t, identify(a, first))
	refused(t, "a wrong password", identify(a, second), node.Forbidden)
	refused(t, "the main machine", identify(main, first), node.Forbidden)
}

func TestLargestOfficeGetsItsSlipsAndPasswords(t *testing.T) {
	testsize.FullOnly(t)
	o, main, a, _ := newOffice(t)
	for len(o.officers) < auth.MaxOfficers {
		handle := fmt.Sprintf("%032d", len(o.officers))
		o.officers = append(o.officers, auth.Officer{ID: handle, Name: "Cán bộ " + handle, Roles: lan.Roles})
	}
	var handles []string
	for _, officer := range o.officers {
		handles = append(handles, officer.ID)
	}
	main.runLoops()
	slips := testkit.Must(main.NewSlips(t.Context(), hoa, handles))
	meet(main, a)
	equal(t, "slips that unlock", len(a.ring.SharedKeys()), auth.MaxOfficers)
	// Each derivation ends with a full garbage collection, which those that run at the same time share.
	keys := make([]keyring.PasswordKeys, len(slips))
	var deriving sync.WaitGroup
	for i, slip := range slips {
		salt := a.account(slip.Officer).slip.Salt
		deriving.Go(func() { keys[i] = keyring.KeysOfPassword(first, salt) })
	}
	deriving.Wait()
	var passwords [][]byte
	for i, slip := range slips {
		her := a.account(slip.Officer)
		key := keyring.KeysOfSlip(slip.Code, her.slip.Salt).Sign
		passwords = append(passwords, testkit.Must(her.successor(her.slip, key, keys[i])))
	}
	check(t, a.save(t.Context(), program, passwords...))
	meet(a, main)
	main.start(main.cfg)
	equal(t, "officers with a password", len(main.stateFor(hoa).WithPassword), auth.MaxOfficers)
	equal(t, "machines behind", main.stateFor(o.officers[auth.MaxOfficers-1]).Behind, []string{"PC b"})
}

func TestThousandsOfChangesStopNoMachineFromStartingOrBeingMarked(t *testing.T) {
	testsize.FullOnly(t)
	o, main, a, _ := newOffice(t)
	main.change(thang, main.slipFor(thang), first)
	code := main.slipFor(lan)
	meet(main, a)
	signer := a.account(lan.ID).slip
	key, keys := keyring.KeysOfSlip(code, signer.Salt).Sign, keyring.KeysOfPassword(first, signer.Salt)
	var changes [][]byte
	for size := 0; size < store.MaxValue*3/4; size += len(signer.raw) { // They are stored in base64.
		signer, _ = parse(testkit.Must(account{}.successor(signer, key, keys)))
		key, changes = keys.Sign, append(changes, signer.raw)
	}
	check(t, a.save(t.Context(), program, changes...))
	a.start(a.cfg)
	o.marked[a.cfg.Self.Claims.Device] = true
	a.runLoops()
	a.want(thang, first, nothing)

	remembered := New(Config{})
	check(t, remembered.remember(a.engine.Local))
	equal(t, "her remembered credentials", len(remembered.account(lan.ID).all), len(changes)+1)
}
