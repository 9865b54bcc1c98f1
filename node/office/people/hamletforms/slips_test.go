package hamletforms

import (
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/audit/auditlog"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// slipNetwork returns a network whose office knows naPong and keeps an audit log, and whose province serves phones.
func slipNetwork(t *testing.T) *network {
	n := newNetwork(t)
	hamlet := schema.Item{Code: naPong, Label: node.Text{VI: "Nà Pồng <b>"}}
	pack := testkit.Pack(t).WithItems([]schema.ListItem{{List: "Thon", Item: hamlet}})
	for _, m := range []*machine{n.box, n.laptop} {
		m.Pack, m.Audit = func() *schema.Pack { return pack }, (&audit.Log{Engine: m.Unfiltered}).Note
	}
	n.announcePhones(true)
	return n
}

func (n *network) announcePhones(on bool) {
	a := slipcode.Addresses
	save := a.NewSave("", a.Put(slipcode.AddressKey, a.Address.Set("https://tracuu.example.org"), a.Phones.Set(on)))
	save.Scope = officeScope
	testkit.Must(n.server.node.SaveIn(n.t.Context(), []engine.Save{save}))
	n.call(n.box, n.laptop)
}

func (m *machine) printSlip(replaces string) NewSlip {
	m.t.Helper()
	request := SlipRequest{Hamlet: naPong, Forms: []string{DamageForm, DangerForm, DamageForm}, Replaces: replaces}
	slip, err := m.CreateSlip(m.t.Context(), "Hoa", request)
	testkit.Check(m.t, err)
	return slip
}

func (m *machine) listedSlips() []HamletSlip { return testkit.Must(m.ListSlips(m.t.Context())).Slips }

func (m *machine) auditSentences() (sentences []string) {
	for _, event := range testkit.Must((&audit.Log{Engine: m.Unfiltered}).List()) {
		sentences = append(sentences, auditlog.Sentence(m.Pack(), event).EN)
	}
	return sentences
}

func TestSlipSecretIsPrintedAfterTheHashSignAndNeverStored(t *testing.T) {
	n := slipNetwork(t)
	slip := n.box.printSlip("")
	found := regexp.MustCompile(`^https://tracuu\.example\.org/thon/#01290\.([\w-]{22})$`).FindStringSubmatch(slip.Address)
	if found == nil {
		t.Fatalf("the address is %q", slip.Address)
	}
	n.call(n.box)
	stored, err := n.server.Unfiltered.Get(t.Context(), slips.Name(), slips.IDOf(officeScope, slipKey(found[1])))
	testkit.Check(t, err)
	if kept := fmt.Sprint(stored, n.box.listedSlips(), n.box.auditSentences()); strings.Contains(kept, found[1]) {
		t.Errorf("the secret is kept in %s", kept)
	}
	for _, want := range []string{"<svg", "Xã Bảo Lâm", "Nà Pồng &lt;b&gt;"} {
		if !strings.Contains(slip.HTML, want) {
			t.Errorf("the sheet lacks %q", want)
		}
	}
}

func TestSlipListSaysWhatTheProvinceHas(t *testing.T) {
	n := slipNetwork(t)
	want := HamletSlip{Hamlet: naPong, Forms: []string{DangerForm, DamageForm}, PrintedMS: n.box.Now().UnixMilli()}
	want.ID = n.box.printSlip("").ID
	check := func(when string, want ...HamletSlip) {
		t.Helper()
		if got := n.box.listedSlips(); !reflect.DeepEqual(got, append([]HamletSlip{}, want...)) {
			t.Errorf("%s, the slips are %+v, want %+v", when, got, want)
		}
	}
	check("after printing", want)
	n.call(n.box)
	want.AtProvince = true
	check("after a sync", want)

	testkit.Check(t, n.box.changeSlip(t.Context(), "Hoa", want.ID, []string{DangerForm}))
	want.Forms, want.AtProvince = []string{DangerForm}, false
	check("after a change", want)

	n.call(n.box)
	testkit.Check(t, n.box.withdrawSlip(t.Context(), "Hoa", want.ID))
	want.Withdrawn = true
	check("after the withdrawal", want)
	n.call(n.box)
	check("once the province knows")
}

func TestReplacingASlipWithdrawsItAndIsAudited(t *testing.T) {
	n := slipNetwork(t)
	lost := n.box.printSlip("")
	next := n.box.printSlip(lost.ID)
	testkit.Check(t, n.box.withdrawSlip(t.Context(), "Hoa", lost.ID))
	n.call(n.box)
	if got := n.box.listedSlips(); len(got) != 1 || got[0].ID != next.ID || next.Address == lost.Address {
		t.Errorf("the slips are %+v, want only the new one", got)
	}
	printed, withdrew := "Hoa printed a QR slip for “na-pong”.", "Hoa withdrew a QR slip of “na-pong”."
	if got, want := n.box.auditSentences(), []string{printed, withdrew, printed}; !slices.Equal(got, want) {
		t.Errorf("the audit log has %q, want %q", got, want)
	}
}

func TestSlipWithdrawalBeatsAChangeOnAnotherMachine(t *testing.T) {
	n := slipNetwork(t)
	id := n.box.printSlip("").ID
	n.call(n.box, n.laptop)
	testkit.Check(t, n.box.withdrawSlip(t.Context(), "Hoa", id))
	testkit.Check(t, n.laptop.changeSlip(t.Context(), "Sơn", id, []string{DangerForm}))
	n.call(n.box, n.laptop, n.box)
	for _, m := range []*machine{n.server, n.box, n.laptop} {
		if slip := testkit.Must(m.slipWithID(t.Context(), id)); !slips.Withdrawn.Get(slip.Values) || len(slip.Conflicts) > 0 {
			t.Errorf("the slip is %v with the conflicts %v, want it withdrawn", slip.Values, slip.Conflicts)
		}
	}
	if err := n.laptop.changeSlip(t.Context(), "Sơn", id, []string{DamageForm}); node.CodeOf(err) != node.Conflict {
		t.Errorf("changing a withdrawn slip gives %v", err)
	}
}

func TestBadSlipRequestsSaveNothing(t *testing.T) {
	n := slipNetwork(t)
	danger := []string{DangerForm}
	for name, c := range map[string]struct {
		request SlipRequest
		want    node.Code
	}{
		"no hamlet":           {SlipRequest{Forms: danger}, node.Invalid},
		"an unknown hamlet":   {SlipRequest{Hamlet: "elsewhere", Forms: danger}, node.Invalid},
		"no form":             {SlipRequest{Hamlet: naPong}, node.Invalid},
		"a built-in register": {SlipRequest{Hamlet: naPong, Forms: []string{DangerForm, "register:dossiers"}}, node.Invalid},
		"an unknown slip":     {SlipRequest{Hamlet: naPong, Forms: danger, Replaces: "x"}, node.NotFound},
	} {
		if _, err := n.box.CreateSlip(t.Context(), "Hoa", c.request); node.CodeOf(err) != c.want {
			t.Errorf("%s gives %v, want %v", name, err, c.want)
		}
	}
	if got, events := n.box.listedSlips(), n.box.auditSentences(); len(got)+len(events) > 0 {
		t.Errorf("the office has the slips %v and the events %q", got, events)
	}
}

func TestAnUnprotectedMachineOffersNoFormForHouseholds(t *testing.T) {
	n := slipNetwork(t)
	earlier, both := n.box.printSlip(""), []string{DangerForm, DamageForm}
	n.box.Unprotected = true
	_, err := n.box.CreateSlip(t.Context(), "Hoa", SlipRequest{Hamlet: naPong, Forms: both, Replaces: earlier.ID})
	if got := n.box.listedSlips(); !errors.Is(err, engine.ErrUnprotected) || len(got) != 1 || got[0].Withdrawn {
		t.Errorf("printing gives %v, and leaves %+v", err, got)
	}
	dangers := testkit.Must(n.box.CreateSlip(t.Context(), "Hoa", SlipRequest{Hamlet: naPong, Forms: both[:1]}))
	if err := n.box.changeSlip(t.Context(), "Hoa", dangers.ID, both); !errors.Is(err, engine.ErrUnprotected) {
		t.Errorf("adding the form to a slip gives %v", err)
	}
	if err := n.box.changeSlip(t.Context(), "Hoa", earlier.ID, both[1:]); err != nil {
		t.Errorf("keeping the form on an earlier slip gives %v", err)
	}
	for _, form := range testkit.Must(n.box.ListSlips(t.Context())).Forms {
		if form.NeedsProtection != (form.ID == DamageForm) {
			t.Errorf("the list has %+v", form)
		}
	}
}

func TestNoNewSlipAsksAboutHouseholdsWhileAnotherMachineIsUnprotected(t *testing.T) {
	n := slipNetwork(t)
	both := SlipRequest{Hamlet: naPong, Forms: []string{DangerForm, DamageForm}}
	earlier := testkit.Must(n.box.CreateSlip(t.Context(), "Hoa", both))
	n.box.UnprotectedOthers = func() ([]string, error) { return []string{"Máy B"}, nil }
	_, err := n.box.CreateSlip(t.Context(), "Hoa", both)
	if node.CodeOf(err) != node.Conflict || !strings.Contains(err.Error(), "Máy B") {
		t.Errorf("printing gives %v", err)
	}
	dangers := testkit.Must(n.box.CreateSlip(t.Context(), "Hoa", SlipRequest{Hamlet: naPong, Forms: both.Forms[:1]}))
	if err := n.box.changeSlip(t.Context(), "Hoa", dangers.ID, both.Forms); node.CodeOf(err) != node.Conflict {
		t.Errorf("adding the form to a slip gives %v", err)
	}
	both.Replaces = dangers.ID
	if _, err := n.box.CreateSlip(t.Context(), "Hoa", both); node.CodeOf(err) != node.Conflict {
		t.Errorf("adding the form by replacing a slip gives %v", err)
	}
	both.Replaces = earlier.ID // A hamlet that has lost its slip can go on reporting.
	testkit.Must(n.box.CreateSlip(t.Context(), "Hoa", both))
	for _, form := range testkit.Must(n.box.ListSlips(t.Context())).Forms {
		if (len(form.WaitsFor) > 0) != (form.ID == DamageForm) {
			t.Errorf("the list has %+v", form)
		}
	}
}

func TestSlipsCanOnlyBeWithdrawnWhilePhonesAreOff(t *testing.T) {
	n := slipNetwork(t)
	id := n.box.printSlip("").ID
	n.announcePhones(false)
	_, err := n.box.CreateSlip(t.Context(), "Hoa", SlipRequest{Hamlet: naPong, Forms: []string{DangerForm}})
	if node.CodeOf(err) != node.Conflict || testkit.Must(n.box.ListSlips(t.Context())).PhonesOn {
		t.Errorf("printing gives %v, or the list says that phones are on", err)
	}
	testkit.Check(t, n.box.withdrawSlip(t.Context(), "Hoa", id))
}
