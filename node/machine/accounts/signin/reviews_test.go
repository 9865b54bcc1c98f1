package signin

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// twoAdministrators returns machines that know the administrators Lan and Hoa, and the clerk Mai.
func twoAdministrators(t *testing.T, protected bool) (main, pc machine) {
	main, pc = newMachines(t, protected)
	main.add("Hoa", "quan-tri")
	main.add("Mai", "mot-cua")
	meet(main, pc)
	return main, pc
}

// as returns an officer with the roles that she has on this machine.
func (m machine) as(handle string) route.Caller {
	all := m.Auth.Officers()
	if i := slices.IndexFunc(all, func(o auth.Officer) bool { return o.ID == handle }); i >= 0 {
		return route.Caller{Officer: all[i]}
	}
	return route.Caller{}
}

func (m machine) edit(by, handle string, change func(*officers.Officer)) {
	f := m.account(handle)
	change(&f)
	testkit.Must(m.Office.ChangeAs(m.t.Context(), m.as(by).Officer, f))
}

func disabled(f *officers.Officer) { f.Left = "2020-01-01" }

func withRoles(roles ...string) func(*officers.Officer) {
	return func(f *officers.Officer) { f.Roles = roles }
}

// editAsLastRelease saves an officer's values without saying what the machine had seen.
func (m machine) editAsLastRelease(by, handle string, values map[string]any) {
	change := engine.Change{Collection: officers.Collection, Record: new(m.account(handle).Record()), Values: values}
	save := engine.Save{Officer: by, Class: crdt.ClassRecords, Keeper: officers.Collection}
	save.Changes = []engine.Change{change}
	testkit.Must(m.cfg.Unfiltered.Save(m.t.Context(), save))
}

// want checks an officer's roles, and whose accounts wait for a review.
func (m machine) want(handle, roles, waiting string) {
	m.t.Helper()
	var asked []string
	for _, review := range testkit.Must(m.reviews(m.t.Context(), lan, nil)).Reviews {
		asked = append(asked, review.Officer)
	}
	slices.Sort(asked)
	testkit.Equal(m.t, "roles of "+handle, strings.Join(m.as(handle).Officer.Roles, " "), roles)
	testkit.Equal(m.t, "reviews", strings.Join(asked, " "), waiting)
}

// choose settles the review of an account by the choice that begins with a text.
func (m machine) choose(by, handle, text string) error {
	all := testkit.Must(m.reviews(m.t.Context(), lan, nil)).Reviews
	review := all[slices.IndexFunc(all, func(r OfficerReview) bool { return r.Officer == handle })]
	choice := slices.IndexFunc(review.Choices, func(c node.Text) bool { return strings.HasPrefix(c.EN, text) })
	_, err := m.settleReview(m.t.Context(), m.as(by), &reviewInput{review.ID, OfficerChoice{choice}})
	return err
}

func TestDisabledAdministratorCannotDisableHerSuccessor(t *testing.T) {
	for name, strike := range map[string]func(machine){
		"this program": func(pc machine) { pc.edit("lan", "hoa", disabled) },
		"the last release": func(pc machine) {
			pc.editAsLastRelease("Lan", "hoa", map[string]any{"NgayThoi": "2020-01-01"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			main, pc := twoAdministrators(t, true)
			session := main.setPassword("hoa")
			main.edit("hoa", "lan", disabled)
			strike(pc)
			meet(main, pc)
			main.cfg.Previous = main.Auth
			testkit.Check(t, main.open())
			main.wantRoles(session, "quan-tri")
			pc.want("lan", "", "hoa lan")
			testkit.Equal(t, "the console", testkit.Must(main.Office.Console(t.Context(), "")).ID, "hoa")
			testkit.Refused(t, "disabling herself", main.choose("hoa", "hoa", "As Lan"), node.Conflict)
			testkit.Check(t, main.choose("hoa", "hoa", "Undo"))
			meet(main, pc)
			testkit.Equal(t, "her roles on the PC", pc.as("hoa").Officer.Roles, []string{"quan-tri"})
		})
	}
}

func TestAdministratorsWhoDisableEachOtherKeepTheirPasswords(t *testing.T) {
	main, pc := twoAdministrators(t, true)
	main.setPassword("hoa")
	session := pc.setPassword("lan")
	main.edit("hoa", "lan", disabled)
	pc.edit("lan", "hoa", disabled)
	meet(main, pc)
	pc.wantRoles(session, "")
	testkit.Equal(t, "passwords that unlock the PC", len(pc.Auth.PasswordStamps()), 1)
	testkit.Equal(t, "roles at the PC's console", len(testkit.Must(pc.Office.Console(t.Context(), "")).Roles), 0)
	testkit.Refused(t, "her own decision", pc.choose("lan", "lan", "Undo"), node.Forbidden)
	main.want("hoa", "quan-tri", "hoa lan")
	testkit.Check(t, main.choose("hoa", "lan", "As Hoa"))
	testkit.Check(t, main.choose("hoa", "hoa", "Undo"))
	meet(main, pc)
	pc.want("hoa", "quan-tri", "")
	testkit.Equal(t, "Lan's session lives", pc.Auth.Live(session), false)
}

func TestTwoAdministratorsWhoResignApartLeaveOneOnTheMainMachine(t *testing.T) {
	main, pc := twoAdministrators(t, false)
	main.edit("lan", "lan", disabled)
	pc.edit("hoa", "hoa", disabled)
	meet(main, pc)
	testkit.Check(t, main.choose("hoa", "hoa", "Undo"))
	main.want("hoa", "quan-tri", "")
}

func TestChangesOfAFormerAdministratorAndOfHerAppointeeWait(t *testing.T) {
	main, pc := twoAdministrators(t, false)
	pc.add("Seen", "mot-cua")
	meet(main, pc)
	main.edit("hoa", "lan", withRoles("mot-cua"))
	pc.add("Ba", "quan-tri")
	pc.edit("ba", "mai", withRoles("lanh-dao"))
	meet(main, pc)
	pc.want("ba", "", "ba mai")
	main.want("seen", "mot-cua", "ba mai")
	testkit.Refused(t, "an edit meanwhile", main.disable("mai"), node.Conflict)
	testkit.Check(t, main.choose("hoa", "ba", "Undo"))
	main.want("mai", "mot-cua", "mai")
	testkit.Check(t, main.choose("hoa", "mai", "As Ba"))
	main.want("mai", "lanh-dao", "")

	main.edit("hoa", "lan", withRoles("quan-tri"))
	meet(main, pc)
	pc.edit("lan", "seen", withRoles("lanh-dao"))
	pc.editAsLastRelease("Lan", "mai", map[string]any{"VaiTro": []string{"chuyen-mon"}})
	meet(main, pc)
	main.want("mai", "chuyen-mon", "")
	pc.want("ba", "", "") // Its clock is a year behind the day on which Ba was disabled.
}

func TestDifferingRolesGiveTheFewerRightsUntilAllAgree(t *testing.T) {
	main, pc := twoAdministrators(t, false)
	main.edit("hoa", "mai", withRoles("mot-cua", "lanh-dao"))
	pc.edit("lan", "mai", withRoles("quan-tri"))
	for _, onPC := range []string{"As Lan", "As Hoa"} {
		meet(main, pc)
		main.want("mai", "", "mai")
		testkit.Check(t, main.choose("hoa", "mai", "As Hoa"))
		testkit.Check(t, pc.choose("lan", "mai", onPC))
	}
	meet(main, pc)
	pc.want("mai", "mot-cua lanh-dao", "")
}

func TestDifferingRolesFromTheLastReleaseAreReviewed(t *testing.T) {
	main, pc := twoAdministrators(t, false)
	main.edit("hoa", "mai", withRoles("chuyen-mon"))
	pc.editAsLastRelease("Lan", "mai", map[string]any{"VaiTro": []string{"lanh-dao"}})
	meet(main, pc)
	main.want("mai", "chuyen-mon", "mai")
}

func TestDifferingFieldsOfWorkLeaveTheCommonOnes(t *testing.T) {
	main, pc := twoAdministrators(t, false)
	for m, own := range map[machine]string{main: "land", pc: "tax"} {
		m.edit("lan", "mai", func(f *officers.Officer) { f.FieldsOnly, f.Fields = true, []string{"civil", own} })
	}
	meet(main, pc)
	pc.want("mai", "mot-cua", "mai")
	testkit.Equal(t, "fields", pc.account("mai").Fields, []string{"civil"})
}

func TestIndependentOrEqualChangesOfAnOfficerRaiseNoQuestion(t *testing.T) {
	main, pc := twoAdministrators(t, false)
	main.edit("hoa", "mai", withRoles("lanh-dao"))
	pc.edit("lan", "mai", func(f *officers.Officer) { f.Withheld = []schema.Right{schema.Export} })
	meet(main, pc)
	pc.want("mai", "lanh-dao", "")
	main.edit("hoa", "mai", disabled)
	pc.edit("lan", "mai", func(f *officers.Officer) { f.Left = "2020-02-02" })
	meet(main, pc)
	pc.want("mai", "", "")
	testkit.Equal(t, "rights that have a text", len(withheldTexts), len(schema.SeparateRights))
}

func TestCollisionIsAFindingThatAnAdministratorSettles(t *testing.T) {
	main, pc := newMachines(t, false)
	collide(main, pc)
	meet(main, pc)
	names := []string{main.as(collided).Officer.Name, pc.as(collided).Officer.Name}
	testkit.Equal(t, "whom each machine greets", names, []string{administrator, clerk})
	open := testkit.Must(pc.Findings(t.Context()))
	settle := func(by route.Caller) error { return findings.Settle(t.Context(), by, open, open[0].ID(), "separate") }
	testkit.Refused(t, "a clerk's decision", settle(pc.as(collided)), node.Forbidden)
	testkit.Check(t, settle(lan))
	testkit.Equal(t, "staff", pc.staff(), separated)
	testkit.Equal(t, "findings", len(testkit.Must(pc.Findings(t.Context()))), 0)
}

func TestLastAdministratorKeepsHerRoleOnHerPCIfTheClerkWasAddedOnMain(t *testing.T) {
	for _, shares := range []bool{false, true} {
		main, pc := newMachines(t, true)
		pc.cfg.Shares = func() bool { return shares }
		own, ofClerk := collide(pc, main)
		testkit.Check(t, pc.disable("lan"))
		meet(main, pc)
		main.wantRoles(ofClerk, "") // Lan added her while she was being disabled.
		if shares {                 // The clerk's password would sign in on the PC too.
			pc.wantRoles(own, "")
			continue
		}
		pc.wantRoles(own, "quan-tri")
		code := testkit.Must(pc.settle(t.Context(), pc.as(collided), pc.decision(true))).Code
		next, _, err := pc.Auth.SignInByCode("127.0.0.1", code)
		testkit.Check(t, err)
		pc.wantRoles(next, "mot-cua quan-tri")
	}
}

func TestOfficerWhoHasYetToLeaveNeedsARole(t *testing.T) {
	main, _ := newMachines(t, false)
	_, err := main.Office.Add(t.Context(), "Lan", officers.Officer{Name: "Mai", Left: "2040-01-01"})
	testkit.Refused(t, "no role", err, node.Invalid)
}
