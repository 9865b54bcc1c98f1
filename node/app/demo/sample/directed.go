package sample

import (
	"math/rand/v2"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Directives are those of [DirectedOffice]. It generates their tasks, but only an engine can issue them.
var Directives = []struct {
	Text, Figure string
	Tasks        []string
	carriedOut   bool
}{
	{"Trả kết quả hồ sơ đúng hẹn", "dossiers.on_time",
		[]string{"Rà soát hồ sơ sắp đến hạn mỗi sáng", "Bố trí lãnh đạo trực ký buổi chiều"}, true},
	{"Trả lời phản ánh của người dân đúng hạn", "petitions.on_time",
		[]string{"Phân công người theo dõi phản ánh của từng thôn"}, false},
}

func tasksOfDirectives(given, now time.Time) (tasks []Record) {
	for _, d := range Directives {
		for _, text := range d.Tasks {
			task := Record{Collection: "tasks", Officer: Clerk, At: given.AddDate(0, 0, 3)}
			task.Values = map[string]any{
				"NoiDung": text, "NguoiGiao": Chairman, "NguoiLam": Chief,
				"NgayGiao": given.UnixMilli(), "Han": given.AddDate(0, 0, 7).UnixMilli(), "TrangThai": "doing",
			}
			if d.carriedOut {
				task.Values["TrangThai"], task.Values["NgayXong"] = "done", task.At.UnixMilli()
			} else {
				task.Values["HanDau"], task.Values["Han"] = task.Values["Han"], now.AddDate(0, 0, 7).UnixMilli()
				task.Values["LyDo"] = "Chưa bố trí được người"
			}
			tasks = append(tasks, task)
		}
	}
	return tasks
}

// DirectedOffice is like [Office], for a smaller office whose chairman asked for punctuality at the time directed.
// Far fewer of its dossiers have ended late since, but more of its petitions. Its land dossiers are piling up.
// On any day its counter has two overdue dossiers, and several that are due next.
func DirectedOffice(seed uint64, now, directed time.Time, pack *schema.Pack, scope crdt.Scope) []Record {
	const stream, dossiers, petitions, copies = 6, 450, 160, 40
	m := &maker{Rand: rand.New(rand.NewPCG(seed, stream)), hours: newHours(now.In(pack.Zone())), turn: directed}
	work := tasksOfDirectives(directed.Add(time.Hour), now)
	m.late, m.lateAfterTurn = 0.25, 0.02
	for range dossiers {
		work = append(work, m.dossier(pack.CodeLists["ThuTuc"]))
	}
	m.late, m.lateAfterTurn = 0.18, 0.4
	for range petitions {
		work = append(work, m.petition())
	}
	for range copies {
		work = append(work, m.copies(feesOf(pack)))
	}
	all := officeWith(append(work, m.landBacklog()...), seed, now, pack, scope)
	m.finishOverdue(all, pack)
	all = append(all, m.deskWork(pack.CodeLists["ThuTuc"])...)
	slices.SortStableFunc(all, func(a, b Record) int { return a.At.Compare(b.At) })
	return all
}
