//go:build integration

package audit

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// This file has what officers do. Each action makes its request, and tells the model.

const (
	department, hamlet = "Văn phòng", "Nà Lừa"
	procedure          = "1.004873"
	longProcedure      = "1.001022"
)

// record is a record of the office, with its history in the model.
type record struct {
	history
	questions
	c        *schema.Collection
	id, name string
	machine  *machine  // where it was last worked on
	touched  time.Time // and when
	diary    []string

	lookupCode   string
	clerks       bool // the clerk has had it from its receipt on
	wanders      bool // it is one of the cases in which the work changes hands
	submitted    bool // it has waited for an approver, which moves the deadline in the clerk's score
	unregistered bool // the province has sent it, and the office hasn't entered it yet
	canTakeBack  bool
	corrections  int
}

func (r *record) path() string { return "collections/" + r.register + "/records/" + r.id }

func (r *record) String() string {
	return fmt.Sprintf("%s %q [%s]", r.register, r.name, strings.Join(r.diary, "; "))
}

func stamp(t time.Time) string { return t.Format("Jan 2 15:04:05.999") }

func (o *office) note(r *record, action string) {
	line := stamp(o.now()) + " " + action
	if due := r.latest().due; !due.IsZero() && !strings.Contains(r.String(), ", due "+stamp(due)) {
		line += ", due " + stamp(due)
	}
	r.diary, r.touched = append(r.diary, line), o.now()
	o.done["actions"]++
}

func oneOf[T any](o *office, all ...T) T { return all[o.rand.IntN(len(all))] }

func (o *office) newRecord(register string) *record {
	syllables, n := strings.Fields("An Bình Cúc Đào Giang Khoa Lan Minh Nga Phúc"), len(o.records)
	r := &record{history: history{register: register}, machine: oneOf(o, o.office[:]...)}
	r.name = strings.Join([]string{"Mẫu", syllables[n/100], syllables[n/10%10], syllables[n%10]}, " ")
	r.c, _ = o.pack.Collection(register)
	o.records = append(o.records, r)
	return r
}

// endOf returns the last moment of a deadline. One without an hour ends with its day.
func endOf(due time.Time) time.Time {
	if due.Equal(dayOf(due)) {
		return due.Add(oneDay - time.Millisecond)
	}
	return due
}

func (r *record) promiseIn(a answer) (p promise) {
	deadline := func(field string) time.Time {
		if text, ok := a.at("values." + field).value.(string); ok {
			return endOf(testkit.Must(time.Parse(time.RFC3339, text)).In(vietnam))
		}
		return time.Time{}
	}
	if r.c.KPI != nil {
		p.due = deadline(r.c.KPI.Due)
		p.firstDue = cmp.Or(deadline("HenTraLanDau"), p.due)
	}
	return p
}

var requiredValues = map[string]object{
	"dossiers":     {"MaTTHC": procedure, "DiaChi": hamlet},
	"petitions":    {"LinhVuc": "waste"},
	"letters":      {"Loai": "request"},
	"outgoing":     {"NguoiKy": "Lý Thị Huệ", "ChucVu": "Chủ tịch"},
	"copies":       {"GiayTo": "Học bạ", "SoTrang": 2, "SoBan": 3},
	"signatures":   {"GiayTo": "Giấy ủy quyền"},
	"transactions": {"GiayTo": "Hợp đồng"},
}

func (o *office) create(r *record, given object) answer {
	values := object{r.c.TitleField: r.name}
	for _, f := range r.c.Fields {
		if f.Required && f.List != "" {
			values[f.Name] = o.pack.CodeLists[f.List].Items[0].Code
		}
	}
	maps.Copy(values, requiredValues[r.register])
	maps.Copy(values, given)
	r.clerks = values[r.c.AssignedField] == o.clerk
	if r.register == "dossiers" {
		r.channel = oneOf(o, "1", online, "3")
		values["KenhThucHien"] = r.channel
	}
	created := r.machine.do(o.leader, "POST", "collections/"+r.register+"/records", object{"values": values})
	r.id = created.text("id")
	return created
}

// receive registers work. Without a deadline it gets the one that the program promises.
func (o *office) receive(register, holder string, due time.Time) *record {
	r, values := o.newRecord(register), object{}
	if holder != "" {
		values[r.c.AssignedField] = holder
	}
	if !due.IsZero() {
		values[r.c.KPI.Due] = due
	}
	created := o.create(r, values)
	r.receive(o.now(), r.c.Starts, cmp.Or(endOf(due), r.promiseIn(created).due))
	r.states[0].holder = created.text("values." + r.c.AssignedField)
	o.note(r, "received")
	if r.c.Slips != nil {
		slip := r.machine.do(o.leader, "POST", r.path()+"/slips/receipt", nil)
		r.lookupCode = regexp.MustCompile(`(\w{4}-){3}\w{4}`).FindString(slip.text("html"))
	}
	return r
}

// enterFromPaper registers a dossier that was received and finished earlier.
func (o *office) enterFromPaper(received, due, ended time.Time) {
	r := o.newRecord("dossiers")
	o.create(r, object{"NgayTiepNhan": received, "NgayHenTra": due, "NgayKetThucXuLy": ended, "TrangThaiHoSo": ready})
	r.list(ready, received, endOf(due), ended)
	o.note(r, fmt.Sprintf("from paper: received %s, due %s, ended %s", stamp(received), stamp(due), stamp(ended)))
}

func (o *office) search(m *machine, r *record, register, field string) answer {
	found := m.do(o.leader, "POST", "collections/"+register+"/search", object{"text": r.name, "limit": 200})
	return found.find("items", "values."+field, r.name)
}

// prepare draws up a dossier for an old resident. It isn't received until she signs it.
func (o *office) prepare() *record {
	r := o.newRecord("dossiers")
	r.machine, r.channel = o.office[0], "1" // She signs it in person.
	rows := fmt.Sprintf("Họ và tên|Ngày sinh|Giới tính|Quan hệ|Thôn\n%s|15/06/%d|Nữ|Chủ hộ|%s",
		r.name, 1930+3*int(o.now().Month()), hamlet)
	list := object{"content": testbook.OfRows(rows), "source": "Công an xã", "choices": object{
		"kind": "residents", "date": o.now().Format(time.DateOnly), "absent": "stay", "dates": "dmy",
	}}
	list["expect"] = r.machine.do(o.leader, "POST", "households/lists/preview", list).text("plan")
	r.machine.do(o.leader, "POST", "households/lists/import", list)
	resident := o.search(r.machine, r, "residents", "HoTen").text("id")
	r.id = r.machine.do(o.leader, "POST", "benefits/residents/"+resident, object{"action": "prepare"}).text("dossier")
	r.states = []state{{since: o.now(), status: "1"}}
	r.questions = questions{unanswered: true, isOther: true} // Only the citizen can answer some of them.
	o.note(r, "prepared")
	return r
}

// dispatch sends a document from the province.
func (o *office) dispatch() *record {
	r := o.newRecord("documents")
	o.province.do(admin, "POST", "province/documents", object{
		"number": fmt.Sprint(len(o.records), "/SNV"), "date": o.now().Format(time.DateOnly), "issuer": "Sở Nội vụ",
		"subject": r.name, "files": []object{{"name": "a.txt", "content": []byte(r.name)}},
	})
	r.machine.catchUp(o.province)
	arrived := o.search(r.machine, r, r.register, r.c.TitleField)
	r.id, r.unregistered = arrived.text("id"), true
	r.receive(o.now(), r.c.Starts, r.promiseIn(arrived).due)
	o.note(r, "sent by the province")
	return r
}

// certify makes an entry in a book of certification, which is paid for and finished at once.
func (o *office) certify(register string) *record {
	r, fee := o.newRecord(register), 2000*(5+o.rand.IntN(20))
	o.create(r, object{"Phi": fee})
	r.states = []state{{since: o.now(), received: o.now(), ended: o.now()}}
	r.payments = []payment{{o.now(), fee}}
	o.note(r, fmt.Sprint("paid ", fee))
	return r
}

// open reads a record for work. After some days that may happen on the other machine.
func (o *office) open(r *record) answer {
	if other := oneOf(o, o.office[:]...); other != r.machine && o.now().Sub(r.touched) > 2*oneDay {
		other.catchUp(r.machine)
		r.machine, r.touched = other, o.now()
	}
	return r.machine.do(o.leader, "GET", r.path(), nil)
}

// send makes a request about the record as it stands.
func (o *office) send(r *record, officer, method, path string, body object) answer {
	body["version"] = o.open(r).text("version")
	a, err := r.machine.try(officer, method, r.path()+path, body)
	if err != nil {
		o.t.Fatalf("%s, %v: %v", stamp(o.now()), r, err)
	}
	return a
}

// offers returns who may take each move that the record offers.
func (o *office) offers(r *record) map[string]string {
	by := map[string]string{}
	for _, m := range o.open(r).list("moves") {
		by[m.text("id")] = o.leader
	}
	if r.clerks || r.wanders && r.latest().holder != o.colleague {
		for _, m := range r.machine.do(o.clerk, "GET", r.path(), nil).list("moves") {
			by[m.text("id")] = o.clerk
		}
	}
	return by
}

func (o *office) move(r *record, id string) {
	m, _ := r.c.Move(id)
	officer, offered := o.offers(r)[id]
	if !offered {
		o.t.Fatalf("%s, %v: the move %s isn't offered", stamp(o.now()), r, id)
	}
	values, until := object{}, o.someDeadline(slices.MaxFunc([]time.Time{o.now(), r.latest().due}, time.Time.Compare))
	for _, name := range m.Asks {
		values[name] = o.valueFor(r, name)
	}
	if m.Clock == schema.ClockExtend {
		values[r.c.KPI.Due] = until
	}
	moved, before := o.send(r, officer, "POST", "/moves/"+id, object{"values": values}), r.latest()
	promised := r.promiseIn(moved)
	// The province's document is dated again when it is registered, as a prepared dossier is when it is signed.
	receives := m.Clock == schema.ClockStart || r.unregistered && id != "return"
	switch {
	case receives:
		r.states, r.unregistered = nil, false
		r.receive(o.now(), r.c.Starts, promised.due)
		r.step(o.now(), cmp.Or(m.To, r.c.Starts), promised)
	case m.Clock == schema.ClockExtend && m.Requests == "":
		r.extend(o.now(), endOf(until))
	default:
		r.step(o.now(), cmp.Or(m.To, r.latest().status), promised)
	}
	after := &r.states[len(r.states)-1]
	if after.holder = moved.text("values." + r.c.AssignedField); before.ended.IsZero() && !after.ended.IsZero() {
		after.finisher = officer
	}
	if receives {
		r.states[0].holder = after.holder
	}
	r.submitted = r.submitted || m.Requests != "" || id == "submit"
	r.canTakeBack = !receives
	o.done[r.register+" "+id]++
	o.note(r, id)
}

// handOver gives work to an officer, as a leader does when its holder is away.
func (o *office) handOver(r *record, to string) {
	row := object{"collection": r.register, "id": r.id, "version": o.open(r).text("version")}
	r.machine.do(o.leader, "POST", "batches", object{
		"action": "assign", "to": to, "handover": "away", "rows": []object{row},
	})
	r.hand(o.now(), to)
	o.note(r, "handed to "+to)
}

// changeProcedure gives an overdue dossier a procedure with a longer term. Only a leader's reason corrects its
// deadline.
func (o *office) changeProcedure(r *record, officer string, reason any) {
	changed := o.send(r, officer, "PATCH", "", object{"values": object{"MaTTHC": longProcedure, "LyDo": reason}})
	if due := r.promiseIn(changed).due; officer == o.leader && reason != nil {
		if !due.After(r.latest().due) {
			o.t.Fatalf("%v: the other procedure gives no later deadline", r)
		}
		r.correctFirst(due)
	}
	r.questions = questions{unanswered: true, isOther: true} // The new procedure has questions of its own.
	o.note(r, "another procedure")
}

func (o *office) valueFor(r *record, name string) any {
	switch f, _ := r.c.Field(name); {
	case name == r.c.AssignedField:
		return o.clerk
	case name == "BoPhan":
		return department
	case name == "HaiLong":
		return "good"
	case name == "SoDi":
		return fmt.Sprint(1000+o.done["actions"], "/UBND")
	case f.Type == schema.Date:
		return o.now().Format(time.DateOnly)
	case f.Type == schema.Datetime:
		return o.now()
	case f.Type == schema.List:
		return []string{"Tờ khai"}
	}
	return "Theo đề nghị"
}

// reopenBy changes a field in a way that sends finished work back to a status.
func (o *office) reopenBy(r *record, field, value, status string) {
	changed := o.send(r, o.leader, "PATCH", "", object{"values": object{field: value}})
	r.step(o.now(), status, r.promiseIn(changed))
	r.canTakeBack, r.submitted = false, r.submitted || r.c.Signed != nil
	o.note(r, "changed "+field)
}

func (o *office) takeBack(r *record) {
	step := o.open(r).text("take_back.id")
	r.machine.do(o.leader, "POST", r.path()+"/take-back", object{"step": step, "reason": "Bấm nhầm"})
	r.takeBack()
	r.canTakeBack = false
	r.corrections++
	o.note(r, "taken back")
}

func (o *office) pay(r *record) {
	fee := 2000 * (5 + o.rand.IntN(20))
	values := object{"Phi": fee, "NgayThuPhi": o.now(), "NguoiThuPhi": o.leader, "SoBienLai": r.id[:8]}
	o.send(r, o.leader, "PATCH", "", object{"values": values})
	r.payments = append(r.payments, payment{o.now(), fee})
	o.note(r, fmt.Sprint("paid ", fee))
}

// refund gives back some or all of what was paid.
func (o *office) refund(r *record) {
	amount := oneOf(o, 2000, 6000, r.paid(time.Time{}, o.now()))
	o.send(r, o.leader, "POST", "/refunds", object{"amount": amount, "reason": "Thu thừa"})
	r.payments = append(r.payments, payment{o.now(), -amount})
	o.note(r, fmt.Sprint("refunded ", amount))
}
