package workflow_test

import (
	"errors"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func submittedDossier(t *testing.T) *record {
	r := newDossier(t, clerk, chairman)
	r.take(clerk, "submit", nil)
	return r
}

func signedDossier(t *testing.T) *record {
	r := submittedDossier(t)
	r.take(chairman, "sign", nil)
	return r
}

// signatureFlagIs compares the check and the fields of the flag about the signature, or "" for none.
func (r *record) signatureFlagIs(want string) {
	r.t.Helper()
	var got any = ""
	for _, flag := range r.view().Flags {
		if flag.Check == "changed-after-signing" || flag.Check == "changed-after-hand-over" {
			got = append([]string{flag.Check}, flag.Fields...)
		}
	}
	testkit.Equal(r.t, "the flag", got, want)
}

func (r *record) awaitsSignature(want bool) {
	r.t.Helper()
	testkit.Equal(r.t, "it awaits a signature", len(r.c.Pending(r.view().Values)) > 0, want)
}

func TestAChangeToASignedDossierSendsItBackForSignature(t *testing.T) {
	for what, change := range map[string]values{
		"the name":            {"ChuHoSo": "Lò Thị Khác"},
		"an answer":           {"TenTre": "Lò Văn Bé"},
		"an answer's line":    {"NoiDungKhai": []string{"Họ tên trẻ: Lò Văn Bé"}},
		"a line of free text": {"NoiDungKhai": []string{"Xin cấp thêm một bản"}},
		"the procedure":       {"MaTTHC": "1.000656"},
	} {
		t.Run(what, func(t *testing.T) {
			r := signedDossier(t)
			testkit.Check(t, r.edit(clerk, change))
			r.has(values{"TrangThaiHoSo": "4", "NgayKetThucXuLy": nil})
			r.awaitsSignature(true)
			r.stepsAre("submit sign submit")
			r.take(chairman, "sign", nil)
			r.signatureFlagIs("")
		})
	}
}

func TestOtherChangesLeaveADossierReadyToHandOver(t *testing.T) {
	r := signedDossier(t)
	testkit.Check(t, r.edit(clerk, values{"SoDienThoai": "0912345678", "MaKetQua": "12", "ChuHoSo": "VÀNG THỊ THỬ"}))
	r.has(values{"TrangThaiHoSo": "9"})
	r.signatureFlagIs("")

	r.undo(chairman) // It is then finished without a signature, so there is none to keep.
	r.take(clerk, "finish", nil)
	testkit.Check(t, r.edit(clerk, values{"ChuHoSo": "Lò Thị Khác"}))
	r.has(values{"TrangThaiHoSo": "9"})
	r.signatureFlagIs("")
}

func TestKeepSignatureRefusesTheChangeSoThatTheOfficerIsAsked(t *testing.T) {
	r := signedDossier(t)
	office := r.office(clerk)
	office.KeepSignature = true
	_, err := office.Complete(t.Context(), r.c, engine.Change{Record: &r.id, Values: values{"ChuHoSo": "Lò Thị Khác"}})
	testkit.Equal(t, "it is refused as signed", errors.Is(err, workflow.ErrSigned), true)
}

func TestTakingTheChangeBackRestoresTheSignature(t *testing.T) {
	r := signedDossier(t)
	signed := r.view().Values
	testkit.Check(t, r.edit(clerk, values{"ChuHoSo": "Lò Thị Khác"}))
	r.undo(clerk)
	for _, name := range []string{"ChuHoSo", "TrangThaiHoSo", "NgayKetThucXuLy", "TrinhKyLuc", "DaKyDuyet"} {
		r.has(values{name: signed[name]})
	}
}

func TestAChangeThatArrivesBySyncIsFlaggedUntilSomebodyDecides(t *testing.T) {
	for _, when := range []string{"before it heard of the signature", "afterwards, with an older program"} {
		t.Run(when, func(t *testing.T) {
			r := submittedDossier(t)
			laptop := r.world.Laptop("03646")
			r.world.Sync(r.node, laptop)
			r.take(chairman, "sign", nil)
			if when != "before it heard of the signature" {
				r.world.Sync(r.node, laptop)
			}
			laptop.Edit(r.c.ID, r.id, values{"DiaChi": "Bản Khác"})
			r.world.Sync(r.node, laptop)
			r.signatureFlagIs("[changed-after-signing DiaChi]")
			testkit.Equal(t, "flagged in the list", r.listed(engine.Query{Flagged: true}), 1)

			testkit.Check(t, r.edit(clerk, values{"MaKetQua": "12"}))
			r.signatureFlagIs("[changed-after-signing DiaChi]")
			testkit.Check(t, r.edit(clerk, values{"DiaChi": nil})) // as it was signed
			r.signatureFlagIs("")
			r.awaitsSignature(false)

			r.node.Edit(r.c.ID, r.id, values{"DiaChi": "Bản Khác"})
			testkit.Check(t, r.edit(clerk, values{"DiaChi": "Bản Khác"})) // She accepts it.
			r.awaitsSignature(true)
		})
	}
}

func TestAfterTheHandOverAChangeAsksFirstAndStaysFlagged(t *testing.T) {
	for _, byEarlierRelease := range []bool{false, true} {
		r := signedDossier(t)
		r.take(clerk, "hand-over", nil)
		name, change := r.view().Values["ChuHoSo"], values{"ChuHoSo": "Lò Thị Khác"}
		if byEarlierRelease {
			r.node.Edit(r.c.ID, r.id, values{"DaKyDuyet": nil})
		}
		office := r.office(clerk)
		office.KeepSignature = true
		_, err := office.Complete(t.Context(), r.c, engine.Change{Record: &r.id, Values: change})
		testkit.Equal(t, "she is asked", errors.Is(err, workflow.ErrSigned), true)

		testkit.Check(t, r.edit(clerk, change))
		r.has(values{"TrangThaiHoSo": "10"})
		r.signatureFlagIs("[changed-after-hand-over ChuHoSo]")
		testkit.Check(t, r.edit(clerk, values{"ChuHoSo": name}))
		r.signatureFlagIs("")
	}
}

func TestAnImportCannotChangeWhatAnEarlierReleaseSigned(t *testing.T) {
	r, change := signedDossier(t), values{"ChuHoSo": "Lò Thị Khác"}
	r.node.Edit(r.c.ID, r.id, values{"DaKyDuyet": nil})
	testkit.Refused(t, "a new name", r.c.RefuseSigned(r.view().Values, change), node.Invalid)

	r = signedDossier(t)
	r.undo(chairman)
	r.take(clerk, "finish", nil)
	testkit.Check(t, r.c.RefuseSigned(r.view().Values, change))
}

func TestAFingerprintFromBeforeTheLastSignatureRaisesNoFlag(t *testing.T) {
	r := signedDossier(t)
	first := r.view().Values["DaKyDuyet"]
	testkit.Check(t, r.edit(clerk, values{"ChuHoSo": "Lò Thị Khác"}))
	r.take(chairman, "sign", nil)
	r.node.Edit(r.c.ID, r.id, values{"DaKyDuyet": first}) // as an earlier release leaves it
	r.signatureFlagIs("")
	testkit.Check(t, r.edit(clerk, values{"DiaChi": "Bản Khác"}))
	r.awaitsSignature(true)
}

func TestADossierThatAnEarlierReleaseSignedGoesBackToo(t *testing.T) {
	r := signedDossier(t)
	r.node.Edit(r.c.ID, r.id, values{"DaKyDuyet": nil})
	testkit.Check(t, r.edit(clerk, values{"ChuHoSo": "Lò Thị Khác"}))
	r.awaitsSignature(true)
}

func TestALeaderCannotSignWhatChangedAfterSheLooked(t *testing.T) {
	for field, refused := range map[string]bool{"ChuHoSo": true, "MaKetQua": false} {
		r := submittedDossier(t)
		seen := r.view().Version
		testkit.Check(t, r.edit(clerk, values{field: "Khác"}))
		writes := testkit.Must(r.office(chairman).Move(r.view(), seen, "sign", nil))
		_, err := r.office(chairman).Complete(t.Context(), r.c, engine.Change{Record: &r.id, Seen: seen, Values: writes})
		testkit.Equal(t, "refused after a change of "+field, err != nil && node.CodeOf(err) == node.Conflict, refused)
	}
}

func TestEveryRegisterWithASignatureKeepsWhatWasSigned(t *testing.T) {
	pack := testkit.Pack(t)
	for _, c := range pack.Collections {
		approves := slices.ContainsFunc(c.Moves, func(m *schema.Move) bool {
			return m.To != "" && (m.Approves || m.ForLeader())
		})
		if !approves && c.Copies == nil || c.Frozen != nil {
			continue
		}
		t.Run(c.ID, func(t *testing.T) {
			if c.Signed == nil {
				t.Fatal("it has a step that signs, and neither signed nor frozen")
			}
			r := &record{t: t, world: testkit.NewWorld(t), c: c, staff: []auth.Officer{clerk, chairman}}
			r.node = r.world.Box("03646")
			row := engine.Row{Key: "A1", Values: required(pack, c)}
			sign, byMove := c.Move(c.Signed.Move)
			if byMove {
				row.Values[c.StatusField] = c.Starts
			}
			upsert := func() engine.Outcome {
				return testkit.Must(r.node.Upsert(t.Context(), "hoa", c.ID, []engine.Row{row}, false))[0]
			}
			r.id = upsert().Record
			if !byMove {
				testkit.Check(t, r.edit(chairman, values{c.Signed.While.Field: "Páo, Chủ tịch"}))
			} else {
				if sign.Decides != "" {
					r.take(clerk, c.Signed.Again, nil)
				}
				r.take(chairman, sign.ID, nil)
			}

			row.Values = values{c.TitleField: "Khác"}
			testkit.Refused(t, "an imported change", upsert().Err, node.Invalid)
			testkit.Check(t, r.edit(clerk, row.Values))
			testkit.Equal(t, "it still counts as signed", c.InSignedState(r.view().Values), false)
			r.has(values{c.TitleField: "Khác", c.SignatureField(): nil})
		})
	}
}

// If this fails, every record that an earlier release has signed would be flagged as changed.
func TestTheFingerprintKeepsItsStoredForm(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("dossiers")
	said := values{"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Hòa", "NamSinh": int64(1950), "TenTre": "Lò Văn Bé"}
	testkit.Equal(t, "the fingerprint", c.Fingerprint(said), "1 2:1wlrluc 6:1pdqq3j 100:c0kdxm 110:1htfrdb")
}
