package sample

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Sign-in names of the office's leaders.
const (
	Chairman = "chu-tich"
	Chief    = "chanh-van-phong"
)

// Names of the officers mot-cua and ho-tich, who enter the records. No generated citizen has either.
const (
	Clerk     = "Nông Thị Nhung"
	Registrar = "Hoàng Văn Khiêm"
)

type department struct {
	name, parent, head string
	members            []string
}

// The departments. The demo's machines bring the officers mot-cua and ho-tich themselves.
var (
	chancery = department{"Văn phòng", "", Chief, []string{"van-thu", "ho-tich"}}
	economy  = department{"Phòng Kinh tế", "", "truong-kinh-te", []string{"dia-chinh", "nong-nghiep"}}
	society  = department{"Phòng Văn hóa - Xã hội", "", "truong-van-hoa", []string{"van-hoa"}}
	counter  = department{"Bộ phận một cửa", chancery.name, Chief, []string{"mot-cua"}}
)

var staff = []struct{ id, role string }{
	{Chairman, "lanh-dao"}, {Chief, "chuyen-mon"}, {economy.head, "chuyen-mon"}, {society.head, "chuyen-mon"},
	{"van-thu", "mot-cua"}, {"dia-chinh", "chuyen-mon"}, {"nong-nghiep", "chuyen-mon"}, {"van-hoa", "chuyen-mon"},
}

// fieldsOfWork lets the demo's dossiers be assigned with one click.
var fieldsOfWork = map[string][]string{
	Chief: {"Chứng thực", "Hộ tịch"}, "dia-chinh": {"Đất đai"}, "van-hoa": {"Bảo trợ xã hội"},
}

// office generates the registers other than those of the counter.
type office struct {
	*maker
	scope   crdt.Scope
	records []Record
}

// Office is like [Generate], and adds everything else that an office keeps: officers, departments, hamlets, and ten
// weeks of meetings, documents, letters and their tasks. Records that others link to have keys, whose IDs depend on the
// scope.
func Office(seed uint64, now time.Time, pack *schema.Pack, scope crdt.Scope) []Record {
	return officeWith(generate(seed, now, pack), seed, now, pack, scope)
}

func officeWith(work []Record, seed uint64, now time.Time, pack *schema.Pack, scope crdt.Scope) []Record {
	const stream = 4
	o := &office{maker: &maker{Rand: rand.New(rand.NewPCG(seed, stream)), hours: newHours(now.In(pack.Zone()))}, scope: scope}
	o.units()
	for _, r := range work {
		o.adopt(r)
	}
	o.meetings()
	o.documents()
	o.letters()
	o.outgoing()
	o.number(pack)
	o.numberConsecutively(pack.Zone())
	o.plans()
	slices.SortStableFunc(o.records, func(a, b Record) int { return a.At.Compare(b.At) })
	return o.records
}

// NameOf returns the name of the officer with a sign-in name among an office's records, or "" if there is none.
func NameOf(id string, records []Record) string {
	for _, r := range records {
		if r.Collection == "officers" && r.Values["TenDangNhap"] == id {
			return r.Values["HoTen"].(string)
		}
	}
	return ""
}

// add adds a record and returns its id.
func (o *office) add(collection string, values map[string]any, at tick) string {
	return o.keyed(o.record(collection, values, o.hours.at(at)))
}

func (o *office) keyed(r Record) string {
	r.Key = fmt.Sprint("sample/", len(o.records))
	o.records = append(o.records, r)
	return crdt.RefByKey(o.scope, r.Collection, r.Key).ID().String()
}

func (o *office) units() {
	for _, s := range staff {
		v := map[string]any{"TenDangNhap": s.id, "HoTen": o.person(), "VaiTro": []string{s.role}}
		if fields := fieldsOfWork[s.id]; fields != nil {
			v["LinhVuc"] = fields
		}
		if s.id == Chairman || s.id == society.head || slices.Contains(society.members, s.id) {
			v["XemHoDan"] = true
		}
		o.add("officers", v, 0)
	}
	for _, d := range []department{chancery, economy, society, counter} {
		v := map[string]any{"Ten": d.name, "Truong": d.head, "ThanhVien": d.members}
		if d.parent != "" {
			v["Thuoc"] = d.parent
		}
		o.add("departments", v, 0)
	}
	for _, name := range hamlets {
		households := 45 + o.Int64N(120)
		o.add("hamlets", map[string]any{
			"Ten": "Thôn " + name, "TruongThon": o.person(), "SoDienThoai": o.telephone(),
			"SoHo": households, "SoKhau": 4*households + o.Int64N(households), "PhuTrach": among(o.maker, staff[2:]).id,
		}, 0)
	}
}

// hamletIn returns the hamlet of a generated address, or nil.
func hamletIn(address any) any {
	text, _ := address.(string)
	for _, name := range hamlets {
		if strings.HasSuffix(text, "thôn "+name) {
			return "Thôn " + name
		}
	}
	return nil
}

// kinds are the pack's codes for generated petitions, by their first word.
var kinds = map[string]string{
	"Rác": "waste", "Mùi": "pollution", "Nước": "pollution", "Đốt": "pollution", "Đường": "roads", "Xe": "roads", "Cầu": "roads", "Thiếu": "roads",
	"Mất": "water", "Cột": "electricity", "Đèn": "electricity", "Xây": "building", "Tranh": "other", "Công": "building",
	"Hát": "security", "Chó": "order", "Phải": "conduct", "Không": "other",
}

func kindOf(petition map[string]any) string {
	return kinds[strings.Fields(petition["NoiDung"].(string))[0]]
}

// adopt assigns a generated record to a hamlet, and a petition to a department. Some open petitions get a task.
func (o *office) adopt(r Record) {
	v := r.Values
	if r.Collection == "dossiers" {
		v["Thon"] = hamletIn(v["DiaChi"])
	}
	if r.Collection != "petitions" {
		o.records = append(o.records, r)
		return
	}
	kind, d := kindOf(v), economy
	if slices.Contains([]string{"security", "order", "conduct"}, kind) {
		d = chancery
	}
	v["LinhVuc"], v["Thon"], v["BoPhan"], v["NguoiVaoSo"] = kind, hamletIn(v["DiaDiem"]), d.name, "van-thu"
	held := v["CanBoXuLy"] != nil
	if held {
		v["CanBoXuLy"] = among(o.maker, d.members)
	}
	working := held && v["TrangThai"] == "received" && v["NgayGiaiQuyet"] == nil
	if working {
		v["TrangThai"] = "processing"
	}
	if id := o.keyed(r); working && kind == "roads" {
		o.keyed(o.record("tasks", map[string]any{
			"TuPhanAnh": id, "NoiDung": v["NoiDung"], "Thon": v["Thon"], "BoPhan": d.name, "NguoiLam": v["CanBoXuLy"], "NguoiGiao": d.head,
			"NgayGiao": v["NgayChuyen"], "Han": v["HanGiaiQuyet"], "TrangThai": "doing",
		}, r.At))
	}
}

// number gives keyed records their numbers of the year, in the order in which they came.
func (o *office) number(pack *schema.Pack) {
	came := func(r Record) time.Time {
		c, _ := pack.Collection(r.Collection)
		if received, _, _ := c.Fact(r.Values); received != nil {
			return time.UnixMilli(*received).In(pack.Zone())
		}
		return r.At
	}
	numbered := slices.DeleteFunc(slices.Clone(o.records), func(r Record) bool {
		return !slices.Contains([]string{"petitions", "tasks", "meetings", "letters", "documents"}, r.Collection)
	})
	slices.SortStableFunc(numbered, func(a, b Record) int { return came(a).Compare(came(b)) })
	counts := map[string]int{}
	for _, r := range numbered {
		year := came(r).Format("2006")
		counts[r.Collection+year]++
		c, _ := pack.Collection(r.Collection)
		r.Values[c.CodeField] = fmt.Sprintf("%d-1/%s", counts[r.Collection+year], year)
	}
}
