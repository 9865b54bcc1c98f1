package pairs

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/records/schema"
)

// registers returns a subject for each collection that officers write with the ordinary form.
func registers(pack *schema.Pack) (work, settings []*subject) {
	for _, c := range pack.Collections {
		if c.KeptBy != "" || !c.WrittenBy(schema.FromOffice) {
			continue
		}
		r := register{&subject{name: c.ID, reuse: 600}, c}
		r.begin, r.unsafe = r.create, r.breaksSafeReading
		r.addSteps()
		r.addEdits()
		r.addDeletion()
		r.addFiles()
		r.addFees()
		r.addDateCorrection()
		r.addLinks(pack)
		if add := particulars[c.ID]; add != nil {
			add(r)
		}
		if c.Place == schema.PlaceSettings {
			settings = append(settings, r.subject)
		} else {
			work = append(work, r.subject)
		}
	}
	return work, settings
}

// register builds the subject of one record of a collection.
type register struct {
	*subject
	c *schema.Collection
}

// add adds an action on the primary record.
func (r register) add(name string, kind actionKind, do func(u *user, path string)) {
	r.actions = append(r.actions, action{name, func(u *user) { do(u, u.record(primary)) }, kind})
}

func (r register) addState(actions ...string) { r.states = append(r.states, actions) }

func (r register) create(u *user) {
	values := u.newValues(r.c)
	for _, f := range r.c.Fields {
		if f.Link != nil && f.Required {
			origin, _ := u.machine.Pack().Collection(f.Link.To)
			u.create("origin", origin.ID, u.newValues(origin))
			values[f.Name] = u.id("origin")
		}
	}
	if r.c.Single { // Every run has the same record.
		maps.Copy(values, u.values(r.c, r.editedFields()...))
	}
	u.create(primary, r.c.ID, values)
}

const takeBack = "take-back"

func (r register) addSteps() {
	var statuses []string
	for _, m := range r.c.Moves {
		r.add(m.ID, step, func(u *user, path string) { u.move(path, m.ID) })
		if m.To != "" && m.To != r.c.Starts {
			statuses = append(statuses, m.To)
		}
	}
	if len(statuses) == 0 {
		return
	}
	for _, fact := range []string{r.c.StatusField, "LyDo", "YKien", "requests"} {
		r.passing = append(r.passing, primary+"."+fact)
	}
	r.add(takeBack, step, func(u *user, path string) {
		u.need(u.original.text("take_back.id") != "", "a step to take back")
		u.post(path+"/take-back", object{"step": u.original.text("take_back.id"), "reason": u.says()})
	})
	for _, closed := range []bool{false, true} { // The form sets one open status and one closed one.
		i := slices.IndexFunc(statuses, func(s string) bool { return r.c.Closed(object{r.c.StatusField: s}) == closed })
		if i >= 0 {
			r.add("status-"+statuses[i], optional, func(u *user, path string) {
				u.need(u.get(path).text("values."+r.c.StatusField) != statuses[i], "another status")
				u.edit(path, object{r.c.StatusField: statuses[i]})
			})
		}
	}
}

// editedFields returns the title, the holder, and a text that no step touches.
func (r register) editedFields() []string {
	names := []string{r.c.TitleField}
	if r.c.AssignedField != "" {
		names = append(names, r.c.AssignedField)
	}
	for _, name := range []string{"GhiChu", "DiaChi", "DiaDiem", "CoQuan", "TruongThon", "CanCu"} {
		if _, ok := r.c.Field(name); ok && name != r.c.TitleField {
			return append(names, name)
		}
	}
	return names
}

func (r register) addEdits() {
	for _, name := range r.editedFields() {
		kind := minor
		if name == r.c.TitleField {
			kind = ordinary
		}
		r.add("edit-"+name, kind, func(u *user, path string) { u.edit(path, u.values(r.c, name)) })
	}
	if s := r.c.Secret; s != nil {
		r.add("restrict", ordinary, func(u *user, path string) {
			u.edit(path, object{s.Flag: true, s.About: u.accused()})
			u.restricted = u.restricted || u.refusal == ""
		})
	}
}

func (u *user) accused() string { return u.Clerks[3] }

// leak returns the role of a record that the accused officer reads although it or its origin was restricted.
func (u *user) leak() string {
	if !u.restricted {
		return ""
	}
	for _, role := range slices.Sorted(maps.Keys(u.records)) {
		if u.peek(u.accused(), u.records[role]).value != nil {
			return role
		}
	}
	return ""
}

func (r register) addDeletion() {
	if r.c.Single {
		return
	}
	r.add("delete", ordinary, (*user).remove)
	r.add("restore", ordinary, (*user).restore)
	r.addState("delete")
}

func (r register) addFiles() {
	if !slices.ContainsFunc(r.c.Fields, func(f *schema.Field) bool { return f.Type == schema.Files }) {
		return
	}
	r.add("attach", minor, func(u *user, path string) {
		u.post(fmt.Sprint(path, "/files?name=scan", u.side, ".txt"), []byte(fmt.Sprint("scan ", u.side)))
		u.attached = true
	})
	r.add("detach", minor, func(u *user, path string) {
		hash := u.get(path).first("files", fmt.Sprint("scan", before)).text("hash")
		u.need(hash != "", "a file")
		u.call("DELETE", path+"/files/"+hash, nil)
	})
	r.addState("attach")
}

func (r register) addFees() {
	fee := r.c.Fee
	if fee == nil {
		return
	}
	r.add("change-fee", ordinary, func(u *user, path string) { u.edit(path, object{fee.Amount: 30_000 + 1000*u.side}) })
	r.show = func(u *user, v view) {
		if fee.Receipt == "" || u.notes["paid"] != "" {
			book := u.get("cash?from=" + u.day(0) + "&to=" + u.day(0))
			u.showCash(v, book.having("payments", u.id(primary)))
		}
	}
	if fee.Receipt == "" { // It is paid when the record is made.
		return
	}
	takeFee := func(u *user, path string) {
		values := u.get(path).at("values")
		u.need(values.text(fee.Paid) == "" && values.text(fee.Exemption) == "", "a fee that is due")
		u.edit(path, object{fee.Paid: u.Now().UTC(), fee.Officer: u.officer, fee.Receipt: u.says()})
		u.notes["paid"] = "yes"
	}
	r.add("take-fee", minor, takeFee)
	r.addRefunds(takeFee)
	r.add("exempt", ordinary, func(u *user, path string) { u.edit(path, u.values(r.c, fee.Exemption)) })
	r.addState("take-fee")
}

// addLinks adds the making of each kind of linked record, and work on one that was made before.
func (r register) addLinks(pack *schema.Pack) {
	for _, link := range pack.LinksTo(r.c.ID) {
		c := link.Collection
		r.add("make-"+c.ID, minor, func(u *user, _ string) {
			values := u.newValues(c)
			values[link.Field.Name] = u.id(primary)
			if slices.Contains(link.Field.Link.Asks, c.AssignedField) {
				values[c.AssignedField] = u.Clerks[u.side]
			}
			u.create(fmt.Sprint(c.ID, u.side), c.ID, values)
		})
		r.addState("make-" + c.ID)
		linked := fmt.Sprint(c.ID, before)
		r.add("edit-"+c.ID, minor, func(u *user, _ string) { u.edit(u.record(linked), u.values(c, c.TitleField)) })
		for _, m := range c.Moves {
			if slices.Contains(m.From, c.Starts) && (m.Approves || slices.Contains(m.Asks, c.AssignedField)) {
				r.add(m.ID+"-"+c.ID, minor, func(u *user, _ string) { u.move(u.record(linked), m.ID) })
			}
		}
	}
}

// breaksSafeReading checks that money which was taken apart is shown, and that an issued document has its signed text.
func (r register) breaksSafeReading(_ *user, m merge) string {
	for _, side := range m.sides {
		if m.start["cash.taken"] == "" && side["cash.taken"] != "" {
			if !strings.Contains(m.view["cash.receipts"], side["cash.receipts"]) {
				return "a payment has left the cash book"
			}
		}
	}
	if refunds(m.view) < refunds(m.sides[0])+refunds(m.sides[1])-refunds(m.start) {
		return "a refund has left the cash book"
	}
	title, status := primary+"."+r.c.TitleField, primary+"."+r.c.StatusField
	isSigned := func(v view) bool { return r.c.Frozen != nil && slices.Contains(r.c.Frozen.Statuses, v[status]) }
	signedThis := func(side view) bool { return isSigned(side) && side[title] == m.view[title] }
	if isSigned(m.view) && !slices.ContainsFunc(m.sides[:], signedThis) {
		return "a signed document shows a text that nobody signed"
	}
	return ""
}

// particulars add what only one register has.
var particulars = map[string]func(register){
	"dossiers": func(r register) {
		r.add("prepared", setup, func(u *user, _ string) {
			addHamlet(u)
			u.importList("residents", family)
			u.records["resident"] = u.find("residents", "Mai")
			id := u.post("benefits/residents/"+u.id("resident"), object{"action": "prepare"}).text("dossier")
			u.records = map[string]string{primary: recordPath("dossiers", id)}
		})
		r.addState("prepared")
		r.add("correct-deadline", ordinary, func(u *user, path string) {
			record := u.open(path)
			u.need(record.text("values.NgayHenTra") != "", "a deadline")
			values := object{"HenTraLanDau": u.typed(u.day(60 + u.side))}
			u.call("PATCH", path, object{"version": record.text("version"), "values": values, "reason": u.says()})
		})
	},
	"documents": func(r register) {
		r.install = holdSeries
		r.add("from-province", setup, func(u *user, _ string) {
			u.fromProvince("province/documents", object{
				"number": "12/" + u.word, "date": u.day(0), "issuer": "Sở Nội vụ", "subject": u.word + " của tỉnh",
				"files": []object{{"name": "a.txt", "content": []byte("a")}},
			})
			u.records[primary] = u.find("documents", "của tỉnh")
		})
		r.addState("from-province")
	},
	"outgoing": func(r register) {
		r.install = holdSeries
		r.add("dispatch", ordinary, func(u *user, path string) {
			const to = "01279" // another commune of the province
			files := append([]string{}, u.get(path).each("files", "hash")...)
			u.post("dispatch/outgoing/"+u.id(primary), object{"to": []string{to}, "files": files})
		})
		r.addState("attach", "sign", "issue")
		r.show = func(u *user, v view) {
			u.showRows(v, "addressee", u.peek(u.officer, "dispatch/outgoing/"+u.id(primary)).list("addressees"), "code", "state")
		}
	},
}

// holdSeries makes the main machine give the documents their numbers.
func holdSeries(u *user) {
	for _, series := range []string{"documents", "outgoing"} {
		u.put("numbering/series/"+series+"/holder", object{"device": u.machine.Device})
		u.post("numbering/series/"+series+"/confirm", object{"last": 0, "today": u.day(0)})
	}
}
