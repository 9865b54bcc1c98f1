package overview_test

import (
	"encoding/json"
	"fmt"
	"os/exec"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
)

// The shipped figures, written a second time in SQL from the records' own fields.
const sqlRecords = `
create table r as select c, v, flagged,
  coalesce(v->>'NgayTiepNhan', v->>'NgayGiao', v->>'NgayNhan', v->>'NgayDen', v->>'NgayChungThuc') as began,
  coalesce(v->>'NgayKetThucXuLy', v->>'NgayGiaiQuyet', v->>'NgayXong') as ended,
  coalesce(v->>'NgayHenTra', v->>'HanGiaiQuyet', v->>'Han') as due,
  coalesce(v->>'HenTraLanDau', v->>'HanDau') as first, null as promised, null as extended,
  v->>'NgayYeuCauBoSung' as paused, v->>'NgayDuGiayTo' as resumed,
  coalesce(v->>'TrangThaiHoSo', v->>'TrangThai') as status,
  coalesce(v->>'NgayYeuCauBoSung' > coalesce(v->>'NgayDuGiayTo', 0), 0) as waits, 0 as closed,
  coalesce(v->>'Thon', '-') as hamlet, coalesce(v->>'BoPhan', '-') as department,
  coalesce(v->>'MaTTHC', v->>'LinhVuc', v->>'DoKhan', v->>'GiayTo', iif(c = 'letters', v->>'Loai', null), '-') as kind,
  coalesce(v->>'GiaoCho', v->>'CanBoXuLy', v->>'NguoiLam', v->>'NguoiThu', '-') as officer
from records;
update r set due = due + 86399999 where (due + 7*3600000) % 86400000 = 0;
update r set first = first + 86399999 where (first + 7*3600000) % 86400000 = 0;
update r set extended = first where due isnull or due > first;
update r set promised = coalesce(first, due);
update r set promised = case
    when ended isnull and (waits or status = '5') then null
    when waits then promised + max(0, ended - paused)
    when paused notnull and first < resumed then resumed + first - paused
    else promised end
  where paused isnull or paused <= promised;
update r set due = null, waits = 1 where waits or status = '5';
update r set closed = 1 where status in ('3','7','8','9','10','refused','forwarded','resolved','confirming','closed',
  'published','done','passed','kept','returned');
`

// Among the work of no officer, a task that waits for approval is late for its approver, and so isn't blamed there.
const sqlPeriod = `with p as materialized (select *,
  not coalesce($unassigned and status = 'approval' and ended isnull and coalesce(began, 0) <= promised, 0) as blamed,
  began between $from and $to as came, ended between $from and $to as went, coalesce(began, 0) <= $to as there,
  ended between $from and $to and coalesce(status, '') not in ('3','7','8','returned') as solved,
  coalesce(began <= $to, coalesce(status, '') not in ('3','7','8','returned'))
    and (ended > $to or ended is null and not closed) as open from r)`

func sqlFigures() map[string]string {
	n := func(of, where string) string {
		if of == "all" {
			return "total(c != 'copies' and (" + where + "))"
		}
		return "total(c = '" + of + "' and (" + where + "))"
	}
	share := func(of, whole, part string) string {
		return "(100 * " + n(of, "("+whole+") and ("+part+")") + " / " + n(of, whole) + ")"
	}
	kept := func(of string) string {
		return share(of, "open or went and promised notnull", "iif(open, coalesce(promised >= $passed, 1), ended <= promised)")
	}
	f := map[string]string{
		"dossiers.online_share":       share("dossiers", "came and v->>'KenhThucHien' notnull", "v->>'KenhThucHien' = '2'"),
		"dossiers.scanned_share":      share("dossiers", "came", "v->>'TepDinhKem' notnull"),
		"dossiers.supplement_share":   share("dossiers", "came", "v->>'NgayYeuCauBoSung' notnull"),
		"dossiers.no_channel":         n("dossiers", "came and v->>'KenhThucHien' isnull"),
		"dossiers.no_ending":          n("dossiers", "came and closed and ended isnull"),
		"dossiers.no_status":          n("dossiers", "(open or went) and status isnull"),
		"dossiers.no_receipt":         n("dossiers", "(open or went) and began isnull"),
		"dossiers.fees":               "total(iif(v->>'NgayThuPhi' between $from and $to, v->>'Phi', 0))",
		"signatures.fees":             "0", // These two books stay empty.
		"transactions.fees":           "0",
		"dossiers.refused":            n("dossiers", "went and status = '3'"),
		"dossiers.withdrawn":          n("dossiers", "went and status = '7'"),
		"dossiers.stopped":            n("dossiers", "went and status = '8'"),
		"petitions.satisfaction":      share("petitions", "went and v->>'HaiLong' notnull", "v->>'HaiLong' = 'good'"),
		"petitions.topic_corrected":   n("petitions", "came and v->>'GoiYLinhVuc' notnull"),
		"petitions.unit_corrected":    n("petitions", "came and v->>'GoiYBoPhan' notnull"),
		"petitions.urgency_corrected": n("petitions", "came and v->>'GoiYKhan' notnull"),
		"copies.made":                 "total(iif(c = 'copies' and came, v->>'SoBan', 0))",
		"copies.fees":                 "total(iif(c = 'copies' and came, v->>'Phi', 0))",
		"all.wrong":                   n("all", "there and flagged"),
		"all.incomplete":              n("all", "c != 'documents' and there and (began isnull or status isnull or due isnull and not waits and not closed)"),
		"documents.incomplete":        n("documents", "there and (began isnull or v->>'SoVanBan' isnull or v->>'CoQuan' isnull)"),
		"all.conflicting":             "0", // one writer makes none
		"all.bad_phone":               n("all", "there and length(v->>'SoDienThoai') < 10"),
		"dossiers.bad_number":         n("dossiers", "there and length(v->>'MaDoiTuong') != 12 and coalesce(v->>'LoaiDoiTuong', '0') = '0'"),
		"all.stale":                   n("all", "blamed and open and coalesce(promised + 30*86400000, began + 90*86400000) < $passed"),
		"qd766.synced":                "0.06 * " + share("dossiers", "came", "v->>'MaTrenCong' notnull"),
		"qd766.on_time":               "0.2 * " + kept("dossiers"),
		"qd766.results":               "0.06 * " + share("dossiers", "went or open", "solved and v->>'MaKetQua' notnull"),
		"qd766.scanned":               "0.04 * " + share("dossiers", "came", "v->>'TepDinhKem' notnull"),
		"qd766.petitions":             "coalesce(0.06 * " + kept("petitions") + ", 6)",
	}
	for _, of := range append([]string{"all"}, registers...) {
		f[of+".received"], f[of+".resolved"], f[of+".open"] = n(of, "came"), n(of, "solved"), n(of, "open")
		f[of+".overdue"] = n(of, "blamed and open and promised < $passed")
		f[of+".reopened"] = "0" // Only steps reopen work. The test in testkit/audit takes them.
		f[of+".on_time"] = share(of, "went and promised notnull", "ended <= promised")
		f[of+".punctual"] = share(of, "went and promised notnull or blamed and open and promised < $passed", "went and ended <= promised")
		f[of+".extended"] = n(of, "went and extended notnull or open and extended < $passed")
		f[of+".days"] = "avg(iif(c = '" + of + "' and solved and ended >= began, (ended - began) / 60000, null)) / 1440"
	}
	passing := func(failing, whole string) string {
		return "max(0, 100 - 100 * (" + failing + ") / " + n("all", whole) + ")"
	}
	f["quality.right"], f["quality.live"] = passing(f["all.wrong"], "there"), passing(f["all.stale"], "open")
	f["quality.complete"] = passing(f["all.incomplete"]+"+"+f["documents.incomplete"], "there")
	f["quality.clean"] = passing(f["all.bad_phone"]+"+"+f["dossiers.bad_number"], "there")
	f["quality.score"] = fmt.Sprintf("(%s + %s + %s + coalesce(%[4]s, 0)) / (3 + (%[4]s notnull))", f["quality.right"], f["quality.complete"], f["quality.clean"], f["quality.live"])
	f["qd766.satisfied"] = "coalesce(0.06 * " + f["petitions.satisfaction"] + ", 6)"
	online := share("dossiers", "came and v->>'KenhThucHien' notnull",
		"v->>'KenhThucHien' = '2' and v->>'MaKetQua' notnull")
	f["qd766.online"] = "min(6, 0.12 * " + online + " * " + f["qd766.synced"] + " / 6)"
	f["qd766.transparency"], f["qd766.progress"], f["qd766.measured"] = f["qd766.synced"], f["qd766.on_time"], "0"
	noChannelKnown := n("dossiers", "came") + " > 0 and " + n("dossiers", "came and v->>'KenhThucHien' notnull") + " = 0"
	f["qd766.measured"] += " + iif(" + noChannelKnown + ", null, 0)"
	for _, id := range []string{"synced", "on_time", "online", "results", "scanned", "petitions", "satisfied"} {
		f["qd766.measured"] += " + coalesce(" + f["qd766."+id] + ", 0)"
	}
	return f
}

// question is a range, and a condition on the records.
type question struct {
	tally.Range
	where string
}

// askSQL has SQLite work out every figure for each question. Nil is SQL's null.
func (o *office) askSQL(questions []question) (answers []map[string]*float64) {
	var script strings.Builder
	script.WriteString("create table records(c, v, flagged);\n")
	for _, name := range registers {
		c, _ := o.pack.Collection(name)
		o.must(o.Each(name, func(values map[string]any) error {
			encoded, err := json.Marshal(values)
			fmt.Fprintf(&script, "insert into records values('%s', '%s', %t);\n", name, encoded, len(c.Flags(values)) > 0)
			return err
		}))
	}
	script.WriteString(sqlRecords)
	columns := []string{
		`(select count(*) from r where began <= $to) as "received so far"`,
		`(select count(*) from r where began <= $to or ended <= $to or promised <= $to or first <= $to
		  or v->>'NgayThuPhi' <= $to) as "dated so far"`,
	}
	for id, sql := range sqlFigures() {
		columns = append(columns, fmt.Sprintf("%s as %q", sql, id))
	}
	for _, q := range questions {
		script.WriteString(strings.NewReplacer(
			"$unassigned", fmt.Sprint(q.where == "officer = '-'"),
			"$from", fmt.Sprintf("(unixepoch('%s', '-7 hours') * 1000)", q.From),
			// A deadline on a period's last millisecond is missed within that period, once the clock has passed it.
			"$passed", fmt.Sprintf("min(%d, unixepoch('%s', '+17 hours') * 1000)", o.now.Load(), q.To),
			"$to", fmt.Sprintf("min(%d, unixepoch('%s', '+17 hours') * 1000 - 1)", o.now.Load(), q.To),
		).Replace(sqlPeriod + " select " + strings.Join(columns, ", ") + " from p where " + q.where + ";\n"))
	}
	sqlite := exec.Command("sqlite3", "-json", "-bail")
	sqlite.Stdin = strings.NewReader(script.String())
	out, err := sqlite.CombinedOutput()
	if err != nil {
		o.t.Fatalf("sqlite3: %v: %.500s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		var rows []map[string]*float64
		o.must(json.Unmarshal([]byte(line), &rows))
		answers = append(answers, rows[0])
	}
	return answers
}
