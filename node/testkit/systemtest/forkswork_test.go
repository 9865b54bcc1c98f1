//go:build linux && integration

package systemtest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/testkit/testbook"
)

// forkTally is what the officers have saved, by the test's own count.
type forkTally []*talliedRecord

type talliedRecord struct {
	register, id string
	values       values
	cash         map[string]int // in đồng, by day
	doubted      bool           // its fee was changed before it was saved again, which the cash must mark
}

func (r *talliedRecord) path() string { return "collections/" + r.register + "/records/" + r.id }

// forkDay is the work of a day at the main machine that a colleague follows up.
type forkDay struct{ petition, unpaid, corrected, redated, refunded, birth *talliedRecord }

const forkMother = "Lò Thị Mẫu"

func (f *forkedOffice) note(register, id string, v values) *talliedRecord {
	r := &talliedRecord{register: register, id: id, values: v, cash: map[string]int{}}
	f.tally = append(f.tally, r)
	return r
}

func (f *forkedOffice) create(m *forkMachine, register string, v values) *talliedRecord {
	var r record
	m.do("POST", "collections/"+register+"/records", values{"values": v}, &r)
	return f.note(register, r.ID, v)
}

// open waits until a machine shows a record as it was last saved, and returns its version.
func (f *forkedOffice) open(m *forkMachine, want *talliedRecord) (version string) {
	eventually(f.T, "a record at "+m.name, func() (err error) {
		version, err = want.compare(m)
		return err
	})
	return version
}

func (f *forkedOffice) edit(m *forkMachine, r *talliedRecord, v values) {
	m.do("PATCH", r.path(), values{"version": f.open(m, r), "values": v, "reason": "Ghi nhầm"}, nil)
	maps.Copy(r.values, v)
}

// newName returns a name that no record of the tally has.
func (f *forkedOffice) newName() string {
	return fmt.Sprintf("Lò Văn %c%c", 'A'+len(f.tally)/26, 'a'+len(f.tally)%26)
}

func (f *forkedOffice) day(ago int) string { return f.today.AddDate(0, 0, -ago).Format(time.DateOnly) }

func (f *forkedOffice) moment(daysAgo int) string {
	return f.today.AddDate(0, 0, -daysAgo).UTC().Format(time.RFC3339)
}

// importMother imports a list of residents, without which no birth is proposed.
func (f *forkedOffice) importMother() {
	f.create(f.main, "hamlets", values{"Ten": "Nà Mẫu"})
	rows := "Họ và tên|Ngày sinh|Giới tính|Quan hệ|Thôn\n" + forkMother + "|23/04/1995|Nữ|Chủ hộ|Nà Mẫu"
	file := values{
		"content": testbook.OfRows(rows), "source": "Công an xã",
		"choices": values{"kind": "residents", "date": f.day(30), "absent": "stay", "dates": "dmy"},
	}
	var preview struct{ Plan string }
	f.main.do("POST", "households/lists/preview", file, &preview)
	file["expect"] = preview.Plan
	f.main.do("POST", "households/lists/import", file, nil)
	var residents found
	f.main.do("POST", "collections/residents/search", values{}, &residents)
	f.mother = f.note("residents", residents.Items[0].ID, values{"HoTen": forkMother}).id
}

func (f *forkedOffice) serveCitizens() forkDay {
	f.acceptBirth(f.main, f.registerBirth())
	f.takeFee()
	return forkDay{
		petition:  f.create(f.main, "petitions", values{"NoiDung": "Đường hỏng", "NguoiGui": f.newName()}),
		unpaid:    f.create(f.main, "dossiers", values{"MaTTHC": "2.000635", "ChuHoSo": f.newName()}),
		corrected: f.takeFee(), redated: f.takeFee(), refunded: f.takeFee(), birth: f.registerBirth(),
	}
}

func (f *forkedOffice) takeFee() *talliedRecord {
	r := f.create(f.main, "dossiers", values{
		"MaTTHC": "2.000635", "ChuHoSo": f.newName(), "Phi": 8000.0, "NgayThuPhi": f.moment(0),
	})
	r.cash[f.day(0)] = 8000
	return r
}

func (f *forkedOffice) registerBirth() *talliedRecord {
	r := f.create(f.main, "dossiers", values{
		"MaTTHC": "1.001193", "ChuHoSo": forkMother, "TenMe": forkMother,
		"TenTre": f.newName(), "NgaySinhTre": f.day(3),
	})
	f.main.do("POST", r.path()+"/moves/finish", values{"version": f.open(f.main, r), "values": values{}}, nil)
	r.values["TrangThaiHoSo"] = "9"
	return r
}

func (f *forkedOffice) acceptBirth(m *forkMachine, dossier *talliedRecord) {
	f.open(m, dossier)
	var answer struct{ Events []struct{ Resident string } }
	m.do("PUT", "residents/events/"+dossier.id, values{"verdict": "accepted", "resident": f.mother}, &answer)
	f.note("residents", answer.Events[0].Resident, values{"HoTen": dossier.values["TenTre"]})
}

// followUp is the colleague's work at the PC. It has reached the main machine when this returns.
func (f *forkedOffice) followUp(day forkDay) {
	f.acceptBirth(f.pc, day.birth)
	f.edit(f.pc, day.unpaid, values{"Phi": 16000.0, "NgayThuPhi": f.moment(0)})
	day.unpaid.cash[f.day(0)] = 16000
	f.edit(f.pc, day.corrected, values{"Phi": 7000.0})
	day.corrected.cash[f.day(0)] = 7000
	f.edit(f.pc, day.redated, values{"NgayThuPhi": f.moment(1)})
	day.redated.cash = map[string]int{f.day(1): 8000}

	refund := values{"version": f.open(f.pc, day.refunded), "amount": 3000, "reason": "Thu thừa"}
	f.pc.do("POST", day.refunded.path()+"/refunds", refund, nil)
	day.refunded.cash[f.day(0)] -= 3000

	f.edit(f.pc, day.petition, values{"DiaDiem": "Nhà " + f.newName()})
	f.open(f.main, f.create(f.pc, "tasks", values{"NoiDung": "Gặp " + f.newName(), "TuPhanAnh": day.petition.id}))
}

// check waits until the machines show exactly the tally. Every record must be under the id that it was given first, so
// a task's link leads to the right citizen's petition.
func (f *forkedOffice) check(machines ...*forkMachine) {
	f.Helper()
	for _, m := range machines {
		eventually(f.T, "the tally at "+m.name, func() error {
			<-time.After(200 * time.Millisecond) // Comparing without a pause would take the processor from the nodes.
			if err := f.compareRecords(m); err != nil || m == f.province {
				return err // A province has no cash.
			}
			return errors.Join(f.compareCash(m), m.checkInbox(), m.settled())
		})
	}
}

func (f *forkedOffice) compareRecords(m *forkMachine) error {
	counts := map[string]int{}
	for _, want := range slices.Backward(f.tally) {
		if m == f.province && want.register == "residents" { // A province shows nobody those.
			continue
		}
		if _, err := want.compare(m); err != nil {
			return err
		}
		counts[want.register]++
	}
	for register, want := range counts {
		if got, err := m.page.total(register, values{}); err != nil || got != want {
			return errors.Join(err, fmt.Errorf("it has %d %s, want %d", got, register, want))
		}
	}
	return nil
}

// compare returns an error unless a machine has the record's values, each alone or in a conflict.
func (r *talliedRecord) compare(m *forkMachine) (version string, err error) {
	var got record
	if err := m.ask("GET", r.path(), nil, &got); err != nil {
		return "", err
	}
	for field, want := range r.values {
		if !got.holds(field, want) {
			return "", fmt.Errorf("%s of %s is %+v, want %v", field, r.path(), got.Cells[field], want)
		}
	}
	return got.Version, nil
}

func (f *forkedOffice) compareCash(m *forkMachine) (err error) {
	var cash struct {
		Total    int
		Payments []struct {
			ID              string
			Amount          int
			PaidMS          int64 `json:"paid_ms"`
			Conflict, Twice bool
		}
	}
	if err := m.ask("GET", "cash?from="+f.day(1)+"&to="+f.day(-1), nil, &cash); err != nil {
		return err
	}
	total := 0
	for _, r := range f.tally {
		got, marked := map[string]int{}, false
		for _, p := range cash.Payments {
			if p.ID == r.id { // A refund falls on the next day if the test runs past midnight.
				got[min(time.UnixMilli(p.PaidMS).In(vietnam).Format(time.DateOnly), f.day(0))] += p.Amount
				marked = marked || p.Conflict || p.Twice
			}
		}
		maps.DeleteFunc(got, func(_ string, amount int) bool { return amount == 0 })
		if marked != r.doubted || !maps.Equal(got, r.cash) {
			err = errors.Join(err, fmt.Errorf("the cash has %v (marked: %t) for %+v", got, marked, *r))
		}
		total += got[f.day(0)] + got[f.day(1)]
	}
	if cash.Total != total {
		err = errors.Join(err, fmt.Errorf("the cash has %d in all, want %d", cash.Total, total))
	}
	return err
}

func (m *forkMachine) checkInbox() error {
	var inbox struct{ Items []values }
	if err := m.ask("GET", "inbox?kind=late", nil, &inbox); err != nil || len(inbox.Items) == 0 {
		return err
	}
	return fmt.Errorf("edits wait in the inbox: %v", inbox.Items)
}
