package signin

import (
	"crypto/rand"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// newOffice opens the part for an office with an administrator, Lan, a leader, Thắng, and a clerk, Hoa.
func newOffice(t *testing.T, protected bool) (s *Service) {
	self := testkit.NewAuthority(t).Certify("Máy một", identity.RoleBox, testkit.CommuneScope)
	self.Config.Protected = protected
	e, now := testkit.EngineOf(t, self), func(write func() error) error { return write() }
	s = New(Config{
		Env: part.Env{
			Unfiltered: e.Engine,
			Pack:       func() *schema.Pack { return testkit.Pack(t) },
			Audit:      (&audit.Log{Engine: e}).Note, Now: testkit.Now, Rand: rand.Reader,
		},
		Self: self, OrLater: now,
		IsMarked: func(crdt.Device) bool { return false },
		PageURL:  func() string { return "http://127.0.0.1/" },
		Notices: notices.New(notices.Config{
			Env: part.Env{Unfiltered: e.Engine, Scope: testkit.CommuneScope, Now: testkit.Now}, Store: e.Store,
			IsLeader: func(officer string) bool { return officer == "observer" },
		}),
	})
	testkit.Check(t, s.open())
	for name, role := range map[string]string{"Lan": "quan-tri", "Thắng": "lanh-dao", "Hoa": "mot-cua"} {
		_, err := s.Office.Add(t.Context(), "Lan", officers.Officer{Name: name, Roles: []string{role}})
		testkit.Check(t, err)
	}
	takeNotices(t, s, "observer")
	return s
}

// takeNotices returns the English texts of an officer's unread notices, and marks them as read.
func takeNotices(t *testing.T, s *Service, officer string) (texts string) {
	unread, err := s.cfg.Notices.Unread(officer)
	testkit.Check(t, err)
	for _, n := range unread {
		texts += n.EN
		testkit.Check(t, s.cfg.Notices.MarkRead(officer, []string{n.ID}))
	}
	return texts
}

func change(t *testing.T, s *Service, id, name, left string, roles ...string) {
	changed := officers.Officer{ID: id, Name: name, Left: left, Roles: roles}
	_, err := s.Office.ChangeAs(t.Context(), auth.Officer{ID: "lan", Name: "Lan"}, changed)
	testkit.Check(t, err)
}

func TestLeadersAreToldOfEveryWayToALeadersAccess(t *testing.T) {
	s := newOffice(t, true)
	for _, step := range []struct{ id, name, left, roles, want string }{
		{"hoa", "Hoa", "", "chuyen-mon", ""},
		{"hoa", "Hoa", "", "lanh-dao", "has given Hoa (hoa) a leader's access"},
		{"thang", "Thắng", "2020-01-01", "lanh-dao", "has ended the leader's access of Thắng"},
		{"thang", "Thắng", "", "lanh-dao", "has given Thắng (thang) a leader's access"},
		{"thang", "Thắng", "2099-01-01", "lanh-dao", "has ended the leader's access of Thắng"},
		{"lan", "Lan", "", "quan-tri mot-cua", "has granted the role One-stop officer"},
		{"lan", "Lan", "", "quan-tri", ""},
		{"lan", "Hoa", "", "quan-tri", "has renamed their own account to Hoa"},
	} {
		change(t, s, step.id, step.name, step.left, strings.Fields(step.roles)...)
		if got := takeNotices(t, s, "observer"); !strings.Contains(got, step.want) || step.want == "" && got != "" {
			t.Errorf("%+v: the leaders are told %q", step, got)
		}
	}
}

func TestAFirstCodeIsReportedToLeadersIfItIsALeadersAndToItsOfficerAfterTheNext(t *testing.T) {
	s := newOffice(t, true)
	for officer, toLeaders := range map[string]bool{"hoa": false, "thang": true} {
		signIn := func() (hers, leaders string) {
			_, _, err := s.Auth.SignInByCode("here", testkit.Must(s.Auth.NewCode(officer)))
			testkit.Check(t, err)
			return takeNotices(t, s, officer), takeNotices(t, s, "observer")
		}
		if hers, leaders := signIn(); strings.Contains(hers, "code") || (leaders != "") != toLeaders {
			t.Errorf("at her own sign-in %s is told %q, and the leaders %q", officer, hers, leaders)
		}
		// Whoever used the first code may not have been her.
		if hers, _ := signIn(); strings.Count(hers, "A sign-in code opened") != 1 {
			t.Errorf("after a second code %s is told %q, want only of the first", officer, hers)
		}
	}
}

func TestLeadersAreToldOfAFirstCodeOnAMarkedMachineButNotWhoseItIs(t *testing.T) {
	s := newOffice(t, true)
	s.cfg.IsMarked = func(device crdt.Device) bool { return device == s.cfg.Self.Claims.Device }
	code, err := s.Office.NewCode(t.Context(), "Lan", "hoa", "")
	testkit.Check(t, err)
	_, _, err = s.Auth.SignInByCode("here", code.Code)
	testkit.Check(t, err)
	const want = "A sign-in code opened an officer's account on Máy một. The code was issued by Lan."
	if told := takeNotices(t, s, "observer"); told != want {
		t.Errorf("the leaders are told %q; want %q", told, want)
	}
	testkit.Check(t, s.cfg.Notices.ForgetRead("hoa")) // This is how her other machines see it.
	if told := takeNotices(t, s, "hoa"); !strings.Contains(told, "opened your account on Máy một") {
		t.Errorf("she is told %q", told)
	}
}

func TestAMarkedMachinesChecklistAdvisesThatThoseWhoInquireSignInBeforehand(t *testing.T) {
	s := newOffice(t, true)
	isAdvised := func() bool {
		return slices.ContainsFunc(testkit.Must(s.Checklist(t.Context())), func(item protection.ChecklistItem) bool {
			return item.ID == "inquirers" && item.Optional && !item.Done
		})
	}
	if isAdvised() {
		t.Error("it is advised on a machine that isn't marked")
	}
	s.cfg.IsMarked = func(device crdt.Device) bool { return device == s.cfg.Self.Claims.Device }
	for _, officer := range []string{"lan", "thang", "hoa"} {
		if !isAdvised() {
			t.Errorf("it isn't advised before %s has a password here", officer)
		}
		code := testkit.Must(s.Office.NewCode(t.Context(), "Lan", officer, ""))
		session, _, err := s.Auth.SignInByCode("here", code.Code)
		testkit.Check(t, err)
		testkit.Check(t, s.Auth.SetPassword(t.Context(), session, "một câu dài khó đoán", ""))
	}
	if isAdvised() {
		t.Error("it is still advised after the clerk has a password here")
	}
}

func TestASignInWithAReusedPasswordIsReportedToItsOfficerAndTheLeaders(t *testing.T) {
	s := newOffice(t, true)
	testkit.Check(t, s.Auth.BeforeReused(auth.Officer{ID: "hoa", Name: "Hoa"}))
	for _, reader := range []string{"hoa", "observer"} {
		if told := takeNotices(t, s, reader); !strings.Contains(told, "Hoa on Máy một was opened with a password") {
			t.Errorf("%s is told %q", reader, told)
		}
	}
}

func TestACodeEndsWhenItsIssuerLeaves(t *testing.T) {
	s := newOffice(t, true)
	kept, err := s.Office.NewCode(t.Context(), "Hoa", "thang", "")
	testkit.Check(t, err)
	other, err := s.Office.NewCode(t.Context(), "Lan", "thang", "")
	testkit.Check(t, err)
	change(t, s, "hoa", "Hoa", "2020-01-01", "mot-cua")
	if _, _, err = s.Auth.SignInByCode("here", kept.Code); node.CodeOf(err) != node.Unauthenticated {
		t.Errorf("the code of someone who has left: %v", err)
	}
	_, _, err = s.Auth.SignInByCode("here", other.Code)
	testkit.Check(t, err)
}

func TestACodeFollowsItsIssuerAndNotHerName(t *testing.T) {
	s := newOffice(t, true)
	namesake, err := s.Office.Add(t.Context(), "Lan", officers.Officer{Name: "Hoa", Roles: []string{"quan-tri"}})
	testkit.Check(t, err)
	fromPage, err := s.Office.NewCodeAs(t.Context(), auth.Officer{ID: "hoa", Name: "Hoa"}, "thang", "")
	testkit.Check(t, err)
	link, err := s.NewLink(cmdguard.WithOperator(t.Context(), cmdguard.Operator{ID: "hoa", Name: "Hoa"}), "thang")
	testkit.Check(t, err)
	_, fromCommand, _ := strings.Cut(link.URL, "#code=")
	other, err := s.Office.NewCodeAs(t.Context(), auth.Officer{ID: namesake.ID, Name: "Hoa"}, "thang", "")
	testkit.Check(t, err)

	change(t, s, "hoa", "Hoa", "2020-01-01", "mot-cua")
	for _, code := range []string{fromPage.Code, fromCommand} {
		if _, _, err = s.Auth.SignInByCode("here", code); err == nil || !strings.Contains(err.Error(), "has left") {
			t.Errorf("the code of someone who has left, and whose namesake stays: %v", err)
		}
	}
	_, _, err = s.Auth.SignInByCode("here", other.Code)
	testkit.Check(t, err)
}

func TestTheNoticeOfACodeNamesItsIssuerOrElseItsMachine(t *testing.T) {
	s := newOffice(t, true)
	local, err := s.Office.NewCode(t.Context(), "Lan", "hoa", "")
	testkit.Check(t, err)
	pair := auth.Pair{From: s.cfg.Self.Claims.Device, Shared: []byte("shared")}
	s.Auth.Neighbours = func() []auth.Pair { return []auth.Pair{pair} }
	remote, _, err := s.Auth.NewCodeElsewhere(pair, "hoa")
	testkit.Check(t, err)
	for _, c := range []struct{ code, want string }{{local.Code, "issued by Lan."}, {remote, "issued on Máy một."}} {
		_, _, err = s.Auth.SignInByCode("here", c.code)
		testkit.Check(t, err)
		// As at her next code, her notices become unread again. Under a fixed clock they come in any order.
		testkit.Check(t, s.cfg.Notices.ForgetRead("hoa"))
		if told := takeNotices(t, s, "hoa"); strings.Count(told, c.want) != 1 {
			t.Errorf("she is told %q; want %q once", told, c.want)
		}
	}
}

func TestAnUnprotectedMachineHasNoPolicyAndPostsNothing(t *testing.T) {
	s := newOffice(t, false)
	change(t, s, "lan", "Lan", "", "quan-tri", "lanh-dao")
	if _, enforced := s.Auth.Policy(); enforced || takeNotices(t, s, "observer") != "" {
		t.Error("the stricter rules apply")
	}
}

func TestATokenEndsWithItsMakerEvenIfItHasOnlyHerName(t *testing.T) {
	s := newOffice(t, true)
	change(t, s, "hoa", "Hoa", "2020-01-01", "mot-cua")
	for _, c := range []struct {
		token tokens.Token
		want  bool
	}{
		{tokens.Token{ByID: "hoa", By: "Lan"}, true}, {tokens.Token{ByID: "lan", By: "Hoa"}, false},
		{tokens.Token{By: "Hoa"}, true}, {tokens.Token{By: "Lan"}, false}, {tokens.Token{By: "console:root"}, false},
	} {
		if got, err := s.MakerDisabled(c.token); err != nil || got != c.want {
			t.Errorf("made by %q (%q): disabled is %t, %v", c.token.By, c.token.ByID, got, err)
		}
	}
}

func TestAnEarlierReleasesTokenOutlivesItsMakerOnAnUnprotectedMachine(t *testing.T) {
	s := newOffice(t, false)
	change(t, s, "hoa", "Hoa", "2020-01-01", "mot-cua")
	for handle, want := range map[string]bool{"": false, "hoa": true} {
		if got, err := s.MakerDisabled(tokens.Token{By: "Hoa", ByID: handle}); err != nil || got != want {
			t.Errorf("with the handle %q: disabled is %t, %v", handle, got, err)
		}
	}
}

func TestTheChecklistWantsAnAdministratorsPassword(t *testing.T) {
	s := newOffice(t, true)
	for _, officer := range []string{"hoa", "lan"} {
		code, err := s.Auth.NewCode(officer)
		testkit.Check(t, err)
		session, _, err := s.Auth.SignInByCode("here", code)
		testkit.Check(t, err)
		testkit.Check(t, s.Auth.SetPassword(t.Context(), session, "mùa lúa chín vàng", ""))
		if items, err := s.Checklist(t.Context()); err != nil || len(items) != 1 || items[0].Done != (officer == "lan") {
			t.Errorf("after %s has set a password: %+v, %v", officer, items, err)
		}
	}
}
