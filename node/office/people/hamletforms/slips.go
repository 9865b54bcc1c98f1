package hamletforms

import (
	"cmp"
	"context"
	"crypto/sha256"
	_ "embed" // for the printed sheet
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	printing "github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// HamletSlips has an office's slips that aren't known to be ended at the province, and what a new one can offer.
type HamletSlips struct {
	PhonesOn bool             `json:"phones_on" doc:"The province serves phones, as far as this machine knows."`
	Slips    []HamletSlip     `json:"slips" nullable:"false" doc:"The newest first."`
	Forms    []HamletSlipForm `json:"forms" nullable:"false"`
}

// HamletSlip describes a slip without its secret.
type HamletSlip struct {
	ID         string   `json:"id"`
	Hamlet     string   `json:"hamlet" doc:"The hamlet's code."`
	Forms      []string `json:"forms" nullable:"false"`
	PrintedMS  int64    `json:"printed_ms"`
	Withdrawn  bool     `json:"withdrawn" doc:"It is listed, and still works, until the province has learned that."`
	AtProvince bool     `json:"at_province" doc:"The province has the slip as it is now."`
}

// HamletSlipForm is a form that a slip can offer.
type HamletSlipForm struct {
	ID    string `json:"id"`
	Title string `json:"title"`

	NeedsProtection bool `json:"needs_protection,omitempty" doc:"This machine can't offer it until it is protected."`

	WaitsFor []string `json:"waits_for,omitempty" doc:"Other machines to protect before a further slip offers it."`
}

// SlipRequest asks for a new slip.
type SlipRequest struct {
	Hamlet   string   `json:"hamlet" maxLength:"64" doc:"The hamlet's code."`
	Forms    []string `json:"forms" maxItems:"64" nullable:"false"`
	Replaces string   `json:"replaces,omitempty" maxLength:"64" doc:"A slip of that hamlet, which the same save withdraws."`
}

// NewSlip is the only answer that holds a slip's secret.
type NewSlip struct {
	ID      string `json:"id"`
	Address string `json:"address" doc:"What the QR code holds."`
	Picture string `json:"picture" doc:"The QR code, in a data URL."`
	HTML    string `json:"html" doc:"A whole document of A5."`
}

type slipInput struct {
	ID string `path:"id" maxLength:"64"`
}

type slipFormsInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Forms []string `json:"forms" maxItems:"64" nullable:"false"`
	}
}

// slipRoutes need only the right to write: a slip shows nothing, and what it sends waits for an officer.
func (s *Service) slipRoutes() []route.Route {
	impersonal := route.Policy{Impersonal: true}
	return route.Group(route.TagDocuments, route.Office,
		route.New(route.Get("/hamlet-slips", schema.Write, "hamlet-slips",
			"The hamlets' QR slips, and the forms that they can offer.").With(impersonal),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (HamletSlips, error) { return s.ListSlips(ctx) }),
		route.New(route.Post("/hamlet-slips", schema.Write, "create-hamlet-slip",
			"Make a QR slip for a hamlet. Its secret is answered only now.").With(impersonal),
			func(ctx context.Context, caller route.Caller, in *struct{ Body SlipRequest }) (NewSlip, error) {
				return s.CreateSlip(ctx, caller.Officer.Name, in.Body)
			}),
		route.New(route.Patch("/hamlet-slips/{id}", schema.Write, "change-hamlet-slip",
			"Choose the forms of a slip. It needn't be printed again.").With(impersonal),
			func(ctx context.Context, caller route.Caller, in *slipFormsInput) (HamletSlips, error) {
				if err := s.changeSlip(ctx, caller.Officer.Name, in.ID, in.Body.Forms); err != nil {
					return HamletSlips{}, err
				}
				return s.ListSlips(ctx)
			}),
		route.New(route.Delete("/hamlet-slips/{id}", schema.Write, "withdraw-hamlet-slip",
			"Withdraw a slip for good.").With(impersonal),
			func(ctx context.Context, caller route.Caller, in *slipInput) (HamletSlips, error) {
				if err := s.withdrawSlip(ctx, caller.Officer.Name, in.ID); err != nil {
					return HamletSlips{}, err
				}
				return s.ListSlips(ctx)
			}),
	)
}

// slipKey returns the key of a slip's record, which is all that is stored of its secret.
func slipKey(secret string) string {
	hash := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(hash[:])
}

// ListSlips returns the slips that work, or will once the province has them.
func (s *Service) ListSlips(ctx context.Context) (HamletSlips, error) {
	address, err := s.PhoneAddress(s.Unfiltered)
	if err != nil {
		return HamletSlips{}, err
	}
	out := HamletSlips{PhonesOn: address != "", Slips: []HamletSlip{}, Forms: []HamletSlipForm{}}
	for _, form := range Forms(s.Pack()) {
		others, err := s.exposing(form)
		if err != nil {
			return out, err
		}
		out.Forms = append(out.Forms, HamletSlipForm{form.ID, form.Title, s.needsProtection(form), others})
	}
	all, err := slips.List(s.Unfiltered)
	for _, record := range all {
		v, err := s.Unfiltered.Get(ctx, slips.Name(), record.ID)
		if err != nil {
			return out, err
		}
		slip := HamletSlip{
			ID: v.ID.String(), Hamlet: slips.Hamlet.Get(v.Values), Forms: append([]string{}, slips.Forms.Get(v.Values)...),
			PrintedMS: slips.Printed.Get(v.Values), Withdrawn: slips.Withdrawn.Get(v.Values),
			AtProvince: v.Tick >= node.Province,
		}
		if !slip.Withdrawn || !slip.AtProvince {
			out.Slips = append(out.Slips, slip)
		}
	}
	slices.SortStableFunc(out.Slips, func(a, b HamletSlip) int { return cmp.Compare(b.PrintedMS, a.PrintedMS) })
	return out, err
}

// CreateSlip makes a slip for one of the office's hamlets. It refuses while the province serves no phones.
func (s *Service) CreateSlip(ctx context.Context, officer string, in SlipRequest) (NewSlip, error) {
	chosen, err := s.chosenForms(in.Forms, nil)
	if err == nil {
		err = s.refuseExposure(ctx, chosen, in.Replaces)
	}
	if err != nil {
		return NewSlip{}, err
	}
	hamlet, known := s.Pack().CodeLists["Thon"].Item(in.Hamlet)
	if !known {
		return NewSlip{}, node.Errorf(node.Invalid, "Hãy chọn một thôn của xã.", "choose one of the commune's hamlets")
	}
	slip, key, err := s.drawSlip(hamlet.Label.VI)
	if err != nil {
		return NewSlip{}, err
	}
	changes := []engine.Change{slips.Put(key,
		slips.Hamlet.Set(in.Hamlet), slips.Forms.Set(chosen), slips.Printed.Set(s.Now().UnixMilli()))}
	if in.Replaces != "" {
		withdrawal, err := s.auditWithdrawal(ctx, officer, in.Replaces)
		if err != nil {
			return NewSlip{}, err
		}
		changes = append(changes, withdrawal...)
	}
	if err := s.Audit(ctx, audit.Act{Kind: audit.Token, By: officer, About: slipSubject(in.Hamlet)}); err != nil {
		return NewSlip{}, err
	}
	return slip, slips.Save(ctx, s.Unfiltered, officer, changes...)
}

func (s *Service) changeSlip(ctx context.Context, officer, id string, wanted []string) error {
	slip, err := s.slipWithID(ctx, id)
	if err != nil {
		return err
	}
	chosen, err := s.chosenForms(wanted, slips.Forms.Get(slip.Values))
	if err == nil {
		err = s.refuseExposure(ctx, chosen, id)
	}
	if err != nil {
		return err
	}
	if slips.Withdrawn.Get(slip.Values) {
		return node.Errorf(node.Conflict, "Mã này đã thu hồi. Hãy in mã mới.", "this slip is withdrawn; print a new one")
	}
	return slips.Save(ctx, s.Unfiltered, officer, slips.Update(slip.ID, slips.Forms.Set(chosen)))
}

func (s *Service) withdrawSlip(ctx context.Context, officer, id string) error {
	withdrawal, err := s.auditWithdrawal(ctx, officer, id)
	if err != nil {
		return err
	}
	return slips.Save(ctx, s.Unfiltered, officer, withdrawal...)
}

// auditWithdrawal notes a withdrawal in the audit log and returns its change, unless the slip is withdrawn already.
func (s *Service) auditWithdrawal(ctx context.Context, officer, id string) ([]engine.Change, error) {
	slip, err := s.slipWithID(ctx, id)
	if err != nil || slips.Withdrawn.Get(slip.Values) {
		return nil, err
	}
	event := audit.Act{Kind: audit.TokenRevoked, By: officer, About: slipSubject(slips.Hamlet.Get(slip.Values))}
	return []engine.Change{slips.Update(slip.ID, slips.Withdrawn.Set(true))}, s.Audit(ctx, event)
}

// slipSubject is what package auditlog words.
func slipSubject(hamlet string) string { return "Mã QR của “" + hamlet + "”" }

func (s *Service) slipWithID(ctx context.Context, id string) (*engine.View, error) {
	record, err := crdt.ParseRecordID(id)
	if err != nil {
		return nil, node.Errorf(node.NotFound, "Không có mã QR này.", "there is no such slip")
	}
	return s.Unfiltered.Get(ctx, slips.Name(), record)
}

// needsProtection reports whether this machine couldn't enter a form, since its register is confidential.
func (s *Service) needsProtection(form Form) bool {
	c, ok := s.Pack().Collection(form.Collection)
	return s.Unprotected && ok && c.Confidential
}

// exposing names the other machines on which a form for a confidential register would lie unprotected.
func (s *Service) exposing(form Form) ([]string, error) {
	if c, ok := s.Pack().Collection(form.Collection); !ok || !c.Confidential || s.UnprotectedOthers == nil {
		return nil, nil
	}
	return s.UnprotectedOthers()
}

// refuseExposure refuses a form that another machine would hold unprotected. One that the earlier slip has offered may
// stay, so that a hamlet whose slip is lost can go on reporting.
func (s *Service) refuseExposure(ctx context.Context, chosen []string, earlier string) error {
	var before []string
	if earlier != "" {
		slip, err := s.slipWithID(ctx, earlier)
		if err != nil {
			return err
		}
		before = slips.Forms.Get(slip.Values)
	}
	for _, form := range Forms(s.Pack()) {
		if !slices.Contains(chosen, form.ID) || slices.Contains(before, form.ID) {
			continue
		}
		if others, err := s.exposing(form); err != nil || len(others) > 0 {
			return cmp.Or[error](err, node.Errorf(node.Conflict,
				"Phiếu về hộ dân sẽ nằm cả trên máy chưa bảo vệ: %s. Hãy bật bảo vệ ở đó trước.",
				"forms about households would also lie on unprotected machines: %s; protect them first",
				strings.Join(others, ", ")))
		}
	}
	return nil
}

// chosenForms returns the wanted forms, each once and in the order of [Forms].
// Those that the slip has offered before may stay, also on a machine that isn't protected.
func (s *Service) chosenForms(wanted, before []string) (chosen []string, err error) {
	for _, form := range Forms(s.Pack()) {
		if !slices.Contains(wanted, form.ID) {
			continue
		}
		if s.needsProtection(form) && !slices.Contains(before, form.ID) {
			return nil, engine.ErrUnprotected
		}
		chosen = append(chosen, form.ID)
	}
	if len(chosen) == 0 || slices.ContainsFunc(wanted, func(id string) bool { return !slices.Contains(chosen, id) }) {
		return nil, node.Errorf(node.Invalid, "Hãy chọn ít nhất một mẫu phiếu, trong các mẫu đang dùng.",
			"choose at least one form, and only forms that are in use")
	}
	return chosen, nil
}

//go:embed slip.html
var slipSheet string

// drawSlip draws a secret, and returns its sheet and its key.
func (s *Service) drawSlip(hamlet string) (slip NewSlip, key string, err error) {
	address, err := s.PhoneAddress(s.Unfiltered)
	if err != nil || address == "" {
		return slip, "", cmp.Or[error](err, node.Errorf(node.Conflict,
			"Tỉnh chưa bật việc nhận phiếu từ điện thoại.", "the province hasn't switched hamlets' phones on"))
	}
	var random [16]byte
	if _, err := io.ReadFull(s.Rand, random[:]); err != nil {
		return slip, "", fmt.Errorf("draw a slip's secret: %w", err)
	}
	secret, code := base64.RawURLEncoding.EncodeToString(random[:]), downlink.CommuneOf(s.Scope)
	key = slipKey(secret)
	slip = NewSlip{ID: slips.IDOf(s.Scope, key).String(), Address: address + "#" + code + "." + secret}
	picture, err := printing.Picture(slip.Address)
	if err != nil {
		return slip, "", err
	}
	sheet, err := template.New("slip").Parse(slipSheet)
	if err != nil {
		return slip, "", fmt.Errorf("read the slip's sheet: %w", err)
	}
	var html strings.Builder
	commune, _ := places.Find(code) // The sheet can do without the name.
	err = sheet.Execute(&html, map[string]any{
		"Commune": commune.Name, "Hamlet": hamlet, "QR": picture,
		"Printed": s.Now().In(s.Pack().Zone()).Format("02/01/2006 15:04"),
	})
	slip.HTML, slip.Picture = html.String(), "data:image/svg+xml;base64,"+base64.StdEncoding.EncodeToString([]byte(picture))
	return slip, key, err
}
