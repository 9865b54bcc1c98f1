package reception

import (
	"bytes"
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const formsCollection = "slip_forms"

// kept returns the encoded slips that a record stores, and their field. It merges the two lists that concurrent
// printing on two machines leaves.
func kept(c *schema.Collection, v *engine.View) (f *schema.Field, lines []string) {
	f, ok := c.Kept(schema.KeeperSlips)
	if !ok {
		return nil, nil
	}
	for _, s := range v.Cells[f.Name].Siblings {
		list, _ := s.Value.([]string)
		for _, line := range list {
			if !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return f, lines
}

// Printed returns the slips that were printed for a record, newest first. It omits those in a newer program's format.
func Printed(c *schema.Collection, v *engine.View) (all []slips.Slip) {
	_, lines := kept(c, v)
	for _, line := range lines {
		if s, err := slips.Read(line); err == nil {
			all = append(all, s)
		}
	}
	slices.SortStableFunc(all, func(a, b slips.Slip) int { return b.Printed.Compare(a.Printed) })
	return all
}

// Slip fills in a slip from a record's current values.
func (d *Desk) Slip(c *schema.Collection, values map[string]any, form, officer string) (slips.Slip, error) {
	if _, err := slips.TitleOf(form); err != nil {
		return slips.Slip{}, err
	}
	if c.Slips == nil {
		return slips.Slip{}, node.Errorf(node.NotFound, "Sổ này không có phiếu để in.", "no slips are printed of these records")
	}
	zone := d.Pack().Zone()
	s := slips.Slip{
		Form: form, Printed: d.Now().In(zone).Truncate(time.Millisecond), Code: fields.Text(c.CodeField).Get(values),
		Values: map[string]string{"officer": officer}, Lists: map[string][]string{},
	}
	s.Received = s.Printed
	if received, _, _ := c.Fact(values); received != nil {
		s.Received = time.UnixMilli(*received).In(zone)
	}
	for _, name := range slices.Sorted(maps.Keys(c.Slips)) {
		switch v := values[c.Slips[name]].(type) {
		case string:
			s.Values[name] = v
		case int64:
			f, _ := c.Field(c.Slips[name])
			if c.IsDeadline(f.Name) {
				v = *c.Moment(f.Name, values) // without an hour, it ends with its day
			}
			s.Values[name] = d.figure(f, v)
		case []string:
			s.Lists[name] = v
		}
	}
	if err := d.markProvisional(c, values, &s); err != nil {
		return s, err
	}
	if code := s.Values["procedure_code"]; s.Values["procedure"] == "" && code != "" {
		p, err := d.Procedure(code)
		if err != nil {
			return s, err
		}
		if p != nil {
			s.Values["procedure"] = p.Name
		}
	}
	return s, d.letterhead(&s)
}

// provisionalMark begins the remark behind a date that rests on proposed days off.
const provisionalMark = " (tạm tính, chờ lịch nghỉ năm "

// markProvisional marks a slip's due date as provisional if a year's days off aren't confirmed yet. The remark is part
// of the value, so that an office's own form shows it too.
func (d *Desk) markProvisional(c *schema.Collection, values map[string]any, s *slips.Slip) error {
	if s.Values["due"] == "" {
		return nil
	}
	until, dated := fields.Number(c.Slips["due"]).Lookup(values)
	calendar, err := d.CalendarSince(s.Printed.Year())
	if err != nil || !dated {
		return err
	}
	for year := s.Printed.Year(); year <= time.UnixMilli(until).In(calendar.Zone).Year(); year++ {
		if !calendar.Years[year] {
			s.Values["due"] += provisionalMark + strconv.Itoa(year) + ")"
			break
		}
	}
	return nil
}

// figure formats a time or an amount of money, which are the only numbers on a slip.
func (d *Desk) figure(f *schema.Field, v int64) string {
	if f.Type != schema.Datetime {
		return Money(v)
	}
	at := time.UnixMilli(v).In(d.Pack().Zone())
	if at.Format("15:04") == "23:59" { // a deadline without an hour: nobody is asked to come at midnight
		return at.Format("trong ngày 02/01/2006")
	}
	return at.Format("15:04 ngày 02/01/2006")
}

// Money formats an amount of đồng for a slip.
func Money(v int64) string {
	if v == 0 {
		return "không thu"
	}
	return feebook.Digits(v).VI + " đồng"
}

// Office returns the office's letterhead values: name, above (its parent body), place, address, phone, signer and
// position.
func (d *Desk) Office() (map[string]string, error) {
	office, read := d.defaultLetterhead()
	err := d.Engine.EachRecord(officeCollection, read)
	d.followRenaming(office)
	return office, err
}

// OfficeIn is Office at a province, which holds the settings of all its communes. It reads only those in scope.
func (d *Desk) OfficeIn(all *engine.Engine, scope crdt.Scope) (map[string]string, error) {
	office, read := d.defaultLetterhead()
	settings, ok := d.Pack().Collection(officeCollection)
	if !ok {
		return office, nil
	}
	return office, all.EachInScope(settings, scope, read)
}

// defaultLetterhead returns the values that follow from the office's name, and a function that lays a record of its
// settings over them.
func (d *Desk) defaultLetterhead() (map[string]string, func(crdt.RecordID, int64, map[string]any) error) {
	office := map[string]string{"name": strings.ToUpper("Ủy ban nhân dân " + d.Commune), "place": placeOf(d.Commune)}
	office["letters"] = lettersInForce("", d.Commune)
	if commune, isOther := strings.CutPrefix(d.Commune, d.Pack().Label.VI+" "); isOther { // such as "Đảng ủy xã Bảo Lâm"
		office["name"], office["place"] = strings.ToUpper(d.Commune), placeOf(commune)
	}
	return office, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		for name, field := range map[string]string{
			"name": "TenCoQuan", "above": "CoQuanCapTren", "place": "DiaDanh", "address": "DiaChi", "phone": "DienThoai", "signer": "NguoiKy", "position": "ChucVuNguoiKy",
		} {
			office[name] = cmp.Or(fields.Text(field).Get(values), office[name])
		}
		office["letters"] = lettersInForce(lettersField.Get(values), d.Commune)
		return nil
	}
}

// letterhead adds the office's letterhead and contact details to a slip, and its own template if it has one.
func (d *Desk) letterhead(s *slips.Slip) (err error) {
	if s.Office, err = d.Office(); err != nil {
		return err
	}
	s.Values["where"] = cmp.Or(s.Office["address"], s.Office["name"])
	s.Values["contact"] = strings.Trim(s.Values["officer"]+", "+s.Office["phone"], ", ")
	form, err := FormOn(d.Engine, d.Pack(), s.Form, s.Received.Format(time.DateOnly))
	s.Own = fields.Text("NoiDung").Get(form.Values)
	return err
}

// FormOn returns the setting that gives a slip's template for dossiers received on a day. It is zero while the
// built-in template applies.
func FormOn(records rules.Records, pack *schema.Pack, form, day string) (current rules.Word, err error) {
	words, err := rules.Words(records, pack, formsCollection)
	for _, w := range words {
		if fields.Text("Phieu").Get(w.Values) == form && w.On(day) {
			current = w
		}
	}
	return current, err
}

// CheckForm refuses an office's own slip template that can't be rendered, so that it doesn't fail later at the counter.
func CheckForm(c *schema.Collection, values map[string]any) error {
	own := fields.Text("NoiDung").Get(values)
	if c.ID != formsCollection || own == "" {
		return nil
	}
	_, err := slips.Render(slips.Slip{
		Form: slips.Forms[0].ID, Own: own, Code: "XA-261223-1007", Office: map[string]string{}, Values: map[string]string{},
		Lists: map[string][]string{"papers": {"1"}, "missing": {"1"}},
	})
	var fault *node.Error
	if !errors.As(err, &fault) {
		return err
	}
	return &node.Error{Code: node.Invalid, Message: fault.Message, Fields: []node.FieldError{{Field: "NoiDung", Message: fault.Message}}, Err: err}
}

// keep adds a slip to the record's stored slips, by writing to saved.
func keep(c *schema.Collection, v *engine.View, saved map[string]any, s slips.Slip) error {
	f, lines := kept(c, v)
	if f == nil {
		return nil
	}
	line, err := slips.Keep(s)
	if err != nil {
		return err
	}
	if len(lines) >= schema.MaxItems {
		return node.Errorf(node.TooLarge, "Hồ sơ này đã có %d phiếu, không thêm được nữa; các phiếu đã in vẫn in lại được.",
			"%d slips were printed of this record, and there is no room for another; those can be printed again", len(lines))
	}
	saved[f.Name] = append(lines, line)
	return nil
}

// Order is a request to print a slip for a record.
type Order struct {
	Form    string
	Officer string
	Anew    bool      // use the record's current values, even if the form was printed before
	Of      time.Time // selects an earlier print by its time; zero means the latest
}

// Print returns the slip that was printed before, or else a new one from the record's current values. saved has the
// values that the caller must store in the record.
func (d *Desk) Print(v *engine.View, o Order) (s slips.Slip, saved map[string]any, err error) {
	c, ok := d.Pack().Collection(v.Collection)
	if !ok {
		return s, nil, node.Errorf(node.NotFound, "Không có sổ này.", "there is no such register")
	}
	for _, old := range Printed(c, v) {
		if old.Form == o.Form && !o.Anew && (o.Of.IsZero() || o.Of.Equal(old.Printed)) {
			return old, nil, nil
		}
	}
	if !o.Of.IsZero() {
		return s, nil, node.Errorf(node.NotFound, "Lúc đó không in phiếu này.", "this slip wasn't printed then")
	}
	if s, err = d.Slip(c, v.Paid.Stated(c, v.Values), o.Form, o.Officer); err != nil {
		return s, nil, err
	}
	if err := d.addLookup(c, v, &s); err != nil {
		return s, nil, err
	}
	saved = map[string]any{}
	return s, saved, keep(c, v, saved, s)
}

// Outdated reports whether a printed slip would have different content today. The time of printing, the letterhead and
// the officer are ignored.
func (d *Desk) Outdated(v *engine.View, old slips.Slip) (bool, error) {
	c, _ := d.Pack().Collection(v.Collection)
	s, err := d.Slip(c, v.Paid.Stated(c, v.Values), old.Form, "")
	if s.LookupCode = old.LookupCode; err == nil {
		err = d.addLookup(c, v, &s)
	}
	if err != nil {
		return false, err
	}
	s.Printed, s.Office, s.Own, s.File = old.Printed, old.Office, old.Own, old.File
	for _, name := range []string{"officer", "contact", "where"} {
		s.Values[name] = old.Values[name]
	}
	// A confirmed calendar that leaves the date as it was is no reason to print again.
	dueNow, _, _ := strings.Cut(s.Values["due"], provisionalMark)
	if dueThen, _, _ := strings.Cut(old.Values["due"], provisionalMark); dueThen == dueNow {
		s.Values["due"] = old.Values["due"]
	}
	then, err := slips.Render(old)
	if err != nil {
		return false, err
	}
	now, err := slips.Render(s)
	return !bytes.Equal(then, now), err
}
