package officejoin

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/join"
)

const officer = "Nông Thị Hoa"

var quiet = slog.New(slog.DiscardHandler)

// memoryStore keeps what a node would keep in its store.
type memoryStore struct {
	entries      uint64
	certificates [][]byte
	digits       map[string]int
	audited      []string
	unchosen     error // what CheckNewcomer returns
	admitted     []crdt.Device
}

func (m *memoryStore) CheckNewcomer(context.Context) error { return m.unchosen }

func (m *memoryStore) Admit(_ context.Context, device crdt.Device) error {
	m.admitted = append(m.admitted, device)
	return nil
}

func (m *memoryStore) Devices() ([]engine.Device, error) {
	return []engine.Device{{Entries: m.entries}}, nil
}
func (m *memoryStore) Changed() <-chan struct{}        { return nil }
func (m *memoryStore) Digits() (map[string]int, error) { return m.digits, nil }

func (m *memoryStore) StoreCertificate(cert []byte) error {
	m.certificates = append(m.certificates, cert)
	return nil
}

func (m *memoryStore) Give(_ context.Context, _, device string, digit int) error {
	m.digits[device] = digit
	return nil
}

func (m *memoryStore) audit(_ context.Context, event audit.Act) error {
	m.audited = append(m.audited, event.Kind)
	return nil
}

// newInviter founds an office whose first machine listens on loopback.
func newInviter(t *testing.T) (*Inviter, *memoryStore) {
	dir := filepath.Join(t.TempDir(), "first")
	testkit.Must(founding.Office(t.Context(), founding.Config{Dir: dir, Rand: rand.Reader},
		founding.OfficeRequest{Commune: "01290", Officer: officer, HTTP: "127.0.0.1:0", Practice: true}))
	syncPort := testkit.Must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { syncPort.Close() })
	self, store := testkit.SelfIn(dir), &memoryStore{entries: 7, digits: map[string]int{"first": 1, "third": 3}}
	self.Config.Sync = syncPort.Addr().String()
	v := NewInviter(InviterConfig{
		Env: part.Env{Audit: store.audit, Now: time.Now, Rand: rand.Reader, Log: quiet},
		Dir: dir, Self: self, Records: store, Digits: store, Complaints: store,
		Revoked: func(crdt.Device) bool { return false },
		Network: testkit.Loopback(), SyncAddress: syncPort.Addr().String,
		Export: func(context.Context, usbdrive.Request) (usbdrive.StickSwapped, error) {
			return usbdrive.StickSwapped{}, nil
		},
	})
	t.Cleanup(v.Uninvite)
	return v, store
}

func newNewcomer(dir string) *Newcomer {
	return testkit.Must(NewNewcomer(NewcomerConfig{
		Dir: dir, HTTP: "127.0.0.1:0", Network: testkit.Loopback(), Now: time.Now, Rand: rand.Reader, Log: quiet,
	}))
}

// invite returns what a person types on the new machine.
func invite(t *testing.T, v *Inviter) Request {
	i := testkit.Must(v.Invite(t.Context(), officer))
	return Request{Code: i.Code, Address: i.Addresses[0], Machine: "Máy hai"}
}

// verdicts answers the words at both machines.
func verdicts(t *testing.T, v *Inviter, atInviter, atNewcomer bool) func(context.Context, Comparison) (bool, error) {
	return func(_ context.Context, c Comparison) (bool, error) {
		if shown := v.Invited().Words; !slices.Equal(shown, c.Words[:]) {
			t.Errorf("the inviter shows %v, and the newcomer %v", shown, c.Words)
		}
		return atNewcomer, v.AgreeWords(atInviter)
	}
}

// outcome waits until the invitation has stopped serving by itself, and returns its state.
func outcome(v *Inviter) Invitation {
	v.latest().serving.Wait()
	return v.Invited()
}

func TestConfirmedMachineGetsACertificateAPeerAndTheLowestFreeDigit(t *testing.T) {
	v, store := newInviter(t)
	n := newNewcomer(t.TempDir())
	answer := testkit.Must(n.Join(t.Context(), invite(t, v), verdicts(t, v, true, true)))
	self, state := testkit.SelfIn(n.Dir), outcome(v)
	device := self.Claims.Device.String()
	if state.State != stateJoined || state.Device != device || store.digits[device] != 2 || answer.Entries != 7 {
		t.Errorf("the inviter says %+v, with the digits %v and %d entries", state, store.digits, answer.Entries)
	}
	if self.Claims.Role != identity.RoleLaptop || self.Keys.Office != nil {
		t.Errorf("the new machine is a %v; it must be a laptop without the office's key", self.Claims.Role)
	}
	if peers := self.Config.Peers; len(peers) != 1 || peers[0].Address != v.cfg.SyncAddress() {
		t.Errorf("its peers are %+v", peers)
	}
	if want := []string{audit.InviteMachine, audit.CertifyMachine}; !slices.Equal(store.audited, want) {
		t.Errorf("the audit log has %v; want %v", store.audited, want)
	}
}

func TestEitherPersonCanVoidTheCodeBySayingThatTheWordsDiffer(t *testing.T) {
	for _, atInviter := range []bool{false, true} {
		v, store := newInviter(t)
		n := newNewcomer(t.TempDir())
		_, err := n.Join(t.Context(), invite(t, v), verdicts(t, v, atInviter, !atInviter))
		if !errors.Is(err, errWordsDiffer) || outcome(v).State != stateFailed {
			t.Errorf("same at the inviter: %v: got %v, and the inviter says %+v", atInviter, err, v.Invited())
		}
		if store.certificates != nil || datadir.IsNode(n.Dir) {
			t.Errorf("same at the inviter: %v: the machine was admitted", atInviter)
		}
	}
}

func TestInvitationEndsIfTheInviterRefusesAfterTheNewcomerHasAgreed(t *testing.T) {
	for range 5 { // The two verdicts reach the inviter in either order.
		v, _ := newInviter(t)
		request := invite(t, v)
		conn := testkit.Must(join.Dial(t.Context(), request.Address, testkit.Must(join.ParseCode(request.Code))))
		defer conn.Close()
		var answer join.MachineAnswer
		testkit.Must(0, errors.Join(
			conn.Send(testkit.Must(join.NewMachineRequest(newNewcomer(t.TempDir()).keys, request.Machine))),
			conn.Receive(&join.Welcome{}), conn.Send(join.Agreed{Same: true}),
		))
		runtime.Gosched()
		testkit.Must(0, errors.Join(v.AgreeWords(false), conn.Receive(&answer)))
		if err := conn.Receive(&answer); answer.Refused != join.RefusedDifferent || !errors.Is(err, io.EOF) {
			t.Fatalf("got the refusal %d, and then %v; want the inviter to hang up", answer.Refused, err)
		}
	}
}

func TestNewcomerThatIsStoppedAfterTheWordsComesBackAsTheSameMachine(t *testing.T) {
	for _, route := range []string{"the same code", "a new code", "a drive"} {
		v, store := newInviter(t)
		n, request := newNewcomer(t.TempDir()), invite(t, v)
		running, stop := context.WithCancel(t.Context())
		stopped := make(chan struct{})
		v.cfg.Audit = func(_ context.Context, event audit.Act) error {
			if event.Kind == audit.CertifyMachine {
				stop()
				<-stopped
			}
			return nil
		}
		_, err := n.Join(running, request, verdicts(t, v, true, true))
		if close(stopped); err == nil || datadir.IsNode(n.Dir) {
			t.Fatalf("%s: the join wasn't interrupted: %v", route, err)
		}
		state, changed := v.latest().snapshot()
		for ; state.State != stateJoined; state, changed = v.latest().snapshot() {
			<-changed
		}
		n = newNewcomer(n.Dir)
		switch route {
		case "the same code":
			testkit.Must(n.Join(t.Context(), request, verdicts(t, v, true, true)))
		case "a new code":
			v.Uninvite()
			testkit.Must(n.Join(t.Context(), invite(t, v), verdicts(t, v, true, true)))
		default:
			drive := t.TempDir()
			code, _, err := n.ByStick(t.Context(), drive, request.Machine)
			testkit.Must(v.InviteByStick(t.Context(), officer, StickInvite{Path: drive, Code: testkit.Must(code, err)}))
			_, _, err = n.ByStick(t.Context(), drive, "")
			testkit.Must(0, err)
		}
		v.Uninvite()
		if device := testkit.SelfIn(n.Dir).Claims.Device.String(); device != state.Device || len(store.digits) != 3 {
			t.Errorf("%s: it was admitted as %s and is %s; digits: %v", route, state.Device, device, store.digits)
		}
	}
}

func TestRevokedMachineIsNotAdmittedAgain(t *testing.T) {
	v, store := newInviter(t)
	v.cfg.Revoked = func(crdt.Device) bool { return true }
	_, err := newNewcomer(t.TempDir()).Join(t.Context(), invite(t, v), verdicts(t, v, true, true))
	if !errors.Is(err, refusals[join.RefusedFailed]) || store.certificates != nil {
		t.Errorf("got %v, and %d certificates were issued", err, len(store.certificates))
	}
}

func TestOnlyTheSameMachineMayResumeAnInvitationThatIsTaken(t *testing.T) {
	v, _ := newInviter(t)
	first, other := identity.Claims{Device: crdt.Device{1}}, identity.Claims{Device: crdt.Device{2}}
	i := &invitation{inviter: v, state: Invitation{State: stateWaiting}, changed: make(chan struct{})}
	check := func(caller identity.Claims, refused uint64, admitted bool) {
		t.Helper()
		if w, answer := i.welcome(caller, [4]string{}, nil); w.Refused != refused || (answer != nil) != admitted {
			t.Errorf("refused with %d, admitted %v; want %d, %v", w.Refused, answer != nil, refused, admitted)
		}
	}
	check(first, 0, false)
	check(other, join.RefusedBusy, false)
	check(first, 0, false)
	i.answer, i.state.State, i.state.Device = &join.MachineAnswer{}, stateJoined, first.Device.String()
	check(other, join.RefusedUsed, false)
	check(first, 0, true)
}

func TestNewcomerDoesNotSkipTheWordsForAnOfficeThatNobodyConfirmed(t *testing.T) {
	v, _ := newInviter(t)
	other, _ := newInviter(t)
	n, welcome := newNewcomer(t.TempDir()), join.Welcome{Office: v.describeOffice(join.MachineFormat), Admitted: true}
	for confirmed, want := range map[*join.Office]error{
		nil: errWordsDiffer, new(other.describeOffice(join.MachineFormat)): errWordsDiffer, &welcome.Office: nil,
	} {
		n.confirmed = confirmed
		if err := n.checkWelcome(welcome); !errors.Is(err, want) {
			t.Errorf("got %v; want %v", err, want)
		}
	}
}

func TestOpenInvitationIsReusedUntilItIsWithdrawn(t *testing.T) {
	v, _ := newInviter(t)
	first := invite(t, v)
	if again := invite(t, v); again != first || !errors.Is(v.AgreeWords(true), ErrNoWords) {
		t.Errorf("got %+v and then %+v; want the same code, with no words yet", first, again)
	}
	v.Uninvite()
	if state := v.Invited().State; state != stateNone || invite(t, v).Code == first.Code {
		t.Errorf("after withdrawing it, the state is %q or the code is the same", state)
	}
}

func TestFirstInvitationReopensTheNodeOnAnOfficePort(t *testing.T) {
	v, _ := newInviter(t)
	v.cfg.Self.Config.Sync = ports.LocalOnly
	v.cfg.Reopen = func(_ context.Context, change func(string) error) error { return change(v.cfg.Dir) }
	state := testkit.Must(v.Invite(t.Context(), officer))
	if address := testkit.Must(datadir.ReadConfig(v.cfg.Dir)).Sync; state.State != stateOpening || ports.Number(address) == 0 {
		t.Errorf("the state is %q, and node.json says %q", state.State, address)
	}
	v.cfg.Self.Keys.Office = nil
	if _, err := v.Invite(t.Context(), officer); !errors.Is(err, errNoOfficeKey) {
		t.Errorf("without the office's key: %v", err)
	}
}

// requestOnDrive has a newcomer write its request to a drive.
func requestOnDrive(t *testing.T) (n *Newcomer, invite StickInvite) {
	n, invite.Path = newNewcomer(t.TempDir()), t.TempDir()
	code, joined, err := n.ByStick(t.Context(), invite.Path, "Máy bản xa")
	if err != nil || joined {
		t.Fatalf("joined: %v, %v", joined, err)
	}
	invite.Code = code
	return n, invite
}

func TestMachineJoinsByDriveAcrossARestart(t *testing.T) {
	v, store := newInviter(t)
	n, right := requestOnDrive(t)
	for wrong, want := range map[StickInvite]error{
		{Path: right.Path, Code: "2222-2222-2222"}: errWrongDriveCode,
		{Path: right.Path, Code: "too short"}:      errWrongDriveCode,
		{Path: t.TempDir(), Code: right.Code}:      errNoRequest,
	} {
		if _, err := v.InviteByStick(t.Context(), officer, wrong); !errors.Is(err, want) || store.certificates != nil {
			t.Errorf("%+v: %v; want %v", wrong, err, want)
		}
	}
	admitted := testkit.Must(v.InviteByStick(t.Context(), officer, right))
	if n = newNewcomer(n.Dir); DriveCode(n) != right.Code {
		t.Errorf("after a restart the code is %q; want %q", DriveCode(n), right.Code)
	}
	if _, joined, err := n.ByStick(t.Context(), right.Path, ""); err != nil || !joined {
		t.Fatalf("joined: %v, %v", joined, err)
	}
	if device := testkit.SelfIn(n.Dir).Claims.Device.String(); device != admitted.Device || device != v.Invited().Device {
		t.Errorf("the inviter has admitted %s, and the machine is %s", admitted.Device, device)
	}
}

// readerFunc is a function as an io.Reader.
type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(b []byte) (int, error) { return f(b) }

func TestMachineJoinsThoughItsAnswerCantBeRemovedFromTheDrive(t *testing.T) {
	v, _ := newInviter(t)
	n, request := requestOnDrive(t)
	testkit.Must(v.InviteByStick(t.Context(), officer, request))
	// Permissions don't stop root. So a full directory takes the answer's place while the machine makes its store's key.
	file := filepath.Join(request.Path, answerFile(n.sent.File))
	n.cfg.Rand = readerFunc(func(b []byte) (int, error) {
		if err := errors.Join(os.RemoveAll(file), os.MkdirAll(filepath.Join(file, "kept"), 0o700)); err != nil {
			return 0, err
		}
		return rand.Read(b)
	})
	if _, joined, err := n.ByStick(t.Context(), request.Path, ""); err != nil || !joined || !datadir.IsNode(n.Dir) {
		t.Errorf("joined: %v, %v", joined, err)
	}
	testkit.Must(os.Stat(file))
}

func TestDriveGetsNoAnswerWithoutTheRecords(t *testing.T) {
	v, _ := newInviter(t)
	v.cfg.Export = func(context.Context, usbdrive.Request) (out usbdrive.StickSwapped, _ error) {
		out.Written = append(out.Written, usbdrive.StickWritten{Problem: jsontype.Reason(errors.New("the drive is full"))})
		return out, nil
	}
	n, request := requestOnDrive(t)
	if _, err := v.InviteByStick(t.Context(), officer, request); node.CodeOf(err) != node.Unavailable {
		t.Errorf("got %v", err)
	}
	if _, joined, err := n.ByStick(t.Context(), request.Path, ""); err != nil || joined {
		t.Errorf("joined: %v, %v", joined, err)
	}
}

func TestDamagedAnswerOnADriveIsRefused(t *testing.T) {
	v, _ := newInviter(t)
	n, request := requestOnDrive(t)
	testkit.Must(v.InviteByStick(t.Context(), officer, request))
	file := filepath.Join(request.Path, answerFile(n.sent.File))
	answer := testkit.Must(os.ReadFile(file))
	answer[len(answer)/2] ^= 1
	testkit.Check(t, os.WriteFile(file, answer, 0o600))
	if _, _, err := n.ByStick(t.Context(), request.Path, ""); node.CodeOf(err) != node.Damaged || datadir.IsNode(n.Dir) {
		t.Errorf("got %v", err)
	}
}

func TestFirstSyncImportsTheDriveOnceAndEndsWhenAllHasArrived(t *testing.T) {
	store := &memoryStore{}
	s := &FirstSync{Dir: t.TempDir(), Records: store, Drive: "drive", Log: quiet}
	s.Import = func(context.Context, usbdrive.Request) (usbdrive.StickSwapped, error) {
		store.entries += 4
		return usbdrive.StickSwapped{}, nil
	}
	err := errors.Join(writeExpected(s.Dir, 7), s.readExpected(), s.pass(t.Context()), s.pass(t.Context()))
	testkit.Check(t, err)
	if progress := s.Progress(); progress == nil || *progress != (Arriving{Have: 4, Of: 7}) {
		t.Errorf("the progress is %+v; want 4 of 7", progress)
	}
	store.entries = 7
	if err := s.pass(t.Context()); !errors.Is(err, loop.ErrDone) || s.Progress() != nil {
		t.Errorf("with all entries: %v, %+v", err, s.Progress())
	}
	if datadir.IsThere(s.Dir, fileExpected) {
		t.Error("the next start would wait for the records again")
	}
}

func TestInvitationWaitsWhileTheNewcomerPrintsItsSheet(t *testing.T) {
	v, _ := newInviter(t)
	v.cfg.Self.Config.Protected = true
	n, request := newNewcomer(t.TempDir()), invite(t, v)
	if _, err := n.Join(t.Context(), request, nil); !errors.Is(err, ErrNeedsSheet) {
		t.Fatalf("without a sheet: %v", err)
	}
	state, changed := v.latest().snapshot()
	for ; state.State == stateWords; state, changed = v.latest().snapshot() {
		<-changed
	}
	if problem, _ := state.Problem.Get(); node.Text(problem) != node.Reason(errMayReturn) {
		t.Errorf("the inviter says %+v", problem)
	}
	n.UseSheet(testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader)))))
	testkit.Must(n.Join(t.Context(), request, verdicts(t, v, true, true)))
}

func TestMachineJoinsAProtectedOfficeByDriveOnlyWithASheet(t *testing.T) {
	v, _ := newInviter(t)
	v.cfg.Self.Config.Protected = true
	n, request := requestOnDrive(t)
	testkit.Must(v.InviteByStick(t.Context(), officer, request))
	if _, _, err := n.ByStick(t.Context(), request.Path, ""); !errors.Is(err, ErrNeedsSheet) || datadir.IsNode(n.Dir) {
		t.Fatalf("without a sheet: %v", err)
	}
	sheet := testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader))))
	n.UseSheet(sheet)
	if _, joined, err := n.ByStick(t.Context(), request.Path, ""); err != nil || !joined {
		t.Fatalf("joined: %v, %v", joined, err)
	}
	ring := testkit.Must(keyring.Open(n.Dir, rand.Reader, sheet))
	if self := testkit.Must(datadir.ReadSelf(n.Dir, ring.Keys())); !self.Config.Protected || ring.Protection().Has(keyring.Beside) {
		t.Errorf("it isn't protected: %+v", ring.Protection())
	}
}

func TestMachineThatJoinsAnUnprotectedOfficeIsProtected(t *testing.T) {
	v, _ := newInviter(t)
	v.cfg.Self.Config.Practice = false
	if format := v.describeOffice(join.MachineFormat).Format; format != join.ProtectedFormat {
		t.Errorf("a newcomer of an earlier release is sent the format %d", format)
	}
	n, request := requestOnDrive(t)
	testkit.Must(v.InviteByStick(t.Context(), officer, request))
	if _, _, err := n.ByStick(t.Context(), request.Path, ""); !errors.Is(err, ErrNeedsSheet) {
		t.Fatalf("without a sheet: %v", err)
	}
	if _, err := n.secretFor(join.Office{Format: join.MachineFormat}); !errors.Is(err, ErrNeedsSheet) {
		t.Errorf("without a sheet, at an office that runs 1.3.0: %v", err)
	}
	n.UseSheet(testkit.Must(keyring.SheetSecret(testkit.Must(keyring.NewSheet(rand.Reader)))))
	_, _, err := n.ByStick(t.Context(), request.Path, "")
	testkit.Check(t, err)
	config, slots := testkit.Must(datadir.ReadConfig(n.Dir)), testkit.Must(keyring.Read(n.Dir))
	if !config.Protected || config.IsPractice() || slots.Has(keyring.Beside) {
		t.Errorf("it has the configuration %+v and the slots %+v", config, slots)
	}
}

func TestPracticeMachineJoinsOnlyAPracticeOffice(t *testing.T) {
	v, store := newInviter(t)
	v.cfg.Self.Config.Practice = false
	trainee := newNewcomer(t.TempDir())
	trainee.cfg.Practice = true
	if _, err := trainee.Join(t.Context(), invite(t, v), nil); !errors.Is(err, errRealOffice) {
		t.Errorf("at a real office: %v", err)
	}
	v.Uninvite()
	drive := t.TempDir()
	code, _, err := trainee.ByStick(t.Context(), drive, "Máy hai")
	testkit.Check(t, err)
	if _, err := v.InviteByStick(t.Context(), officer, StickInvite{Path: drive, Code: code}); !errors.Is(err, errRealOffice) {
		t.Errorf("by USB drive: %v", err)
	}
	if len(store.certificates) != 0 {
		t.Error("the real office has certified it")
	}

	v, _ = newInviter(t)
	n := newNewcomer(t.TempDir())
	testkit.Must(n.Join(t.Context(), invite(t, v), verdicts(t, v, true, true)))
	if !testkit.SelfIn(n.Dir).Config.Practice {
		t.Error("a machine of a practice office isn't marked as one")
	}
}

func TestEveryWayWaitsForTheChoiceOfAMachineForComplaints(t *testing.T) {
	v, store := newInviter(t)
	_, onDrive := requestOnDrive(t)
	opened := invite(t, v)
	store.unchosen = errors.New("choose first")
	_, short := v.Invite(t.Context(), officer)
	code := testkit.Must(join.NewCheckedCode(rand.Reader))
	_, shown := v.Add(t.Context(), officer, NewMachine{Code: code, Machine: "Máy hai"})
	_, drive := v.InviteByStick(t.Context(), officer, onDrive)
	for way, err := range map[string]error{"a short code": short, "a shown code": shown, "a USB drive": drive} {
		if !errors.Is(err, store.unchosen) {
			t.Errorf("%s gives %v", way, err)
		}
	}
	_, err := newNewcomer(t.TempDir()).Join(t.Context(), opened, verdicts(t, v, true, true))
	if v.Uninvite(); err == nil || store.certificates != nil {
		t.Errorf("an invitation that was open already gives %v and %d certificates", err, len(store.certificates))
	}
	store.unchosen = nil
	joined := testkit.Must(v.InviteByStick(t.Context(), officer, onDrive))
	if len(store.admitted) != 1 || store.admitted[0].String() != joined.Device {
		t.Errorf("the admitted machines are %v; want %s", store.admitted, joined.Device)
	}
}
