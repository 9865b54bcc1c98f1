package scores

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// hireNine replaces the officers but the chairman by nine, who are all scored.
func (m *machine) hireNine() {
	m.people = m.people[:1]
	for i := range 9 {
		id := fmt.Sprint("o", i)
		m.people = append(m.people, Officer{ID: id, Name: "Cán bộ " + id, Roles: []string{"chuyen-mon"}})
	}
}

// generate saves tasks, petitions and copies of the weeks around December.
func (m *machine) generate(seed uint64, records int) {
	random := rand.New(rand.NewPCG(seed, 0))
	for range records {
		officer, given := fmt.Sprint("o", random.IntN(9)), random.IntN(55)-15
		due, ended := given+1+random.IntN(12), day(given+random.IntN(16))+1
		more := values{}
		if random.IntN(6) == 0 {
			more["HanDau"] = day(due - 1)
		}
		switch finished := random.IntN(8) > 0; random.IntN(3) {
		case 0:
			more["SoSanPham"], more["DotXuat"] = int64(1+random.IntN(3)), random.IntN(9) == 0
			if finished {
				more["NgayXong"], more["TrangThai"] = ended, "done"
			}
			m.task(officer, []string{"DC.01", "DC.05", "DC.15", ""}[random.IntN(4)], given, due, 0, more)
		case 1:
			more["NoiDung"], more["CanBoXuLy"], more["TrangThai"] = "Thử", officer, "processing"
			more["NgayTiepNhan"], more["HanGiaiQuyet"] = day(given), day(due)
			if finished {
				more["NgayGiaiQuyet"], more["TrangThai"] = ended, "resolved"
			}
			m.node.Create("petitions", more)
		default:
			m.node.Create("copies", values{
				"NguoiYeuCau": "Thử", "GiayTo": "Học bạ", "SoBan": int64(2), "NgayChungThuc": day(given),
				"NguoiThu": officer,
			})
		}
	}
}

// recount works out December from the records' own fields, and shares no code with the program.
const recount = `
with month as (select unixepoch('2026-12-01', '-7 hours') * 1000 as first,
    unixepoch('2027-01-01', '-7 hours') * 1000 - 1 as last),
work as (select coalesce(v->>'NguoiLam', v->>'CanBoXuLy', v->>'NguoiThu') as officer,
    coalesce(v->>'NgayGiao', v->>'NgayTiepNhan', v->>'NgayChungThuc') as given,
    coalesce(v->>'NgayXong', v->>'NgayGiaiQuyet', v->>'NgayChungThuc', 1e15) as ended,
    coalesce(v->>'Han', v->>'HanGiaiQuyet', 1e15) as due, coalesce(v->>'HanDau', 1e15) as first_due,
    coalesce(v->>'DotXuat', 0) as extra,
    case c when 'copies' then 1.6 when 'petitions' then 9.0 else v->>'SoSanPham' *
      case v->>'MaSanPham' when 'DC.01' then 1.0 when 'DC.05' then 12.0 when 'DC.15' then 6.0 else 0 end end as weight
  from records),
lines as (select *, ended <= last as done, (due < min(ended, last)) + (first_due < min(ended, last)) as delays
  from work, month where given <= last and ended >= first),
sums as (select officer, sum(given >= first) as received, sum(done) as finished, sum(delays > 0) as late,
    sum(not done) as open, sum(weight * (not extra and (done or due < last))) as assigned,
    sum(weight * done) as a, sum(weight * done * (1 - 0.25 * delays)) as c from lines group by officer)
select officer, received, finished, late, open,
  printf('%.2f', 1e-9 + 70 * (2 * min(1, a / assigned) + min(1, c / assigned)) / 3) from sums order by officer;`

func TestAGeneratedMonthOfNineOfficersEqualsARecountInSQL(t *testing.T) {
	if _, err := exec.LookPath("sqlite3"); err != nil {
		t.Skip("sqlite3 isn't installed")
	}
	m := newScoringOffice(t)
	m.hireNine()
	m.acceptProposals()
	m.goTo(70)
	m.generate(1, 700)
	script := "create table records(c, v);\n"
	for _, register := range []string{"tasks", "petitions", "copies"} {
		for _, record := range m.node.All(register) {
			encoded := testkit.Must(json.Marshal(record.Values))
			script += fmt.Sprintf("insert into records values('%s', '%s');\n", register, encoded)
		}
	}
	sqlite := exec.Command("sqlite3", "-bail")
	sqlite.Stdin = strings.NewReader(script + recount)
	want, err := sqlite.CombinedOutput()
	if err != nil {
		t.Fatalf("sqlite3: %v: %s", err, want)
	}
	var got string
	for _, r := range m.table("chair", december).Rows[1:] {
		got += fmt.Sprintf("%s|%d|%d|%d|%d|%.2f\n", r.Officer, r.Received, r.Finished, r.Late, r.Open, *r.Score.Result)
	}
	testkit.Equal(t, "the table", got, string(want))
	t.Log(got)
}

func TestMachinesThatWereApartForAMonthAgreeAfterSyncing(t *testing.T) {
	box := newScoringOffice(t)
	laptop := machineOf(t, box.world, box.world.Laptop(testkit.Commune))
	box.hireNine()
	laptop.hireNine()
	box.acceptProposals()
	contested := box.task("o1", "DC.05", -7, 20, 0)
	box.world.Sync(box.node, laptop.node)
	for i, m := range []*machine{box, laptop} {
		m.goTo(5 + 3*i)
		m.node.Edit("tasks", contested, values{"NguoiLam": fmt.Sprint("o", 2+i)})
	}
	box.goTo(33)
	for i, m := range []*machine{box, laptop} {
		m.goTo(33 + i)
		m.generate(uint64(i), 80)
		m.take("o0", "o0", stating("DC.05", int64(1+i)))
		m.settle(december, "o4")
	}
	first := *box.sheet("o4").Score
	everything := func(m *machine) string {
		all := []any{m.table("chair", december)}
		for _, officer := range m.people {
			all = append(all, m.sheet(officer.ID))
		}
		return string(testkit.Must(json.Marshal(all)))
	}
	if everything(box) == everything(laptop) {
		t.Fatal("the machines agree before syncing")
	}
	box.world.Sync(box.node, laptop.node)
	if everything(box) != everything(laptop) {
		t.Error("the machines disagree after syncing")
	}
	testkit.Equal(t, "statements", len(laptop.sheet("o0").Events), 2)
	twice := laptop.sheet("o4")
	testkit.Equal(t, "the first confirmation", show(twice.Score.Total, &twice.Score.Assigned),
		show(first.Total, &first.Assigned))
	testkit.Equal(t, "what came later is pointed out", twice.Outdated && len(twice.Later) > 0, true)
}
