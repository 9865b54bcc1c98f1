package rulesapi

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/office/rules/trial"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Office is the office whose settings a machine applies.
type Office struct {
	Engine interface {
		rules.Records
		overview.Records
	}
	Scope crdt.Scope
	Desk  *reception.Desk
}

type settingValue struct {
	About  map[string]string `json:"about" doc:"The fields that say what it applies to, such as a register. None: everything."`
	Field  string            `json:"field"`
	Value  any               `json:"value" doc:"Null: it has none. Office hours are a text for each weekday."`
	Unit   string            `json:"unit,omitempty" enum:"count,percent,points,days,minutes,dong,decimal" doc:"Of a target: its figure's."`
	By     string            `json:"by" enum:"default,centre,province,office"`
	From   string            `json:"from" doc:"Its first day. Empty: it has always applied."`
	Until  string            `json:"until" doc:"Its last day. Empty: none."`
	Basis  string            `json:"basis"`
	Record string            `json:"record,omitempty" doc:"The office's own record that sets it."`
	Slip   string            `json:"slip,omitempty" doc:"A slip filled in for an example, as a whole HTML document."`
}

type settingInForce struct {
	Register string                      `json:"register" doc:"A register of the settings."`
	Whole    bool                        `json:"whole" doc:"A change replaces all its values. Otherwise it changes those that it names."`
	Values   jsontype.List[settingValue] `json:"values" doc:"Those that apply today."`
	Coming   jsontype.List[settingValue] `json:"coming" doc:"Those that begin on a later day, the earliest first."`
	Periods  []settingPeriod             `json:"periods,omitempty" nullable:"false" doc:"Of a whole setting: what applies from each day on which that changes, the earliest first."`
}

type settingPeriod struct {
	From   string         `json:"from" doc:"Empty: from the beginning."`
	Values map[string]any `json:"values" doc:"By field."`
}

type inForceAnswer struct {
	Settings jsontype.List[settingInForce] `json:"settings" doc:"On a server: for an office that has only the rules that were sent to all."`
}

// readers has for each register the function that asks the code which applies it. None decides anything itself.
var readers = []struct {
	register string
	whole    bool
	on       func(r settingsReader, c *schema.Collection, day string) ([]settingValue, error)
}{
	{"office", false, settingsReader.letterhead},
	{"terms", false, settingsReader.terms},
	{"office_hours", false, settingsReader.hours},
	{"copy_fees", true, settingsReader.latest},
	{"attestation_fees", true, settingsReader.latest},
	{"attestation_wordings", true, settingsReader.latest},
	{"pension_rules", false, settingsReader.byField},
	{"slip_forms", false, settingsReader.slips},
	{"score_rules", true, settingsReader.formula},
	{"targets", false, settingsReader.targets},
}

// The fields that dated settings have.
const (
	fromField  fields.Text = "TuNgay"
	basisField fields.Text = "CanCu"
)

type settingsReader struct {
	office  Office // zero on a server
	records rules.Records
	pack    *schema.Pack
}

// listInForce returns no settings to an officer who may not read their registers.
func (h Handlers) listInForce(_ context.Context, caller route.Caller, _ *struct{}) (out inForceAnswer, err error) {
	r := settingsReader{pack: h.Pack()}
	rights := r.pack.Rights(caller.Current().Roles)
	if !slices.Contains(rights, schema.Read) && !slices.Contains(rights, schema.Manage) {
		return out, nil
	}
	if h.Office != nil {
		r.office = h.Office()
		r.records = r.office.Engine
	} else if r.records, err = h.Rules.ForEveryone(); err != nil {
		return out, err
	}
	today := h.Now().In(r.pack.Zone()).Format(time.DateOnly)
	for _, reader := range readers {
		c, known := r.pack.Collection(reader.register)
		if !known || !h.applies(c.ID) {
			continue
		}
		setting := settingInForce{Register: c.ID, Whole: reader.whole}
		if setting.Values, err = reader.on(r, c, today); err != nil {
			return out, err
		}
		days, err := r.daysOfChange(c)
		if err != nil {
			return out, err
		}
		for _, day := range slices.DeleteFunc(days, func(day string) bool { return day <= today && !reader.whole }) {
			values, err := reader.on(r, c, day)
			if err != nil {
				return out, err
			}
			if reader.whole {
				setting.Periods = append(setting.Periods, periodOf(day, values))
			}
			begins := slices.DeleteFunc(values, func(v settingValue) bool { return day <= today || v.From != day })
			setting.Coming = append(setting.Coming, begins...)
		}
		out.Settings = append(out.Settings, setting)
	}
	return out, nil
}

// applies reports whether this node has a use for a register. A server has none for those that only offices set.
func (h Handlers) applies(register string) bool {
	if _, isRule := rules.KindOf(register); !isRule {
		return h.Office != nil
	}
	return slices.ContainsFunc(h.Rules.Kinds(), func(k rules.Kind) bool { return k.Collection == register })
}

func periodOf(from string, values []settingValue) settingPeriod {
	period := settingPeriod{From: from, Values: map[string]any{}}
	for _, v := range values {
		period.Values[v.Field] = v.Value
	}
	return period
}

// daysOfChange returns, in order, the days on which a register's settings begin, and those that follow a last day.
func (r settingsReader) daysOfChange(c *schema.Collection) (days []string, err error) {
	if _, isRule := rules.KindOf(c.ID); isRule {
		var words []rules.Word
		words, err = rules.Words(r.records, r.pack, c.ID)
		for _, w := range words {
			days = append(days, w.From)
			if last, err := time.Parse(time.DateOnly, w.Until); err == nil {
				days = append(days, last.AddDate(0, 0, 1).Format(time.DateOnly))
			}
		}
	} else {
		for _, values := range c.Defaults {
			days = append(days, fromField.Get(values))
		}
		err = r.records.EachRecord(c.ID, func(_ crdt.RecordID, _ int64, values map[string]any) error {
			days = append(days, fromField.Get(values))
			return nil
		})
	}
	slices.Sort(days)
	return slices.Compact(days), err
}

// valueOf returns one field of a setting. Empty texts in about are left out.
func valueOf(w rules.Word, field string, about map[string]string) settingValue {
	v := settingValue{
		About: map[string]string{}, Field: field, Value: w.Values[field], By: "default",
		From: w.From, Until: w.Until, Basis: w.Basis,
	}
	maps.Copy(v.About, about)
	maps.DeleteFunc(v.About, func(_, code string) bool { return code == "" })
	switch {
	case w.FromCentre:
		v.By = "centre"
	case w.Province:
		v.By = "province"
	case w.Record != crdt.RecordID{}:
		v.By, v.Record = "office", w.Record.String()
	}
	return v
}

// eachField returns the values of a register that has one setting, given the version that decides each field.
func eachField(c *schema.Collection, deciding func(field string) rules.Word) (all []settingValue) {
	for _, f := range c.Fields {
		if f.Name == fromField.Name() || f.Name == basisField.Name() {
			continue
		}
		if word := deciding(f.Name); !f.Retired || word.Values[f.Name] != nil {
			all = append(all, valueOf(word, f.Name, nil))
		}
	}
	return all
}

// letterhead has the office's name, its place and its numbers' letters as they are printed, also while it has set none.
func (r settingsReader) letterhead(c *schema.Collection, _ string) ([]settingValue, error) {
	var own []rules.Word
	err := r.records.EachRecord(c.ID, func(id crdt.RecordID, _ int64, values map[string]any) error {
		own = append(own, rules.Word{Record: id, Values: values})
		return nil
	})
	if err != nil {
		return nil, err
	}
	deciding := rules.ByField(own, "")
	printed, err := r.office.Desk.Office()
	for field, name := range map[string]string{"TenCoQuan": "name", "DiaDanh": "place", "KyHieu": "letters"} {
		if f, has := c.Field(field); has && !f.Retired {
			deciding[field] = rules.Word{Record: deciding[field].Record, Values: map[string]any{field: printed[name]}}
		}
	}
	return eachField(c, func(field string) rules.Word { return deciding[field] }), err
}

func (r settingsReader) latest(c *schema.Collection, day string) ([]settingValue, error) {
	w, err := rules.On(r.records, r.pack, c.ID, day)
	return eachField(c, func(string) rules.Word { return w }), err
}

func (r settingsReader) byField(c *schema.Collection, day string) ([]settingValue, error) {
	words, err := rules.Words(r.records, r.pack, c.ID)
	deciding := rules.ByField(words, day)
	return eachField(c, func(field string) rules.Word { return deciding[field] }), err
}

func (r settingsReader) formula(c *schema.Collection, day string) ([]settingValue, error) {
	w, err := scores.FormulaOn(r.office.Engine, r.pack, day)
	return eachField(c, func(string) rules.Word { return w }), err
}

func (r settingsReader) targets(_ *schema.Collection, day string) (all []settingValue, err error) {
	targets, err := overview.TargetsOn(r.office.Engine, r.pack, r.office.Scope, day)
	for _, t := range targets {
		w := rules.Word{Record: t.Record, From: t.From, Basis: t.Basis}
		if t.Value != nil {
			w.Values = map[string]any{"MucTieu": *t.Value}
		}
		v := valueOf(w, "MucTieu", map[string]string{"ChiSo": t.Figure.ID})
		v.Unit = t.Figure.Unit
		all = append(all, v)
	}
	return all, err
}

// hours returns a value for each weekday on which the office is open, such as "7:30–11:30, 13:30–17:00".
func (r settingsReader) hours(c *schema.Collection, day string) (all []settingValue, err error) {
	words, err := rules.Words(r.records, r.pack, c.ID)
	week, deciding := reception.WeekOn(words, day)
	for code := 1; code <= 7; code++ {
		weekday := time.Weekday(code % 7)
		var spans []string
		for _, span := range week.Open[weekday] {
			spans = append(spans, span.From.String()+"–"+span.To.String())
		}
		if spans != nil {
			v := valueOf(deciding[weekday], "Thu", map[string]string{"Thu": strconv.Itoa(code)})
			v.Value = strings.Join(spans, ", ")
			all = append(all, v)
		}
	}
	return all, err
}

func (r settingsReader) slips(_ *schema.Collection, day string) (all []settingValue, err error) {
	midnight, err := time.ParseInLocation(time.DateOnly, day, r.pack.Zone())
	if err != nil {
		return nil, err
	}
	commune := places.Commune{Name: "Xã Ví Dụ"}
	if r.office.Desk != nil {
		commune.Name = r.office.Desk.Commune
	}
	example := trial.Example{Commune: commune, Received: midnight.Add(9 * time.Hour)}
	for _, form := range r.pack.CodeLists["MauPhieu"].Items {
		w, err := reception.FormOn(r.records, r.pack, form.Code, day)
		if err != nil {
			return nil, err
		}
		v := valueOf(w, "NoiDung", map[string]string{"Phieu": form.Code})
		// A template that this program can't fill in stays without an example, so that it can still be changed.
		v.Slip, err = trial.Slip(r.records, r.pack, form.Code, example)
		if code := node.CodeOf(err); err != nil && code != node.Invalid && code != node.TooLarge {
			return nil, err
		}
		all = append(all, v)
	}
	return all, nil
}

// terms returns the general terms, each register's, and the exceptions that still count. A register's terms to accept
// and to finish are always there. Anything else is left out where it only repeats a more general setting.
func (r settingsReader) terms(c *schema.Collection, day string) (all []settingValue, err error) {
	const register, kind fields.Text = "So", "LinhVuc"
	words, err := rules.Words(r.records, r.pack, c.ID)
	if err != nil {
		return nil, err
	}
	subjects := []string{""}
	for _, item := range r.pack.CodeLists["SoCoHan"].Items {
		subjects = append(subjects, item.Code)
	}
	for _, id := range subjects {
		kinds := []string{""}
		for _, w := range words {
			if register.Get(w.Values) == id && !slices.Contains(kinds, kind.Get(w.Values)) {
				kinds = append(kinds, kind.Get(w.Values))
			}
		}
		for _, only := range kinds {
			deciding, err := workflow.TermSettings(r.records, r.pack, id, only, day)
			if err != nil {
				return nil, err
			}
			for _, f := range c.Fields {
				w, isSet := deciding[f.Name]
				isOwn := register.Get(w.Values) == id && kind.Get(w.Values) == only
				isMain := only == "" && (f.Name == "GioNhan" || f.Name == "GioXong")
				if isSet && f.Type == schema.Integer && (isOwn || isMain) {
					all = append(all, valueOf(w, f.Name, map[string]string{register.Name(): id, kind.Name(): only}))
				}
			}
		}
	}
	return all, nil
}
