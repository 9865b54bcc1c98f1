//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/testkit"
)

const jobsDays = 4 * 365 // over which the records are spread

// jobsData makes up an office's lists. Its residents are also the applicants, so names recur and many are shared.
type jobsData struct {
	*rand.Rand
	size     int
	now      time.Time
	people   *sample.Commune
	officers []string
}

func newJobsData(random *rand.Rand, size int) *jobsData {
	d := &jobsData{Rand: random, size: size, now: time.Now().In(testkit.Must(packs.Commune()).Zone())}
	d.people = sample.NewCommune(sample.Options{
		Seed: d.Uint64(), Today: d.now, Households: d.share(5), People: d.share(20),
	})
	return d
}

// share returns a percentage of the size.
func (d *jobsData) share(percent int) int { return d.size * percent / 100 }

// usually picks one of some choices, and the first ones far more often.
func usually[T any](d *jobsData, choices ...T) T {
	return choices[int(math.Pow(float64(len(choices)+1), d.Float64()))-1]
}

func (d *jobsData) person() *sample.Person { return d.people.People[d.IntN(len(d.people.People))] }

func (d *jobsData) untidy(name string) string {
	return usually(d, name, name, name, strings.ToUpper(name), " "+strings.Replace(name, " ", "  ", 1))
}

func (d *jobsData) written(at time.Time) string {
	if at.IsZero() {
		return ""
	}
	return at.Format(usually(d, "02/01/2006 15:04", "2/1/2006 15:04", "02/01/2006 15:04:05"))
}

// work returns the times of something that came within some days. A tenth ends late, and one in fifty never does.
func (d *jobsData) work(days int) (received, due, ended time.Time) {
	year, month, day := d.now.Date()
	received = time.Date(year, month, day-1-d.IntN(days), 8+d.IntN(8), d.IntN(60), 0, 0, d.now.Location())
	term := time.Duration(usually(d, 1, 3, 5, 15, 30)) * 24 * time.Hour
	if ended = received.Add(time.Duration(float64(term) * 1.1 * d.Float64())); ended.After(d.now) || d.IntN(50) == 0 {
		ended = time.Time{}
	}
	return received, received.Add(term), ended
}

func (d *jobsData) subject() string {
	return fmt.Sprintf("%s %s, gần nhà %s", usually(d, "Đường sạt lở", "Mất nước", "Rác tồn đọng", "Cột điện nghiêng"),
		usually(d, d.people.Hamlets...), d.person().Name)
}

// listOf returns a CSV file.
func listOf(headings string, rows int, row func(n int) []string) []byte {
	file := []byte(headings + "\n")
	for n := range rows {
		file = append(append(file, strings.Join(row(n), ";")...), '\n')
	}
	return file
}

func (d *jobsData) dossiers(rows int) []byte {
	procedures := testkit.Must(packs.Commune()).CodeLists["ThuTuc"].Items
	const headings = "MaHoSo;MaTTHC;KenhThucHien;ChuHoSo;MaDoiTuong;SoDienThoai;DiaChi;GiaoCho;NgayTiepNhan;NgayHenTra;" +
		"NgayKetThucXuLy;NgayTra;TrangThaiHoSo"
	return listOf(headings, rows, func(n int) []string {
		received, due, ended := d.work(jobsDays)
		p, status := d.person(), "10"
		if ended.IsZero() {
			status = usually(d, "4", "2")
		}
		return []string{
			fmt.Sprintf("CU-%s-%05d", received.Format("060102"), n), usually(d, procedures...).Code, usually(d, "1", "2", ""),
			d.untidy(p.Name), usually(d, p.Number, ""), usually(d, fmt.Sprintf("09%08d", d.IntN(1e8)), ""),
			p.Household.Hamlet, usually(d, d.officers...), d.written(received), d.written(due), d.written(ended),
			d.written(ended), status,
		}
	})
}

func (d *jobsData) petitions(rows int) []byte {
	const headings = "MaNguon;NguoiGui;NoiDung;NgayTiepNhan;HanGiaiQuyet;NgayGiaiQuyet;TrangThai"
	return listOf(headings, rows, func(n int) []string {
		received, due, ended := d.work(jobsDays)
		status := "published"
		if ended.IsZero() {
			status = "received"
		}
		return []string{
			fmt.Sprint("PA", n), d.untidy(d.person().Name), d.subject(), d.written(received), d.written(due),
			d.written(ended), status,
		}
	})
}

// meetings has a tenth of its rows on this day, so that the week's schedule grows too.
func (d *jobsData) meetings(rows int) []byte {
	return listOf("Ten;Ngay;DiaDiem;ChuTri", rows, func(n int) []string {
		day := d.now.AddDate(0, 0, -min(n%10, 1)*d.IntN(jobsDays))
		return []string{"Họp về " + d.subject(), day.Format("02/01/2006"), "Hội trường", usually(d, d.officers...)}
	})
}

func (d *jobsData) documents(rows int) []byte {
	return listOf("SoVanBan;CoQuan;TrichYeu;NgayDen;Han;NgayXong", rows, func(n int) []string {
		received, due, ended := d.work(jobsDays)
		return []string{
			fmt.Sprintf("%d/UBND", n+1), usually(d, "UBND tỉnh", "Sở Nội vụ", "Sở Tư pháp"), d.subject(),
			d.written(received), d.written(due), d.written(ended),
		}
	})
}

func (d *jobsData) copies(rows int) []byte {
	return listOf("SoChungThuc;NgayChungThuc;NguoiYeuCau;GiayTo;SoTrang;SoBan;Phi", rows, func(n int) []string {
		certified, _, _ := d.work(usually(d, jobsDays, 30))
		count := 1 + d.IntN(5)
		return []string{
			fmt.Sprintf("%d/%d", n+1, certified.Year()), d.written(certified), d.untidy(d.person().Name), "Căn cước", "1",
			fmt.Sprint(count), fmt.Sprint(2000 * count),
		}
	})
}

// legalWords strings the names of procedures together, up to a number of words.
func (d *jobsData) legalWords(count int) string {
	procedures := testkit.Must(packs.Commune()).CodeLists["ThuTuc"].Items
	var words []string
	for len(words) < count {
		words = append(words, strings.Fields(procedures[d.IntN(len(procedures))].Label.VI+".")...)
	}
	return strings.Join(words[:count], " ")
}

// portalLists returns two of the portal's lists. The later one has further rows, and the endings of the earlier's.
func (d *jobsData) portalLists(rows int) (earlier, later []byte) {
	const headings = "Số hồ sơ;Tên thủ tục hành chính;Chủ hồ sơ;Ngày tiếp nhận;Ngày hẹn trả;Ngày kết thúc xử lý;" +
		"Trạng thái hồ sơ"
	var open [][]string
	later = listOf(headings, rows, func(n int) []string {
		received, due, ended := d.work(45)
		row := []string{
			fmt.Sprintf("H14.%02d-%s-%04d", 1+n/9999, received.Format("060102"), 1+n%9999),
			usually(d, "Đăng ký khai sinh", "Đăng ký kết hôn", "Đăng ký khai tử"), d.untidy(d.person().Name),
			d.written(received), d.written(due), "", "Đang xử lý",
		}
		if open = append(open, row); ended.IsZero() {
			return row
		}
		return append(row[:5:5], d.written(ended), "Đã trả kết quả")
	})
	return listOf(headings, rows/2, func(n int) []string { return open[n] }), later
}
